/** `sentinelsim lab`: loads the target and serves the lab page for it. */

import { prepare } from '../../../input/load/prepare.ts';
import { createLabInput } from '../../lab/createLabInput.ts';
import type { LabInput } from '../../lab/labInput.ts';
import { loadLesson } from '../../lab/lesson.ts';
import { isRunDocument, loadDocumentInput } from '../../lab/runResultInput.ts';
import type { LabRequest } from '../arguments/labArguments.ts';
import { type Output, printDiagnostics } from '../printing.ts';
import { serveLab } from '../serveLab.ts';

const DEFAULT_SEED = 1;

/** Runs the command and returns the exit status. `labFolder` holds the built lab. */
export async function labCommand(
  request: LabRequest,
  labFolder: URL,
  output: Output,
  interrupted: AbortSignal,
): Promise<number> {
  const { target, at, port } = request;
  const inputs = target === undefined ? [] : [loadInput(target, request)];
  for (const { prepared } of inputs)
    if (prepared !== null) printDiagnostics(output, prepared.scenario.deployment.notes);
  const positioned = at === undefined ? inputs : inputs.map((input) => ({ ...input, at }));
  await serveLab(positioned, port, labFolder, output, interrupted);
  return 0;
}

/** Loads Markdown as a lesson and JSON as a run result. Any other target is loaded as `run` loads it. */
function loadInput(target: string, request: LabRequest): LabInput {
  if (isRunDocument(target)) return loadDocumentInput(target, request.seed ?? null);
  if (/\.md$/i.test(target)) return loadLesson(target, prepare);
  return createLabInput(prepare(target, request), request.seed ?? DEFAULT_SEED);
}
