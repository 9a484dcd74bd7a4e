/** Which machine a node is on, and which node a host and a port lead to. */
import { isNumeric, leadsBack } from '../../../models/network/address.ts';
import { canMeet, HOST_NETWORK, knowsNames, type Membership } from '../../../models/network/membership.ts';
import type { Deployment, RedisNode, SentinelNode, Wiring } from './deployment.ts';

/** A host and a port, as a configuration or a node names them. */
export interface Place {
  readonly host: string;
  readonly port: number;
}

/** What is known of addresses, of a deployment or of its draft. */
export type Whereabouts = Pick<Deployment, 'aliases' | 'addresses' | 'wiring'>;

/** All machines are on one net, with one node each. */
export function isFlat({ shared, published, networks }: Wiring): boolean {
  return shared.size + published.size + networks.size === 0;
}

/** Whether its machine may have other nodes, too. */
export function isOnShared(node: string, { shared }: Wiring): boolean {
  return [...shared.values()].some((nodes) => nodes.includes(node));
}

/** The name of a node's machine: its own, unless it shares one. */
export function machineOf(node: string, { shared }: Wiring): string {
  for (const [machine, nodes] of shared) if (nodes.includes(node)) return machine;
  return node;
}

/** All nodes of a node's machine. */
export function nodesBeside(node: string, wiring: Wiring): readonly string[] {
  return wiring.shared.get(machineOf(node, wiring)) ?? [node];
}

/** A machine's own name, and those of its nodes. */
function namesOn(machine: string, { shared }: Wiring): readonly string[] {
  return [machine, ...(shared.get(machine) ?? [])];
}

/** The fixed address of a machine: its own, or that of any of its nodes. */
export function addressOf(machine: string, { addresses, wiring }: Whereabouts): string | undefined {
  const name = namesOn(machine, wiring).find((each) => addresses.has(each));
  return name === undefined ? undefined : addresses.get(name);
}

export function networksOf(machine: string, wiring: Wiring): Membership {
  if (machine === HOST_NETWORK) return [HOST_NETWORK];
  const names = namesOn(machine, wiring).filter((name) => wiring.networks.has(name));
  return names.length === 0 ? undefined : names.flatMap((name) => wiring.networks.get(name)!);
}

/** The name of the machine that a host name or an address stands for; nobody finds a node on the host's network by name. */
function machineCalled(
  host: string,
  nodes: readonly (RedisNode | SentinelNode)[],
  { aliases, addresses, wiring }: Whereabouts,
): string | undefined {
  const name = host.toLowerCase();
  for (const machine of wiring.shared.keys()) if (machine.toLowerCase() === name) return machine;
  const alone = nodes.find((node) => node.name.toLowerCase() === name && !isOnShared(node.name, wiring));
  if (alone !== undefined) return alone.name;
  const known = [...aliases].find(([alias]) => alias.toLowerCase() === name)?.[1];
  const node = known ?? [...addresses].find(([, address]) => address === host)?.[0];
  const machine = node === undefined ? undefined : machineOf(node, wiring);
  return machine === HOST_NETWORK && !isNumeric(host) ? undefined : machine;
}

/** Whether no common network lets this host lead from one machine to another. */
function isApart(host: string, from: string, to: string, wiring: Wiring): boolean {
  if (from === to) return false;
  const [own, other] = [from, to].map((machine) => networksOf(machine, wiring));
  return isNumeric(host) ? !canMeet(own, other) : !knowsNames(own, other);
}

/** Whether the host leads from this port of its own to the node. */
export function isPublished(node: string, port: number, { published }: Wiring): boolean {
  return [...published].some(([place, to]) => to === node && place.endsWith(`:${port}`));
}

/** The node that a port of the host is published for; the host itself finds it at 127.0.0.1, too. */
function behindHost({ host, port }: Place, machine: string | undefined, { published }: Wiring) {
  if (!leadsBack(host)) return published.get(`${host}:${port}`);
  return machine === HOST_NETWORK
    ? [...published].find(([place]) => place.endsWith(`:${port}`))?.[1]
    : undefined;
}

/** The node that answers there, seen from the node `from`; null: none. Of a machine with one node only any port means it. */
export function nodeAt(
  { host, port }: Place,
  from: string,
  nodes: readonly (RedisNode | SentinelNode)[],
  known: Whereabouts,
): string | null {
  const { wiring } = known;
  const own = machineOf(from, wiring);
  const isOwn = leadsBack(host);
  const machine = isOwn ? own : machineCalled(host, nodes, known);
  const published = behindHost({ host, port }, machine, wiring);
  if (published !== undefined) return published;
  if (machine === undefined || isApart(host, own, machine, wiring)) return null;
  const there = nodes.filter(({ name }) => machineOf(name, wiring) === machine);
  if (there.length === 1 && !isOwn) return there[0]!.name;
  return there.find(({ config }) => config.port === port)?.name ?? null;
}

/** Whether what a node announces leads the node `from` to it; without a host the port alone tells. */
function isFoundAt(
  { host, port }: Place,
  { name, config }: RedisNode | SentinelNode,
  from: string | undefined,
  nodes: readonly (RedisNode | SentinelNode)[],
  known: Whereabouts,
): boolean {
  const isOpen = port === config.port || known.wiring.published.get(`${host}:${port}`) === name;
  if (host === '' || from === undefined) return isOpen;
  return isOpen && nodeAt({ host, port }, from, nodes, known) === name;
}

/** Whether `from` finds a replica where it says that it is. */
export function answersWhereItSays(
  node: RedisNode,
  from: string | undefined,
  nodes: readonly (RedisNode | SentinelNode)[],
  known: Whereabouts,
): boolean {
  const { replicaAnnounceIp: host, replicaAnnouncePort, port } = node.config;
  return isFoundAt({ host, port: replicaAnnouncePort || port }, node, from, nodes, known);
}

/** Those that the other Sentinels find where they say that they are. */
export function foundByOthers(
  sentinels: readonly SentinelNode[],
  known: Whereabouts,
): readonly SentinelNode[] {
  return sentinels.filter((sentinel) => {
    const { announceIp, announcePort, port } = sentinel.config;
    const other = sentinels.find((each) => each !== sentinel)?.name;
    const place = { host: announceIp ?? '', port: announcePort || port };
    return isFoundAt(place, sentinel, other, sentinels, known);
  });
}
