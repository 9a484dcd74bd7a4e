/** `sentinelsim survive`: simulates every single and double failure and prints the results. */

import type { CommandHost } from '../../cli/command.ts';
import { EXIT_INTERRUPTED, exitStatusOf } from '../../cli/exitStatus.ts';
import { explainFailures } from '../../cli/explainFailures.ts';
import { announceLongWork, withTypicalFault } from '../../cli/longWork.ts';
import { operationRowsOf, operationsJson } from '../../cli/operationText.ts';
import { clientArgs, requestedApplications } from '../../cli/options/deploymentOptions.ts';
import { printConfigWarnings, printText, printToStderr, startProgress } from '../../cli/printing.ts';
import { linesLeftAfter } from '../../cli/reportLength.ts';
import { suggestedCommand } from '../../cli/suggestedCommand.ts';
import { DEFAULT_TEST, testSetupOf } from '../../cli/testSetup.ts';
import { writeReportPage } from '../../cli/writeReportPage.ts';
import { adviseOnOperations } from '../../diagnosis/repair/adviseOnOperations.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { totalCpuMsOf } from '../../domain/scenario/workload.ts';
import { scenarioNotesOf } from '../../domain/verdict/notChecked.ts';
import type { KnownFailure } from '../../domain/verdict/verdict.ts';
import { inProcessMsFor, Workers } from '../../experiment/pool/workers.ts';
import type { ApplicationUnderTest } from '../../experiment/runner/applications.ts';
import type { OperationResults } from '../../experiment/runner/operationRuns.ts';
import { reportUnwritable } from '../../experiment/runner/reportUnwritable.ts';
import { prepare } from '../../load/prepare.ts';
import { interruptibly } from '../../util/interruptibly.ts';
import { fileStart, type Problems, throwIfErrors } from '../../util/parsing/problems.ts';
import { createPaint } from '../../util/text/terminalColours.ts';
import { failedOperationsOf, isOperationFailure } from '../../verdict/operationFailures.ts';
import { DEFAULT_POD_RUNS, type SurviveRequest } from './arguments.ts';
import { enumerateFailures, topologiesOf } from './failures.ts';
import { createSurviveTaskHandler, survivalScenarioOf } from './failureTask.ts';
import { judgeSurvival } from './judgeSurvival.ts';
import { surviveJson } from './report/json.ts';
import { survivePage } from './report/page.ts';
import { surviveHeadline, surviveText } from './report/text.ts';
import { type Survival, survivalVerdictOf } from './survive.ts';

/** Roughly the part of the estimated work that is left without `--runs`. */
const ADAPTIVE_SHARE = 0.35;

/**
 * Runs the command and returns the exit status. If interrupted it prints no table, because a partial one
 * would mislead.
 */
export async function surviveCommand(request: SurviveRequest, host: CommandHost): Promise<number> {
  const result = await runSurvive(request, host);
  return result === null ? EXIT_INTERRUPTED : reportSurvive(result, request, host);
}

interface SurviveResult {
  /** The libraries of `--client`. */
  readonly requested: readonly ApplicationUnderTest[];
  readonly scenario: Scenario;
  readonly survivals: readonly Survival[];
  readonly knownFailures: readonly KnownFailure[];
  readonly operations: OperationResults;
}

