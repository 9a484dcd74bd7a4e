/** Arbitraries for deployments: node counts, configuration and host groups. */

import fc from 'fast-check';
import { REDIS_PORT } from '../../../models/network/ports.ts';
import { defaultRedisConfig, type RedisConfig } from '../../../models/redis/config/config.ts';
import {
  defaultMonitoredMaster,
  defaultSentinelConfig,
  type MonitoredMaster,
} from '../../../models/sentinel/config.ts';
import {
  DEFAULT_STOP_GRACE_MS,
  type Deployment,
  FLAT_NETWORK,
  type RedisNode,
  type SentinelNode,
} from '../../domain/deployment/deployment.ts';

export interface CountRange {
  readonly min: number;
  readonly max: number;
}

export interface TopologyConstraints {
  /** Default: 1 to 3. */
  readonly masters?: CountRange;
  /** Replicas per master. Default: 0 to 6. */
  readonly replicas?: CountRange;
  /** Default: 1 to 9. */
  readonly sentinels?: CountRange;
  /** The values to choose from for `down-after-milliseconds`. Default: 100 ms to 30 s. */
  readonly downAfterMs?: readonly number[];
  /** The values to choose from for `failover-timeout`. Default: 500 ms to 3 min. */
  readonly failoverTimeoutMs?: readonly number[];
  /** The versions to choose from, such as `valkey:9.1`. Default: those from Redis 6.2 on that satisfy every property. */
  readonly servers?: readonly string[];
}

const NO_POSITION = { file: '(arbitrary)', line: 1, column: 1 };
const MASTER_NAMES = ['mymaster', 'second', 'third'] as const;

/** Repeats each value by its weight. Large clusters and extreme timers are rare, because they cost the most. */
const weighted = (...rows: (readonly [weight: number, ...values: number[]])[]): number[] =>
  rows.flatMap(([weight, ...values]) => values.flatMap((value) => Array<number>(weight).fill(value)));

const DOWN_AFTER_MS = weighted([12, 5000, 1000, 2000, 3000], [4, 10_000, 700, 400], [1, 200, 100, 30_000]);
const FAILOVER_TIMEOUT_MS = weighted(
  [60, 5000, 3000, 12_000],
  [20, 1500],
  [8, 500, 20_000],
  [1, 60_000, 180_000],
);
const MASTER_COUNTS = weighted([43, 1], [6, 2], [1, 3]);
const REPLICA_COUNTS = weighted([2, 0], [10, 1], [40, 2], [18, 3], [2, 4], [1, 5, 6]);
const SENTINEL_COUNTS = weighted([10, 1, 2], [100, 3], [12, 4, 5], [1, 6, 7, 8, 9]);

/** Shrinks to lower counts. */
function countOf(range: CountRange | undefined, defaults: readonly number[]): fc.Arbitrary<number> {
  return range ? fc.integer(range) : fc.nat(defaults.length - 1).map((index) => defaults[index]!);
}

interface DrawnServerSettings {
  readonly priorities: readonly number[];
  readonly minReplicas: number;
  readonly maxLagSec: number;
  readonly backlogBytes: number;
  readonly appendonly: boolean;
  readonly snapshots: boolean;
  readonly diskless: boolean;
}

interface DrawnSentinelSettings {
  /** Null for a majority. */
  readonly quorum: number | null;
  readonly downAfterMs: number;
  readonly failoverTimeoutMs: number;
  readonly parallelSyncs: number;
}

const serverSettings: fc.Arbitrary<DrawnServerSettings> = fc.record({
  priorities: fc.array(fc.constantFrom(100, 100, 100, 100, 100, 100, 100, 50, 1, 0), {
    minLength: 7,
    maxLength: 7,
  }),
  minReplicas: fc.constantFrom(0, 0, 0, 0, 1, 1, 1, 2),
  maxLagSec: fc.constantFrom(10, 5, 2, 1),
  backlogBytes: fc.constantFrom(1_048_576, 16_384, 65_536),
  appendonly: fc.boolean(),
  snapshots: fc.boolean(),
  diskless: fc.boolean(),
});

