/** Brings the scenario in a stored run result, link or page up to date. */

import { defaultRedisConfig } from '../../models/redis/config/config.ts';
import { plainPortOf, tlsOf } from '../../models/tls.ts';
import type { Deployment } from '../domain/deployment/deployment.ts';
import { proxiesWithTls, sentinelWithTls } from '../domain/deployment/legacyTls.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import { VERSION } from '../util/version.ts';

const isBefore = (version: string, other: string): boolean =>
  version.localeCompare(other, 'en', { numeric: true }) < 0;

export const isNewerRelease = (version: string): boolean => isBefore(VERSION, version);

export const isKnownRelease = (version: string): boolean =>
  !isBefore(version, '0.1.0') && !isNewerRelease(version);

/** Links have had a version since 0.5.0. Earlier ones show by their content whether TLS was simulated. */
function predatesTls({ notes, sentinels }: Deployment, version: string | undefined): boolean {
  if (version !== undefined) return isBefore(version, '0.4.0');
  return (
    notes.some(({ message }) => message === 'tls-port has no effect in the simulation') ||
    sentinels.some(
      ({ config, lines }) => config.tls === undefined && lines?.has('tls-port') && lines.has('tls-cert-file'),
    )
  );
}

function withLegacyTls(stored: Deployment): Deployment {
  const { config } = stored.redis[0]!;
  const tls = plainPortOf(config) === 0 ? tlsOf(config) : undefined;
  const sentinels = stored.sentinels.map((node) => sentinelWithTls(node, tls));
  return { ...stored, sentinels, ...proxiesWithTls(stored, tls) };
}

/** Adds the Redis directives that were not yet modelled when the run was saved. */
function withCurrentDefaults(stored: Deployment): Deployment {
  const redis = stored.redis.map((node) => ({
    ...node,
    config: { ...defaultRedisConfig(), ...node.config },
  }));
  return { ...stored, redis };
}

/** `version` is that of the release that stored the scenario, if it is known. */
export function migrate(prepared: PreparedRun, version: string | undefined): PreparedRun {
  const stored = withCurrentDefaults(prepared.scenario.deployment);
  const deployment = predatesTls(stored, version) ? withLegacyTls(stored) : stored;
  return { ...prepared, scenario: { ...prepared.scenario, deployment } };
}
