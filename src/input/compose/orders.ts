/** What scripts tell servers once they run: `redis-cli -h r2 replicaof r1 6379`. */
import type { RedisDraft } from '../../domain/deployment/draft.ts';
import type { Order } from '../docker/container.ts';
import type { Place } from './placing.ts';
import type { Placed } from './wiring.ts';

/** An order, and the container in which it is given. */
export interface GivenOrder extends Order {
  readonly from: Place;
}

const OWN = ['', 'localhost', '127.0.0.1'];

function isMeant({ node, port, place }: Placed, order: GivenOrder, name: string): boolean {
  const { from, host } = order;
  if (node !== name || port !== order.port) return false;
  if (OWN.includes(host)) return place === from;
  return place.names.includes(from.service.links.get(host) ?? host);
}

/** The servers as they are after their orders. */
export function withOrders(
  redis: readonly RedisDraft[],
  placed: readonly Placed[],
  orders: readonly GivenOrder[],
): readonly RedisDraft[] {
  if (orders.length === 0) return redis;
  return redis.map((draft) => {
    const { node } = draft;
    const own = placed.find((each) => each.node === node.name)!;
    const last = orders.findLast((order) => isMeant(own, order, node.name));
    if (last === undefined) return draft;
    const config = { ...node.config, replicaof: last.master };
    // A container that starts again runs its own script again, and nobody else's.
    const told = last.from === own.place ? 'at-each-start' : 'once';
    return { ...draft, node: { ...node, config, told } };
  });
}
