/** The files that a request names. */
import { type CommandPaths, discardOutputs, withOutputFiles } from '../util/files/outputFiles.ts';
import { resolveExample } from '../util/parsing/examples.ts';
import type { Command, CommandRequest } from './command.ts';
import { EXIT_BAD_INPUT } from './exitStatus.ts';

/** The keys of all requests that name input files. */
export const INPUT_KEYS: readonly string[] = [
  'target',
  'targets',
  'baseline',
  'moreTargets',
  'file',
  'files',
  'deployment',
  'scenario',
  'recordings',
  'logs',
  'faults',
];

function commandPathsOf(command: Command, request: CommandRequest): CommandPaths {
  const files = Object.entries(command.outputFiles?.(request) ?? {}).flatMap(([option, path]) =>
    path === undefined ? [] : { option, path },
  );
  const folder = command.scenarioFolder?.(request);
  const named = Object.entries(request)
    .flatMap(([key, value]) => (INPUT_KEYS.includes(key) ? value : []))
    .filter((value) => typeof value === 'string')
    .map((path) => (path === '-' ? '/dev/stdin' : resolveExample(path)));
  return { files, folders: folder ? [folder] : [], named };
}

/** Returns the exit status of `run`. A command that refuses its input writes none of its output files. */
export function withOutputsOf(
  command: Command,
  request: CommandRequest,
  run: () => Promise<number>,
): Promise<number> {
  return withOutputFiles(commandPathsOf(command, request), async () => {
    const status = await run();
    if (status === EXIT_BAD_INPUT) discardOutputs();
    return status;
  });
}
