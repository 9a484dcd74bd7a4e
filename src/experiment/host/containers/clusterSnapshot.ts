/** A snapshot of the cluster's state, against which the statements in a runbook are checked. */
import { type RedisState, redisView } from '../../../../models/redis/index.ts';
import { currentMaster, processOf } from '../../../simulation/run/nodeRoles.ts';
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

export function currentMastersOf({ simulation, deployment }: DockerRuntime): Map<string, string> {
  const names = new Set(deployment.sentinels.flatMap(({ config }) => config.masters.map(({ name }) => name)));
  const masters = new Map<string, string>();
  for (const name of names) {
    const node = currentMaster(simulation.cluster, name);
    if (node !== null) masters.set(name, node);
  }
  return masters;
}

function serverSnapshotOf(runtime: DockerRuntime, name: string): NodeSnapshot {
  const { status, state } = processOf(runtime.simulation.cluster, name);
  if (status === 'down' || status === 'booting')
    return { isUp: status === 'booting', role: null, link: null, keys: 0 };
  const { role, link, keys } = redisView(state as RedisState);
  return { isUp: true, role, link, keys };
}

export function clusterSnapshotOf(runtime: DockerRuntime): ClusterSnapshot {
  const { redis, sentinels } = runtime.deployment;
  const sentinelEntries = sentinels.map(
    ({ name }) => [name, { isUp: runtime.isUp(name), role: null, link: null, keys: 0 }] as const,
  );
  return {
    atMs: runtime.nowMs,
    masters: currentMastersOf(runtime),
    nodes: new Map([
      ...redis.map(({ name }) => [name, serverSnapshotOf(runtime, name)] as const),
      ...sentinelEntries,
    ]),
  };
}
