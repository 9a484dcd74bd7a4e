/** Which nodes and clients a partition separates at one instant. */

import { pathOf } from '../../../models/network/conditions.ts';
import type { Cluster } from '../../simulation/run/cluster.ts';
import { processOf } from '../../simulation/run/nodeRoles.ts';

export interface PartitionSnapshot {
  /** Groups with no link between their nodes, the largest first. Empty without such a partition. */
  readonly sides: readonly (readonly string[])[];
  /** The blocked links that the sides do not explain. */
  readonly cuts: readonly (readonly [string, string])[];
  /** The clients that reach several sides. */
  readonly sharedClients: readonly string[];
  /** By sender, the recipients that it cannot reach. */
  readonly blocked: Readonly<Record<string, readonly string[]>>;
}

export function partitionSnapshot(cluster: Cluster, clients: readonly string[]): PartitionSnapshot {
  const { network } = cluster.world;
  const isBlocked = (one: string, other: string): boolean => {
    const [a, b] = [processOf(cluster, one).machine, processOf(cluster, other).machine];
    return network.isolation[a] !== network.isolation[b] || pathOf(network, a, b).cuts > 0;
  };
  const isCut = (one: string, other: string): boolean => isBlocked(one, other) || isBlocked(other, one);
  if (network.paths.every(({ clear }) => clear))
    return { sides: [], cuts: [], sharedClients: [], blocked: {} };
  const { redis, sentinels } = cluster.scenario.deployment;
  const nodes = [...redis, ...sentinels].map(({ name }) => name);
  let sides: string[][] = [];
  const reachedBy = (name: string): string[][] =>
    sides.filter((side) => side.some((each) => nodes.includes(each) && !isCut(name, each)));
  for (const node of nodes) {
    const joined = reachedBy(node);
    sides = [...sides.filter((side) => !joined.includes(side)), [...joined.flat(), node]];
  }
  sides.sort((a, b) => b.length - a.length);
  // A client that reaches several sides does not connect them.
  for (const client of clients) {
    const [side] = reachedBy(client);
    if (side === undefined) sides.push([client]);
    else side.push(client);
  }
  const cuts = sides.flatMap((side) =>
    side.flatMap((one, index) =>
      side
        .slice(index + 1)
        .filter((other) => nodes.includes(one) && isCut(one, other))
        .map((other) => [one, other] as const),
    ),
  );
  const all = [...nodes, ...clients];
  return {
    sides: sides.length > 1 ? sides : [],
    cuts,
    sharedClients: clients.filter((client) => reachedBy(client).length > 1),
    blocked: Object.fromEntries(all.map((from) => [from, all.filter((to) => isBlocked(from, to))])),
  };
}
