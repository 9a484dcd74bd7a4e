/** Who is what at an instant: roles that a timeline names, and the views that the end of a run is judged by. */
import { type RedisState, redisView } from '../../../models/redis/index.ts';
import { type SentinelState, sentinelViews } from '../../../models/sentinel/index.ts';
import type { ClientPlan, Target } from '../../domain/scenario/scenario.ts';
import type { Process } from '../../engine/worldState.ts';
import { nodeAt } from './addresses.ts';
import type { Cluster } from './cluster.ts';
import { firstMaster, isAmbiguous, rootsOf } from './groups.ts';
import type { SimulationContext } from './simulationContext.ts';

export function processOf(cluster: Cluster, name: string): Process {
  return cluster.world.state.processes[cluster.processByName.get(name)!]!;
}

interface Running<State> {
  name: string;
  state: State;
}

/** A loop, as studies ask for every simulated second: `flatMap` took 3 % of their time. */
function running<State>(cluster: Cluster, nodes: readonly { readonly name: string }[]): Running<State>[] {
  const found: Running<State>[] = [];
  for (const { name } of nodes) {
    const { status, state } = processOf(cluster, name);
    if (status === 'running') found.push({ name, state: state as State });
  }
  return found;
}

/** The running redis nodes with their states, in deployment order. */
export function runningRedis(cluster: Cluster): Running<RedisState>[] {
  return running(cluster, cluster.scenario.deployment.redis);
}

/** The running sentinels with their states, in deployment order. */
export function runningSentinels(cluster: Cluster): Running<SentinelState>[] {
  return running(cluster, cluster.scenario.deployment.sentinels);
}

/** The node that most running sentinels name as the master of this name, or as their first; otherwise the first node that is one. */
export function currentMaster(cluster: Cluster, called?: string): string | null {
  const counts = new Map<string, number>();
  for (const sentinel of runningSentinels(cluster)) {
    const named = namedBy(cluster, sentinel, called);
    if (named !== undefined) counts.set(named, (counts.get(named) ?? 0) + 1);
  }
  const [most] = [...counts].sort((a, b) => b[1] - a[1]);
  if (most !== undefined) return most[0];
  return runningRedis(cluster).find(({ state }) => redisView(state).role === 'master')?.name ?? null;
}

/** The node that a sentinel names as the master of this name, or as its first. */
export function namedBy(
  cluster: Cluster,
  { name: sentinel, state }: { readonly name: string; readonly state: SentinelState },
  called?: string,
): string | undefined {
  const address = sentinelViews(state).find(({ name }) => name === (called ?? name))?.address;
  return address && nodeAt(cluster, { host: address.ip, port: address.port }, sentinel);
}

/** The one live master of the group of a server; null when there is none or more than one, and while it loads its data. */
export function singleMaster(cluster: Cluster, of: string): string | null {
  const groups = groupOf(cluster);
  const masters = runningRedis(cluster).filter(
    ({ name, state }) => redisView(state).role === 'master' && groups.get(name) === groups.get(of),
  );
  const [master] = masters;
  return masters.length === 1 && master!.state.load === null ? master!.name : null;
}

/** Server → the master of the deployment at the end of its `replicaof` chain. */
export function groupOf({ scenario }: Cluster): ReadonlyMap<string, string> {
  return rootsOf(scenario.deployment);
}

/** The master that this client would write to in the end; null when nobody can tell. */
export function masterOf(cluster: Cluster, { connect, master }: ClientPlan): string | null {
  const { deployment } = cluster.scenario;
  if (connect === null && isAmbiguous(deployment, master)) return null;
  return singleMaster(cluster, connect ?? firstMaster(deployment, master));
}

/** Names of nodes and clients, without the roles and boxes of a target as written. */
export function resolveTarget(stage: SimulationContext, target: Target): string[] {
  const names = new Set<string>();
  for (const word of target) for (const name of resolveWord(stage, word)) names.add(name);
  return [...names];
}

function resolveWord({ cluster, recorder }: SimulationContext, word: string): readonly string[] {
  const { redis, sentinels, boxes } = cluster.scenario.deployment;
  switch (word) {
    case '@master':
      return [currentMaster(cluster) ?? redis[0]!.name];
    case '@replicas':
      return runningRedis(cluster)
        .filter(({ state }) => redisView(state).role === 'replica')
        .map(({ name }) => name);
    case '@sentinels':
      return sentinels.map(({ name }) => name);
    case '@leader': {
      const elected = recorder.announcements.findLast(({ event }) => event === '+elected-leader');
      return [elected?.node ?? sentinels[0]!.name];
    }
    default:
      return boxes.get(word) ?? [word];
  }
}
