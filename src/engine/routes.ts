/**
 * Routing between machines that are not on one flat network: separate container networks, and ports that the
 * Docker host publishes.
 */
import { LOOPBACK } from '../../models/network/address.ts';
import { canMeet, knowsNames, type Membership } from '../../models/network/membership.ts';

/** Machine index for an address that has no route. */
export const NO_ROUTE = -1;
/** Machine index for a destination whose packets are silently dropped. */
export const DROPPED = -2;
/** Machine index for an address for which nothing answers address resolution (ARP). */
export const NO_NEIGHBOUR = -3;

/** The destination of a connection. */
export interface Route {
  /** The index of the destination machine, or one of the negative indexes above. */
  readonly machine: number;
  readonly port: number;
  /** True if the connection uses the loopback device, so each end sees the other at the loopback address. */
  readonly isLoopback: boolean;
  /** The source address that the destination sees. Null if it sees the caller's own address. */
  readonly gateway: string | null;
}

export interface Routes {
  /** The machine index of the Docker host. -1 if no node runs on the host and no port is published. */
  readonly host: number;
  /** Published `address:port` on the host → the machine and port that it forwards to. */
  readonly published: ReadonlyMap<string, Pick<Route, 'machine' | 'port'>>;
  /**
   * The host's address on its container networks. Connections from or through the host appear to come from
   * this address.
   */
  readonly gateway: string;
  /** The networks of each machine, by machine index. */
  readonly networks: readonly Membership[];
}

/** Applies published ports and the gateway to a route. `flat` is the route that a flat network would give. */
export function resolveRoute(
  { host, published, gateway }: Routes,
  from: number,
  address: string,
  flat: Route,
): Route {
  const endpoint = `${flat.isLoopback ? LOOPBACK : address}:${flat.port}`;
  const forwardTarget = flat.isLoopback && from !== host ? undefined : published.get(endpoint);
  if (forwardTarget !== undefined) return { ...flat, ...forwardTarget, gateway };
  return from === host && flat.machine !== host ? { ...flat, gateway } : flat;
}

/**
 * Returns the route, with {@link DROPPED} as its machine if the two machines share no network. Routes through
 * the host always work.
 */
export function applyNetworkIsolation({ networks }: Routes, from: number, route: Route): Route {
  if (route.machine < 0 || from === route.machine || route.gateway !== null) return route;
  return canMeet(networks[from], networks[route.machine]) ? route : { ...route, machine: DROPPED };
}

/** True if the hostname of machine `to` resolves on machine `from`. */
export function canResolveName({ networks }: Routes, from: number, to: number): boolean {
  return to < 0 || from === to || knowsNames(networks[from], networks[to]);
}
