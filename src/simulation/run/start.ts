/** Brings a cluster up: the data nodes first, then the sentinels, as an operator would. */
import { bitsOf, type Range, within } from '../../../models/random.ts';
import { redisView } from '../../../models/redis/index.ts';
import type { Cluster } from './cluster.ts';
import { runningRedis } from './roles.ts';

/** Replicas start together once their masters answer, so what servers do once a second is not in step with them. */
const REPLICA_LAG_US: Range = { min: 300_000, max: 1_500_000 };
/** The sentinels start at a whole multiple of this, so that a replica more, which is in sync a little later, delays nobody. */
const SYNC_STEP_US = 10_000_000;
/** Where nobody loads or receives data for so long, nobody will. */
const IDLE_LIMIT_US = 60_000_000;
/** Nor does a full copy succeed that has been tried for a day. */
const SYNC_LIMIT_US = 86_400_000_000;

/** Starts the data nodes, masters first, and waits until they are in sync, however long it takes; gives those that never are. */
export function startDataNodes(cluster: Cluster): string[] {
  const { world, scenario, processByName } = cluster;
  const { redis } = scenario.deployment;
  const masters = redis.filter(({ config }) => config.replicaof === null);
  const replicas = redis.filter(({ config }) => config.replicaof !== null);
  for (const { name } of masters) world.start(processByName.get(name)!);
  world.runUntil(within(bitsOf(world.plan.seed, 'replicas/start'), REPLICA_LAG_US));
  for (const { name } of replicas) world.start(processByName.get(name)!);
  for (let idleSinceUs = 0, untilUs = SYNC_STEP_US; ; untilUs += SYNC_STEP_US) {
    world.runUntil(untilUs);
    const late = namesOutOfSync(cluster);
    if (isCopying(cluster)) idleSinceUs = world.nowUs;
    const isHopeless = world.nowUs - idleSinceUs >= IDLE_LIMIT_US || world.nowUs >= SYNC_LIMIT_US;
    if (late.length === 0 || isHopeless) return late;
  }
}

/** Some server loads its data, or receives them. */
export function isCopying(cluster: Cluster): boolean {
  return runningRedis(cluster).some(
    ({ state: { load, link } }) => load !== null || link.phase === 'transfer',
  );
}

/** The data nodes that do not serve, or have no link to their master. */
export function namesOutOfSync(cluster: Cluster): string[] {
  const inSync = new Set<string>();
  for (const { name, state } of runningRedis(cluster)) {
    const { loading, link } = redisView(state);
    if (!loading && link !== 'down') inSync.add(name);
  }
  return cluster.scenario.deployment.redis.map(({ name }) => name).filter((name) => !inSync.has(name));
}

/** Starts the sentinels, and the operators at the nodes' command lines. */
export function startSentinels({ world, scenario, processByName, operators }: Cluster): void {
  for (const { name } of scenario.deployment.sentinels) world.start(processByName.get(name)!);
  for (const operator of operators.values()) world.start(operator);
}
