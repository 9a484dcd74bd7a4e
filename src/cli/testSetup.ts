/** How `test` and `check --fix` run the test, and what qualifies its verdict. */

import { evaluateProperties } from '../../properties/runner/evaluateProperties.ts';
import type { TestResult, TestSetup } from '../analysis/repair/trials.ts';
import type { OwnLibraryResult } from '../analysis/search/ownLibraries.ts';
import { searchWithOwnLibraries } from '../analysis/search/ownLibraries.ts';
import type { SearchOptions } from '../analysis/search/search.ts';
import { verdictOfSearch } from '../analysis/search/search.ts';
import type { SearchPlan } from '../analysis/search/searchPlan.ts';
import { DEFAULT_RUNS } from '../analysis/search/sharedRuns.ts';
import { splitVoteFailures, splitVoteOfSearch } from '../analysis/search/splitVote.ts';
import { unboundedFailures } from '../analysis/search/unboundedFigures.ts';
import { applicationFailures, withApplicationFailures } from '../analysis/verdict/applicationFailures.ts';
import { libraryFailure } from '../analysis/verdict/clientFailures.ts';
import { knownFailuresOf, untriedMasterFailures } from '../analysis/verdict/knownFailures.ts';
import { operationFailures, withOperationFailures } from '../analysis/verdict/operationFailures.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import type { Scenario } from '../domain/scenario/scenario.ts';
import { totalCpuMsOf } from '../domain/scenario/workload.ts';
import { startFailuresOf } from '../domain/verdict/notChecked.ts';
import type { KnownFailure } from '../domain/verdict/verdict.ts';
import { inProcessMsFor } from '../experiment/pool/workers.ts';
import { type OperationResults, runOperations } from '../experiment/runner/operationRuns.ts';
import { isRefinement } from '../experiment/runner/singleFaults.ts';
import { interruptibly } from '../util/interruptibly.ts';
import { LIMITS } from '../util/limits.ts';
import { currentFileOverrides, withFileOverrides } from '../util/parsing/readFiles.ts';
import { failureText } from './faultSummary.ts';
import { withTypicalFault } from './longWork.ts';
import type { TestSettings } from './testPlan.ts';
import { buildSearchPlan, isAdaptive } from './testPlan.ts';

export function defaultRunCount({ space }: SearchPlan): number {
  return space.kind === 'single' ? space.cases.length : DEFAULT_RUNS;
}

export const DEFAULT_TEST: TestSettings = { property: [], require: [], seed: 1 };

export const typicalScenarioOf = ({ isDeployment, scenario }: PreparedRun): Scenario =>
  isDeployment ? withTypicalFault(scenario) : scenario;

/** Single faults share their start-ups, which halves their events. Each worker would have to repeat those. */
const SINGLE_FAULT_SHARE = 0.5;

export function searchOptionsOf(
  settings: TestSettings,
  plan: SearchPlan,
  worker: URL,
): Omit<SearchOptions, 'progress'> {
  const { time: timeMs = null, workers: processes = null } = settings;
  const runs = settings.runs ?? (timeMs === null ? defaultRunCount(plan) : LIMITS.runs);
  const scenarios = plan.space.kind === 'clusters' ? [] : [typicalScenarioOf(plan.space.base)];
  const refinements = plan.space.kind === 'single' ? plan.space.cases.filter(isRefinement).length : 0;
  const cpuMs =
    totalCpuMsOf(scenarios, Math.max(1, runs - refinements)) *
    (plan.space.kind === 'single' ? SINGLE_FAULT_SHARE : 1);
  return {
    runs,
    isAdaptive: isAdaptive(settings),
    namedFaultSeeds: timeMs === null ? settings.runs : undefined,
    timeMs,
    processes,
    ...(processes === null && { inProcessMs: inProcessMsFor(cpuMs) }),
    worker,
    evaluateProperties,
  };
}

export function testSetupOf(
  settings: TestSettings,
  worker: URL,
  progress: TestSetup['progress'],
  stop: AbortSignal,
): TestSetup {
  const setup: TestSetup = {
    planOf: (prepared) => buildSearchPlan(settings, prepared),
    optionsOf: (plan) => ({ ...searchOptionsOf(settings, plan, worker), progress }),
    knownFailuresOf: async (revision, result) =>
      (await qualifyResult(revision.prepared()!, result, setup, revision.files)).knownFailures,
    progress,
    stop,
  };
  return setup;
}

const failoversOf = ({ space }: SearchPlan) =>
  space.kind === 'single' ? [...new Set(space.cases.flatMap(({ failover }) => failover ?? []))] : [];

/** In a cluster that fails a built-in check, the operations would mostly show that defect again. */
function operationsOf(base: PreparedRun, { plan, summary }: TestResult): OperationResults | null {
  const { space, seed, requiresRestarts } = plan;
  const isSound = summary.findings.every(
    ({ verdict, check }) => verdict !== 'falsified' || check.requirement !== null,
  );
  if (summary.interrupted || startFailuresOf(base.scenario.deployment).length > 0) return null;
  if (!requiresRestarts && !(space.kind === 'single' && isSound)) return null;
  return runOperations(base, seed, { failovers: failoversOf(plan) });
}

interface Qualifications {
  readonly operations: OperationResults | null;
  readonly ownLibraries: readonly OwnLibraryResult[];
  readonly assessed: ReturnType<typeof splitVoteOfSearch>;
  readonly knownFailures: readonly KnownFailure[];
}

/** `files` are the edited files, if the deployment was loaded from memory. */
export async function qualifyResult(
  base: PreparedRun,
  { plan, summary }: TestResult,
  { optionsOf, stop }: TestSetup,
  files = currentFileOverrides(),
): Promise<Qualifications> {
  const hasPassed = !summary.interrupted && verdictOfSearch(summary, []) === 'PASS';
  const ownLibraries = hasPassed
    ? await searchWithOwnLibraries(
        plan,
        { ...optionsOf(plan), runs: summary.coveredRuns, timeMs: null },
        stop,
      )
    : [];
  const assessed = await interruptibly(() => splitVoteOfSearch(plan, summary));
  const operations = await interruptibly(() => operationsOf(base, { plan, summary }));
  const ofOperations =
    operations === null ? [] : operationFailures(operations, base.scenario.deployment, plan.requiresRestarts);
  const ofApplications =
    plan.space.kind !== 'clusters' &&
    !summary.interrupted &&
    startFailuresOf(base.scenario.deployment).length === 0
      ? await interruptibly(() =>
          withFileOverrides(files, () => applicationFailures(base, failoversOf(plan), plan.seed)),
        )
      : [];
  const scriptAssumptions = [...summary.scriptAssumptions, ...(operations?.scriptAssumptions ?? [])];
  const failures = [
    ...ownLibraries.flatMap(({ application, failure }) =>
      failure === null ? [] : libraryFailure(application, failureText(failure, plan)),
    ),
    ...unboundedFailures(plan.requirements, summary.figures.unbounded),
    ...splitVoteFailures(assessed),
    ...untriedMasterFailures(
      base.scenario.deployment,
      plan.space.kind === 'single' ? plan.space.untriedMasters : [],
    ),
  ];
  const knownFailures =
    hasPassed || (plan.space.kind === 'single' && !summary.interrupted)
      ? await interruptibly(() =>
          withFileOverrides(files, () => knownFailuresOf(base, { failures, scriptAssumptions })),
        )
      : startFailuresOf(base.scenario.deployment);
  return {
    operations,
    ownLibraries,
    assessed,
    knownFailures: withApplicationFailures(
      withOperationFailures(knownFailures, ofOperations),
      ofApplications,
    ),
  };
}
