/** Runs a simulation from start to end in one call. */

import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { assertWithinLimits } from '../../domain/scenario/scenarioLimits.ts';
import { hasDerivedDuration, minDurationUs } from '../../domain/scenario/timeSpans.ts';
import type { Cluster, SimulationMode } from './cluster.ts';
import type { MasterVerdict } from './failoverTestVerdicts.ts';
import type { LazyDocument } from './lazyRunResult.ts';
import { Simulation } from './simulation.ts';

export interface RunResult {
  readonly document: RunDocument;
  /** The verdicts of the built-in failover test, one per master. Empty if the test did not run. */
  readonly tests: readonly MasterVerdict[];
  /** The total simulated time, including start-up and settling. */
  readonly simulatedMs: number;
  /** The number of events that the engine handled. */
  readonly handledEvents: number;
}

/**
 * Called once before the Sentinels boot, to subscribe to events or read state. It must not change the cluster.
 * @param zeroUs Time zero on the clock of `cluster.world`.
 */
type Watch = (cluster: Cluster, zeroUs: number) => void;

/** Runs a simulation to its end. The run result is computed lazily and keeps the cluster in memory. */
export function simulateLazily(
  prepared: PreparedRun,
  seed: number,
  mode?: SimulationMode,
  watch?: Watch,
): RunResult & { readonly document: LazyDocument } {
  assertWithinLimits(prepared);
  const simulation = new Simulation(prepared, seed, mode);
  watch?.(simulation.cluster, simulation.zeroUs);
  simulation.runTo();
  const document = simulation.said;
  const { world } = simulation.cluster;
  const tests = simulation.test?.verdicts(document) ?? [];
  return { document, tests, simulatedMs: world.nowUs / 1000, handledEvents: world.handled };
}

/**
 * Runs a simulation to its end.
 * @throws InputError if the scenario exceeds a limit of docs/reference/limits.md.
 */
export function simulate(
  prepared: PreparedRun,
  seed: number,
  mode?: SimulationMode,
  watch?: Watch,
): RunResult {
  const run = simulateLazily(prepared, seed, mode, watch);
  return { ...run, document: run.document.toPlain() };
}

/** For a caller that advances step by step, and must end where `simulate` does. */
export function withActualDuration(prepared: PreparedRun, seed: number): PreparedRun {
  const { scenario } = prepared;
  if (minDurationUs(scenario) === scenario.durationUs && !hasDerivedDuration(scenario)) return prepared;
  const simulation = new Simulation(prepared, seed);
  simulation.runTo();
  simulation.endAt(simulation.endUs);
  return simulation.prepared;
}
