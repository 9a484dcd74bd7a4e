/** Address resolution: which machine a node runs on, and which node a host and port refer to. */

import { type HostPort, isNumeric, leadsBack } from '../../../models/network/address.ts';
import { canMeet, HOST_NETWORK, knowsNames, type Membership } from '../../../models/network/membership.ts';
import { listensOn, servicePortOf, tlsOf } from '../../../models/tls.ts';
import type { Deployment, RedisNode, SentinelNode, Wiring } from './deployment.ts';

/** The parts of a deployment, or of its draft, that address resolution needs. */
export type Addressing = Pick<Deployment, 'aliases' | 'addresses' | 'wiring'>;

/** Whether all machines are on one network with one node each and no published ports. */
export function isFlatNetwork({ shared, published, networks }: Wiring): boolean {
  return shared.size + published.size + networks.size === 0;
}

/** Whether the node runs on a machine that can host several nodes. */
export function isOnSharedMachine(node: string, { shared }: Wiring): boolean {
  return [...shared.values()].some((nodes) => nodes.includes(node));
}

/** The name of a node's machine, which is the node's own name unless the machine is shared. */
export function machineOf(node: string, { shared }: Wiring): string {
  for (const [machine, nodes] of shared) if (nodes.includes(node)) return machine;
  return node;
}

/** All nodes on the same machine as `node`, including `node`. */
export function nodesOnSameMachine(node: string, wiring: Wiring): readonly string[] {
  return wiring.shared.get(machineOf(node, wiring)) ?? [node];
}

/** The name of a machine and the names of its nodes. */
function namesOnMachine(machine: string, { shared }: Wiring): readonly string[] {
  return [machine, ...(shared.get(machine) ?? [])];
}

/** A machine's fixed address, whether assigned to the machine or to one of its nodes. */
export function fixedAddressOf(machine: string, { addresses, wiring }: Addressing): string | undefined {
  const name = namesOnMachine(machine, wiring).find((each) => addresses.has(each));
  return name === undefined ? undefined : addresses.get(name);
}

export function networksOf(machine: string, wiring: Wiring): Membership {
  if (machine === HOST_NETWORK) return [HOST_NETWORK];
  const names = namesOnMachine(machine, wiring).filter((name) => wiring.networks.has(name));
  return names.length === 0 ? undefined : names.flatMap((name) => wiring.networks.get(name)!);
}

/**
 * The machine that a hostname or address refers to. A node on the host network cannot be found by name.
 */
function resolveMachine(
  host: string,
  nodes: readonly (RedisNode | SentinelNode)[],
  { aliases, addresses, wiring }: Addressing,
): string | undefined {
  const name = host.toLowerCase();
  for (const machine of wiring.shared.keys()) if (machine.toLowerCase() === name) return machine;
  const standalone = nodes.find(
    (node) => node.name.toLowerCase() === name && !isOnSharedMachine(node.name, wiring),
  );
  if (standalone !== undefined) return standalone.name;
  const aliased = [...aliases].find(([alias]) => alias.toLowerCase() === name)?.[1];
  const node = aliased ?? [...addresses].find(([, address]) => address === host)?.[0];
  const machine = node === undefined ? undefined : machineOf(node, wiring);
  return machine === HOST_NETWORK && !isNumeric(host) ? undefined : machine;
}

/** Whether machine `from` cannot reach machine `to` at `host`, because they have no common network. */
function lacksCommonNetwork(host: string, from: string, to: string, wiring: Wiring): boolean {
  if (from === to) return false;
  const [own, other] = [from, to].map((machine) => networksOf(machine, wiring));
  return isNumeric(host) ? !canMeet(own, other) : !knowsNames(own, other);
}

/** Whether the Docker host publishes this port for the node. */
export function isPublished(node: string, port: number, { published }: Wiring): boolean {
  return [...published].some(([hostPort, to]) => to === node && hostPort.endsWith(`:${port}`));
}

/**
 * The node behind a published port. From the host network, published ports are also reachable at 127.0.0.1.
 */
function findPublishedNode({ host, port }: HostPort, machine: string | undefined, { published }: Wiring) {
  if (!leadsBack(host)) return published.get(`${host}:${port}`);
  return machine === HOST_NETWORK
    ? [...published].find(([hostPort]) => hostPort.endsWith(`:${port}`))?.[1]
    : undefined;
}

/**
 * The node that the node `from` reaches at an endpoint, or null. If the machine has one node and the host is
 * not a loopback address, the port is ignored, unless `needsPort` is set.
 */
export function resolveNode(
  { host, port }: HostPort,
  from: string,
  nodes: readonly (RedisNode | SentinelNode)[],
  addressing: Addressing,
  needsPort = false,
): string | null {
  const { wiring } = addressing;
  const own = machineOf(from, wiring);
  const isOwn = leadsBack(host);
  const machine = isOwn ? own : resolveMachine(host, nodes, addressing);
  const published = findPublishedNode({ host, port }, machine, wiring);
  if (published !== undefined) return published;
  if (machine === undefined || lacksCommonNetwork(host, own, machine, wiring)) return null;
  const candidates = nodes.filter(({ name }) => machineOf(name, wiring) === machine);
  if (candidates.length === 1 && !isOwn && !needsPort) return candidates[0]!.name;
  return candidates.find(({ config }) => listensOn(config, port))?.name ?? null;
}

/**
 * Whether the node `from` reaches a node at its announced endpoint. If no host is announced, only the port is
 * checked.
 */
function isReachableAt(
  { host, port }: HostPort,
  { name, config }: RedisNode | SentinelNode,
  from: string | undefined,
  nodes: readonly (RedisNode | SentinelNode)[],
  addressing: Addressing,
): boolean {
  const isPortCorrect =
    listensOn(config, port) || addressing.wiring.published.get(`${host}:${port}`) === name;
  if (host === '' || from === undefined) return isPortCorrect;
  return isPortCorrect && resolveNode({ host, port }, from, nodes, addressing) === name;
}

/** Whether the node `from` reaches a replica at the address that the replica announces. */
export function isReachableAsAnnounced(
  node: RedisNode,
  from: string | undefined,
  nodes: readonly (RedisNode | SentinelNode)[],
  addressing: Addressing,
): boolean {
  const { replicaAnnounceIp: host, replicaAnnouncePort } = node.config;
  return isReachableAt(
    { host, port: replicaAnnouncePort || servicePortOf(node.config) },
    node,
    from,
    nodes,
    addressing,
  );
}

/** The Sentinels that other Sentinels can reach at their announced addresses. */
export function sentinelsReachableAsAnnounced(
  sentinels: readonly SentinelNode[],
  addressing: Addressing,
): readonly SentinelNode[] {
  return sentinels.filter((sentinel) => {
    const { announceIp, announcePort } = sentinel.config;
    const other = sentinels.find((each) => each !== sentinel)?.name;
    const hostPort = { host: announceIp ?? '', port: announcePort || servicePortOf(sentinel.config) };
    return isReachableAt(hostPort, sentinel, other, sentinels, addressing);
  });
}

/** The node's own port at which a connection to the endpoint arrives. */
export function arrivalPortOf(
  { host, port }: HostPort,
  { name, config }: RedisNode | SentinelNode,
  wiring: Wiring,
): number {
  const endpoint = `${host}:${port}`;
  if (wiring.published.get(endpoint) !== name) return port;
  return (wiring.publishedTls?.includes(endpoint) && tlsOf(config)?.port) || config.port;
}
