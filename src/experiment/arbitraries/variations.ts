/** What sets a random cluster apart from a common one. Each run has a random subset of these variations. */

import fc from 'fast-check';
import { applyChange, applyNodeChange } from '../../domain/deployment/changes/changes.ts';
import { LIMITING_SETTINGS } from '../../domain/deployment/config/limitingSettings.ts';
import { MASTER_SETTINGS } from '../../domain/deployment/config/masterSettings.ts';
import { type Deployment, maxMasterSetting, type RunConditions } from '../../domain/deployment/deployment.ts';
import { supportsName } from '../../domain/deployment/versions/versionSupport.ts';
import { faultTargetsOf, pickWrapping } from './faultTargets.ts';
import { pickSetting, SENTINEL_VALUES, SERVER_FILE_VALUES, SERVER_VALUES } from './settingValues.ts';
import { commonDeploymentOf, type TopologyConstraints } from './topologies.ts';

/** Besides the default. Valkey 9.1.0 to 9.1.3 violate `odown-needs-quorum` (examples/surprises/old-reports.yaml). */
const VERSIONS = [
  ...['7.2', '6.2', '7.4', '8.0', '8.2', '8.4', '8.6', '8.8', '8.10'].map((series) => `redis:${series}`),
  ...['7.2', '8.0', '8.1', '9.0'].map((series) => `valkey:${series}`),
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

type Variation = (
  deployment: Deployment,
  pick: number,
  options: TopologyConstraints & { readonly mustRecover: boolean },
) => Deployment;

/** For a variation that can keep a real cluster from recovering. */
const limiting =
  (variation: Variation): Variation =>
  (deployment, pick, options) =>
    options.mustRecover ? deployment : variation(deployment, pick, options);

const version: Variation = (deployment, pick, { servers = VERSIONS }) =>
  set(
    set(deployment, 'server', pickWrapping(servers, pick)),
    'dual-channel-replication-enabled',
    (pick >> 8) % 2 ? 'yes' : 'no',
  );

const serverSetting: Variation = (deployment, pick, { mustRecover }) => {
  const node = pick % 4 === 3 ? pickWrapping(deployment.redis, pick >> 12).name : undefined;
  const [name, value] = pickSetting([...SERVER_VALUES, ...SERVER_FILE_VALUES], pick >> 2);
  if (mustRecover && LIMITING_SETTINGS.has(name)) return deployment;
  // Sentinels that the servers refuse never learn of each other, and each then elects itself.
  const minClients = 2 * deployment.sentinels.length + deployment.redis.length + 3;
  return set(
    deployment,
    name,
    name === 'maxclients' ? String(Math.max(Number(value), minClients)) : value,
    node,
  );
};

const oneSentinelSetting: Variation = (deployment, pick, { downAfterMs, failoverTimeoutMs, mustRecover }) => {
  const [name, value] = pickSetting(SENTINEL_VALUES, pick);
  if (mustRecover && LIMITING_SETTINGS.has(name)) return deployment;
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
    set(pinging, 'repl-timeout', String(1 + (pick % 8))),
    'repl-backlog-ttl',
    pickWrapping(['3600', '1', '5'], pick),
  );
};

const wait: Variation = (deployment, pick) =>
  withWorkload(deployment, { waitReplicas: pickWrapping([1, 1, 2], pick) });

const load: Variation = (deployment, pick) =>
  withWorkload(deployment, { loadBytesPerSecond: pickWrapping([MB / 64, MB, 2 * MB, 4 * MB], pick) });

