/** Diagnostics that explain why a container of a pod starts no server. */
import { posix } from 'node:path';
import type { AwaitedServer, StartedServer, StartFailure, StartResult } from '../../containers/container.ts';
import { entryOf } from '../../containers/containerFiles.ts';
import type { PodNetwork } from '../../containers/podNetwork.ts';
import { startedConfigOf } from '../../containers/startedConfig.ts';
import { addError, type Problems, UNSUPPORTED_RULE } from '../../util/parsing/problems.ts';
import { findCompatibleServer } from '../compose/serverHeuristics.ts';
import { describeObstacle } from '../compose/startupFailures.ts';
import type { PlannedContainer } from './podContainers.ts';
import { explainUnknownName } from './unknownNames.ts';

function subjectOf({ isInit, name, pod }: PlannedContainer): string {
  return `the ${isInit ? 'init ' : ''}container ${name} of ${pod.workload.name}`;
}

const SNAPSHOT_HINT = 'sentinelsim snapshot reads the running servers instead';

export function reportUnknownServer(container: PlannedContainer, problems: Problems): void {
  const { image, definition } = container;
  const product = findCompatibleServer(image.name);
  const why =
    product === undefined
      ? 'is started by a script inside its image, which the manifests do not contain'
      : `runs ${product}, which is not simulated`;
  addError(problems, definition.at, `${subjectOf(container)} ${why}`, {
    found: image.name,
    expected: 'an official or Bitnami image of Redis or Valkey, or a command that starts the server',
    hint: product === undefined ? `set command to what the image runs; ${SNAPSHOT_HINT}` : '',
    rule: UNSUPPORTED_RULE,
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
  if (mount === undefined && image.flavour === 'other') {
    addError(
      problems,
      commandAt,
      `${path} cannot be read, because it exists only inside the image of ${subjectOf(container)}`,
      {
        found: image.name,
        hint: `mount a copy from a ConfigMap; ${SNAPSHOT_HINT}`,
        rule: UNSUPPORTED_RULE,
      },
    );
    return true;
  }
  const files = Object.keys(
    container.volumes.find(({ volume }) => volume.name === mount?.volume)?.volume.files ?? {},
  );
  const why = kind === 'folder' ? 'is a folder' : 'does not exist';
  addError(
    problems,
    commandAt,
    `${subjectOf(container)} exits, because its configuration file ${path} ${why}`,
    {
      found: path,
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
  network: PodNetwork,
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
  [/have no bash/, 'use sh, or an image that is not Alpine'],
];

/** The program of an unknown image that a container failed on. */
function unknownProgramOf({ image }: PlannedContainer, failure: StartFailure): string | undefined {
  if (image.server !== null) return undefined;
  if (failure.why === 'other-program') return failure.program;
  return failure.why === 'ended' ? failure.unknown : undefined;
}

export function reportFailedStart(
  container: PlannedContainer,
  { failure, servers }: StartResult,
  network: PodNetwork,
  problems: Problems,
): 'unknown-program' | 'known' {
  const { isInit, commandAt: at } = container;
  const subject = subjectOf(container);
  if (servers.length > 0 || (isInit && failure?.why === 'ended' && failure.status === 0)) return 'known';
  const program = failure === null ? undefined : unknownProgramOf(container, failure);
  if (program !== undefined) {
    addError(problems, at, `${subject} calls ${program}, which sentinelsim cannot emulate`, {
      hint: SNAPSHOT_HINT,
      rule: UNSUPPORTED_RULE,
    });
    return 'unknown-program';
  }
  if (failure === null)
    addError(problems, at, `${subject} keeps running without a server`, { rule: UNSUPPORTED_RULE });
  else if (failure.why === 'other-program')
    addError(problems, at, `${subject} does not start, because it has no program ${failure.program}`, {
      hint: 'correct the command, or mount the script at that path',
    });
  else if (failure.why === 'daemon') {
    addError(
      problems,
      at,
      `${subject} exits right after it starts, because daemonize yes moves ${failure.program} to the background`,
      { expected: 'daemonize no', hint: 'remove daemonize yes' },
    );
  } else {
    const awaited =
      failure.awaited === undefined ? null : describeAwaited(failure.awaited, container, network);
    if (failure.why === 'ended') {
      const { status, message } = failure;
      const reasons = [
        message,
        awaited === null || failure.awaited?.why === 'answers' ? '' : `it queried ${awaited.text}`,
      ].filter(Boolean);
      addError(
        problems,
        at,
        `${subject} exits with status ${status}${isInit ? '' : ' before a server starts'}${reasons.length === 0 ? '' : `: ${reasons.join('; ')}`}`,
        {
          hint: FIXES.find(([pattern]) => pattern.test(message))?.[1] ?? awaited?.hint ?? '',
        },
      );
    } else if (awaited !== null)
      addError(
        problems,
        at,
        `${subject} never ${isInit ? 'finishes' : 'starts its server'}: it waits for ${awaited.text}`,
        { hint: awaited.hint },
      );
    else {
      addError(
        problems,
        at,
        `the script of ${subject} runs too long to emulate, or never finishes${failure.message ? `: ${failure.message}` : ''}`,
        { hint: SNAPSHOT_HINT, rule: UNSUPPORTED_RULE },
      );
    }
  }
  return 'known';
}
