/** Collects the hosts that node configurations refer to: masters, known replicas and announced addresses. */
import type { RedisDraft, SentinelDraft } from '../../domain/deployment/deploymentDraft.ts';

/**
 * Returns the hosts that the configurations refer to. Those of `known-sentinel` lines are included only with
 * `withPeers`: they may be stale without harm, because Sentinels announce their current address in hello
 * messages.
 */
export function referencedHosts(
  redis: readonly RedisDraft[],
  sentinels: readonly SentinelDraft[],
  withPeers: boolean,
): ReadonlySet<string> {
  const serverHosts = redis.flatMap(({ node: { config } }) => [
    config.replicaof?.host,
    config.replicaAnnounceIp,
  ]);
  const sentinelHosts = sentinels.flatMap(({ node: { config } }) => [
    config.announceIp,
    ...config.masters.flatMap(({ host, knownReplicas, knownSentinels }) => [
      host,
      ...knownReplicas.map((known) => known.host),
      ...(withPeers ? knownSentinels.map((known) => known.host) : []),
    ]),
  ]);
  return new Set(
    [...serverHosts, ...sentinelHosts].filter((host) => host != null && host !== '') as string[],
  );
}
