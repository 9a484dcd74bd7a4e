/** Reachability between machines on different networks. */

/** The host network, which reaches every machine and is reachable by address from each. */
export const HOST_NETWORK = 'host';

/** The networks of a machine; undefined: it is on all of them. */
export type Membership = readonly string[] | undefined;

/** True if one machine can resolve the other's hostname. */
export function knowsNames(own: Membership, other: Membership): boolean {
  if (own === undefined || other === undefined || other.includes(HOST_NETWORK)) return true;
  return own.some((network) => other.includes(network));
}

/** Whether packets pass between them. */
export function canMeet(own: Membership, other: Membership): boolean {
  return own?.includes(HOST_NETWORK) === true || knowsNames(own, other);
}
