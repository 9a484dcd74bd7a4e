import { checkMasking } from '../../../input/scenarioWriter/checkMasking.ts';
import { createLabInput } from '../../../lab/createLabInput.ts';
import type { LabInput } from '../../../lab/labInput.ts';
import { prepare } from '../../../load/prepare.ts';
import type { Answer } from '../shared/studyResult.ts';

/** Returns the worst run of each variant of a study, keyed by its scenario file. */
export function worstRunInputs({ variants }: Answer): Map<string, LabInput> {
  const inputs = new Map<string, LabInput>();
  for (const { name, worst } of variants) {
    if (worst === null || worst.file === null) continue;
    const prepared = prepare(worst.file);
    checkMasking(prepared, worst.seed);
    inputs.set(worst.file, { ...createLabInput(prepared, worst.seed), title: `${name}: ${worst.happened}` });
  }
  return inputs;
}
