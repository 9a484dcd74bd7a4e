/** What sets a random cluster apart from a common one. Each run has a random subset of these variations. */

import fc from 'fast-check';
import { applyChange, applyNodeChange } from '../../domain/deployment/changes/changes.ts';
import type { Deployment, RunConditions } from '../../domain/deployment/deployment.ts';
import { supportsName } from '../../domain/deployment/versions/versionSupport.ts';
import { faultTargetsOf, pickWrapping } from './faultTargets.ts';
import { pickSetting, SENTINEL_VALUES, SERVER_FILE_VALUES, SERVER_VALUES } from './settingValues.ts';
import { commonDeploymentOf, type TopologyConstraints } from './topologies.ts';

/** Valkey 9.1 is left out, because it is known to violate a protocol property. */
const VERSIONS = [
  'redis:7.2',
  'redis:6.2',
  'redis:7.4',
  'redis:8.2',
  'redis:8.8',
  'valkey:8.1',
  'valkey:9.0',
];
const PASSWORD = 'password-of-a-random-cluster';
const MB = 1024 * 1024;

/** A directive that the version lacks changes nothing. */
function set(deployment: Deployment, name: string, value: string, node?: string): Deployment {
  const { server } = deployment.redis[0]!;
  if (
    supportsName(server, 'redis.conf', name) === false ||
    supportsName(server, 'sentinel.conf', name) === false
  )
    return deployment;
  const change = { name, value: value || '""' };
  const result =
    node === undefined ? applyChange(deployment, change) : applyNodeChange(deployment, node, change);
  return 'deployment' in result ? result.deployment : deployment;
}

function withWorkload(deployment: Deployment, conditions: RunConditions): Deployment {
  return { ...deployment, conditions: { ...deployment.conditions, ...conditions } };
}

type Variation = (deployment: Deployment, pick: number, constraints: TopologyConstraints) => Deployment;

const version: Variation = (deployment, pick) =>
  set(
    set(deployment, 'server', pickWrapping(VERSIONS, pick)),
    'dual-channel-replication-enabled',
    pick % 2 ? 'yes' : 'no',
  );

const serverSetting: Variation = (deployment, pick) => {
  const node = pick % 4 === 3 ? pickWrapping(deployment.redis, pick >> 12).name : undefined;
  return set(deployment, ...pickSetting([...SERVER_VALUES, ...SERVER_FILE_VALUES], pick >> 2), node);
};

const oneSentinelSetting: Variation = (deployment, pick, { downAfterMs, failoverTimeoutMs }) => {
  const [name, value] = pickSetting(SENTINEL_VALUES, pick);
  const isStated =
    (name === 'down-after-milliseconds' && downAfterMs) || (name === 'failover-timeout' && failoverTimeoutMs);
  if (isStated || deployment.sentinels.length === 0) return deployment;
  return set(deployment, name, value, pickWrapping(deployment.sentinels, pick >> 12).name);
};

const rebootPeriod: Variation = (deployment, pick) =>
  set(deployment, 'master-reboot-down-after-period', pickWrapping(['1000', '100', '10000'], pick));

/** Replication links then time out, and backlogs expire, within an ordinary fault. */
const shortReplicationTimers: Variation = (deployment, pick) => {
  const pinging = set(deployment, 'repl-ping-replica-period', '1');
  return set(
    set(pinging, 'repl-timeout', String(2 + (pick % 7))),
    'repl-backlog-ttl',
    pickWrapping(['3600', '1', '5'], pick),
  );
};

const wait: Variation = (deployment, pick) =>
  withWorkload(deployment, { waitReplicas: pickWrapping([1, 1, 2], pick) });

const load: Variation = (deployment, pick) =>
  withWorkload(
    set(
      deployment,
      'client-output-buffer-limit',
      `replica ${pickWrapping(['12mb 0 0', '0 2mb 2', '32mb 8mb 5'], pick)}`,
    ),
    { loadBytesPerSecond: pickWrapping([MB / 64, MB, 2 * MB, 4 * MB], pick) },
  );

