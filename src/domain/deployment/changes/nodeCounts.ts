/** The numbers of nodes that `replicas` and `sentinels` set. */

import { LIMITS } from '../../../util/limits.ts';
import { pluralize } from '../../../util/text/format.ts';
import type { Deployment, RedisNode, SentinelNode } from '../deployment.ts';
import type { Change } from '../loadOptions.ts';

export const isNodeCount = (name: string): boolean => name === 'replicas' || name === 'sentinels';

/** Null unless the change sets a valid number of replicas or Sentinels. */
export function nodeCountOf({ name, value }: Change): number | null {
  const isValid = isNodeCount(name) && /^\d+$/.test(value) && Number(value) <= LIMITS.changedNodes;
  return isValid ? Number(value) : null;
}

/** The nodes whose number `replicas` or `sentinels` sets. */
export function countedNodes(
  { redis, sentinels }: Pick<Deployment, 'redis' | 'sentinels'>,
  name: string,
): readonly (RedisNode | SentinelNode)[] {
  return name === 'sentinels' ? sentinels : redis.filter(({ config }) => config.replicaof !== null);
}

export function nodeCountsText(nodes: Pick<Deployment, 'redis' | 'sentinels'>): string {
  return `${pluralize(countedNodes(nodes, 'replicas').length, 'replica')} and ${pluralize(nodes.sentinels.length, 'Sentinel')}`;
}
