/**
 * Arbitraries for runs in three phases: chaos (faults begin), healing (all faults end) and quiet (no
 * actions).
 */

import type fc from 'fast-check';
import { convergenceMs, randomFaultScale } from '../../domain/scenario/timeSpans.ts';
import { type ClusterTarget, loadTarget } from '../../load/clusterTarget.ts';
import { clusterOf, runOf } from './clusters.ts';
import type { FaultConstraints } from './faultTimelines.ts';
import { HEALING_MS } from './healing.ts';
import type { ArbitraryRun } from './printableRun.ts';
import type { TopologyConstraints } from './topologies.ts';

/** `phasedRunOf` raises the default durations for a cluster with longer timers. */
export interface PhaseConstraints extends Pick<FaultConstraints, 'kinds' | 'minFaults' | 'maxFaults'> {
  /** Duration of the chaos phase, in which faults begin and timed faults also end. Default: 20,000. */
  readonly chaosMs?: number;
  /**
   * Duration of the quiet phase, after up to 40 s of healing. Default: 130,000, which the `convergence`
   * property needs for a down-after of 1 s and a failover-timeout of 3 s.
   */
  readonly quietMs?: number;
}

const CHAOS_MS = 20_000;
const QUIET_MS = 130_000;

function constraintsOf({ chaosMs = CHAOS_MS, quietMs = QUIET_MS, ...faults }: PhaseConstraints) {
  return {
    ...faults,
    heals: true,
    untilMs: chaosMs,
    durationMs: chaosMs + HEALING_MS + quietMs,
  };
}

/** Three-phase runs of the given deployment. */
export function phasedRunOf(
  target: ClusterTarget,
  phases: PhaseConstraints = {},
): fc.Arbitrary<ArbitraryRun> {
  const prepared = loadTarget(target, 'phasedRunOf');
  const { deployment } = prepared.scenario;
  const {
    chaosMs = CHAOS_MS * randomFaultScale(deployment),
    quietMs = Math.max(QUIET_MS, convergenceMs(deployment)),
  } = phases;
  return runOf(prepared, constraintsOf({ ...phases, chaosMs, quietMs }));
}

/** Three-phase runs of random clusters. */
export function phasedClusterOf({
  masters,
  replicas,
  sentinels,
  servers,
  downAfterMs = [1000],
  failoverTimeoutMs = [3000],
  ...phases
}: PhaseConstraints & TopologyConstraints = {}): fc.Arbitrary<ArbitraryRun> {
  const topology = { masters, replicas, sentinels, servers };
  const defined = Object.fromEntries(Object.entries(topology).filter(([, range]) => range !== undefined));
  return clusterOf({ ...defined, downAfterMs, failoverTimeoutMs, ...constraintsOf(phases) });
}
