import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { createLabInput } from '../../lab/createLabInput.ts';
import type { LabInput } from '../../lab/labInput.ts';

/** The runs that `run --lab` opens. `descriptions` maps each seed to the text for its title. */
export function seedInputs(prepared: PreparedRun, descriptions: ReadonlyMap<number, string>): LabInput[] {
  return [...descriptions].map(([seed, description]) => {
    const input = createLabInput(prepared, seed);
    return description === '' ? input : { ...input, title: `Seed ${seed}: ${description}` };
  });
}
