/** Diagnostics that explain why a container of a pod starts no server. */

import { posix } from 'node:path';
import { scriptItem } from '../../domain/deployment/coverage.ts';
import { shownOutput, withOutput } from '../../domain/shown/shownOutput.ts';
import { isFileName, programText, shownProgram } from '../../domain/shown/shownPrograms.ts';
import type {
  AwaitedServer,
  StartedServer,
  StartFailure,
  StartResult,
} from '../../platforms/containers/container.ts';
import { subjectOfCall } from '../../platforms/containers/container.ts';
import { entryOf } from '../../platforms/containers/containerFiles.ts';
import type { PodAddressing } from '../../platforms/containers/podNetwork.ts';
import { NO_BASH } from '../../platforms/containers/programs.ts';
import { startedConfigOf } from '../../platforms/containers/startedConfig.ts';
import type { Diagnostic } from '../../util/parsing/diagnostic.ts';
import { addError, addLimit, type Problems } from '../../util/parsing/problems.ts';
import { OMITTED } from '../../util/text/shownWords.ts';
import { baseImageMayHave } from '../compose/imageContents.ts';
import { findCompatibleServer } from '../compose/serverHeuristics.ts';
import { describeObstacle } from '../compose/startupFailures.ts';
import { COPY_HINT } from '../waysOut.ts';
import type { PlannedContainer } from './podContainers.ts';
import { explainUnknownName } from './unknownNames.ts';

export function subjectOf({ isInit, name, pod }: PlannedContainer): string {
  return `the ${isInit ? 'init ' : ''}container ${name} of ${pod.workload.name}`;
}

export function reportUnknownServer(container: PlannedContainer, problems: Problems): void {
  const { image, definition } = container;
  const product = findCompatibleServer(image.name);
  const why =
    product === undefined
      ? 'its start script is inside its image, not in the manifests'
      : `it runs ${product}`;
  addLimit(problems, definition.at, subjectOf(container), why, {
    shown: image.name,
    expected: 'an official or Bitnami image of Redis or Valkey, or a command that starts the server',
    hint:
      product === undefined
        ? `mount the script from a ConfigMap, and set command to it; or ${COPY_HINT}`
        : '',
  });
}

/** Returns true if the server's configuration file is missing. */
export function reportMissingConfig(
  container: PlannedContainer,
  server: StartedServer,
  problems: Problems,
): boolean {
  const { path } = startedConfigOf(server);
  const kind = path === null ? 'file' : entryOf(server.files, path)?.kind;
  if (path === null || kind === 'file') return false;
  const { image, definition, commandAt } = container;
  const mount = definition.mounts.find(({ target }) => `${path}/`.startsWith(`${target}/`));
  if (mount === undefined && image.vendor === 'other') {
    addLimit(problems, commandAt, subjectOf(container), `${path} exists only inside its image`, {
      shown: image.name,
      hint: `mount a copy from a ConfigMap; or ${COPY_HINT}`,
    });
    return true;
  }
  const files = Object.keys(
    container.volumes.find(({ volume }) => volume.name === mount?.volume)?.volume.files ?? {},
  );
  const shown = kind === 'folder' || isFileName(posix.basename(path)) ? path : OMITTED;
  const why = kind === 'folder' ? 'is a folder' : 'does not exist';
  addError(
    problems,
    commandAt,
    `${subjectOf(container)} exits, because its configuration file ${shown} ${why}`,
    {
      shown,
      expected: files.length === 0 ? '' : `a file of the volume: ${files.join(', ')}`,
      hint:
        mount?.target === path
          ? `add subPath: ${files.find((name) => name === posix.basename(path)) ?? files[0] ?? posix.basename(path)} to the mount`
          : 'mount the file at that path, or write it in an init container',
    },
  );
  return true;
}

function describeAwaited(
  awaited: AwaitedServer,
  { definition, pod }: PlannedContainer,
  network: PodAddressing,
): { readonly text: string; readonly hint: string } {
  const { host, port, why } = awaited;
  if (why !== 'unknown')
    return { text: `${host}:${port}, ${describeObstacle(awaited, definition.name)}`, hint: '' };
  const unknown = explainUnknownName(host, pod.workload.namespace, network);
  return unknown === null
    ? {
        text: `${host}:${port}, but that name exists only once its pod is ready`,
        hint: 'set publishNotReadyAddresses: true on the headless Service',
      }
    : { text: `${host}:${port}, but ${unknown.why}`, hint: unknown.hint };
}

