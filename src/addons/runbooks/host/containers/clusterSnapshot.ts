/** A snapshot of the cluster's state, against which the statements in a runbook are checked. */

import { type RedisState, redisView } from '../../../../../models/redis/index.ts';
import { maxMasterSetting } from '../../../../domain/deployment/deployment.ts';
import { recoveryMs } from '../../../../domain/scenario/timeSpans.ts';
import type { Cluster } from '../../../../simulation/run/cluster.ts';
import { currentMaster, processOf } from '../../../../simulation/run/nodeRoles.ts';
import type { DockerRuntime } from './dockerRuntime.ts';

export interface NodeSnapshot {
  readonly isUp: boolean;
  /** Null if the node is down, still starting, or a Sentinel. */
  readonly role: 'master' | 'replica' | null;
  readonly link: 'up' | 'down' | null;
  readonly keys: number;
}

export interface ClusterSnapshot {
  readonly atMs: number;
  /** Master name → the node that most Sentinels report as master. */
  readonly masters: ReadonlyMap<string, string>;
  readonly nodes: ReadonlyMap<string, NodeSnapshot>;
}

function mastersIn(cluster: Cluster): Map<string, string> {
  const { deployment } = cluster.scenario;
  const names = new Set(deployment.sentinels.flatMap(({ config }) => config.masters.map(({ name }) => name)));
  const masters = new Map<string, string>();
  for (const name of names) {
    const node = currentMaster(cluster, name);
    if (node !== null) masters.set(name, node);
  }
  return masters;
}

export function currentMastersOf({ simulation }: DockerRuntime): Map<string, string> {
  return mastersIn(simulation.cluster);
}

function serverSnapshotOf(cluster: Cluster, name: string): NodeSnapshot {
  const { status, state } = processOf(cluster, name);
  if (status === 'down' || status === 'booting')
    return { isUp: status === 'booting', role: null, link: null, keys: 0 };
  const { role, link, keys } = redisView(state as RedisState);
  return { isUp: true, role, link, keys };
}

function snapshotOf(cluster: Cluster, atMs: number): ClusterSnapshot {
  const { redis, sentinels } = cluster.scenario.deployment;
  const sentinelEntries = sentinels.map(
    ({ name }) =>
      [name, { isUp: processOf(cluster, name).status !== 'down', role: null, link: null, keys: 0 }] as const,
  );
  return {
    atMs,
    masters: mastersIn(cluster),
    nodes: new Map([
      ...redis.map(({ name }) => [name, serverSnapshotOf(cluster, name)] as const),
      ...sentinelEntries,
    ]),
  };
}

export function clusterSnapshotOf({ simulation, nowMs }: DockerRuntime): ClusterSnapshot {
  return snapshotOf(simulation.cluster, nowMs);
}

const CHECK_INTERVAL_MS = 5_000;

/** Returns the state that the cluster reaches if it is left alone. The simulation itself does not advance. */
export function eventualSnapshotOf({ simulation, deployment, nowMs }: DockerRuntime): ClusterSnapshot {
  const world = simulation.cluster.world.fork();
  const forMs = recoveryMs(simulation.cluster.scenario, 'secondAttempt');
  const cluster = { ...simulation.cluster, world };
  const first = mastersIn(cluster);
  for (let passedMs = CHECK_INTERVAL_MS; ; passedMs += CHECK_INTERVAL_MS) {
    world.runUntil(world.nowUs + 1000 * CHECK_INTERVAL_MS);
    const snapshot = snapshotOf(cluster, nowMs + passedMs);
    const hasSwitched = [...snapshot.masters].some(([name, node]) => first.get(name) !== node);
    const isHealthy =
      [...snapshot.nodes.values()].every(({ link }) => link !== 'down') &&
      [...snapshot.masters.values()].every((node) => snapshot.nodes.get(node)?.role === 'master');
    const isOver =
      isHealthy &&
      (hasSwitched || passedMs > maxMasterSetting(deployment, 'downAfterMs') + CHECK_INTERVAL_MS);
    if (isOver || passedMs >= forMs) return snapshot;
  }
}
