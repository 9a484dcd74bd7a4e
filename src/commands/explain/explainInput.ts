/** Decides what the targets of `explain` are, and reads them. */

import { readStream } from '../../cli/readStream.ts';
import { keepInMemory } from '../../cli/streamTargets.ts';
import { UsageError } from '../../cli/usageError.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { loadOptionsToArgs } from '../../domain/scenario/shownOptions.ts';
import { hasComposeFile } from '../../input/compose/parser/findFiles.ts';
import { isManifestText } from '../../input/kubernetes/manifestFiles.ts';
import { isRunResultText } from '../../input/runResults/runResultText.ts';
import { readSnapshot } from '../../input/snapshot/snapshotFile.ts';
import { isRunDocument } from '../../lab/runResultInput.ts';
import { prepare } from '../../load/prepare.ts';
import { isInputError } from '../../util/parsing/diagnostic.ts';
import { pathKind } from '../../util/parsing/readFiles.ts';
import { descriptorOf, isStream } from '../../util/parsing/streamPaths.ts';
import type { ExplainRequest } from './arguments.ts';
import type { IncidentReader, ReadIncident } from './incidentReader.ts';
import { LOG_OPTION_NAMES } from './logOptions.ts';

export type ExplainInput =
  | { readonly kind: 'simulation'; readonly prepared: PreparedRun }
  | { readonly kind: 'run-result'; readonly path: string }
  | ReadIncident;

/** A run result only warns of `--fault`, as of all options that load a deployment. */
function assertCanBeSimulated({ kind }: ExplainInput, { fault, require, client }: ExplainRequest): void {
  const given = { '--require': require, '--client': client, '--fault': kind === 'incident' && fault };
  const flag = Object.entries(given).find(([, value]) => value)?.[0];
  if (kind === 'simulation' || flag === undefined) return;
  const evidence = kind === 'incident' ? 'logs or replies' : 'a stored run result';
  throw new UsageError(
    `error: ${flag} does not apply to ${evidence}, because nothing is simulated.\nFix: Name the deployment or scenario instead, as in: sentinelsim explain . --fault "crash @master" --require "downtime within 15s"`,
  );
}

export function readExplainInput(
  target: string,
  request: ExplainRequest,
  incidents: IncidentReader,
): ExplainInput {
  const input = classify([target, ...(request.moreTargets ?? [])], request, incidents);
  assertCanBeSimulated(input, request);
  const misplaced =
    input.kind === 'incident'
      ? [
          ...loadOptionsToArgs(request).filter((_, index) => index % 2 === 0),
          ...(request.seed === undefined ? [] : ['--seed']),
        ]
      : LOG_OPTION_NAMES.filter((name) => request[name] !== undefined).map((name) => `--${name}`);
  if (misplaced.length === 0) return input;
  const reason =
    input.kind === 'incident'
      ? 'does not apply to logs'
      : `applies only to logs, and ${target} is not read as one`;
  throw new UsageError(`error: ${misplaced[0]} ${reason}\nSee sentinelsim explain --help.`);
}

function classify(
  targets: readonly string[],
  request: ExplainRequest,
  incidents: IncidentReader,
): ExplainInput {
  const [target] = targets as [string];
  const streams = [...new Set(targets.flatMap((each) => descriptorOf(each) ?? []))].map((each) =>
    readStream(each),
  );
  const piped = targets.length === 1 ? streams[0]?.text : undefined;
  // A post may quote a manifest.
  if (piped !== undefined && isManifestText(piped) && !/^(?:```|\d+:[XMSC] \d)/m.test(piped))
    keepInMemory(target, piped);
  else if (piped !== undefined && isRunResultText(piped))
    return { kind: 'run-result', path: inMemoryRunResult(piped) };
  else if (targets.length > 1 || isStream(target) || incidents.isIncidentFile(target))
    return incidents.readTargets(targets, streams);
  // These options ask for a simulation, also of a snapshot.
  const isSimulated =
    request.seed !== undefined ||
    request.lab ||
    request.client !== undefined ||
    request.require !== undefined ||
    loadOptionsToArgs(request).length > 0;
  const snapshot = isSimulated ? null : readSnapshot(target);
  if (snapshot !== null) return incidents.fromSnapshot(snapshot);
  if (isRunDocument(target)) return { kind: 'run-result', path: target };
  try {
    const prepared = prepare(target, { ...request, sentinelsOptional: true });
    // Logs count for more than a deployment that only a search of the folder finds.
    const logs =
      prepared.path === target || isSimulated || hasComposeFile(target)
        ? []
        : incidents.incidentFilesIn(target);
    return logs.length === 0 ? { kind: 'simulation', prepared } : incidents.readFiles(logs, target);
  } catch (error) {
    // A folder is a deployment if it loads or has a Compose file. Its logs count only otherwise.
    const paths =
      isInputError(error) && pathKind(target) === 'folder' && !hasComposeFile(target)
        ? incidents.incidentFilesIn(target)
        : [];
    if (paths.length === 0) throw error;
    return incidents.readFiles(paths);
  }
}

/** Gives a run result a path under which all later reads find it. Nothing is written. */
export function inMemoryRunResult(json: string): string {
  const path = 'stdin.json';
  keepInMemory(path, json);
  return path;
}
