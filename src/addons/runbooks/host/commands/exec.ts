/** Hands the commands of `docker exec`, `docker run`, `docker compose run` and `kubectl exec` to the runtime. */

import { posix } from 'node:path';
import { entryOf } from '../../../../platforms/containers/containerFiles.ts';
import { hasProgram } from '../../../../platforms/containers/images/imagePrograms.ts';
import { SHELLS } from '../../../../platforms/containers/programs.ts';
import {
  type AnyContainer,
  runtimeOf,
  type UserCommand,
} from '../../../../platforms/runtime/containerRuntime.ts';
import { type CommandCaller, runUserCommand } from '../../console/userCommand.ts';
import { runInBackground } from '../backgroundJobs.ts';
import type { RunningContainer } from '../containers/runningContainer.ts';
import type { DockerHost } from '../dockerHost.ts';
import { UNSIMULATED_PROGRAMS } from '../gaps.ts';
import {
  type CommandCall,
  type CommandResult,
  errorResult,
  optionOf,
  type ParsedOptions,
  successResult,
  valuesOf,
} from '../shell/hostCommand.ts';
import { standIn } from '../shell/standIn.ts';
import { type CommandPlace, containerCommands } from './containerCommands.ts';

export interface ExecRequest {
  /** The call of `docker` or `kubectl`. */
  readonly call: CommandCall;
  readonly words: readonly string[];
  readonly input: string;
  readonly tty: boolean;
  readonly isDetached?: boolean;
  readonly changes: UserCommand['changes'];
}

/** The programs that the host lacks, but that have their real effect in a container, or in one with nodes. */
const IN_ANY_CONTAINER = /^(?:id|envsubst|chown|pkill|killall|pgrep)$/;
const IN_NODE_CONTAINER = /^(?:nc|nslookup|dig|getent)$/;

/** Reads `-e`, `-w` and `-u`. `-e NAME` passes the caller's variable on. */
export function changesOf(options: ParsedOptions, { env }: CommandCall): UserCommand['changes'] {
  const variables = valuesOf(options, 'e', 'env').flatMap((text) => {
    const [name = '', ...parts] = text.split('=');
    const value = parts.length === 0 ? env[name] : parts.join('=');
    return value === undefined ? [] : [[name, value] as const];
  });
  const [workingFolder, user] = [optionOf(options, 'w', 'workdir'), optionOf(options, 'u', 'user')];
  return {
    environment: Object.fromEntries(variables),
    ...(workingFolder !== undefined && { workingFolder }),
    ...(user !== undefined && { isRoot: /^(?:root|0)(?::|$)/.test(user) }),
  };
}

export async function runInContainer(
  host: DockerHost,
  container: AnyContainer,
  place: CommandPlace,
  { call, words, input, tty, changes }: ExecRequest,
): Promise<CommandResult> {
  const commands = containerCommands(host, place);
  const standIns = UNSIMULATED_PROGRAMS.filter(
    (name) => !IN_ANY_CONTAINER.test(name) && !(place.nodes.length > 0 && IN_NODE_CONTAINER.test(name)),
  );
  const caller: CommandCaller = {
    remainingUs: call.remainingUs ?? Infinity,
    async run({
      words: [program = '', ...args],
      environment,
      input: stdin,
      isPiped,
      isCondition,
      timeoutUs,
    }) {
      const name = posix.basename(program);
      const isAssumed = standIns.includes(name) || host.setting.isLenient === true;
      const command = commands.get(name) ?? (isAssumed ? standIn(host, name) : undefined);
      if (command === undefined) return null;
      const { stdout, stderr, exitCode } = await command({
        ...call,
        args,
        stdin,
        env: environment,
        isStdoutTty: tty && !isPiped,
        isCondition: call.isCondition || isCondition,
        remainingUs: timeoutUs ?? Infinity,
      });
      return { stdout, stderr, exitCode };
    },
    skip: (reason, mayChangeState) =>
      host.notFollowed(
        `the command in the container is not fully simulated: ${reason}`,
        mayChangeState ? 'state' : 'output',
        true,
      ),
  };
  // What is typed into a shell is its script, and no input of the commands in it.
  const isTyped = words.length === 1 && SHELLS.includes(posix.basename(words[0]!));
  const command = isTyped ? { words: [...words, '-c', input], input: '' } : { words, input };
  const delegated = ['redis-cli', 'valkey-cli', 'ping', ...standIns];
  const result = await runUserCommand(host.runtime, container, { ...command, changes, delegated }, caller);
  return tty ? { ...result, stdout: result.stdout.replace(/\r?\n/g, '\r\n') } : result;
}

/** Only Redis is simulated in a container; its other files and processes are approximate. */
export function noteUnknownContents(
  host: DockerHost,
  container: RunningContainer,
  { words, input }: ExecRequest,
): void {
  if (/\b(?:redis|valkey)-(?:cli|server)\b|\b(?:p?kill|killall|ping)\b/.test([...words, input].join(' ')))
    return;
  if (container.nodes.length === 0) host.notFollowed(host.unknownContentsOf(container), 'data');
  else host.notFollowed(`not all files and programs of ${container.name} are simulated`, 'detail');
}

export async function dockerExec(
  host: DockerHost,
  container: RunningContainer,
  request: ExecRequest,
): Promise<CommandResult> {
  const { id, name, state, image, nodes, inRuntime } = container;
  const refuse = (text: string) => errorResult(`Error response from daemon: ${text}`);
  if (state.restartAtUs !== null)
    return refuse(`Container ${id} is restarting, wait until the container is running`);
  if (!state.isRunning) return refuse(`container ${id} is not running`);
  if (state.isPaused) return refuse(`container ${name} is paused, unpause the container before exec`);
  const [program = ''] = request.words;
  // Docker takes a quoted command line, or an option after the container's name, for the name of a program.
  if (/^-+\w|^[\w-]+ /.test(program) || !hasProgram(image, program)) {
    return errorResult(
      `OCI runtime exec failed: exec failed: unable to start container process: exec: "${program}": executable file not found in $PATH: unknown`,
      127,
    );
  }
  const { workingFolder = '/' } = request.changes;
  const files = runtimeOf(host.runtime.simulation.cluster.world).filesOf(inRuntime);
  if (entryOf(files, posix.resolve('/', workingFolder)) === null)
    return host.notSimulated(`the folder ${workingFolder} of ${name}`, 'data');
  noteUnknownContents(host, container, request);
  const run = () => runInContainer(host, inRuntime, { nodes, container }, request);
  if (!request.isDetached) return run();
  await runInBackground(host, run);
  return successResult();
}
