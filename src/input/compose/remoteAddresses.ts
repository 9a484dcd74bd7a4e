/** Finds configured addresses that belong to a machine other than the Docker host. */
import type { RedisDraft, SentinelDraft } from '../../domain/deployment/deploymentDraft.ts';
import type { NetworkedNode } from './networkWiring.ts';

export const PRIVATE_ADDRESS = /^(?:10|192\.168|172\.(?:1[6-9]|2\d|3[01]))\./;
/** Matches the gateway of a default Docker network, through which containers reach the host. */
const GATEWAY = /^172\.(?:1[7-9]|2\d|3[01])\.\d+\.1$/;

/** Matches 172.0.0.x, a typo for 127.0.0.x. That range is public, so it leads to a remote machine. */
const MISTYPED = /^172\.0\.0\.\d+$/;

/**
 * Returns the addresses assumed to be on other machines, including mistyped loopback addresses. A private
 * address that no container has is normally taken for the Docker host. But the host usually has only one
 * address. So if Sentinels monitor such an address and a `replicaof` names another, the latter counts as
 * remote, unless a node announces it or a port is published on it.
 */
export function findRemoteAddresses(
  redis: readonly RedisDraft[],
  sentinels: readonly SentinelDraft[],
  placed: readonly NetworkedNode[],
): ReadonlySet<string> {
  const containerAddresses = new Set(
    placed.flatMap(({ instance }) => [...instance.addresses.values()].map(({ address }) => address)),
  );
  const isOutside = (host: string) =>
    PRIVATE_ADDRESS.test(host) && !GATEWAY.test(host) && !containerAddresses.has(host);
  const monitored = sentinels.flatMap(({ node }) => node.config.masters.map(({ host }) => host));
  const replicaofHosts = redis.flatMap(({ node }) => node.config.replicaof?.host ?? []);
  const isRangeInUse = [...containerAddresses].some((address) => MISTYPED.test(address));
  const mistyped = isRangeInUse
    ? []
    : [...monitored, ...replicaofHosts].filter((host) => MISTYPED.test(host));
  if (!monitored.some(isOutside)) return new Set(mistyped);
  const known = new Set([
    ...monitored,
    ...redis.map(({ node }) => node.config.replicaAnnounceIp),
    ...sentinels.map(({ node }) => node.config.announceIp),
    ...placed.flatMap(({ instance }) => instance.service.ports.map(({ address }) => address)),
  ]);
  return new Set([...mistyped, ...replicaofHosts.filter((host) => isOutside(host) && !known.has(host))]);
}
