/** Starts a cluster as an operator would: first the data nodes, then the Sentinels. */

import { bitsOf, type Range, within } from '../../../models/random.ts';
import { redisView } from '../../../models/redis/index.ts';
import { proxyInstancesOf } from '../../domain/deployment/platforms/proxy.ts';
import type { Cluster } from './cluster.ts';
import { isPresent, runningRedis } from './nodeRoles.ts';
import { supervisorOf } from './platform.ts';

/**
 * Replicas start together after their masters. The random delay keeps their once-a-second tasks out of phase
 * with the masters'.
 */
const REPLICA_START_DELAY_US: Range = { min: 300_000, max: 1_500_000 };
/**
 * The Sentinels start at a multiple of this interval, so that an extra replica that syncs slightly later does
 * not shift their start.
 */
const SYNC_STEP_US = 10_000_000;
/** Stop waiting for replicas if no server has loaded or received data for this long. */
const IDLE_LIMIT_US = 60_000_000;
/** Stop waiting for a full resync that has not succeeded after a day. */
const SYNC_LIMIT_US = 86_400_000_000;

/**
 * Starts the data nodes, masters first, and waits until they are in sync. Returns the names of those that
 * never get in sync.
 */
export function startDataNodes(cluster: Cluster, notStarted?: ReadonlySet<string>): string[] {
  const { world, scenario, processByName } = cluster;
  const redis = scenario.deployment.redis.filter(({ name }) => !notStarted?.has(name));
  const masters = redis.filter(({ config }) => config.replicaof === null);
  const replicas = redis.filter(({ config }) => config.replicaof !== null);
  for (const { name } of masters) world.start(processByName.get(name)!);
  world.runUntil(within(bitsOf(world.plan.seed, 'replicas/start'), REPLICA_START_DELAY_US));
  for (const { name } of replicas) world.start(processByName.get(name)!);
  for (let idleSinceUs = 0, untilUs = SYNC_STEP_US; ; untilUs += SYNC_STEP_US) {
    world.runUntil(untilUs);
    const outOfSync = namesOutOfSync(cluster).filter((name) => !notStarted?.has(name));
    if (isLoadingOrSyncing(cluster) && !isResyncRepeating(cluster)) idleSinceUs = world.nowUs;
    const isTimedOut = world.nowUs - idleSinceUs >= IDLE_LIMIT_US || world.nowUs >= SYNC_LIMIT_US;
    if (outOfSync.length === 0 || isTimedOut) return outOfSync;
  }
}

/** More full resyncs than this for each server mean that one fails every time, as on a disk that is too small. */
const MAX_RESYNCS_PER_SERVER = 5;

function isResyncRepeating(cluster: Cluster): boolean {
  const servers = runningRedis(cluster);
  return servers.some(({ state }) => state.syncFull > MAX_RESYNCS_PER_SERVER * servers.length);
}

/** True if any server is loading its data or receiving a full resync. */
export function isLoadingOrSyncing(cluster: Cluster): boolean {
  return runningRedis(cluster).some(
    ({ state: { load, link } }) => load !== null || link.phase === 'transfer',
  );
}

/** Returns the data nodes that are down, loading, or have no link to their master. */
export function namesOutOfSync(cluster: Cluster): string[] {
  const inSync = new Set<string>();
  for (const { name, state } of runningRedis(cluster)) {
    const { loading, link } = redisView(state);
    if (!loading && link !== 'down') inSync.add(name);
  }
  return cluster.scenario.deployment.redis
    .map(({ name }) => name)
    .filter((name) => !inSync.has(name) && isPresent(cluster, name));
}

/** Starts the Sentinels, the proxies, and the operator processes that send the timeline's commands. */
export function startSentinels(
  { world, scenario, processByName, operators }: Cluster,
  notStarted?: ReadonlySet<string>,
): void {
  for (const { name } of scenario.deployment.sentinels)
    if (!notStarted?.has(name)) world.start(processByName.get(name)!);
  for (const { name } of proxyInstancesOf(scenario.deployment)) world.start(processByName.get(name)!);
  for (const operator of operators.values()) world.start(operator);
  const { redis, sentinels } = scenario.deployment;
  supervisorOf(world)?.adopt(
    [...redis, ...sentinels].flatMap(({ name }) => (notStarted?.has(name) ? [] : name)),
  );
}
