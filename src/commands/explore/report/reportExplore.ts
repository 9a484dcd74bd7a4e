/** Gives the result of `explore` in the requested formats. */

import type { CommandHost } from '../../../cli/command.ts';
import { EXIT_INTERRUPTED, exitStatusOf } from '../../../cli/exitStatus.ts';
import { type Output, printConfigWarnings, printText, printToStderr } from '../../../cli/printing.ts';
import { linesLeftAfter } from '../../../cli/reportLength.ts';
import { writeReportPage } from '../../../cli/writeReportPage.ts';
import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { scenarioNotesOf } from '../../../domain/verdict/notChecked.ts';
import { ensureLabIsBuilt } from '../../../lab/report/labFiles.ts';
import { escapeLine } from '../../../util/text/escapes.ts';
import { createPaint } from '../../../util/text/terminalColours.ts';
import type { ExploreRequest } from '../arguments.ts';
import { type FaultStudyResult, reportFaultStudy } from '../faults/command.ts';
import { faultStudyMarkdown, faultStudyText } from '../faults/report/text.ts';
import { goalMarkdown, goalReportText } from '../goal/report.ts';
import type { GoalAnswer } from '../shared/goalAnswer.ts';
import { remarkTexts } from '../shared/report/remarks.ts';
import type { Answer } from '../shared/studyResult.ts';
import { studyCsv } from '../yearly/report/csv.ts';
import { studyMarkdown } from '../yearly/report/markdown.ts';
import { studyText } from '../yearly/report/text.ts';

export type ExploreResult =
  | FaultStudyResult
  | { readonly kind: 'goal'; readonly answer: GoalAnswer; readonly target: PreparedRun }
  | { readonly kind: 'year'; readonly answer: Answer; readonly warningLines: readonly string[] }
  | { readonly kind: 'shard'; readonly status: number };

function formatGoal(
  goal: GoalAnswer,
  { md, verbose }: ExploreRequest,
  { colour }: Output,
  maxLines: number,
): string {
  return md ? goalMarkdown(goal) : goalReportText(goal, createPaint(colour), verbose ? Infinity : maxLines);
}

function formatAnswer(answer: Answer, request: ExploreRequest, output: Output, maxLines: number): string {
  const { json, csv, md, verbose } = request;
  const { colour } = output;
  if (json) return JSON.stringify(answer);
  if (csv) return studyCsv(answer);
  if (answer.goalSearch) return formatGoal(answer.goalSearch, request, output, maxLines);
  if (answer.timelines)
    return md
      ? faultStudyMarkdown(answer.timelines)
      : faultStudyText(answer.timelines, createPaint(colour), verbose ? Infinity : maxLines);
  return md
    ? studyMarkdown(answer)
    : studyText(answer, createPaint(colour), { isVerbose: verbose === true, maxLines });
}

/**
 * Writes the HTML report. Its worst runs link to the lab at `labUrl`, or else to a lab embedded in the
 * report.
 */
async function writeHtmlReport(
  answer: Answer,
  request: ExploreRequest,
  { labFolder, output }: Pick<CommandHost, 'labFolder' | 'output'>,
): Promise<void> {
  const labUrl = request.labSite;
  const { studyPage } = await import('../yearly/report/studyPage.ts');
  const { hostedLabLinks, embeddedLabLinks } = await import('../../../lab/report/labLinks.ts');
  const { inputWithSecrets, sharedInput } = await import('../../../lab/sharedInput.ts');
  const share = request.withSecrets ? inputWithSecrets : sharedInput;
  const runs = (await import('../yearly/labInputs.ts')).worstRunInputs(answer, request);
  const inputs = new Map([...runs].map(([name, input]) => [name, share(input)]));
  // An interrupted study still gets its page.
  if (labUrl === undefined && inputs.size > 0) await ensureLabIsBuilt(labFolder, output);
  const { links, lab } =
    labUrl === undefined ? embeddedLabLinks(inputs, labFolder) : await hostedLabLinks(inputs, labUrl);
  writeReportPage(studyPage(answer, links, lab, request.withSecrets), request);
}

/** Returns the exit status. */
function printGoal(
  goalSearch: GoalAnswer,
  goalTarget: PreparedRun,
  request: ExploreRequest,
  { output, interrupted }: CommandHost,
): number {
  const notes = request.quiet ? [] : scenarioNotesOf(goalTarget.scenario);
  const warnings = printConfigWarnings(output, notes, goalTarget.path, request.verbose, request);
  (request.json || request.csv ? printToStderr : printText)(
    output,
    formatGoal(goalSearch, request, output, linesLeftAfter(warnings)),
  );
  return interrupted.aborted ? EXIT_INTERRUPTED : exitStatusOf(goalSearch.verdict, request);
}

/** Prints the answer of a study, writes its page, opens its worst runs, and returns the exit status. */
async function reportAnswer(
  answer: Answer,
  warningLines: readonly string[],
  request: ExploreRequest,
  { labFolder, output, interrupted }: CommandHost,
): Promise<number> {
  if (request.html !== undefined) await writeHtmlReport(answer, request, { labFolder, output });
  if (request.csv)
    for (const text of remarkTexts(answer.timelines ?? answer))
      printToStderr(output, `warning: ${escapeLine(text)}`);
  printText(
    output,
    formatAnswer(
      answer,
      request,
      output,
      linesLeftAfter(warningLines) - (request.from === undefined ? 0 : 1),
    ),
  );
  if (interrupted.aborted) return EXIT_INTERRUPTED;
  if (request.lab) {
    const { worstRunInputs } = await import('../yearly/labInputs.ts');
    const { openInLab } = await import('../../../lab/report/serveLab.ts');
    await openInLab([...worstRunInputs(answer, request).values()], labFolder, output, interrupted);
  }
  const deciding = answer.goalSearch ?? answer.timelines;
  if (deciding) return exitStatusOf(deciding.verdict, request);
  const hasResult =
    answer.recommended !== null ||
    answer.end === 'firm' ||
    answer.variants.some(({ testFailure }) => testFailure);
  return exitStatusOf(answer.verdict ?? (hasResult ? null : 'INCONCLUSIVE'), request);
}

/** Returns the exit status. */
export async function reportExplore(
  result: ExploreResult,
  request: ExploreRequest,
  host: CommandHost,
): Promise<number> {
  switch (result.kind) {
    case 'faults':
      return reportFaultStudy(result, request, host);
    case 'goal':
      return printGoal(result.answer, result.target, request, host);
    case 'year':
      return reportAnswer(result.answer, result.warningLines, request, host);
    case 'shard':
      return result.status;
  }
}
