/** Which node is meant by an address and a port, as one of them sees it. */
import { leadsBack } from '../../../models/network/address.ts';
import type { Place } from '../../domain/deployment/whereabouts.ts';
import type { Cluster } from './cluster.ts';

/** The node that a host name or an address stands for, with this port, on the machine of the node or client `from`. */
export function nodeAt(cluster: Cluster, { host, port }: Place, from: string): string | undefined {
  const { world, nameByAddress } = cluster;
  const address = world.state.names.get(host) ?? host;
  if (world.plan.routes === undefined) return nameByAddress.get(address);
  const { programs } = world.plan;
  const way = world.wayTo(address, port, programs[cluster.processByName.get(from)!]!.machine);
  const there = programs.filter((program) => program.machine === way.machine && program.port > 0);
  // Of a machine with one node only, any port means it.
  const [only] = there.length === 1 && !leadsBack(address) ? there : [];
  return (only ?? there.find((program) => program.port === way.port))?.name;
}

/** The same for what clients note, `address:port`, again and again. */
export function notedIn(cluster: Cluster): (place: string, client: string) => string | undefined {
  const known = new Map<string, string | undefined>();
  return (place, client) => {
    const key = cluster.world.plan.routes === undefined ? place : `${client} ${place}`;
    if (!known.has(key)) {
      const colon = place.lastIndexOf(':');
      const [host, port] = [place.slice(0, colon), Number(place.slice(colon + 1))];
      known.set(key, nodeAt(cluster, { host, port }, client));
    }
    return known.get(key);
  };
}
