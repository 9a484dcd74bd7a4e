/** Finds and runs the commands that are not part of the shell. */

import { posix } from 'node:path';
import type { Invocation } from '../../container.ts';
import { mountOf } from '../../containerFiles.ts';
import { findExecutable } from '../../programs.ts';
import { refuse, requireKnown, UnknownData } from '../common/shellErrors.ts';
import { readAll } from '../common/streams.ts';
import { FILE_CAUSE } from '../common/unknownText.ts';
import type { ExecResult } from '../execResult.ts';
import { execResult } from '../execResult.ts';
import type { Builtin, Shell } from './shell.ts';
import { exportedOf } from './shellState.ts';
import { withUnknownFile } from './skippedCommands.ts';

function invocationOf({ process, state }: Shell, words: readonly string[]): Invocation {
  return {
    ...process.call,
    words,
    environment: exportedOf(state),
    folder: state.cwd,
    input: process.streams[0]?.text ?? '',
  };
}

export function findFile({ process: { host }, state }: Shell, name: string): Promise<string | null> {
  return host.withFiles(() =>
    findExecutable(host.container, name, { environment: state.env, folder: state.cwd }),
  );
}

/** Offers a file that cannot be run to the host. One that is missing outside the mounts may be part of the real image. */
export async function runMissing(
  shell: Shell,
  path: string,
  words: readonly string[],
): Promise<ExecResult | null> {
  const { process } = shell;
  const replacement = await process.host.runMissing?.(process, invocationOf(shell, words));
  if (replacement) return replacement;
  const { files, placement } = process.host.container;
  const mayExist =
    placement.version === null ? path.startsWith('/') : /^\/(?:opt\/bitnami|usr|s?bin)\//.test(path);
  if (!mayExist || mountOf(files, path) !== undefined || (await process.fs.exists(path))) return null;
  const result = await process.missingProgram(path, undefined, words.slice(1));
  return result.exitCode === 0 ? result : null;
}

/** A simulation lacks most files that describe the system, which must not end a script under `set -e`. */
function unlessSystemFile(result: ExecResult): ExecResult {
  const [path] =
    /(?<![\w/])\/(?:proc\/|sys\/|etc\/(?:\w+[-_](?:release|version)|resolv|passwd|issue))[\w./-]*(?=.*No such file)/.exec(
      result.stderr,
    ) ?? [];
  if (path !== undefined) throw new UnknownData(FILE_CAUSE + path);
  return result;
}

async function runFile(args: readonly string[], shell: Shell, name: string): Promise<ExecResult> {
  const { process, state } = shell;
  const words = [name, ...args];
  if (name.includes('/')) {
    const stat = await process.fs.stat(posix.resolve(state.cwd, name)).catch(() => null);
    const [status, reason] = stat === null ? [127, 'No such file or directory'] : [126, 'Permission denied'];
    if (!stat?.isFile || (stat.mode & 0o111) === 0)
      return (await runMissing(shell, name, words)) ?? execResult('', status, `bash: ${name}: ${reason}\n`);
  } else if (!process.host.hasAnyProgram && (await findFile(shell, name)) === null)
    return process.missingProgram(name, undefined, args);
  return process.runProgram(invocationOf(shell, words), process.streams);
}

export const runExternal: Builtin = (args, shell, name) => {
  const { process, state } = shell;
  const tool = process.toolOf(name);
  if (tool === undefined) return runFile(args, shell, name).then((result) => withUnknownFile(shell, result));
  if (!/(?:^|:)(?:\/usr)?\/bin\/?(?::|$)/.test(state.env.get('PATH') ?? ''))
    refuse('a PATH without the system folders');
  let input: string | undefined;
  const context = {
    name,
    cwd: state.cwd,
    fs: process.fs,
    get exportedEnv() {
      return shell.buildExportedEnv();
    },
    get stdin() {
      input ??= readAll(process.streams[0]);
      return /^(?:cat|tee|envsubst)$/.test(name) ? input : requireKnown(input);
    },
  };
  const result = tool(args, context, process);
  const endsOnFailure = process.host.skipsCommands && state.options.has('errexit') && !state.inCondition;
  return endsOnFailure ? Promise.resolve(result).then(unlessSystemFile) : result;
};
