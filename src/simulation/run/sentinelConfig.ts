/** Replaces the hostnames in a Sentinel's configuration with their addresses. */
import type { SentinelConfig } from '../../../models/sentinel/config.ts';
import type { SentinelNode } from '../../domain/deployment/deployment.ts';
import { resolvesHostnamesOnce } from '../../domain/deployment/versions/versions.ts';

function withAddresses(config: SentinelConfig, addressOf: ReadonlyMap<string, string>): SentinelConfig {
  const lookUp = <T extends { readonly host: string }>(named: T): T => ({
    ...named,
    host: addressOf.get(named.host) ?? named.host,
  });
  const masters = config.masters.map((master) => ({
    ...lookUp(master),
    knownReplicas: master.knownReplicas.map(lookUp),
    knownSentinels: master.knownSentinels.map(lookUp),
  }));
  return { ...config, masters };
}

/**
 * Returns the configuration that a Sentinel starts with. Versions before 6.2 resolve hostnames only once, at
 * start-up.
 */
export function sentinelConfig(
  { config, server }: SentinelNode,
  addressOf: ReadonlyMap<string, string>,
): SentinelConfig {
  return resolvesHostnamesOnce(server) ? withAddresses(config, addressOf) : config;
}
