/**
 * The state that the parts of a simulation share. `zeroUs` and `sentinelsStartUs` are in world time, in
 * microseconds.
 */

import type { ClientPlan } from '../../domain/scenario/scenario.ts';
import type { Cluster } from './cluster.ts';
import type { Recorder } from './eventRecorder.ts';

export interface SimulationContext {
  readonly cluster: Cluster;
  readonly seed: number;
  readonly recorder: Recorder;
  readonly zeroUs: number;
  readonly sentinelsStartUs: number;
  /** Calls `act` at `atUs` microseconds after time zero, before all other events of that instant. */
  at(atUs: number, act: () => void): void;
}

/** Returns a client's start time in world time, which is never before the Sentinels start. */
export function clientStartUs(
  { sentinelsStartUs, zeroUs }: SimulationContext,
  { fromUs }: ClientPlan,
): number {
  return Math.max(sentinelsStartUs, zeroUs + fromUs);
}
