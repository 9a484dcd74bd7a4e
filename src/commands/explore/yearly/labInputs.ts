import type { LoadOptions } from '../../../domain/deployment/loadOptions.ts';
import { createLabInput } from '../../../lab/createLabInput.ts';
import type { LabInput } from '../../../lab/labInput.ts';
import { prepareSavedRun } from '../../../load/loadScenario.ts';
import { unlessInputError } from '../../../util/parsing/diagnostic.ts';
import type { Answer } from '../shared/studyResult.ts';

/** Returns the worst run of each variant of a study, keyed by its scenario file. */
export function worstRunInputs({ variants }: Answer, given: LoadOptions = {}): Map<string, LabInput> {
  const inputs = new Map<string, LabInput>();
  for (const { name, worst } of variants) {
    if (worst === null || worst.file === null) continue;
    const { file } = worst;
    // The file of a variant may ask for the password that `--vary` gave it.
    const prepared = unlessInputError(() => prepareSavedRun(file, given));
    if (prepared === null) continue;
    inputs.set(worst.file, { ...createLabInput(prepared, worst.seed), title: `${name}: ${worst.happened}` });
  }
  return inputs;
}
