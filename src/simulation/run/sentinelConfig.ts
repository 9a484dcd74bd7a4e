/** What a Sentinel makes of the host names in its file when it reads it. */
import type { SentinelConfig } from '../../../models/sentinel/config.ts';
import type { SentinelNode } from '../../domain/deployment/deployment.ts';
import { resolvesOnce } from '../../domain/deployment/versions.ts';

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

/** Old ones keep the addresses that the names had then; the containers of a run keep theirs. */
export function sentinelConfig(
  { config, server }: SentinelNode,
  addressOf: ReadonlyMap<string, string>,
): SentinelConfig {
  return resolvesOnce(server) ? withAddresses(config, addressOf) : config;
}
