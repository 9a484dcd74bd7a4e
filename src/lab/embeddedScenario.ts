/**
 * Embeds the scenario and its deployment, without passwords, under the key `played` of a run result, so that
 * the run can be repeated.
 */

import { isAbsolute, relative } from 'node:path';
import type { RunDocument } from '../domain/runResult/runDocument.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import { SECRETS_NOTICE } from '../domain/secrets/secretsNotice.ts';
import { withoutSecrets } from '../domain/secrets/withoutSecrets.ts';
import type { ExplainableRun } from '../input/runResults/explainableRun.ts';
import { exampleNameOf } from '../util/text/exampleNames.ts';
import { parseWithMaps, stringifyWithMaps } from '../util/text/jsonWithMaps.ts';
import { VERSION } from '../util/version.ts';
import { isKnownRelease, migrate } from './migration.ts';

/** The key `played`, and what stands before the run if that key has secrets. */
export interface EmbeddedScenario {
  readonly json: string;
  readonly notice?: string;
}

/** The source says where the files are, relative to the working folder. */
function withRelativeSource(prepared: PreparedRun): PreparedRun {
  const { deployment } = prepared.scenario;
  if (deployment.source === undefined) return prepared;
  const { path, reading } = deployment.source;
  const pathOf = (each: string): string =>
    exampleNameOf(each) ?? (isAbsolute(each) ? relative('.', each) || '.' : each);
  const source = { path: pathOf(path), reading: { ...reading, file: (reading.file ?? []).map(pathOf) } };
  return { ...prepared, scenario: { ...prepared.scenario, deployment: { ...deployment, source } } };
}

export function embedScenario(prepared: PreparedRun, withSecrets = false): EmbeddedScenario {
  if (withSecrets) return { json: stringifyWithMaps(prepared), notice: SECRETS_NOTICE };
  return { json: stringifyWithMaps(withRelativeSource(withoutSecrets(prepared))) };
}

export function runResultJson(document: RunDocument, { json, notice }: EmbeddedScenario): string {
  return `${JSON.stringify({ notice, ...document }).slice(0, -1)},"played":${json}}`;
}

export const CURRENT_SOURCE = `sentinelsim ${VERSION}`;

/** Returns the embedded scenario. Null if there is none, or if an unknown version wrote it. */
export function embeddedScenarioOf({ source, played }: ExplainableRun): PreparedRun | null {
  const version = /^sentinelsim (\d+\.\d+\.\d+)$/.exec(source)?.[1];
  if (played === undefined || version === undefined || !isKnownRelease(version)) return null;
  return migrate(parseWithMaps<PreparedRun>(JSON.stringify(played)), version);
}
