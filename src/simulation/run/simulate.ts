/** Runs a simulation from start to end in one call. */

import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { SimulationMode } from './cluster.ts';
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

/** Runs a simulation to its end. The run result is computed lazily and keeps the cluster in memory. */
export function simulateLazily(
  prepared: PreparedRun,
  seed: number,
  mode?: SimulationMode,
): RunResult & { readonly document: LazyDocument } {
  const simulation = new Simulation(prepared, seed, mode);
  simulation.runTo();
  const document = simulation.said;
  const { world } = simulation.cluster;
  const tests = simulation.test?.verdicts(document) ?? [];
  return { document, tests, simulatedMs: world.nowUs / 1000, handledEvents: world.handled };
}

/** Runs a simulation to its end. */
export function simulate(prepared: PreparedRun, seed: number, mode?: SimulationMode): RunResult {
  const run = simulateLazily(prepared, seed, mode);
  return { ...run, document: run.document.toPlain() };
}
