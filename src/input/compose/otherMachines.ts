/** Addresses in configurations that cannot be this machine's, as another one is. */
import type { RedisDraft, SentinelDraft } from '../../domain/deployment/draft.ts';
import type { Placed } from './wiring.ts';

const PRIVATE = /^(?:10|192\.168|172\.(?:1[6-9]|2\d|3[01]))\./;
/** Where containers find the host on any network that Docker makes. */
const GATEWAY = /^172\.(?:1[7-9]|2\d|3[01])\.\d+\.1$/;

/** Of 127.0.0.1 with a slip of the pen: such addresses belong to a provider in America. */
const MISTYPED = /^172\.0\.0\.\d+$/;

/**
 * A private address that no container has is taken for this machine, which has one as a rule. Where Sentinels look for a master at one, a
 * replica that looks for it at another looks elsewhere, unless a node announces that, or a port is published there.
 */
export function otherMachines(
  redis: readonly RedisDraft[],
  sentinels: readonly SentinelDraft[],
  placed: readonly Placed[],
): ReadonlySet<string> {
  const own = new Set(
    placed.flatMap(({ place }) => [...place.addresses.values()].map(({ address }) => address)),
  );
  const isOutside = (host: string) => PRIVATE.test(host) && !GATEWAY.test(host) && !own.has(host);
  const watched = sentinels.flatMap(({ node }) => node.config.masters.map(({ host }) => host));
  const followed = redis.flatMap(({ node }) => node.config.replicaof?.host ?? []);
  const isOnSuch = [...own].some((address) => MISTYPED.test(address));
  const mistyped = isOnSuch ? [] : [...watched, ...followed].filter((host) => MISTYPED.test(host));
  if (!watched.some(isOutside)) return new Set(mistyped);
  const known = new Set([
    ...watched,
    ...redis.map(({ node }) => node.config.replicaAnnounceIp),
    ...sentinels.map(({ node }) => node.config.announceIp),
    ...placed.flatMap(({ place }) => place.service.ports.map(({ address }) => address)),
  ]);
  return new Set([...mistyped, ...followed.filter((host) => isOutside(host) && !known.has(host))]);
}
