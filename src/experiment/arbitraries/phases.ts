/**
 * Arbitraries for runs in three phases: chaos (faults begin), healing (all faults end) and quiet (no
 * actions).
 */
import type fc from 'fast-check';
import type { ClusterTarget } from '../../input/load/clusterTarget.ts';
import { clusterOf, runOf } from './clusters.ts';
import type { FaultConstraints } from './faultTimelines.ts';
import { HEALING_MS } from './healing.ts';
import type { ArbitraryRun } from './printableRun.ts';
import type { TopologyConstraints } from './topologies.ts';

export interface PhaseConstraints extends Pick<FaultConstraints, 'kinds' | 'minFaults' | 'maxFaults'> {
  /** Duration of the chaos phase, in which faults begin and timed faults also end. Default: 20,000. */
  readonly chaosMs?: number;
  /**
   * Duration of the quiet phase, after up to 40 s of healing. Default: 130,000, which the `convergence`
   * property needs for a down-after of 1 s and a failover-timeout of 3 s.
   */
  readonly quietMs?: number;
}

function constraintsOf({ chaosMs = 20_000, quietMs = 130_000, ...faults }: PhaseConstraints) {
  return { ...faults, heals: true, untilMs: chaosMs, durationMs: chaosMs + HEALING_MS + quietMs };
}

/** Three-phase runs of the given deployment. */
export function phasedRunOf(
  target: ClusterTarget,
  phases: PhaseConstraints = {},
): fc.Arbitrary<ArbitraryRun> {
  return runOf(target, constraintsOf(phases));
}

/** Three-phase runs of random clusters. */
export function phasedClusterOf({
  masters,
  replicas,
  sentinels,
  downAfterMs = [1000],
  failoverTimeoutMs = [3000],
  ...phases
}: PhaseConstraints & TopologyConstraints = {}): fc.Arbitrary<ArbitraryRun> {
  const topology = { masters, replicas, sentinels };
  const defined = Object.fromEntries(Object.entries(topology).filter(([, range]) => range !== undefined));
  return clusterOf({ ...defined, downAfterMs, failoverTimeoutMs, ...constraintsOf(phases) });
}