/** A server then loads or saves for seconds, so that other faults can meet it in that state. */
const slowSnapshots: Variation = (deployment, pick) =>
  withWorkload(deployment, {
    dataBytes: 10 * MB,
    compressionRatio: 1,
    loadingBytesPerSecond: pickWrapping([4 * MB, 2 * MB, MB], pick),
    savingBytesPerSecond: pickWrapping([100 * MB, 4 * MB], pick),
  });

const chainedReplica: Variation = (deployment) => {
  const [first] = deployment.redis;
  const [upstream, ...others] = deployment.redis.filter(
    ({ config }) => config.replicaof?.host === first!.name,
  );
  if (others.length === 0) return deployment;
  return set(deployment, 'replicaof', `${upstream!.name} ${upstream!.config.port}`, others.at(-1)!.name);
};

const refusesReplicaof: Variation = (deployment, pick) =>
  ['SLAVEOF', 'REPLICAOF'].reduce(
    (changed, command) =>
      set(changed, 'rename-command', `${command} ""`, pickWrapping(deployment.redis, pick).name),
    deployment,
  );

const passwords: Variation = (deployment) =>
  ['requirepass', 'masterauth', 'auth-pass'].reduce(
    (changed, name) => set(changed, name, PASSWORD),
    deployment,
  );

const announcesHostnames: Variation = (deployment) => ({
  ...deployment,
  redis: deployment.redis.map((node) => ({
    ...node,
    config: { ...node.config, replicaAnnounceIp: node.name },
  })),
  sentinels: deployment.sentinels.map((node) => ({
    ...node,
    config: { ...node.config, announceHostnames: true, announceIp: node.name },
  })),
});

/** Containers on one Docker network, which may get another address when they restart. */
const dynamicAddresses: Variation = (deployment, pick, constraints) => ({
  ...(pick % 2 === 0 ? deployment : announcesHostnames(deployment, pick, constraints)),
  containers: true,
  boxes: new Map(),
  wiring: {
    ...deployment.wiring,
    dynamicAddresses: new Map([['default', faultTargetsOf(deployment).nodes.map((name) => [name])]]),
  },
});

/** Such a Sentinel restarts with a new ID, and such a server in its first role. */
const unwritableConfig: Variation = (deployment, pick) => {
  const name = pickWrapping(faultTargetsOf(deployment).nodes, pick);
  const changed = <Node extends { readonly name: string }>(node: Node): Node =>
    node.name === name ? { ...node, configFile: 'not-replaceable' } : node;
  return {
    ...deployment,
    redis: deployment.redis.map(changed),
    sentinels: deployment.sentinels.map(changed),
  };
};

/** The version comes first, because it decides which directives exist. */
const VARIATIONS: readonly (readonly [percent: number, Variation])[] = [
  [40, version],
  [20, shortReplicationTimers],
  [25, wait],
  [13, load],
  [20, slowSnapshots],
  ...[60, 60, 50, 50, 40, 40].map((percent) => [percent, serverSetting] as const),
  [15, oneSentinelSetting],
  [15, rebootPeriod],
  [12, chainedReplica],
  [10, refusesReplicaof],
  [10, passwords],
  [6, announcesHostnames],
  [10, dynamicAddresses],
  [5, unwritableConfig],
];

/** Deployments that shrink to few nodes, no host groups and common settings. */
export function deploymentOf(constraints: TopologyConstraints = {}): fc.Arbitrary<Deployment> {
  const picks = VARIATIONS.map(([percent]) =>
    fc.oneof(
      { withCrossShrink: true },
      { weight: 100 - percent, arbitrary: fc.constant(null) },
      { weight: percent, arbitrary: fc.noShrink(fc.nat()) },
    ),
  );
  return fc
    .noBias(fc.tuple(fc.tuple(...picks), commonDeploymentOf(constraints)))
    .map(([drawn, common]) =>
      drawn.reduce<Deployment>(
        (deployment, pick, index) =>
          pick === null ? deployment : VARIATIONS[index]![1](deployment, pick, constraints),
        { ...common, isRandom: true },
      ),
    );
}