/** The output buffer of a replica then reaches its limit within a few seconds of a fault. */
const overload: Variation = (deployment, pick) =>
  withWorkload(
    set(
      deployment,
      'client-output-buffer-limit',
      `replica ${pickWrapping(['8mb 0 0', '0 1mb 1', '32mb 8mb 5'], pick)}`,
    ),
    { loadBytesPerSecond: pickWrapping([4 * MB, 6 * MB], pick >> 8) },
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

/** A leader then waits for that server until a timeout: to promote it, or with a free slot to reconfigure it. */
const refusesReplicaof: Variation = (deployment, pick) =>
  ['SLAVEOF', 'REPLICAOF'].reduce(
    (changed, command) =>
      set(changed, 'rename-command', `${command} ""`, pickWrapping(deployment.redis, pick).name),
    set(deployment, 'parallel-syncs', pickWrapping(['2', '1', '3'], pick >> 8)),
  );

/** Timers of a few ticks, and a failover-timeout that is shorter than one INFO period. */
const shortSentinelTimers: Variation = (deployment, pick, { downAfterMs, failoverTimeoutMs }) => {
  const watching = downAfterMs
    ? deployment
    : set(deployment, 'down-after-milliseconds', pickWrapping(['300', '100', '50'], pick));
  return failoverTimeoutMs || pick % 2 === 0
    ? watching
    : set(watching, 'failover-timeout', pickWrapping(['800', '300', '100'], pick >> 8));
};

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
const dynamicAddresses: Variation = (deployment, pick, options) => ({
  ...(pick % 2 === 0 && !options.mustRecover ? deployment : announcesHostnames(deployment, pick, options)),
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

/** Below this, failovers can follow each other without end (examples/surprises/endless-failovers.yaml). */
const MIN_DOWN_AFTER_MS = 1000;
/** Below this, an attempt can time out before the reply to INFO confirms its promotion. */
const MIN_FAILOVER_TIMEOUT_MS = 1500;

function withRecoverableTimers(deployment: Deployment, stated: TopologyConstraints): Deployment {
  const raise = (each: Deployment, field: 'downAfterMs' | 'failoverTimeoutMs', minMs: number): Deployment =>
    stated[field] || maxMasterSetting(each, field) >= minMs
      ? each
      : set(each, MASTER_SETTINGS[field].name, String(minMs));
  return raise(
    raise(deployment, 'downAfterMs', MIN_DOWN_AFTER_MS),
    'failoverTimeoutMs',
    MIN_FAILOVER_TIMEOUT_MS,
  );
}

/** A failed load with swapdb can leave the AOF off (examples/surprises/swapdb-stops-the-aof.yaml). */
function withoutSwapdbBesideAof(deployment: Deployment): Deployment {
  return deployment.redis
    .filter(({ config }) => config.appendonly && config.replDisklessLoad === 'swapdb')
    .reduce((changed, { name }) => set(changed, 'repl-diskless-load', 'on-empty-db', name), deployment);
}

/** The version comes first, because it decides which directives exist. */
const VARIATIONS: readonly (readonly [percent: number, Variation])[] = [
  [55, version],
  [45, limiting(shortReplicationTimers)],
  [25, wait],
  [13, load],
  [35, limiting(overload)],
  [20, slowSnapshots],
  ...[60, 60, 50, 50, 40, 40].map((percent) => [percent, serverSetting] as const),
  [20, limiting(shortSentinelTimers)],
  [25, oneSentinelSetting],
  [15, rebootPeriod],
  [12, chainedReplica],
  [35, limiting(refusesReplicaof)],
  [10, passwords],
  [6, announcesHostnames],
  [10, dynamicAddresses],
  [12, limiting(unwritableConfig)],
];

/** Builds one drawn deployment: with all its variations, or without those that can keep a real cluster from recovering. */
export type DeploymentBuilder = (settings: 'any' | 'recoverable') => Deployment;

export function deploymentDraftOf(constraints: TopologyConstraints): fc.Arbitrary<DeploymentBuilder> {
  const picks = VARIATIONS.map(([percent, variation]) =>
    variation === version && constraints.servers
      ? fc.noShrink(fc.nat())
      : fc.oneof(
          { withCrossShrink: true },
          { weight: 100 - percent, arbitrary: fc.constant(null) },
          { weight: percent, arbitrary: fc.noShrink(fc.nat()) },
        ),
  );
  return fc
    .noBias(fc.tuple(fc.tuple(...picks), commonDeploymentOf(constraints)))
    .map(([drawn, common]) => (settings) => {
      const options = { ...constraints, mustRecover: settings === 'recoverable' };
      const first = options.mustRecover ? withRecoverableTimers(common, constraints) : common;
      const varied = drawn.reduce<Deployment>(
        (deployment, pick, index) =>
          pick === null ? deployment : VARIATIONS[index]![1](deployment, pick, options),
        { ...first, isRandom: true },
      );
      return withoutSwapdbBesideAof(varied);
    });
}

/** Deployments that shrink to few nodes, no host groups and common settings. */
export function deploymentOf(constraints: TopologyConstraints = {}): fc.Arbitrary<Deployment> {
  return deploymentDraftOf(constraints).map((draft) => draft('any'));
}
