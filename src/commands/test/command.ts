/** `sentinelsim test`: searches for failing runs, saves the counterexamples and prints the results. */

import { catalogue } from '../../../properties/subjects/catalogue.ts';
import { prepareDespiteFailedStarts } from '../../analysis/check/failedStarts.ts';
import type { FailureAdvice } from '../../analysis/repair/adviseOnFailure.ts';
import type { TestSetup } from '../../analysis/repair/trials.ts';
import { MAX_REPAIR_RUNS } from '../../analysis/repair/trials.ts';
import { outcomeOfCheck } from '../../analysis/search/checkAdvice.ts';
import { withFailureLimit } from '../../analysis/search/eventLimits.ts';
import type { OwnLibraryResult } from '../../analysis/search/ownLibraries.ts';
import { recordSearch } from '../../analysis/search/recordedSearch.ts';
import type { SavedSplitVote } from '../../analysis/search/saveCounterexamples.ts';
import {
  type SavedCounterexample,
  saveCounterexamples,
  saveSplitVote,
} from '../../analysis/search/saveCounterexamples.ts';
import { type SearchFinding, type SearchSummary, verdictOfSearch } from '../../analysis/search/search.ts';
import type { SearchPlan } from '../../analysis/search/searchPlan.ts';
import { isOperationFailure } from '../../analysis/verdict/operationFailures.ts';
import { adviceLines } from '../../cli/adviceText.ts';
import type { CommandHost } from '../../cli/command.ts';
import { EXIT_INTERRUPTED, EXIT_OK, exitStatusOf } from '../../cli/exitStatus.ts';
import { brokenClusterText, failureText } from '../../cli/faultSummary.ts';
import { announceLongWork } from '../../cli/longWork.ts';
import { clientArgs } from '../../cli/options/deploymentOptions.ts';
import { requireArgs, warnOfUnusedQuestion } from '../../cli/options/questionOptions.ts';
import type { Progress } from '../../cli/printing.ts';
import {
  type Output,
  printAnnotations,
  printConfigWarnings,
  printText,
  printToStderr,
  startProgress,
} from '../../cli/printing.ts';
import { linesLeftAfter } from '../../cli/reportLength.ts';
import { earlyFailureLine, headlineOf, noteLines } from '../../cli/screen.ts';
import { suggestedArgs } from '../../cli/suggestedCommand.ts';
import type { TestSettings } from '../../cli/testPlan.ts';
import { buildSearchPlan, findCatalogueProperty } from '../../cli/testPlan.ts';
import {
  defaultRunCount,
  qualifyResult,
  searchOptionsOf,
  testSetupOf,
  typicalScenarioOf,
} from '../../cli/testSetup.ts';
import { watchInputs } from '../../cli/watchInputs.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { loadNotesOf, startFailuresOf } from '../../domain/verdict/notChecked.ts';
import { isStartFailure, type KnownFailure } from '../../domain/verdict/verdict.ts';
import { writableRunFolder } from '../../input/scenarioWriter/runFolder.ts';
import { InterruptedError } from '../../util/environmentError.ts';
import { assertWritableFile, writeFile } from '../../util/files/writeFiles.ts';
import { interruptibly } from '../../util/interruptibly.ts';
import { pluralize } from '../../util/text/format.ts';
import { createPaint } from '../../util/text/terminalColours.ts';
import type { TestRequest } from './arguments.ts';
import { baselineCommand } from './baseline/command.ts';
import type { Tested } from './baseline/compareTests.ts';
import { changedRow } from './baseline/report.ts';
import { searchAnnotations, searchJson, searchJunit } from './report/ciOutputs.ts';
import { counterexampleLines } from './report/counterexampleBlock.ts';
import { deploymentReportText } from './report/deploymentReport.ts';
import { describeProperty } from './report/describeProperty.ts';
import { type OperationReport, operationAdviceLines } from './report/operationReport.ts';
import { inconclusiveText, speedText } from './report/reportLayout.ts';
import { searchReportText } from './report/testReport.ts';

