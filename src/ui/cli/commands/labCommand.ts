/** The stage of `sentinelsim lab`: finds out what the target is, and has the page show it. */

import { prepare } from '../../../input/load/prepare.ts';
import { documentExhibit, isRunDocument } from '../../lab/documentExhibit.ts';
import type { LabInput } from '../../lab/exhibit.ts';
import { loadLesson } from '../../lab/lesson.ts';
import { ownExhibit } from '../../lab/ownExhibit.ts';
import type { LabRequest } from '../arguments/labArguments.ts';
import { type Output, printDiagnostics } from '../printing.ts';
import { serveLab } from '../serveLab.ts';

const DEFAULT_SEED = 1;

/** `pages` is the folder of the built page. */
export async function labCommand(
  request: LabRequest,
  pages: URL,
  output: Output,
  interrupted: AbortSignal,
): Promise<number> {
  const { target, at, port } = request;
  const exhibits = target === undefined ? [] : [exhibitOf(target, request)];
  for (const { prepared } of exhibits)
    if (prepared !== null) printDiagnostics(output, prepared.scenario.deployment.notes);
  const placed = at === undefined ? exhibits : exhibits.map((exhibit) => ({ ...exhibit, at }));
  await serveLab(placed, port, pages, output, interrupted);
  return 0;
}

/** A lesson is Markdown, a run document JSON; all else is played as `run` plays it. */
function exhibitOf(target: string, request: LabRequest): LabInput {
  if (isRunDocument(target)) return documentExhibit(target, request.seed ?? null);
  if (/\.md$/i.test(target)) return loadLesson(target, prepare);
  return ownExhibit(prepare(target, request), request.seed ?? DEFAULT_SEED);
}
