/**
 * Embeds the scenario and its deployment, without passwords, under the key `played` of a run result, so that
 * the run can be repeated.
 */

import { defaultRedisConfig } from '../../../models/redis/config.ts';
import { plainPortOf, tlsOf } from '../../../models/tls.ts';
import { proxiesWithTls, sentinelWithTls } from '../../domain/deployment/legacyTls.ts';
import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { withoutSecrets } from '../../domain/secrets/withoutSecrets.ts';
import type { ExplainableRun } from '../../input/runResults/explainableRun.ts';
import { parseWithMaps, stringifyWithMaps } from '../../util/text/jsonWithMaps.ts';
import { maskJson } from '../../util/text/knownPasswords.ts';
import { VERSION } from '../../util/version.ts';

export function embeddedScenarioJson(prepared: PreparedRun): string {
  return stringifyWithMaps(withoutSecrets(prepared));
}

/** Serializes the run result as JSON. `scenarioJson` comes from {@link embeddedScenarioJson}. */
export function runResultJson(document: RunDocument, scenarioJson: string): string {
  return `${maskJson(JSON.stringify(document)).slice(0, -1)},"played":${scenarioJson}}`;
}

export const CURRENT_SOURCE = `sentinelsim ${VERSION}`;

const SOURCES_WITHOUT_TLS = ['sentinelsim 0.1.0', 'sentinelsim 0.2.0', 'sentinelsim 0.3.0'];

/** The releases whose embedded scenarios {@link withCurrentDefaults} brings up to date. */
const READABLE_SOURCES = [...SOURCES_WITHOUT_TLS, 'sentinelsim 0.4.0', CURRENT_SOURCE];

/** Returns the embedded scenario. Null if there is none, or if an unknown version wrote it. */
export function embeddedScenarioOf({ source, played }: ExplainableRun): PreparedRun | null {
  if (played === undefined || !READABLE_SOURCES.includes(source)) return null;
  const prepared = withCurrentDefaults(parseWithMaps<PreparedRun>(JSON.stringify(played)));
  return SOURCES_WITHOUT_TLS.includes(source) ? withLegacyTls(prepared) : prepared;
}

function withLegacyTls(prepared: PreparedRun): PreparedRun {
  const stored = prepared.scenario.deployment;
  const { config } = stored.redis[0]!;
  const tls = plainPortOf(config) === 0 ? tlsOf(config) : undefined;
  const sentinels = stored.sentinels.map((node) => sentinelWithTls(node, tls));
  const deployment = { ...stored, sentinels, ...proxiesWithTls(stored, tls) };
  return { ...prepared, scenario: { ...prepared.scenario, deployment } };
}

/** Adds the Redis directives that were not yet modelled when the run was saved. */
function withCurrentDefaults(prepared: PreparedRun): PreparedRun {
  const { scenario } = prepared;
  const redis = scenario.deployment.redis.map((node) => ({
    ...node,
    config: { ...defaultRedisConfig(), ...node.config },
  }));
  return { ...prepared, scenario: { ...scenario, deployment: { ...scenario.deployment, redis } } };
}
