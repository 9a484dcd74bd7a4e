/** What the address of a master that cannot be reached shows by itself, in logs and in replies. */
import { isLoopback } from '../../../../models/network/address.ts';

/** For the address that a replica follows. A PING to it misleads, because the replica itself may answer. */
export function loopbackNoteOf(host: string, port: string): string | null {
  const operator =
    `${host}:${port}` === '127.0.0.1:6379'
      ? '. The operator of spotahome starts every server so, until its loop sets the master'
      : '';
  return isLoopback(host)
    ? `${host} is the replica’s own host or container. If the master runs elsewhere, replicaof is wrong, or a Sentinel monitors that address and has passed it on${operator}`
    : null;
}

/** For the address that Sentinel monitors. */
export function linkLocalNotesOf(host: string, port = 'PORT') {
  if (!/^fe80:[^%]*$/i.test(host)) return null;
  return {
    follows: `${host} is a link-local address without an interface. The hostname of the master may resolve to it`,
    fix: 'Use an IPv4 or a routable IPv6 address in sentinel monitor',
    unknown: `whether Sentinel can connect to it. redis-cli -h ${host} -p ${port} PING on its host would settle it`,
  };
}
