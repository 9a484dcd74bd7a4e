import { prepare } from '../../../input/load/prepare.ts';
import { createLabInput } from '../../lab/createLabInput.ts';
import type { LabInput } from '../../lab/labInput.ts';
import type { Answer } from '../shared/studyResult.ts';

/** Returns the worst run of each variant of a study, keyed by its scenario file. */
export function worstRunInputs({ variants }: Answer): Map<string, LabInput> {
  const inputs = new Map<string, LabInput>();
  for (const { name, worst } of variants)
    if (worst !== null && worst.file !== null)
      inputs.set(worst.file, {
        ...createLabInput(prepare(worst.file), worst.seed),
        title: `${name}: ${worst.happened}`,
      });
  return inputs;
}
