/** How `test` and `check --fix` run the test. */

import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import type { Scenario } from '../domain/scenario/scenario.ts';
import { totalCpuMsOf } from '../domain/scenario/workload.ts';
import { inProcessMsFor } from '../experiment/pool/workers.ts';
import { isRefinement } from '../experiment/runner/singleFaults.ts';
import { evaluateProperties } from '../library/properties/evaluateProperties.ts';
import { LIMITS } from '../util/limits.ts';
import type { SearchOptions } from '../verdict/search/search.ts';
import type { SearchPlan } from '../verdict/search/searchPlan.ts';
import { DEFAULT_RUNS } from '../verdict/search/sharedRuns.ts';
import type { TestSetup } from '../verdict/testDeployment.ts';
import type { CommandHost } from './command.ts';
import { withTypicalFault } from './longWork.ts';
import type { Progress } from './printing.ts';
import { buildSearchPlan, isAdaptive, type TestSettings } from './testPlan.ts';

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
  return {
    planOf: (prepared) => buildSearchPlan(settings, prepared),
    optionsOf: (plan) => ({ ...searchOptionsOf(settings, plan, worker), progress }),
    progress,
    stop,
  };
}

type SetupRequest = TestSettings & { readonly quiet?: boolean };
type SetupHost = Pick<CommandHost, 'worker' | 'interrupted'>;

/** The setup of one part of the test, with a progress bar of its own. */
export function setupWith(
  progress: Progress,
  label: string,
  request: SetupRequest,
  host: SetupHost,
): TestSetup {
  const update = (done: number, note?: string) => request.quiet || progress.update(done, label || note);
  return testSetupOf(request, host.worker, update, host.interrupted);
}
