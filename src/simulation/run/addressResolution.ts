/** Resolves an address and port to a node, from the point of view of another node or client. */
import { leadsBack } from '../../../models/network/address.ts';
import type { HostPort } from '../../domain/deployment/addressResolution.ts';
import type { Cluster } from './cluster.ts';

/**
 * Returns the node that a hostname or address with this port leads to, as seen from the node or client
 * `from`.
 */
export function nodeAt(cluster: Cluster, { host, port }: HostPort, from: string): string | undefined {
  const { world, nameByAddress } = cluster;
  const address = world.state.names.get(host) ?? host;
  if (world.plan.routes === undefined) return nameByAddress.get(address);
  const { programs } = world.plan;
  const route = world.wayTo(address, port, programs[cluster.processByName.get(from)!]!.machine);
  const servers = programs.filter((program) => program.machine === route.machine && program.port > 0);
  // If the machine has only one node, any port identifies that node.
  const [only] = servers.length === 1 && !leadsBack(address) ? servers : [];
  return (only ?? servers.find((program) => program.port === route.port))?.name;
}

/** Returns a cached {@link resolveNode} for the `address:port` strings that clients record. */
export function createEndpointResolver(
  cluster: Cluster,
): (endpoint: string, client: string) => string | undefined {
  const cache = new Map<string, string | undefined>();
  return (endpoint, client) => {
    const key = cluster.world.plan.routes === undefined ? endpoint : `${client} ${endpoint}`;
    if (!cache.has(key)) {
      const colon = endpoint.lastIndexOf(':');
      const [host, port] = [endpoint.slice(0, colon), Number(endpoint.slice(colon + 1))];
      cache.set(key, nodeAt(cluster, { host, port }, client));
    }
    return cache.get(key);
  };
}
