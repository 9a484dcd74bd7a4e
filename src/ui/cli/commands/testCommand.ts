/** `sentinelsim test`: searches for failing runs, saves the counterexamples and prints the results. */

import { catalogue } from '../../../../properties/catalogue.ts';
import { evaluateProperties } from '../../../../properties/evaluateProperties.ts';
import { type OwnLibraryResult, searchWithOwnLibraries } from '../../../analysis/search/ownLibraries.ts';
import type { SavedSplitVote } from '../../../analysis/search/saveCounterexamples.ts';
import {
  type SavedCounterexample,
  saveCounterexamples,
  saveSplitVote,
} from '../../../analysis/search/saveCounterexamples.ts';
import { type SearchSummary, search, verdictOfSearch } from '../../../analysis/search/search.ts';
import type { SearchPlan } from '../../../analysis/search/searchPlan.ts';
import { DEFAULT_RUNS } from '../../../analysis/search/sharedRuns.ts';
import { splitVoteFailures, splitVoteOfSearch } from '../../../analysis/search/splitVote.ts';
import { libraryFailure } from '../../../analysis/verdict/clientFailures.ts';
import { knownFailuresOf, untriedMasterFailures } from '../../../analysis/verdict/knownFailures.ts';
import { totalCpuMsOf } from '../../../domain/scenario/workload.ts';
import { loadNotesOf } from '../../../domain/verdict/notChecked.ts';
import type { KnownFailure } from '../../../domain/verdict/verdict.ts';
import { inProcessMsFor } from '../../../experiment/pool/workers.ts';
import { prepare } from '../../../input/load/prepare.ts';
import { assertWritableFolder } from '../../../util/files/folders.ts';
import { assertWritableFile, writeFile } from '../../../util/files/writeFiles.ts';
import { LIMITS } from '../../../util/limits.ts';
import { pluralize } from '../../../util/text/format.ts';
import { createPaint } from '../../../util/text/terminalColours.ts';
import { verdictLines, withKnownFailures } from '../../report/screen.ts';
import { searchAnnotations, searchJson, searchJunit } from '../../report/search/ciOutputs.ts';
import { counterexampleLines } from '../../report/search/counterexampleBlock.ts';
import { deploymentReportText, failureText } from '../../report/search/deploymentReport.ts';
import { describeProperty } from '../../report/search/describeProperty.ts';
import { inconclusiveText, speedText } from '../../report/search/reportLayout.ts';
import { searchReportText } from '../../report/search/testReport.ts';
import { clientArgs } from '../arguments/deploymentOptions.ts';
import type { TestRequest } from '../arguments/testArguments.ts';
import { EXIT_INTERRUPTED, EXIT_OK, exitStatusOf } from '../exitStatus.ts';
import { announceLongWork, withTypicalFault } from '../longWork.ts';
import {
  type Output,
  printAnnotations,
  printConfigWarnings,
  printText,
  printToStderr,
  startProgress,
} from '../printing.ts';
import { linesLeftAfter } from '../reportLength.ts';
import { suggestedArgs } from '../suggestedCommand.ts';
import { buildSearchPlan, findCatalogueProperty } from '../testPlan.ts';

function defaultRunCount({ space }: SearchPlan): number {
  return space.kind === 'single' ? space.cases.length : DEFAULT_RUNS;
}

