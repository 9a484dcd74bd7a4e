/** Queries the current roles of a cluster's nodes, and resolves timeline targets such as `@master`. */

import { type RedisState, redisView } from '../../../models/redis/index.ts';
import { type SentinelState, sentinelViews } from '../../../models/sentinel/index.ts';
import { groupsOf, NUMBERED_HOST } from '../../domain/deployment/placement.ts';
import { proxyInstancesOf, serverBehind } from '../../domain/deployment/platforms/proxy.ts';
import { replicationRootsOf } from '../../domain/deployment/replicationRoots.ts';
import { parseInstance } from '../../domain/runResult/eventPayloads.ts';
import { ALL_NODES } from '../../domain/scenario/operations.ts';
import type { ClientPlan, Target } from '../../domain/scenario/scenario.ts';
import type { Process } from '../../engine/worldState.ts';
import { nodeAt, reportedNodeAt } from './addressResolution.ts';
import type { Cluster } from './cluster.ts';
import { firstMaster, isAmbiguousMasterName } from './masterGroups.ts';
import type { SimulationContext } from './simulationContext.ts';

export function processOf(cluster: Cluster, name: string): Process {
  return cluster.world.state.processes[cluster.processByName.get(name)!]!;
}

/** False before a node is added, and after it is removed. */
export const isPresent = (cluster: Cluster, name: string): boolean => !processOf(cluster, name)?.isAbsent;

interface RunningNode<State> {
  name: string;
  state: State;
}

/**
 * Uses a plain loop because studies call this for every simulated second; `flatMap` took 3 % of their time.
 */
function runningNodes<State>(
  cluster: Cluster,
  nodes: readonly { readonly name: string }[],
): RunningNode<State>[] {
  const result: RunningNode<State>[] = [];
  for (const { name } of nodes) {
    const { status, state } = processOf(cluster, name);
    if (status === 'running') result.push({ name, state: state as State });
  }
  return result;
}

/** Returns the running Redis nodes with their states, in deployment order. */
export function runningRedis(cluster: Cluster): RunningNode<RedisState>[] {
  return runningNodes(cluster, cluster.scenario.deployment.redis);
}

/** Returns the running Sentinels with their states, in deployment order. */
export function runningSentinels(cluster: Cluster): RunningNode<SentinelState>[] {
  return runningNodes(cluster, cluster.scenario.deployment.sentinels);
}

/**
 * Returns the node that most running Sentinels report for this master name (default: their first master).
 * Falls back to the first running node with the master role, or null.
 */
export function currentMaster(cluster: Cluster, masterName?: string): string | null {
  const counts = new Map<string, number>();
  for (const sentinel of runningSentinels(cluster)) {
    const reported = masterReportedBy(cluster, sentinel, masterName);
    if (reported !== undefined) counts.set(reported, (counts.get(reported) ?? 0) + 1);
  }
  const [most] = [...counts].sort((a, b) => b[1] - a[1]);
  if (most !== undefined) return most[0];
  return runningRedis(cluster).find(({ state }) => redisView(state).role === 'master')?.name ?? null;
}

/** Returns the node that a Sentinel reports for this master name (default: its first master). */
export function masterReportedBy(
  cluster: Cluster,
  { name: sentinel, state }: { readonly name: string; readonly state: SentinelState },
  masterName?: string,
): string | undefined {
  const address = sentinelViews(state).find(({ name }) => name === (masterName ?? name))?.address;
  return address && reportedNodeAt(cluster, address, sentinel);
}

/**
 * Returns the only live master in the group of `server`. Null if there is none, more than one, or the master
 * is loading its data.
 */
export function singleMaster(cluster: Cluster, server: string): string | null {
  const groups = rootsByServer(cluster);
  const masters = runningRedis(cluster).filter(
    ({ name, state }) => redisView(state).role === 'master' && groups.get(name) === groups.get(server),
  );
  const [master] = masters;
  return masters.length === 1 && master!.state.load === null ? master!.name : null;
}

/** Maps each server to the configured master at the top of its `replicaof` chain. */
export function rootsByServer({ scenario }: Cluster): ReadonlyMap<string, string> {
  return replicationRootsOf(scenario.deployment);
}

/** Returns the master that this client would write to now. Null if there is no single such master. */
export function masterForClient(cluster: Cluster, { connect, master }: ClientPlan): string | null {
  const { deployment } = cluster.scenario;
  if (connect === null && isAmbiguousMasterName(deployment, master)) return null;
  return singleMaster(cluster, serverBehind(deployment, connect) ?? firstMaster(deployment, master));
}

/** Resolves the roles (such as `@master`), hosts and sites in an action's target to names of nodes and clients. */
export function resolveTarget(context: SimulationContext, target: Target): string[] {
  const names = new Set<string>();
  for (const word of target) for (const name of resolveWord(context, word)) names.add(name);
  return [...names];
}

function resolveWord({ cluster, recorder }: SimulationContext, word: string): readonly string[] {
  const { redis, sentinels } = cluster.scenario.deployment;
  const present = (nodes: readonly { readonly name: string }[]): string[] =>
    nodes.flatMap(({ name }) => (isPresent(cluster, name) ? name : []));
  switch (word) {
    case '@master':
      return [currentMaster(cluster) ?? redis[0]!.name];
    case '@replicas':
      return runningRedis(cluster)
        .filter(({ state }) => redisView(state).role === 'replica')
        .map(({ name }) => name);
    case ALL_NODES:
      return present([...redis, ...sentinels, ...proxyInstancesOf(cluster.scenario.deployment)]);
    case '@sentinels':
      return present(sentinels);
    case '@leader': {
      const elected = recorder.announcements.findLast(({ event }) => event === '+elected-leader');
      return [elected?.node ?? sentinels[0]!.name];
    }
    case '@selected': {
      const selected = recorder.announcements.findLast(({ event }) => event === '+selected-slave');
      if (selected === undefined) return [];
      const { host, port } = parseInstance(selected.message);
      const node = nodeAt(cluster, { host, port: Number(port) }, selected.node, selected.atUs);
      return node === undefined ? [] : [node];
    }
    default:
      // A name such as `host-1` means the application, if `cluster.app` has given it to one during the run.
      if (NUMBERED_HOST.test(word) && cluster.processByName.has(word)) return [word];
      return groupsOf(cluster.scenario.deployment).get(word) ?? [word];
  }
}
