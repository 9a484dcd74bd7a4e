/** The settings over which the protocol's guarantees are tested: drawn, or those of a deployment. */

import fc from 'fast-check';
import type { ClusterDefinition, ConfiguredCluster } from '../defineCluster.ts';
import type { Arbitrary } from '../fastCheckTypes.ts';
import { type GroupSettingName, nodeValuesOf } from '../groupSettings.ts';

export interface ClusterSettings {
  readonly sentinels: number;
  readonly replicas: number;
  readonly quorum: number;
  readonly downAfterMs: number;
  readonly failoverTimeoutMs: number;
  /** `min-replicas-to-write` */
  readonly minReplicas: number;
  /** `min-replicas-max-lag` */
  readonly maxLagSec: number;
  readonly parallelSyncs: number;
  readonly backlogBytes: number;
}

/** An integer, without fast-check's bias towards the bounds. */
export const between = (min: number, max: number): Arbitrary<number> => fc.noBias(fc.integer({ min, max }));

/** A count up to `max`, biased to a boundary: two in three draws are `threshold` or one less. */
export function around(threshold: number, max: number): Arbitrary<number> {
  const upper = Math.min(threshold, max);
  const edge = between(Math.max(0, upper - 1), upper);
  return fc.oneof(between(0, max), edge, edge);
}

/**
 * An integer that is at most `small` in four of five draws, because long timers and many nodes make a run
 * slow.
 */
const mostlySmall = (min: number, small: number, max: number): fc.Arbitrary<number> =>
  fc.noBias(
    fc.oneof(
      { weight: 24, arbitrary: between(min, small) },
      { weight: 5, arbitrary: between(small, max) },
      { weight: 1, arbitrary: fc.constant(max) },
    ),
  );

export const anySettings = (): Arbitrary<ClusterSettings> =>
  fc.tuple(mostlySmall(1, 4, 7), mostlySmall(1, 3, 5)).chain(([sentinels, replicas]) =>
    fc.record({
      sentinels: fc.constant(sentinels),
      replicas: fc.constant(replicas),
      quorum: between(1, sentinels),
      downAfterMs: mostlySmall(1000, 2000, 30_000),
      failoverTimeoutMs: mostlySmall(3000, 6000, 180_000),
      minReplicas: between(0, replicas),
      // With a lag of 1 s, a healthy master refuses some writes (R-MINREP-10).
      maxLagSec: mostlySmall(2, 4, 10),
      parallelSyncs: between(1, 4),
      backlogBytes: between(64, 4096).map((kb) => 1024 * kb),
    }),
  );

export const definitionOf = (settings: ClusterSettings): ClusterDefinition => ({
  sentinels: settings.sentinels,
  replicas: settings.replicas,
  quorum: settings.quorum,
  downAfter: settings.downAfterMs,
  failoverTimeout: settings.failoverTimeoutMs,
  minReplicasToWrite: settings.minReplicas,
  minReplicasMaxLag: `${settings.maxLagSec}s`,
  settings: { 'parallel-syncs': settings.parallelSyncs, 'repl-backlog-size': settings.backlogBytes },
});

/** The settings of the cluster's first master and its first Sentinel. */
export function settingsOf({ prepared, replicas }: ConfiguredCluster): ClusterSettings {
  const { deployment } = prepared.scenario;
  const sentinels = nodeValuesOf(deployment, 'quorum').length;
  if (sentinels === 0 || replicas.length === 0)
    throw new TypeError('drawnClusters: the target needs a master with a replica and a Sentinel.');
  const first = (name: GroupSettingName): number => nodeValuesOf(deployment, name)[0]!.value;
  return {
    sentinels,
    replicas: replicas.length,
    quorum: first('quorum'),
    downAfterMs: first('down-after-milliseconds'),
    failoverTimeoutMs: first('failover-timeout'),
    minReplicas: first('min-replicas-to-write'),
    maxLagSec: first('min-replicas-max-lag'),
    parallelSyncs: first('parallel-syncs'),
    backlogBytes: first('repl-backlog-size'),
  };
}
