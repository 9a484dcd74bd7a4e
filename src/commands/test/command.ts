/** `sentinelsim test`: searches for failing runs, saves the counterexamples and prints the results. */

import { catalogue } from '../../../properties/subjects/catalogue.ts';
import type { CommandHost } from '../../cli/command.ts';
import { EXIT_INTERRUPTED, EXIT_OK, exitStatusOf } from '../../cli/exitStatus.ts';
import { announceLongWork } from '../../cli/longWork.ts';
import { clientArgs, requestedApplications } from '../../cli/options/deploymentOptions.ts';
import { requireArgs, warnOfUnusedQuestion } from '../../cli/options/questionOptions.ts';
import {
  type Output,
  type Progress,
  printAnnotations,
  printConfigWarnings,
  printText,
  printToStderr,
  startProgress,
} from '../../cli/printing.ts';
import { linesLeftAfter } from '../../cli/reportLength.ts';
import { earlyFailureLine } from '../../cli/screen.ts';
import { suggestedArgs } from '../../cli/suggestedCommand.ts';
import { buildSearchPlan, findCatalogueProperty } from '../../cli/testPlan.ts';
import { defaultRunCount, searchOptionsOf, setupWith, typicalScenarioOf } from '../../cli/testSetup.ts';
import { watchInputs } from '../../cli/watchInputs.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { hasUnknownRoles, scenarioNotesOf } from '../../domain/verdict/notChecked.ts';
import { isStartFailure } from '../../domain/verdict/verdict.ts';
import { writableRunFolder } from '../../input/scenarioWriter/runFolder.ts';
import { InterruptedError } from '../../util/environmentError.ts';
import { writeOutput } from '../../util/files/outputFiles.ts';
import { interruptibly } from '../../util/interruptibly.ts';
import { clausesText } from '../../util/text/clauses.ts';
import { pluralize } from '../../util/text/format.ts';
import { createPaint } from '../../util/text/terminalColours.ts';
import { BROKEN_CLUSTER, brokenClusterClauses } from '../../verdict/brokenCluster.ts';
import { prepareDespiteFailedStarts } from '../../verdict/check/failedStarts.ts';
import { failureClauses } from '../../verdict/faultSummary.ts';
import { outcomeOfCheck } from '../../verdict/search/checkAdvice.ts';
import { maxFailingEventsOf } from '../../verdict/search/eventLimits.ts';
import type { SearchFinding, SearchSummary } from '../../verdict/search/search.ts';
import type { SearchPlan } from '../../verdict/search/searchPlan.ts';
import { type JudgedTest, testDeployment } from '../../verdict/testDeployment.ts';
import type { TestRequest } from './arguments.ts';
import { baselineCommand } from './baseline/command.ts';
import { changedRow } from './baseline/report.ts';
import { type ExplainedTest, endsAsInterrupted } from './explainTest.ts';
import { testAnnotations, testJson, testJunit } from './report/ciOutputs.ts';
import { deploymentReport } from './report/deploymentReport.ts';
import { describeProperty } from './report/describeProperty.ts';
import { explainWithProgress } from './report/progress.ts';
import { quietReport } from './report/quietReport.ts';
import { reportLines, speedText, type TestReport } from './report/reportLayout.ts';
import { searchReport } from './report/testReport.ts';
import {
  baselineNoteLines,
  type MissingBaseline,
  markdownWithBaselineNote,
  missingBaselineJson,
  withBaselineWarning,
} from './report/withoutBaseline.ts';

/** Runs the command and returns the exit status. */
export async function testCommand(request: TestRequest, host: CommandHost): Promise<number> {
  const { output } = host;
  if (request.about) {
    warnOfUnusedQuestion(output, request, '--about');
    for (const name of request.property) printText(output, describeProperty(findCatalogueProperty(name)));
    return EXIT_OK;
  }
  const testAlone = async (missing?: MissingBaseline) => (await testAndReport(request, host, missing)).status;
  if (request.baseline !== undefined) return baselineCommand(request, request.baseline, host, testAlone);
  if (!request.watch) return testAlone();
  let previous: JudgedTest | undefined;
  await watchInputs(host, request.target, [request.out, request.junit ?? []].flat(), async () => {
    const { test } = await testAndReport(request, host);
    // A signal that ends synchronous work does not reach `interrupted`.
    if (test.isAdviceInterrupted && !host.interrupted.aborted)
      throw new InterruptedError('Stopped watching.');
    if (previous !== undefined && !test.summary.interrupted)
      (request.json ? printToStderr : printText)(output, changedRow(previous, test).join('\n'));
    previous = test;
  });
  return EXIT_INTERRUPTED;
}