/** Suggested fixes, each with a pattern for the last message of the failed script. */
const FIXES: readonly (readonly [RegExp, string])[] = [
  [/permission denied/i, 'give the volume of the script defaultMode: 0755, or run the script with sh'],
  [/read-only file system/i, 'write to an emptyDir (ConfigMap and Secret volumes are always read-only)'],
  [/exec format error/, 'start the script with #!/bin/sh, or run it with sh'],
  [new RegExp(NO_BASH), 'use sh, or an image that is not Alpine'],
];

/** `item` names it if the script's result is used all the same. */
export type ScriptLimit = Diagnostic & { readonly item: string };

/** The limits of the emulation that a container's script met. A program that its image lacks is none. */
export function limitsOf(container: PlannedContainer, { failure, skipped = [] }: StartResult): ScriptLimit[] {
  const { image, commandAt } = container;
  const calls =
    failure?.why === 'other-program'
      ? [
          {
            reason: `it calls ${programText(failure.program)}, which is not simulated`,
            program: failure.program,
          },
        ]
      : skipped.filter(({ query }) => query !== 'minor');
  return calls.flatMap((call) => {
    const { reason, program } = call;
    const limits: Problems = [];
    const mayExist =
      program === undefined ||
      baseImageMayHave(image, posix.basename(program)) ||
      /\b(?:apt-get|apt|apk) /.test(container.definition.command.join(' '));
    if (mayExist) addLimit(limits, commandAt, subjectOf(container), reason, { hint: COPY_HINT });
    const item = scriptItem(subjectOfCall(call) ?? `start of ${container.definition.name}`);
    return limits.map((limit) => ({ ...limit, item }));
  });
}

function reportExit(
  container: PlannedContainer,
  { status, message, awaited }: Extract<StartFailure, { why: 'ended' }>,
  network: PodAddressing,
  problems: Problems,
): void {
  const query =
    awaited === undefined || awaited.why === 'answers' ? null : describeAwaited(awaited, container, network);
  const reasons = [shownOutput(message), query === null ? '' : `it queried ${query.text}`]
    .filter(Boolean)
    .join('; ');
  const exits = `${subjectOf(container)} exits with status ${status}${container.isInit ? '' : ' before a server starts'}`;
  addError(problems, container.commandAt, reasons === '' ? exits : `${exits}: ${reasons}`, {
    hint: FIXES.find(([pattern]) => pattern.test(message))?.[1] ?? query?.hint ?? '',
  });
}

export function reportFailedStart(
  container: PlannedContainer,
  { failure, servers }: StartResult,
  network: PodAddressing,
  problems: Problems,
): void {
  const { isInit, commandAt: at } = container;
  const subject = subjectOf(container);
  if (servers.length > 0 || (isInit && failure?.why === 'ended' && failure.status === 0)) return;
  if (failure === null)
    addLimit(problems, at, subject, 'it keeps running without a server', { hint: COPY_HINT });
  else if (failure.why === 'ended') reportExit(container, failure, network, problems);
  else if (failure.why === 'other-program') {
    const hint = 'correct the command, or mount the script at that path';
    addError(
      problems,
      at,
      `${subject} does not start, because it has no program ${shownProgram(failure.program, 'of that name')}`,
      {
        hint,
      },
    );
  } else if (failure.why === 'daemon') {
    const why = `daemonize yes moves ${failure.program} to the background`;
    addError(problems, at, `${subject} exits right after it starts, because ${why}`, {
      hint: 'remove daemonize yes',
    });
  } else if (failure.awaited !== undefined) {
    const { text, hint } = describeAwaited(failure.awaited, container, network);
    addError(
      problems,
      at,
      `${subject} never ${isInit ? 'finishes' : 'starts its server'}: it waits for ${text}`,
      { hint },
    );
  } else {
    const reason = withOutput('its script runs too long, or never finishes', failure.message);
    addLimit(problems, at, subject, reason, { hint: COPY_HINT });
  }
}
