/** Runs the command line. */

import { execFile } from 'node:child_process';
import { resolve } from 'node:path';
import { Readable } from 'node:stream';
import type { CommandRequest } from '../../src/cli/command.ts';
import { withOutputsOf } from '../../src/cli/commandPaths.ts';
import { rememberTypedArgs } from '../../src/cli/typedOptions.ts';
import { COMMANDS, runCommandLine } from '../../src/main.ts';
import { onIgnoredFlags } from '../../src/util/parsing/ignoredFlags.ts';
import { commandHost } from './commandHost.ts';

const CLI = resolve('dist/cli.js');

let previousCall: Promise<unknown> = Promise.resolve();

/**
 * Runs `work` in this process, where V8 has optimised the simulator already: a new process needs seconds for
 * that. Calls run one after another, because they share the working directory.
 */
export function withHost<Status>(
  work: (host: ReturnType<typeof commandHost>) => Promise<Status>,
  { cwd = '.', isTerminal = false } = {},
) {
  const call = previousCall.then(async () => {
    const host = commandHost({ isTTY: isTerminal });
    const originalFolder = process.cwd();
    process.chdir(cwd);
    try {
      return { status: await work(host), ...host.printed };
    } finally {
      process.chdir(originalFolder);
      onIgnoredFlags(null);
      rememberTypedArgs([]);
    }
  });
  previousCall = call.catch(() => {});
  return call;
}

/** For a command, or a stage of one, that a test calls itself. */
export const withOutputs = (request: CommandRequest, work: () => Promise<number>) =>
  withOutputsOf(COMMANDS.find(({ name }) => name === request.command)!, request, work);

export const runCli = (args: readonly string[], { input = '', ...options } = {}) =>
  withHost(
    ({ output, worker }) =>
      runCommandLine(args, {
        ...output,
        input: () => Readable.from([input]) as NodeJS.ReadStream,
        environment: {},
        worker,
        onInterrupt() {},
      }),
    options,
  );

/** The JSON output of a command, with its exit status. */
export function parseOutput({ status, out, err }: { status: number; out: string; err: string }) {
  if (status > 1) throw new Error(`exit status ${status}\n${err}`);
  return { status, ...JSON.parse(out) };
}

/** Runs the built command line in a new process, with only the given environment. */
export function runBuiltCli(
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
): Promise<{ status: number; out: string; err: string }> {
  const options = { encoding: 'utf8', maxBuffer: 1 << 28, env: { NO_COLOR: '1', ...env } } as const;
  return new Promise((done) => {
    execFile(process.execPath, [CLI, ...args], options, (error, out, err) =>
      done({ status: error === null ? 0 : Number(error.code), out, err }),
    );
  });
}