/** Prints the start of a report before the search for a Fix. A document is printed whole, afterwards. */
async function testAndReport(
  request: TestRequest,
  host: CommandHost,
  missing?: MissingBaseline,
): Promise<{ test: FinishedTest; status: number }> {
  const warned = (test: FinishedTest) => (missing ? withBaselineWarning(test, missing) : test);
  let printedLines: number | undefined;
  const printStart = (test: FinishedTest): void => {
    const lines = reportOf(warned(test), request, host.output, missing).start();
    printLines(host.output, lines);
    printedLines = lines.length;
  };
  const test = warned(await runTest(request, host, request.json || request.md ? undefined : printStart));
  return { test, status: await reportTest(test, request, host, { missing, printedLines }) };
}

/** Planning simulates failovers, which takes long on a large input. So the note and the progress begin before those. */
async function planWithProgress(
  request: TestRequest,
  base: PreparedRun,
  output: Output,
): Promise<SearchPlan> {
  const typical = typicalScenarioOf(base);
  let progress: Progress | undefined;
  const announce = (plannedRuns: number): Progress => {
    const { runs = plannedRuns, time, workers } = request;
    if (time === undefined) announceLongWork(output, [typical], runs, workers);
    return startProgress(output, runs);
  };
  try {
    const plan = await interruptibly(() =>
      buildSearchPlan(request, base, (expectedRuns) => {
        progress ??= announce(expectedRuns);
        if (!request.quiet) progress.update(0, 'preparing failovers');
      }),
    );
    progress ??= announce(defaultRunCount(plan));
    return plan;
  } finally {
    progress?.clear();
  }
}

interface FinishedTest extends ExplainedTest {
  /** The lines that are on the screen already. */
  readonly warnings: readonly string[];
}

/** Loads, judges and explains. `interrupted` stops the search early. `onCause` is that of `explainTest`. */
export async function runTest(
  request: TestRequest,
  host: CommandHost,
  onCause?: (test: FinishedTest) => void,
): Promise<FinishedTest> {
  const { worker, output } = host;
  const base = await interruptibly(() => prepareDespiteFailedStarts(request.target, request));
  const out = writableRunFolder(request.out);
  const plan = await planWithProgress(request, base, output);
  const notes = request.quiet ? [] : scenarioNotesOf(base.scenario, requestedApplications(request, base));
  const warnings = [...printConfigWarnings(output, notes, request.target, request.verbose, request)];
  if (out === null) {
    warnings.push(
      `No run is saved, because neither ${request.out} nor a temporary folder can be written. Try --out.`,
    );
    printToStderr(output, warnings.at(-1)!);
  }
  const { runs, timeMs } = searchOptionsOf(request, plan, worker);
  const progress =
    request.runs === undefined
      ? startProgress(output, runs, timeMs, plan.space.kind === 'single' ? 'about ' : '')
      : startProgress(output, runs);
  const onFailure = (finding: SearchFinding) => {
    progress.clear();
    const failure = failureClauses(finding, plan);
    const broken = outcomeOfCheck(finding.check) && brokenClusterClauses(plan);
    const line = earlyFailureLine(
      broken ? [clausesText(broken), BROKEN_CLUSTER] : [clausesText(failure), failure.main, failure.what],
    );
    warnings.push(line);
    printToStderr(output, line);
  };
  const judged = await testDeployment(base, setupWith(progress, '', request, host), {
    ...(!request.watch && { maxFailingEvents: maxFailingEventsOf(plan) }),
    ...(!request.quiet && !hasUnknownRoles(base.scenario.deployment) && { onFailure }),
    plan,
    skipsShrinking: false,
    omitsWorstRuns: false,
  })
    .then(({ judge }) => judge())
    .finally(progress.clear);
  const options = { folder: out, onCause: (test: ExplainedTest) => onCause?.({ ...test, warnings }) };
  return { ...(await explainWithProgress(base, judged, request, host, options)), warnings };
}

