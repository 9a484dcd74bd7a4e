/** What the parts of a play share: a cluster in time. Instants are microseconds of the world. */

import type { ClientPlan } from '../../domain/scenario/scenario.ts';
import type { Cluster } from './cluster.ts';
import type { Recorder } from './recorder.ts';

export interface SimulationContext {
  readonly cluster: Cluster;
  readonly seed: number;
  readonly recorder: Recorder;
  readonly zeroUs: number;
  readonly sentinelsStartUs: number;
  /** Calls `act` so many microseconds after time zero, before everything else of that instant. */
  at(atUs: number, act: () => void): void;
}

/** The cluster is there before its clients. */
export function clientStartUs(
  { sentinelsStartUs, zeroUs }: SimulationContext,
  { fromUs }: ClientPlan,
): number {
  return Math.max(sentinelsStartUs, zeroUs + fromUs);
}