/** Runs the command and returns the exit status. `interrupted` stops the search early. */
export async function testCommand(
  request: TestRequest,
  worker: URL,
  labFolder: URL,
  output: Output,
  interrupted: AbortSignal,
): Promise<number> {
  if (request.about) {
    for (const name of request.property) printText(output, describeProperty(findCatalogueProperty(name)));
    return EXIT_OK;
  }
  const base = prepare(request.target, request);
  const plan = buildSearchPlan(request, base);
  assertWritableFolder(request.out, '--out');
  assertWritableFile(request.junit, '--junit');
  const notes = request.quiet ? [] : loadNotesOf(base.scenario.deployment);
  const warnings = printConfigWarnings(output, notes, request.target, request.verbose, request);
  const maxLines = linesLeftAfter(warnings, request.verbose);
  const { time: timeMs = null, workers: processes = null } = request;
  const runs = request.runs ?? (timeMs === null ? defaultRunCount(plan) : LIMITS.runs);
  const scenarios = [base.isDeployment ? withTypicalFault(base.scenario) : base.scenario];
  if (timeMs === null) announceLongWork(output, scenarios, runs, processes);
  const progress = startProgress(output, runs, request.runs === undefined ? timeMs : null);
  const extent = {
    runs,
    isAdaptive: request.runs === undefined && timeMs === null,
    timeMs,
    processes,
    ...(processes === null && { inProcessMs: inProcessMsFor(totalCpuMsOf(scenarios, runs)) }),
    worker,
    evaluateProperties,
    progress: request.quiet ? () => {} : progress.update,
  };
  const result = await search(plan, extent, interrupted).finally(progress.clear);
  const hasPassed = !result.interrupted && verdictOfSearch(result, []) === 'PASS';
  const ownLibraries = !hasPassed
    ? []
    : await searchWithOwnLibraries(
        plan,
        { ...extent, runs: result.coveredRuns, timeMs: null },
        interrupted,
      ).finally(progress.clear);
  const libraryFailures = ownLibraries.flatMap(({ application, failure }) =>
    failure === null ? [] : libraryFailure(application, failureText(failure, plan)),
  );
  const assessed = splitVoteOfSearch(plan, result);
  const untriedMasters = plan.space.kind === 'single' ? plan.space.untriedMasters : [];
  // After a failure of the deployment, an error of `check` often names the cause.
  const knownFailures =
    hasPassed || (plan.space.kind === 'single' && !result.interrupted)
      ? knownFailuresOf(base, {
          failures: [
            ...libraryFailures,
            ...splitVoteFailures(assessed),
            ...untriedMasterFailures(base.scenario.deployment, untriedMasters),
          ],
          scriptAssumptions: result.scriptAssumptions,
        })
      : [];
  const saved = saveCounterexamples(result.findings, plan, request.out);
  const splitVote = assessed && saveSplitVote(assessed, plan, request.out);
  if (request.junit !== undefined)
    writeFile(
      request.junit,
      searchJunit(result, saved, request.target, knownFailures, request.failOn === 'warning'),
      '--junit',
    );
  if (process.env.GITHUB_ACTIONS === 'true')
    printAnnotations(output.err, searchAnnotations(result, saved, knownFailures));
  if (result.interrupted) printToStderr(output, `Interrupted after ${pluralize(result.runs, 'run')}`);
  print(request, { plan, result, saved, ownLibraries, knownFailures, splitVote }, maxLines, output);
  if (request.lab) {
    const { openFindingsInLab } = await import('../openInLab.ts');
    await openFindingsInLab(saved, result.findings, plan, labFolder, output, interrupted);
  }
  return result.interrupted
    ? EXIT_INTERRUPTED
    : exitStatusOf(verdictOfSearch(result, knownFailures), request);
}

interface TestOutcome {
  readonly plan: SearchPlan;
  readonly result: SearchSummary;
  readonly saved: readonly SavedCounterexample[];
  readonly splitVote: SavedSplitVote | null;
  readonly ownLibraries: readonly OwnLibraryResult[];
  readonly knownFailures: readonly KnownFailure[];
}

function print(request: TestRequest, outcome: TestOutcome, maxLines: number, output: Output): void {
  const { plan, result, saved, ownLibraries, knownFailures, splitVote } = outcome;
  const { target } = request;
  const paint = createPaint(output.colour);
  if (request.json) {
    printText(output, searchJson(result, saved, target, plan, ownLibraries, knownFailures, splitVote));
    printToStderr(output, speedText(result));
  } else if (request.quiet) {
    const verdict = verdictOfSearch(result, knownFailures);
    const text = verdict === 'INCONCLUSIVE' ? inconclusiveText(result) : withKnownFailures('', knownFailures);
    if (verdict === 'INCONCLUSIVE' || verdict === 'WARN')
      printText(output, verdictLines(verdict, text, paint).join('\n'));
    for (const each of saved.filter(({ finding }) => finding.verdict === 'falsified')) {
      printText(output, counterexampleLines(each, plan, paint).join('\n'));
    }
  } else if (plan.questions.length > 0) {
    const next =
      plan.space.kind === 'single'
        ? suggestedArgs('survive', request, clientArgs(request))
        : continueCommandArgs(request, result);
    const isComplete = result.coveredRuns >= defaultRunCount(plan);
    printText(
      output,
      deploymentReportText(
        result,
        saved,
        { plan, next, maxLines, isComplete, ownLibraries, knownFailures, splitVote },
        paint,
      ),
    );
  } else {
    const next = continueCommandArgs(request, result);
    const context = { plan, next, maxLines, knownFailures, skipped: skippedProperties(request, plan) };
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
    ...request.require.flatMap((text) => ['--require', text]),
    ...(request.faults === undefined ? [] : ['--faults', request.faults]),
    ...(request.maxFaults === undefined ? [] : ['--max-faults', String(request.maxFaults)]),
    '--seed',
    String(request.seed + result.runs),
    '--time',
    '60s',
  ]);
}
