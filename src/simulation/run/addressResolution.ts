/** Resolves an address and port to a node, from the point of view of another node or client. */

import type { Forwarding } from '../../../models/haproxy/state.ts';
import { type HostPort, LOOPBACK, leadsBack } from '../../../models/network/address.ts';
import { listensOn } from '../../../models/tls.ts';
import { proxyNamed } from '../../domain/deployment/platforms/proxy.ts';
import { containerAt } from '../../engine/addressTable.ts';
import { NO_ROUTE, type Route } from '../../engine/routes.ts';
import type { World } from '../../engine/world.ts';
import { NO_PORT } from '../../engine/worldPlan.ts';
import type { Cluster } from './cluster.ts';

/**
 * Returns the node that a hostname or address with this port leads to, as seen from the node or client
 * `from`. The default time is now.
 */
export function nodeAt(
  cluster: Cluster,
  { host, port }: HostPort,
  from: string,
  atUs = Number.POSITIVE_INFINITY,
): string | undefined {
  const { world } = cluster;
  const { names, machines } = world.state;
  const container = containerAt(world.state, { host, port }, atUs);
  const address = container === undefined ? (names.get(host) ?? host) : machines[container.machine]!.address;
  if (world.plan.routes === undefined) return machines.find((each) => each.address === address)?.name;
  const { programs } = world.plan;
  const route = destinationOf(
    world,
    { host: container ? address : host, port },
    programs[cluster.processByName.get(from)!]!.machine,
  );
  const servers = programs.filter((program) => program.machine === route.machine && program.port > NO_PORT);
  // If the machine has only one node, any port identifies that node.
  const [only] = servers.length === 1 && !leadsBack(address) ? servers : [];
  return (only ?? servers.find((program) => listensOn(program, route.port)))?.name;
}

/** True if the host is an address that its pod or container had lost by this time. Default: now. */
export function isFormerAddress({ world }: Cluster, endpoint: HostPort, atUs = world.nowUs): boolean {
  if (world.state.podNetwork === null) return containerAt(world.state, endpoint, atUs)?.isFormer === true;
  return (world.state.podNetwork.supersededUs.get(endpoint.host) ?? Number.POSITIVE_INFINITY) <= atUs;
}

/** True once an address has stood for different containers. */
export function haveAddressesChanged({ world }: Cluster): boolean {
  return Boolean(world.state.containerNetwork?.leases.length);
}

/** Like {@link nodeAt}, but a former address stands for no node. */
export function presentNodeAt(cluster: Cluster, endpoint: HostPort, from: string): string | undefined {
  return isFormerAddress(cluster, endpoint) ? undefined : nodeAt(cluster, endpoint, from);
}

/** Returns the node at the master address that a Sentinel gives its clients. */
export function reportedNodeAt(
  cluster: Cluster,
  { host, ip, port }: HostPort & { readonly ip: string },
  sentinel: string,
): string | undefined {
  return isFormerAddress(cluster, { host, port }) ? undefined : nodeAt(cluster, { host: ip, port }, sentinel);
}

/** The `address:port` to which a proxy forwarded a client's connection at that time. Undefined without a proxy. */
function forwardedEndpoint(cluster: Cluster, client: string, atUs: number): string | undefined {
  const { world, scenario, processByName } = cluster;
  const { deployment, clients } = scenario;
  if (deployment.proxies === undefined) return undefined;
  const plan = clients.find(({ name }) => name === client || client.startsWith(`${name}/`));
  const processOf = (name: string) => world.state.processes[processByName.get(name)!]!;
  const { address } = world.state.machines[processOf(client).machine]!;
  return proxyNamed(deployment, plan?.connect ?? null)
    ?.instances.flatMap(({ name }) => processOf(name).disk as Forwarding[])
    .filter(
      (each) => each.atUs <= atUs && [address, LOOPBACK, deployment.wiring.gateway].includes(each.client),
    )
    .sort((a, b) => a.atUs - b.atUs)
    .at(-1)?.server;
}

/**
 * Returns a cached {@link nodeAt} for the `address:port` strings that clients record. Behind a proxy, the node
 * depends on the time; the default is now.
 */
export function createEndpointResolver(
  cluster: Cluster,
): (endpoint: string, client: string, atUs?: number) => string | undefined {
  const cache = new Map<string, string | undefined>();
  return (recorded, client, atUs = Number.POSITIVE_INFINITY) => {
    const endpoint = forwardedEndpoint(cluster, client, atUs) ?? recorded;
    const key = cluster.world.plan.routes === undefined ? endpoint : `${client} ${endpoint}`;
    if (!cache.has(key) || haveAddressesChanged(cluster)) {
      const colon = endpoint.lastIndexOf(':');
      const [host, port] = [endpoint.slice(0, colon), Number(endpoint.slice(colon + 1))];
      cache.set(key, nodeAt(cluster, { host, port }, client, atUs));
    }
    return cache.get(key);
  };
}

/**
 * Returns the machine and port that an endpoint stands for on the machine `from`. A former address of a pod
 * leads nowhere, but still stands for that pod.
 */
export function destinationOf(
  world: World,
  { host, port }: HostPort,
  from: number,
): Pick<Route, 'machine' | 'port'> {
  if (world.podNetwork === null) return world.wayTo(world.state.names.get(host) ?? host, port, from);
  return world.podNetwork.ownerOf(world.state, host, port, from) ?? { machine: NO_ROUTE, port };
}

/** Returns the address under which one node reaches another now. */
export function addressFor(from: string, node: string, { world, processByName }: Cluster): string {
  const [own, other] = [from, node].map((name) => world.plan.programs[processByName.get(name)!]!.machine);
  return own === other ? LOOPBACK : world.state.machines[other!]!.address;
}
