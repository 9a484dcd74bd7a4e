/** Decides what the targets of `explain` are, and reads them. */

import type { RuleFinding } from '../../analysis/incidents/diagnosis/fact.ts';
import { readStream } from '../../cli/readStream.ts';
import { keepInMemory } from '../../cli/streamTargets.ts';
import { UsageError } from '../../cli/usageError.ts';
import { type LoadOptions, loadOptionsToArgs } from '../../domain/deployment/loadOptions.ts';
import type { Snapshot } from '../../domain/liveState/snapshot.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { hasComposeFile } from '../../input/compose/parser/findFiles.ts';
import { isManifestText } from '../../input/kubernetes/manifestFiles.ts';
import { incidentFilesIn, isIncidentFile, isRunResultText } from '../../input/load/incidentFiles.ts';
import { readLogFiles } from '../../input/logs/readFiles.ts';
import type { LogFile } from '../../input/logs/textLines.ts';
import { readSnapshot } from '../../input/snapshot/snapshotFile.ts';
import { isInputError } from '../../util/parsing/diagnostic.ts';
import { pathKind } from '../../util/parsing/readFiles.ts';
import { descriptorOf, isStream } from '../../util/parsing/streamPaths.ts';
import { formatList } from '../../util/text/format.ts';
import { isRunDocument } from '../lab/runResultInput.ts';
import type { ExplainRequest } from './arguments.ts';
import { deploymentFindings } from './deploymentFindings.ts';
import { LOG_OPTION_NAMES } from './import/arguments.ts';

export type Prepare = (path: string, options: LoadOptions) => PreparedRun;

export type ExplainInput =
  | { readonly kind: 'simulation'; readonly prepared: PreparedRun }
  | { readonly kind: 'run-result'; readonly path: string }
  /** `skipped` are the named files that hold something else. */
  | {
      readonly kind: 'incident';
      readonly files: readonly LogFile[];
      readonly skipped: readonly string[];
      readonly snapshot?: Snapshot;
      /** What `check` finds in a deployment among the targets. */
      readonly ruleFindings?: readonly RuleFinding[] | undefined;
    };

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

export function readExplainInput(target: string, request: ExplainRequest, prepare: Prepare): ExplainInput {
  const input = classify([target, ...(request.moreTargets ?? [])], request, prepare);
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

function classify(targets: readonly string[], request: ExplainRequest, prepare: Prepare): ExplainInput {
  const [target] = targets as [string];
  const streams = [...new Set(targets.flatMap((each) => descriptorOf(each) ?? []))].map((each) =>
    readStream(each),
  );
  const piped = targets.length === 1 ? streams[0]?.text : undefined;
  // A post may quote a manifest.
  if (piped !== undefined && isManifestText(piped) && !/^(?:```|\d+:[XMSC] \d)/m.test(piped))
    keepInMemory(target, piped);
  else if (targets.length > 1 || isStream(target) || isIncidentFile(target))
    return readIncident(targets, streams);
  // These options ask for a simulation, also of a snapshot.
  const isSimulated =
    request.seed !== undefined ||
    request.lab ||
    request.client !== undefined ||
    request.require !== undefined ||
    loadOptionsToArgs(request).length > 0;
  const snapshot = isSimulated ? null : readSnapshot(target);
  if (snapshot !== null) return { kind: 'incident', files: [], skipped: [], snapshot };
  if (isRunDocument(target)) return { kind: 'run-result', path: target };
  try {
    const prepared = prepare(target, { ...request, sentinelsOptional: true });
    // Logs count for more than a deployment that only a search of the folder finds.
    const logs =
      prepared.path === target || isSimulated || hasComposeFile(target) ? [] : incidentFilesIn(target);
    return logs.length === 0
      ? { kind: 'simulation', prepared }
      : {
          kind: 'incident',
          files: readLogFiles(logs),
          skipped: [],
          ruleFindings: deploymentFindings(target) ?? undefined,
        };
  } catch (error) {
    // A folder is a deployment if it loads or has a Compose file. Its logs count only otherwise.
    const paths =
      isInputError(error) && pathKind(target) === 'folder' && !hasComposeFile(target)
        ? incidentFilesIn(target)
        : [];
    if (paths.length === 0) throw error;
    return { kind: 'incident', files: readLogFiles(paths), skipped: [] };
  }
}

function readIncident(
  targets: readonly string[],
  streams: readonly ReturnType<typeof readStream>[],
): ExplainInput {
  const [stream] = streams;
  if (stream !== undefined && targets.length === 1 && isRunResultText(stream.text))
    return { kind: 'run-result', path: inMemoryRunResult(stream.text) };
  const snapshots = new Map(targets.map((target) => [target, readSnapshot(target)]));
  const [snapshot, another] = [...snapshots.values()].filter((each) => each !== null);
  if (another !== undefined) throw new UsageError('error: name only one snapshot');
  const found = targets
    .filter((target) => !isStream(target) && snapshots.get(target) === null)
    .map((target) => {
      if (pathKind(target) === 'folder') return { target, paths: incidentFilesIn(target) };
      // The reader of logs reports a missing file.
      return { target, paths: pathKind(target) !== 'file' || isIncidentFile(target, true) ? [target] : [] };
    });
  const paths = found.flatMap((each) => each.paths);
  if (paths.length === 0 && stream === undefined && snapshot === undefined) {
    const message = `no log or reply of Redis or Sentinel was found in ${formatList(targets)}`;
    throw new UsageError(
      `error: ${message}\nName the evidence of an incident, or one deployment, scenario or run result.`,
    );
  }
  const checked = found
    .filter((each) => each.paths.length === 0 || pathKind(each.target) === 'folder')
    .map((each) => ({ ...each, findings: deploymentFindings(each.target) }));
  const deployments = checked.flatMap(({ findings }) => (findings === null ? [] : [findings]));
  return {
    kind: 'incident',
    ruleFindings: deployments.length === 0 ? undefined : deployments.flat(),
    files: [...readLogFiles(paths), ...streams],
    ...(snapshot && { snapshot }),
    skipped: checked
      .filter((each) => each.paths.length === 0 && each.findings === null)
      .map(({ target }) => target),
  };
}

/** Gives a run result a path under which all later reads find it. Nothing is written. */
export function inMemoryRunResult(json: string): string {
  const path = 'stdin.json';
  keepInMemory(path, json);
  return path;
}
