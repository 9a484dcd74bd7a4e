/**
 * Embeds the scenario and its deployment, without passwords, under the key `played` of a run result, so that
 * the run can be repeated.
 */

import type { RunDocument } from '../domain/runResult/runDocument.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import { withoutSecrets } from '../domain/secrets/withoutSecrets.ts';
import type { ExplainableRun } from '../input/runResults/explainableRun.ts';
import { parseWithMaps, stringifyWithMaps } from '../util/text/jsonWithMaps.ts';
import { maskJson } from '../util/text/knownPasswords.ts';
import { VERSION } from '../util/version.ts';
import { isKnownRelease, migrate } from './migration.ts';

export function embeddedScenarioJson(prepared: PreparedRun): string {
  return stringifyWithMaps(withoutSecrets(prepared));
}

/** Serializes the run result as JSON. `scenarioJson` comes from {@link embeddedScenarioJson}. */
export function runResultJson(document: RunDocument, scenarioJson: string): string {
  return `${maskJson(JSON.stringify(document)).slice(0, -1)},"played":${scenarioJson}}`;
}

export const CURRENT_SOURCE = `sentinelsim ${VERSION}`;

/** Returns the embedded scenario. Null if there is none, or if an unknown version wrote it. */
export function embeddedScenarioOf({ source, played }: ExplainableRun): PreparedRun | null {
  const version = /^sentinelsim (\d+\.\d+\.\d+)$/.exec(source)?.[1];
  if (played === undefined || version === undefined || !isKnownRelease(version)) return null;
  return migrate(parseWithMaps<PreparedRun>(JSON.stringify(played)), version);
}