/** Runs the command and returns the exit status. */
export async function testCommand(request: TestRequest, host: CommandHost): Promise<number> {
  const { output } = host;
  if (request.about) {
    warnOfUnusedQuestion(output, request, '--about');
    for (const name of request.property) printText(output, describeProperty(findCatalogueProperty(name)));
    return EXIT_OK;
  }
  const testAlone = async (ownHost: CommandHost): Promise<number> => {
    const { summary, knownFailures } = await testOnce(request, ownHost);
    return summary.interrupted
      ? EXIT_INTERRUPTED
      : exitStatusOf(verdictOfSearch(summary, knownFailures), request);
  };
  if (request.baseline !== undefined) return baselineCommand(request, request.baseline, host, testAlone);
  if (!request.watch) return testAlone(host);
  let previous: Tested | undefined;
  await watchInputs(host, [request.out, request.junit ?? []].flat(), async () => {
    const tested = await testOnce(request, host);
    if (previous !== undefined && !tested.summary.interrupted)
      (request.json ? printToStderr : printText)(output, changedRow(previous, tested).join('\n'));
    previous = tested;
  });
  return EXIT_INTERRUPTED;
}

/** Planning simulates failovers, which takes long on a large input. So the note and the progress begin before those. */
async function planWithProgress(
  request: TestRequest,
  base: PreparedRun,
  output: Output,
): Promise<SearchPlan> {
  let progress: Progress | undefined;
  const announce = (plannedRuns: number): Progress => {
    const { runs = plannedRuns, time, workers } = request;
    if (time === undefined) announceLongWork(output, [typicalScenarioOf(base)], runs, workers);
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

/** `interrupted` stops the search early. */
async function testOnce(
  request: TestRequest,
  { worker, labFolder, output, interrupted }: CommandHost,
): Promise<Tested> {
  const base = await interruptibly(() => prepareDespiteFailedStarts(request.target, request));
  // Further runs would only show consequences of the missing nodes.
  const stopsAtFirstFailure = startFailuresOf(base.scenario.deployment).length > 0;
  const out = writableRunFolder(request.out);
  assertWritableFile(request.junit, '--junit');
  const plan = await planWithProgress(request, base, output);
  const notes = request.quiet ? [] : loadNotesOf(base.scenario.deployment);
  const warnings = [...printConfigWarnings(output, notes, request.target, request.verbose, request)];
  if (out === null) {
    warnings.push(
      `No run is saved, because neither ${request.out} nor a temporary folder can be written. Try --out.`,
    );
    printToStderr(output, warnings.at(-1)!);
  }
  const { runs, timeMs } = searchOptionsOf(request, plan, worker);
  /** Runs one part of the test, with a progress bar of its own. */
  const withProgress = <Result>(
    progress: Progress,
    label: string,
    work: (setup: TestSetup) => Promise<Result>,
    settings: TestSettings = request,
  ) =>
    work(
      testSetupOf(
        settings,
        worker,
        (done, note) => request.quiet || progress.update(done, label || note),
        interrupted,
      ),
    ).finally(progress.clear);
  const progress =
    request.runs === undefined
      ? startProgress(output, runs, timeMs, plan.space.kind === 'single' ? 'about ' : '')
      : startProgress(output, runs);
  const onFailure = (finding: SearchFinding) => {
    progress.clear();
    const line = earlyFailureLine(
      (outcomeOfCheck(finding.check) && brokenClusterText(plan)) ?? failureText(finding, plan),
    );
    warnings.push(line);
    printToStderr(output, line);
  };
  const tested = await withProgress(progress, '', ({ optionsOf }) =>
    recordSearch(
      plan,
      {
        ...(request.watch ? optionsOf(plan) : withFailureLimit(plan, optionsOf(plan))),
        stopsAtFirstFailure,
        ...(!request.quiet && { onFailure }),
      },
      interrupted,
    ),
  );
  const result = tested.summary;
  const { ownLibraries, assessed, ...qualified } = await withProgress(progress, '', (setup) =>
    qualifyResult(base, tested, setup),
  );
  const hasFailedCheck =
    verdictOfSearch(
      result,
      qualified.knownFailures.filter((each) => !isOperationFailure(each)),
    ) === 'FAIL';
  const operations: OperationReport | null =
    !hasFailedCheck && qualified.knownFailures.some(isOperationFailure)
      ? await (await import('./failedOperation.ts')).withFailedOperation(
          qualified.operations!,
          base,
          plan,
          out,
        )
      : qualified.operations;
  const at = operations?.failure?.remedies[0]?.at;
  const knownFailures = qualified.knownFailures.map((each) =>
    at && isOperationFailure(each) ? { ...each, at } : each,
  );
  const { time, ...untimed } = request;
  const isDefaultTest =
    plan.space.kind === 'single' && request.require.length === 0 && !request.client?.length;
  const advice =
    result.interrupted || !hasFailedCheck
      ? undefined
      : await withProgress(
          startProgress(output, MAX_REPAIR_RUNS, null, 'up to '),
          'trying fixes',
          async (setup) =>
            (await import('../../analysis/repair/adviseOnFailure.ts')).adviseOnFailure(
              base,
              tested,
              setup,
              isDefaultTest,
            ),
          time === undefined ? request : { ...untimed, runs: result.runs },
        ).catch((error) => (error instanceof InterruptedError ? undefined : Promise.reject(error)));
  const saved = out === null ? [] : saveCounterexamples(result.findings, plan, out);
  const splitVote = assessed && saveSplitVote(assessed, plan, out);
  if (request.junit !== undefined)
    writeFile(
      request.junit,
      searchJunit(
        result,
        saved,
        request.target,
        knownFailures,
        request.failOn === 'warning',
        advice,
        operations,
      ),
      '--junit',
    );
  if (process.env.GITHUB_ACTIONS === 'true')
    printAnnotations(output.err, searchAnnotations(result, saved, knownFailures, advice, operations));
  if (result.interrupted) printToStderr(output, `Interrupted after ${pluralize(result.runs, 'run')}`);
  const maxLines = linesLeftAfter(warnings, request.verbose);
  print(
    request,
    { plan, result, saved, ownLibraries, knownFailures, splitVote, advice, operations },
    maxLines,
    output,
  );
  if (request.lab) {
    const { findingInputs } = await import('./labInputs.ts');
    const { openInLab } = await import('../lab/report/serveLab.ts');
    await openInLab(findingInputs(saved, result.findings, plan), labFolder, output, interrupted);
  }
  return { ...tested, knownFailures, splitVote: assessed, operations };
}

interface TestOutcome {
  readonly operations: OperationReport | null;
  readonly plan: SearchPlan;
  readonly result: SearchSummary;
  readonly saved: readonly SavedCounterexample[];
  readonly splitVote: SavedSplitVote | null;
  readonly advice: FailureAdvice | undefined;
  readonly ownLibraries: readonly OwnLibraryResult[];
  readonly knownFailures: readonly KnownFailure[];
}

function print(request: TestRequest, outcome: TestOutcome, maxLines: number, output: Output): void {
  const { plan, result, saved, ownLibraries, knownFailures, splitVote, advice, operations } = outcome;
  const { target } = request;
  const paint = createPaint(output.colour);
  if (request.json) {
    printText(
      output,
      searchJson(result, saved, target, plan, ownLibraries, knownFailures, splitVote, advice, operations),
    );
    printToStderr(output, speedText(result));
  } else if (request.quiet) {
    const verdict = verdictOfSearch(result, knownFailures);
    const text = verdict === 'INCONCLUSIVE' ? inconclusiveText(result) : '';
    const { lines, rest } = headlineOf({ verdict, result: text, knownFailures }, paint);
    if (
      verdict === 'INCONCLUSIVE' ||
      verdict === 'WARN' ||
      knownFailures.some((each) => isStartFailure(each) || each.required)
    )
      printText(output, [...lines, ...noteLines(rest)].join('\n'));
    for (const each of saved.filter(({ finding }) => finding.verdict === 'falsified')) {
      printText(output, counterexampleLines(each, plan, paint, advice).join('\n'));
    }
    if (operations?.failure) printText(output, operationAdviceLines(operations).join('\n'));
    if (advice !== undefined) printText(output, adviceLines(advice).join('\n'));
  } else if (plan.questions.length > 0) {
    const next =
      advice?.fixFlags || knownFailures.some(isStartFailure)
        ? suggestedArgs('check', request, advice?.fixFlags ?? [])
        : plan.space.kind === 'single'
          ? suggestedArgs('survive', request, clientArgs(request))
          : continueCommandArgs(request, result);
    const isComplete = result.coveredRuns >= defaultRunCount(plan);
    printText(
      output,
      deploymentReportText(
        result,
        saved,
        { plan, next, maxLines, isComplete, ownLibraries, knownFailures, splitVote, advice, operations },
        paint,
      ),
    );
  } else {
    const next = continueCommandArgs(request, result);
    const context = {
      plan,
      next,
      maxLines,
      knownFailures,
      advice,
      operations,
      skipped: skippedProperties(request, plan),
    };
    printText(output, searchReportText(result, saved, context, paint));
  }
}

/**
 * Lists the properties that `--laws` skips because real Sentinel does not satisfy them. Empty unless `--laws`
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
    ...(request.laws ? ['--all-properties'] : []),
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