/** Null if it was interrupted. */
export async function runSurvive(
  request: SurviveRequest,
  { worker, output, interrupted }: CommandHost,
): Promise<SurviveResult | null> {
  const prepared = await interruptibly(() => prepare(request.target, request));
  const { scenario } = prepared;
  const topologies = topologiesOf(scenario.deployment);
  const { seed } = request;
  const isAdaptive = request.hasDefaultRuns === true;
  const runs = isAdaptive && scenario.deployment.kubernetes !== undefined ? DEFAULT_POD_RUNS : request.runs;
  const requested = requestedApplications(request, prepared);
  const runsPerFailure = Math.max(1, requested.length) * runs;
  const failureCounts = await interruptibly(() =>
    topologies.map((topology) => enumerateFailures(topology).length),
  );
  const runCount = runsPerFailure * failureCounts.reduce((sum, count) => sum + count, 0);
  const scenarios = topologies.map((topology) => withTypicalFault(survivalScenarioOf(topology, scenario)));
  const bound = isAdaptive ? 'up to ' : '';
  const problems: Problems = [];
  const { name } = scenario.deployment;
  await interruptibly(() => {
    announceLongWork(output, scenarios, runCount, null, bound);
    for (const topology of topologies)
      reportUnwritable(
        { name, scenario: survivalScenarioOf(topology, scenario) },
        fileStart(request.target),
        problems,
      );
  });
  throwIfErrors(problems);

  const inProcessMs = inProcessMsFor(totalCpuMsOf(scenarios, runCount) * (isAdaptive ? ADAPTIVE_SHARE : 1));
  const setup = { name: 'survive', data: null };
  const workers = new Workers(createSurviveTaskHandler(), setup, worker, null, inProcessMs);
  const bar = startProgress(output, runCount, null, bound);
  let done = 0;
  const progress = (finishedRuns: number) => {
    done += finishedRuns;
    bar.update(done, 'then possible improvements');
  };
  try {
    const options = { seed, runs, isAdaptive, workers, stop: interrupted, progress };
    const { stages, operations, ...judged } = await judgeSurvival(prepared, requested, options);
    // Advice on a second failure would leave a short report no room for its table.
    const printed = judged.knownFailures.slice(0, request.verbose ? undefined : 1);
    const [failed] = printed.some(isOperationFailure) ? failedOperationsOf(operations) : [];
    const advice = failed && (await interruptibly(() => adviseOnOperations(prepared, operations, seed)));
    const settings = { ...DEFAULT_TEST, seed, client: request.client ?? [], workers: 1 };
    const test = { base: prepared, setup: testSetupOf(settings, worker, () => {}, interrupted) };
    const knownFailures = await explainFailures(judged.knownFailures, {
      ...(printed.some(({ code }) => code === 'test-fails') && { test }),
      operation: advice && { ...advice, state: failed.failure!.state, replay: null },
    });
    const survivals: Survival[] = [];
    if (!interrupted.aborted) {
      const { lines } = surviveHeadline(stages, knownFailures, createPaint(output.colour));
      bar.printAbove([...lines, 'Double failures follow.', '']);
      for (const stage of stages) survivals.push(await stage.finish());
    }
    if (!interrupted.aborted) return { scenario, survivals, knownFailures, operations, requested };
  } finally {
    bar.clear();
    workers.close();
  }
  const hint = runs > 1 ? ` --runs ${runs > 5 && !isAdaptive ? 5 : 1} is faster.` : '';
  printToStderr(output, `Interrupted before every failure was simulated.${hint}`);
  return null;
}

/** Gives the result in the requested formats, and returns the exit status. */
export function reportSurvive(
  { scenario, survivals, knownFailures, operations, requested }: SurviveResult,
  request: SurviveRequest,
  { output }: CommandHost,
): number {
  const paint = createPaint(output.colour);
  const operationRows = operationRowsOf(operations, scenario.deployment);
  if (request.html !== undefined)
    writeReportPage(survivePage(survivals, knownFailures, operationRows), request);
  if (request.json) printText(output, surviveJson(survivals, knownFailures, operationsJson(operations)));
  else {
    const { target, verbose } = request;
    const warnings = printConfigWarnings(
      output,
      scenarioNotesOf(scenario, requested),
      target,
      verbose,
      request,
    );
    const maxLines = linesLeftAfter(warnings, verbose);
    const next = suggestedCommand('test', request, clientArgs(request));
    printText(output, surviveText(survivals, { next, maxLines, knownFailures, operationRows }, paint));
  }
  return exitStatusOf(survivalVerdictOf(survivals, knownFailures), request);
}
