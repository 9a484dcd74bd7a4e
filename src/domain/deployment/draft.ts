/** A deployment while it is put together: its nodes with the lines that configured them. */

import type { Problems } from '../../util/parsing/problems.ts';
import type { RedisNode, SentinelNode, Wiring } from './deployment.ts';
import type { Places } from './redisConf.ts';
import type { SentinelPlaces } from './sentinelConf.ts';
import { nodeAt, type Place } from './whereabouts.ts';

export interface RedisDraft {
  readonly node: RedisNode;
  readonly places: Places;
}

export interface SentinelDraft {
  readonly node: SentinelNode;
  readonly places: SentinelPlaces;
}

export interface DeploymentDraft {
  readonly file: string;
  readonly redis: readonly RedisDraft[];
  readonly sentinels: readonly SentinelDraft[];
  readonly aliases: ReadonlyMap<string, string>;
  readonly addresses: ReadonlyMap<string, string>;
  readonly wiring: Wiring;
  /** Nodes whose configuration cannot be read: nobody knows where they would listen. */
  readonly unread?: readonly string[];
  readonly problems: Problems;
}

/** The name of the node that answers at a host and a port, seen from the node `from`; null: none. */
export function nodeOfHost(draft: DeploymentDraft, place: Place, from: string): string | null {
  const nodes = [...draft.redis, ...draft.sentinels].map(({ node }) => node);
  return nodeAt(place, from, nodes, draft);
}

/** The server that answers at a host and a port, seen from the node `from`. */
export function redisAt(draft: DeploymentDraft, place: Place, from: string): RedisDraft | undefined {
  const name = nodeOfHost(draft, place, from);
  return draft.redis.find(({ node }) => node.name === name);
}

/** By which Docker knows a container, too, and no person. */
const CONTAINER_ID = /^[0-9a-f]{12}$/;

/** What could stand for a server, for suggestions; names that Docker makes of another are left out. */
export function serverNames(draft: DeploymentDraft): readonly string[] {
  const names = draft.redis.map(({ node }) => node.name);
  const others = [...draft.aliases].filter(
    ([alias, node]) => names.includes(node) && !alias.includes(node) && !CONTAINER_ID.test(alias),
  );
  return [...names, ...others.map(([alias]) => alias)];
}
