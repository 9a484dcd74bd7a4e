/** The nodes that the name of a change begins with, as in `redis-3.replica-priority` and `@replicas.appendonly`. */

import type { Deployment } from './deployment.ts';
import { replicationRootsOf } from './replicationRoots.ts';

/** The name of a node may have dots, and that of a directive has none. */
export const withoutScope = (name: string): string => name.slice(name.lastIndexOf('.') + 1);

export const scopeOf = (name: string): string => name.slice(0, Math.max(0, name.lastIndexOf('.')));

/** Maps each node and role to its nodes. A role means those that have it at the start. */
export function scopesOf(deployment: Deployment): ReadonlyMap<string, readonly string[]> {
  const roots = replicationRootsOf(deployment);
  const servers = deployment.redis.map(({ name }) => name);
  const sentinels = deployment.sentinels.map(({ name }) => name);
  const masters = deployment.redis
    .filter(({ name, config }) => config.replicaof === null && roots.get(name) === name)
    .map(({ name }) => name);
  return new Map([
    ['@master', masters],
    ['@replicas', servers.filter((name) => !masters.includes(name))],
    ['@sentinels', sentinels],
    ...[...servers, ...sentinels].map((name): [string, string[]] => [name, [name]]),
  ]);
}

/** Null if the name begins with no node or role. An option of a client library may have dots too. */
export function nodesInScope(name: string, deployment: Deployment): readonly string[] | null {
  if (scopeOf(name) === '') return null;
  const scopes = scopesOf(deployment);
  const nodes: string[] = [];
  for (const word of scopeOf(name).split(',')) {
    const named = scopes.get(word) ?? scopes.get(deployment.aliases.get(word) ?? '');
    if (named === undefined) return null;
    nodes.push(...named);
  }
  return nodes;
}

/** The setting that a change of this name sets on a node. Null if it is not meant for that node. */
export function settingOnNode(name: string, node: string, deployment: Deployment): string | null {
  if (scopeOf(name) === '') return name;
  return nodesInScope(name, deployment)?.includes(node) ? withoutScope(name) : null;
}

export function narrowedTo(deployment: Deployment, nodes: readonly string[]): Deployment {
  return {
    ...deployment,
    redis: deployment.redis.filter(({ name }) => nodes.includes(name)),
    sentinels: deployment.sentinels.filter(({ name }) => nodes.includes(name)),
  };
}
