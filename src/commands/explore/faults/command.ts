/** `sentinelsim explore` with `--fault` or a range. */

import type { CommandHost } from '../../../cli/command.ts';
import { EXIT_INTERRUPTED, exitStatusOf } from '../../../cli/exitStatus.ts';
import { announceLongWork } from '../../../cli/longWork.ts';
import { printConfigWarnings, printText, printToStderr, startProgress } from '../../../cli/printing.ts';
import { linesLeftAfter } from '../../../cli/reportLength.ts';
import { typicalScenarioOf } from '../../../cli/testSetup.ts';
import { UsageError } from '../../../cli/usageError.ts';
import { writeReportPage } from '../../../cli/writeReportPage.ts';
import { SERVER_DIRECTIVE_COVERAGE } from '../../../domain/deployment/config/directiveCoverage.ts';
import { hasTimeline } from '../../../domain/scenario/preparedRun.ts';
import { scenarioNotesOf } from '../../../domain/verdict/notChecked.ts';
import { reportIgnoredFlags } from '../../../util/parsing/ignoredFlags.ts';
import { escapeLine } from '../../../util/text/escapes.ts';
import { createPaint } from '../../../util/text/terminalColours.ts';
import type { ExploreRequest } from '../arguments.ts';
import type { FaultAnswer } from '../shared/faultAnswer.ts';
import { remarkTexts } from '../shared/report/remarks.ts';
import type { FaultStudy } from '../shared/studyDefinition.ts';
import { withValue } from './faultStudy.ts';
import { faultStudyPage } from './report/page.ts';
import { faultStudyCsv, faultStudyMarkdown, faultStudyText } from './report/text.ts';
import { runFaultStudy, typicalRunOf } from './runFaultStudy.ts';
import { seedCountOf } from './trial.ts';

/** Rough sizes of a search, for the progress bar and the note on long work. */
const TYPICAL = { values: 16, confirmations: 3, runsOfTest: 250 };

function checkFlags(request: ExploreRequest, { range }: FaultStudy): void {
  const yearly = (['faults', 'on', 'shard', 'from'] as const).find((key) => request[key] !== undefined);
  if (yearly !== undefined)
    throw new UsageError(
      `error: --${yearly} is for a simulated year, which --fault or a range replaces\nFix: Leave out --${yearly}, or give --vary a list of values and leave out --fault.`,
    );
  reportIgnoredFlags(
    [request.lab ? '--lab' : [], request.labSite ? '--lab-site' : []].flat(),
    'with --fault or a range',
    'sentinelsim lab takes --change and --fault',
  );
  if (range !== null && SERVER_DIRECTIVE_COVERAGE.get(range.name)?.class === 'irrelevant')
    reportIgnoredFlags([`--vary ${range.name}`], 'in the simulation');
}

export interface FaultStudyResult {
  readonly kind: 'faults';
  readonly answer: FaultAnswer;
  readonly warningLines: readonly string[];
}

export async function exploreFaults(
  study: FaultStudy,
  request: ExploreRequest,
  { worker, output, interrupted }: CommandHost,
): Promise<FaultStudyResult> {
  checkFlags(request, study);
  const { configurations, range, timeMs } = study;
  const { workers, verbose } = request;
  const first = configurations[0]!;
  const typical = typicalRunOf(study, first);
  const notes = request.quiet ? [] : scenarioNotesOf(typical.scenario);
  const warningLines = printConfigWarnings(output, notes, first.source.path, verbose, first.source.reading);
  const [few, many] = [
    seedCountOf(study, typical, 'search'),
    seedCountOf(study, typical, range ? 'confirm' : 'judge'),
  ];
  const seeds = range === null ? many : TYPICAL.values * few + TYPICAL.confirmations * many;
  const runs = configurations.length * seeds * (hasTimeline(typical) ? 1 : TYPICAL.runsOfTest);
  const largest = range === null ? typical : typicalRunOf(study, withValue(first, range, range.max));
  if (timeMs === null)
    announceLongWork(output, [typical, largest].map(typicalScenarioOf), runs, workers, 'up to ');
  const progress = startProgress(output, runs, timeMs, 'up to ');
  let done = 0;
  const host = { worker, workers, stop: interrupted, onRun: () => progress.update(++done) };
  const answer = await runFaultStudy(study, host).finally(progress.clear);
  return { kind: 'faults', answer, warningLines };
}

/** Returns the exit status. */
export function reportFaultStudy(
  { answer, warningLines }: FaultStudyResult,
  request: ExploreRequest,
  { output, interrupted }: CommandHost,
): number {
  if (request.html !== undefined) writeReportPage(faultStudyPage(answer), request);
  if (request.csv)
    for (const text of remarkTexts(answer)) printToStderr(output, `warning: ${escapeLine(text)}`);
  if (request.json) printText(output, JSON.stringify(answer));
  else if (request.csv) printText(output, faultStudyCsv(answer));
  else if (request.md) printText(output, faultStudyMarkdown(answer));
  else
    printText(
      output,
      faultStudyText(
        answer,
        createPaint(output.colour),
        linesLeftAfter(warningLines, request.verbose),
        request.html !== undefined,
      ),
    );
  return interrupted.aborted ? EXIT_INTERRUPTED : exitStatusOf(answer.verdict, request);
}