interface TestReportOptions {
  readonly missing?: MissingBaseline | undefined;
  /** The length of the report's start, if that is on the screen already. */
  readonly printedLines?: number | undefined;
}

/** Gives the result in the requested formats, and returns the exit status. */
export async function reportTest(
  test: FinishedTest,
  request: TestRequest,
  { labFolder, output, interrupted }: CommandHost,
  options: TestReportOptions = {},
): Promise<number> {
  const { plan, summary, verdict, isAdviceInterrupted } = test;
  if (request.junit !== undefined) writeOutput('--junit', testJunit(test, request));
  if (summary.interrupted) printToStderr(output, `Interrupted after ${pluralize(summary.runs, 'run')}`);
  printTest(test, request, output, options);
  if (isAdviceInterrupted) printToStderr(output, 'Interrupted before the search for a fix had ended');
  if (process.env.GITHUB_ACTIONS === 'true') printAnnotations(output.err, testAnnotations(test));
  if (request.lab && !isAdviceInterrupted) {
    const { findingInputs } = await import('./labInputs.ts');
    const { openInLab } = await import('../../lab/report/serveLab.ts');
    await openInLab(findingInputs(test.saved, summary.findings, plan), labFolder, output, interrupted);
  }
  return endsAsInterrupted(test) ? EXIT_INTERRUPTED : exitStatusOf(verdict, request);
}

/** The added newline keeps a last line that is empty. */
function printLines(output: Output, lines: readonly string[]): void {
  if (lines.length > 0) printText(output, `${lines.join('\n')}\n`);
}

function printTest(
  test: FinishedTest,
  request: TestRequest,
  output: Output,
  { missing, printedLines }: TestReportOptions,
): void {
  if (request.json) {
    const baseline = missing && missingBaselineJson(missing);
    printText(output, JSON.stringify({ ...testJson(test, request.target), baseline }));
    printToStderr(output, speedText(test.summary));
    return;
  }
  const report = reportOf(test, request, output, missing);
  const lines = printedLines === undefined ? reportLines(report) : report.rest(printedLines);
  if (missing && request.md) printText(output, markdownWithBaselineNote(lines, missing));
  else printLines(output, [...lines, ...baselineNoteLines(missing)]);
}

function reportOf(
  test: FinishedTest,
  request: TestRequest,
  output: Output,
  missing?: MissingBaseline,
): TestReport {
  const { plan, summary, knownFailures, advice } = test;
  const paint = createPaint(output.colour && !request.md);
  if (request.quiet) return quietReport(test, paint);
  const maxLines = linesLeftAfter([...test.warnings, ...baselineNoteLines(missing)], request.verbose);
  let next = continueCommandArgs(request, summary);
  if (plan.questions.length === 0)
    return searchReport({ ...test, next, maxLines, skipped: skippedProperties(request, plan) }, paint);
  if (advice?.fixFlags || knownFailures.some(isStartFailure))
    next = suggestedArgs('check', request, advice?.fixFlags ?? []);
  else if (plan.space.kind === 'single') next = suggestedArgs('survive', request, clientArgs(request));
  return deploymentReport({ ...test, next, maxLines }, paint);
}

/**
 * Lists the properties that `--all-properties` skips because real Sentinel does not satisfy them. Empty unless `--all-properties`
 * is used without `--property`.
 */
function skippedProperties(request: TestRequest, { properties }: SearchPlan): string[] {
  if (request.property.length > 0 || properties.length === 0) return [];
  return catalogue.filter(({ holds }) => !holds).map(({ name }) => name);
}

/** Returns a command that continues the search on the next seeds for one minute. */
function continueCommandArgs(request: TestRequest, result: SearchSummary): string[] {
  return suggestedArgs('test', request, [
    ...clientArgs(request),
    ...(request.allProperties ? ['--all-properties'] : []),
    ...request.property.flatMap((name) => ['--property', name]),
    ...requireArgs(request),
    ...(request.faults === undefined ? [] : ['--faults', request.faults]),
    ...(request.maxFaults === undefined ? [] : ['--max-faults', String(request.maxFaults)]),
    '--seed',
    String(request.seed + result.runs),
    '--time',
    '60s',
  ]);
}
