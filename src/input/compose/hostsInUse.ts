/** Hosts that configurations name: where nodes look for each other, and what they announce. */
import type { RedisDraft, SentinelDraft } from '../../domain/deployment/draft.ts';

/** `withPeers`: also where Sentinels noted each other, which is of no consequence, as they say hello from where they are. */
export function hostsInUse(
  redis: readonly RedisDraft[],
  sentinels: readonly SentinelDraft[],
  withPeers: boolean,
): ReadonlySet<string> {
  const ofServers = redis.flatMap(({ node: { config } }) => [
    config.replicaof?.host,
    config.replicaAnnounceIp,
  ]);
  const ofSentinels = sentinels.flatMap(({ node: { config } }) => [
    config.announceIp,
    ...config.masters.flatMap(({ host, knownReplicas, knownSentinels }) => [
      host,
      ...knownReplicas.map((known) => known.host),
      ...(withPeers ? knownSentinels.map((known) => known.host) : []),
    ]),
  ]);
  return new Set([...ofServers, ...ofSentinels].filter((host) => host != null && host !== '') as string[]);
}
