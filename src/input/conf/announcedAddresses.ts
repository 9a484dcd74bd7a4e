/** Decides where a node runs if its file has a `bind` address, an announced address, or both. */
import { isIP } from 'node:net';
import { leadsBack } from '../../../models/network/address.ts';
import type { ConfNode } from './nodePlacement.ts';

export interface StatedAddresses extends Pick<ConfNode, 'folder' | 'port' | 'role' | 'mentions'> {
  readonly bound: string | null;
  readonly announced: string | null;
}

/** Whether the files show that the announced address leads to another host. */
function announcesOtherHost(node: StatedAddresses, all: readonly StatedAddresses[]): boolean {
  const { announced, bound, port, role, mentions } = node;
  if (leadsBack(announced!)) return true;
  if (
    role === 'replica' &&
    mentions.some((each) => each.isMaster && each.host === announced && each.port === port)
  )
    return true;
  const others = all.filter((other) => other !== node && other.bound !== bound);
  if (others.some((other) => other.bound === announced)) return true;
  // Of the nodes that announce one endpoint, it can reach only one.
  const rivals = all.filter((each) => each.announced === announced && each.port === port);
  const owner = rivals.find((each) => each.bound === null) ?? rivals.find((each) => each.role === 'master');
  return (owner ?? rivals[0]) !== node;
}

/** Containers on different hosts can bind one private address, and hosts can share one public address. */
function isAmbiguous(node: StatedAddresses, all: readonly StatedAddresses[]): boolean {
  const sharesEndpoint = ({ bound, port }: StatedAddresses): boolean =>
    all.filter((other) => other.bound === bound && other.port === port).length > 1;
  return all.some((other) =>
    other.bound === node.bound
      ? sharesEndpoint(other)
      : other.bound !== null && other.announced === node.announced && !announcesOtherHost(other, all),
  );
}

/** A node without `bind` runs with a node of its folder, or with one that announces the same address. */
function addressOfUnbound(node: StatedAddresses, all: readonly StatedAddresses[]): string | null {
  const { announced, folder } = node;
  const mates = all.filter((other) => other.folder === folder);
  const bound = mates.find((mate) => mate.bound !== null)?.bound;
  const isOneHost = new Set(mates.map(({ port }) => port)).size === mates.length;
  if (bound && isOneHost && all.some((other) => other.folder !== folder && other.bound === announced))
    return bound;
  const twin = all.find(
    (other) => other.bound !== null && other.announced === announced && locate(other, all).alias,
  );
  return twin?.bound ?? announced;
}

/** `bind` comes first. An announced address that is no other host's is assumed to reach the node too. */
export function locate(
  node: StatedAddresses,
  all: readonly StatedAddresses[],
): Pick<ConfNode, 'address' | 'alias'> {
  const { bound, announced } = node;
  if (announced === null || announced === bound) return { address: bound };
  if (bound === null) return { address: addressOfUnbound(node, all) };
  if (announcesOtherHost(node, all)) {
    const isTaken = all.some((other) => other !== node && other.bound === bound && other.port === node.port);
    return { address: isTaken ? announced : bound };
  }
  if (isIP(bound) !== 4 || isAmbiguous(node, all)) return { address: announced };
  return { address: bound, alias: announced };
}
