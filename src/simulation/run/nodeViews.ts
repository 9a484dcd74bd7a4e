/** Returns every node's own view of the cluster at the current instant. */

import type { RedisState } from '../../../models/redis/index.ts';
import { type RedisView, redisView } from '../../../models/redis/index.ts';
import { type SentinelState, sentinelViews } from '../../../models/sentinel/index.ts';
import type { FinalView } from '../../domain/runResult/runDocument.ts';
import { keysAtTimeZeroOf } from '../../domain/scenario/runConditions.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { presentNodeAt, reportedNodeAt } from './addressResolution.ts';
import type { Cluster } from './cluster.ts';
import { isPresent, processOf } from './nodeRoles.ts';

export function finalViews(cluster: Cluster): FinalView[] {
  const { redis, sentinels } = cluster.scenario.deployment;
  return [...redis, ...sentinels].flatMap(({ name }) =>
    isPresent(cluster, name) ? nodeViewsOf(cluster, name) : [],
  );
}

/** Returns the views of one node. A Sentinel has one for each monitored master. */
export function nodeViewsOf(cluster: Cluster, name: string): FinalView[] {
  const isServer = cluster.scenario.deployment.redis.some((node) => node.name === name);
  return isServer ? [serverViewOf(cluster, name)] : sentinelViewsOf(cluster, name);
}

/** Adds the replication history, which a run result leaves out because its IDs are random. */
export function detailedViewsOf(cluster: Cluster, name: string): FinalView[] {
  return nodeViewsOf(cluster, name).map((view) =>
    'role' in view ? { ...view, ...historyOf(processOf(cluster, name).state as RedisState) } : view,
  );
}

type ReplicationHistory = Required<
  Pick<Extract<FinalView, { role: unknown }>, 'replId' | 'replId2' | 'secondOffset' | 'backlog'>
>;

export function historyOf({
  replId,
  replId2,
  secondOffset,
  backlog,
  config,
}: RedisState): ReplicationHistory {
  const sizeBytes = config.replBacklogSizeBytes;
  return {
    replId,
    replId2,
    secondOffset,
    backlog: backlog && { firstOffset: backlog.firstOffset, bytes: backlog.histlen, sizeBytes },
  };
}

/** The keys of time zero that a server neither has nor has evicted. */
export function lostInitialKeysOf({ keyspace }: RedisState, scenario: Scenario): number {
  const accounted = keyspace.populatedKeys + (keyspace.evictedKeys ?? 0);
  if (accounted >= scenario.dataset.keys) return 0;
  return Math.max(0, keysAtTimeZeroOf(scenario) - accounted);
}

function serverViewOf(cluster: Cluster, name: string): FinalView {
  const process = processOf(cluster, name);
  if (process.status !== 'running') return { node: name, down: true };
  const state = process.state as RedisState;
  const view = redisView(state);
  const lostKeys = view.role === 'master' && !view.loading ? lostInitialKeysOf(state, cluster.scenario) : 0;
  return {
    node: name,
    role: view.role,
    master: masterOf(cluster, name, view),
    link: view.link,
    offset: view.offset,
    keys: view.keys,
    ...(view.evictedKeys ? { evictedKeys: view.evictedKeys } : {}),
    ...(lostKeys > 0 && { lostKeys }),
    replicas: view.replicas,
  };
}

export function masterOf(
  cluster: Cluster,
  name: string,
  { masterHost, masterPort }: RedisView,
): string | null {
  if (masterHost === null) return null;
  return presentNodeAt(cluster, { host: masterHost, port: masterPort! }, name) ?? masterHost;
}

function sentinelViewsOf(cluster: Cluster, name: string): FinalView[] {
  const process = processOf(cluster, name);
  if (process.status !== 'running') return [{ node: name, down: true }];
  return sentinelViews(process.state as SentinelState).map((view) => ({
    node: name,
    name: view.name,
    master: reportedNodeAt(cluster, view.address, name) ?? view.address.host,
    configEpoch: view.configEpoch,
    flags: view.flags,
    replicas: view.replicas,
    sentinels: view.sentinels,
  }));
}
