/** Decides what each container of a pod is for, and so whether it is simulated. */
import type { PodAddressing } from '../../platforms/containers/podNetwork.ts';
import { resolveInvocation } from '../../platforms/containers/programs.ts';
import { hasErrors } from '../../util/parsing/problems.ts';
import { referencedTexts, SERVER_MENTION } from '../compose/mayStartServer.ts';
import { findCompatibleServer, isServerName } from '../compose/serverHeuristics.ts';
import { emulatedContainer } from './emulatedContainer.ts';
import type { PlannedContainer } from './podContainers.ts';

export type ContainerRole =
  /** It starts a server or Sentinel, or is meant to. */
  | 'server'
  /** It is named like a server, but its image is unknown and decides what runs. */
  | 'unknown-server'
  | 'proxy'
  /** An init container that can write to a volume, or that queries a server. */
  | 'init'
  /** A script that runs beside a server and talks to it. */
  | 'sidecar'
  | 'unrelated';

const STARTS_SERVER =
  /\b(?:redis|valkey|keydb)-(?:server|sentinel)(?![\w.:/-])|\/(?:run|docker-entrypoint)\.sh/;
const CALLS_CLI = /\b(?:redis|valkey)-cli\b/;

/** Whether the command runs a file on a volume that an init container may have written. */
function runsWrittenScript({ definition: { command, mounts } }: PlannedContainer): boolean {
  const paths = [
    ...command.join('\n').matchAll(/(?:^\s*|\b(?:sh|bash|source|exec)\s+|[;&]\s*)(\/[\w./-]+)/gm),
  ].map(([, path]) => path!);
  return paths.some((path) =>
    mounts.some(
      ({ target, readOnly }) => !readOnly && path.startsWith(`${target}/`) && !path.endsWith('.conf'),
    ),
  );
}

export function roleOf(planned: PlannedContainer, network: PodAddressing): ContainerRole {
  const { image, isInit, definition, problems } = planned;
  const container = emulatedContainer(planned, network);
  const step = resolveInvocation(container, container.call);
  const texts =
    step.do === 'script' ? [...referencedTexts(container, step.call, [step.text, ...step.call.words])] : [];
  const mentions = (pattern: RegExp) => texts.some((text) => pattern.test(text));
  const hasOwnCommand = !/^(?:-.*)?$/.test(definition.command[0] ?? '');
  if (isInit)
    return hasOwnCommand && (definition.mounts.some(({ readOnly }) => !readOnly) || mentions(CALLS_CLI))
      ? 'init'
      : 'unrelated';
  if (/(?:^|\/)haproxy[\w-]*(?:[:@]|$)/.test(image.name)) return 'proxy';
  const isNamedLikeServer = isServerName(image.name) || findCompatibleServer(image.name) !== undefined;
  const mayHaveServer = image.server !== null || isNamedLikeServer;
  if (step.do === 'serve' || (mentions(STARTS_SERVER) && (mayHaveServer || mentions(SERVER_MENTION))))
    return 'server';
  if (mentions(CALLS_CLI)) return 'sidecar';
  if (mayHaveServer && runsWrittenScript(planned)) return 'server';
  const cannotRun =
    step.do === 'fail' &&
    (step.failure.why === 'ended' || /[/.]/.test(definition.command[0] ?? '') || hasErrors(problems));
  if (image.server !== null) return cannotRun || hasErrors(problems) ? 'server' : 'unrelated';
  return isNamedLikeServer ? 'unknown-server' : 'unrelated';
}
