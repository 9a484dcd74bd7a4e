/** The cluster at an instant, as far as a document may speak of it. */
import { type RedisState, redisView } from '../../../../models/redis/index.ts';
import { currentMaster, processOf } from '../../../simulation/run/roles.ts';
import type { DockerRuntime } from './site.ts';

export interface NodeLook {
  readonly isUp: boolean;
  /** Null: it is down, or a Sentinel. */
  readonly role: 'master' | 'replica' | null;
  readonly link: 'up' | 'down' | null;
  readonly keys: number;
}

export interface Look {
  readonly atMs: number;
  /** Name of a master → the node that most Sentinels name. */
  readonly masters: ReadonlyMap<string, string>;
  readonly nodes: ReadonlyMap<string, NodeLook>;
}

export function mastersOf({ play, deployment }: DockerRuntime): Map<string, string> {
  const names = new Set(deployment.sentinels.flatMap(({ config }) => config.masters.map(({ name }) => name)));
  const masters = new Map<string, string>();
  for (const name of names) {
    const node = currentMaster(play.cluster, name);
    if (node !== null) masters.set(name, node);
  }
  return masters;
}

function lookAt(site: DockerRuntime, name: string): NodeLook {
  const { status, state } = processOf(site.play.cluster, name);
  if (status === 'down' || status === 'booting')
    return { isUp: status === 'booting', role: null, link: null, keys: 0 };
  const { role, link, keys } = redisView(state as RedisState);
  return { isUp: true, role, link, keys };
}

export function lookOf(site: DockerRuntime): Look {
  const { redis, sentinels } = site.deployment;
  const others = sentinels.map(
    ({ name }) => [name, { isUp: site.isUp(name), role: null, link: null, keys: 0 }] as const,
  );
  return {
    atMs: site.nowMs,
    masters: mastersOf(site),
    nodes: new Map([...redis.map(({ name }) => [name, lookAt(site, name)] as const), ...others]),
  };
}