function sentinelSettings(constraints: TopologyConstraints): fc.Arbitrary<DrawnSentinelSettings> {
  const { downAfterMs = DOWN_AFTER_MS, failoverTimeoutMs = FAILOVER_TIMEOUT_MS } = constraints;
  return fc.record({
    quorum: fc.option(fc.nat(8), { freq: 2 }),
    downAfterMs: fc.constantFrom(...downAfterMs),
    failoverTimeoutMs: fc.constantFrom(...failoverTimeoutMs),
    parallelSyncs: fc.constantFrom(1, 1, 2, 3),
  });
}

function createServer(
  name: string,
  master: string | null,
  index: number,
  settings: DrawnServerSettings,
): RedisNode {
  const config: RedisConfig = {
    ...defaultRedisConfig(),
    protectedMode: false,
    replicaof: master === null ? null : { host: master, port: REDIS_PORT },
    replicaPriority: settings.priorities[index % settings.priorities.length]!,
    minReplicasToWrite: settings.minReplicas,
    minReplicasMaxLagSec: settings.maxLagSec,
    replBacklogSizeBytes: settings.backlogBytes,
    appendonly: settings.appendonly,
    replDisklessSync: settings.diskless,
    ...(settings.snapshots ? {} : { save: [] }),
  };
  return {
    kind: 'redis',
    name,
    config,
    configFile: 'writable',
    stopGraceMs: DEFAULT_STOP_GRACE_MS,
    at: NO_POSITION,
  };
}

function createMonitoredMaster(
  index: number,
  sentinels: number,
  settings: DrawnSentinelSettings,
): MonitoredMaster {
  return {
    ...defaultMonitoredMaster(
      MASTER_NAMES[index]!,
      serverName(index, 0),
      6379,
      1 + ((settings.quorum ?? sentinels >> 1) % sentinels),
    ),
    downAfterMs: settings.downAfterMs,
    failoverTimeoutMs: settings.failoverTimeoutMs,
    parallelSyncs: settings.parallelSyncs,
  };
}

/** `a1` is the first master, `a2` its first replica, `b1` the second master. */
function serverName(master: number, index: number): string {
  return `${'abc'[master]}${index + 1}`;
}

function createSentinel(index: number, masters: readonly MonitoredMaster[]): SentinelNode {
  const config = { ...defaultSentinelConfig(), resolveHostnames: true, masters };
  return {
    kind: 'sentinel',
    name: `s${index + 1}`,
    config,
    configFile: 'writable',
    stopGraceMs: DEFAULT_STOP_GRACE_MS,
    at: NO_POSITION,
  };
}

/** Puts node `i` into host group `i mod groupCount`. */
function assignHostGroups(names: readonly string[], groupCount: number): Deployment['boxes'] {
  return new Map(
    Array.from({ length: groupCount }, (_, group) => [
      `box${group + 1}`,
      names.filter((_name, index) => index % groupCount === group),
    ]),
  );
}

/** Deployments of the default version, in which only the layout and the most common settings vary. */
export function commonDeploymentOf(constraints: TopologyConstraints): fc.Arbitrary<Deployment> {
  const { masters, replicas, sentinels } = constraints;
  return fc
    .record({
      masters: countOf(masters, MASTER_COUNTS),
      replicas: fc.array(countOf(replicas, REPLICA_COUNTS), { minLength: 3, maxLength: 3 }),
      sentinels: countOf(sentinels, SENTINEL_COUNTS),
      boxes: fc.integer({ min: 1, max: 3 }),
      servers: serverSettings,
      settings: sentinelSettings(constraints),
    })
    .map((plan) => {
      const groups = Array.from({ length: plan.masters }, (_, index) => index);
      const redis = groups.flatMap((group) =>
        Array.from({ length: 1 + plan.replicas[group]! }, (_, index) =>
          createServer(
            serverName(group, index),
            index === 0 ? null : serverName(group, 0),
            index,
            plan.servers,
          ),
        ),
      );
      const monitoredMasters = groups.map((group) =>
        createMonitoredMaster(group, plan.sentinels, plan.settings),
      );
      const sentinelNodes = Array.from({ length: plan.sentinels }, (_, index) =>
        createSentinel(index, monitoredMasters),
      );
      const names = [...redis, ...sentinelNodes].map(({ name }) => name);
      return {
        name: 'arbitrary',
        redis,
        sentinels: sentinelNodes,
        boxes: plan.boxes === 1 ? new Map() : assignHostGroups(names, Math.min(plan.boxes, names.length)),
        aliases: new Map(),
        addresses: new Map(),
        containers: false,
        wiring: FLAT_NETWORK,
        notes: [],
      };
    });
}
