/** A whole run at once. */

import type { RunDocument } from '../../domain/document/runDocument.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { SimulationMode } from './cluster.ts';
import type { LazyDocument } from './lazyDocument.ts';
import { Simulation } from './simulation.ts';
import type { MasterVerdict } from './steps.ts';

export interface RunResult {
  readonly document: RunDocument;
  /** The built-in failover test, master by master; empty for a scenario. */
  readonly tests: readonly MasterVerdict[];
  /** All simulated time, start-up and settling included. */
  readonly simulatedMs: number;
  /** Events that the engine handled. */
  readonly handledEvents: number;
}

/** Plays a run to its end; its document is worked out as far as it is read, and holds on to the cluster. */
export function simulateLazily(
  prepared: PreparedRun,
  seed: number,
  mode?: SimulationMode,
): RunResult & { readonly document: LazyDocument } {
  const play = new Simulation(prepared, seed, mode);
  play.runTo();
  const document = play.said;
  const { world } = play.cluster;
  const tests = play.test?.verdicts(document) ?? [];
  return { document, tests, simulatedMs: world.nowUs / 1000, handledEvents: world.handled };
}

/** Plays a run to its end. */
export function simulate(prepared: PreparedRun, seed: number, mode?: SimulationMode): RunResult {
  const run = simulateLazily(prepared, seed, mode);
  return { ...run, document: run.document.toPlain() };
}
