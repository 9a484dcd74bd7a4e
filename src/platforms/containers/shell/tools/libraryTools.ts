/** The tools that just-bash provides. */

import type { CommandName, IFileSystem } from 'just-bash/browser';
import { lazy } from '../../../../util/memoize.ts';
import { textAsBytes } from '../../../../util/text/rawBytes.ts';
import { takesValue } from '../common/optionTable.ts';
import { refuse } from '../common/shellErrors.ts';
import type { ExecResult } from '../execResult.ts';
import { execResult } from '../execResult.ts';
import type { ToolContext } from '../scriptHost.ts';
import { loadJustBash } from './loadJustBash.ts';
import type { OptionTool } from './toolCalls.ts';

const library = lazy(() =>
  loadJustBash()({
    Promise,
    unixTimeMs: () => Date.now(),
    elapsedMs: () => performance.now(),
    random: () => Math.random(),
    digest: (algorithm, data) => globalThis.crypto.subtle.digest(algorithm, data),
  }),
);

const LIMITS = { maxStringLength: 4_000_000, maxOutputSize: 4_000_000 };

/** Any other complaint may come from a gap in the library. */
const FILE_ERROR =
  /no such file|exists|directory|read-only|busy|permission|same file|missing (?:\w+ )*operand/i;

export async function runLibrary(
  name: string,
  args: readonly string[],
  context: ToolContext,
  stdin = '',
): Promise<ExecResult> {
  const { cwd, exportedEnv: env } = context;
  const path = `/usr/bin/${name}`;
  // The library looks for its tool at this path. One of our tools may need it although the image lacks it.
  const fs: IFileSystem = { ...context.fs, exists: async (each) => each === path || context.fs.exists(each) };
  const bash = new (library().Bash)({
    fs,
    cwd,
    commands: [name as CommandName],
    defenseInDepth: false,
    executionLimits: LIMITS,
  });
  const { stdout, stderr, exitCode } = await bash.exec(path, {
    args: [...args],
    env,
    replaceEnv: true,
    stdin: textAsBytes(stdin),
    stdinKind: 'bytes',
  });
  if (stderr !== '' && !FILE_ERROR.test(stderr)) refuse(`this form of ${name}`);
  return execResult(stdout, exitCode, stderr);
}

const FILTERS = 'base64 column comm fold jq md5sum paste rev sha1sum sha256sum'.split(' ');

/** Reading uses the input up, so that a later command of a loop would miss it. */
function readsInput(name: string, { values, rest }: Parameters<OptionTool>[0]): boolean {
  if (name === 'jq' && values.has('n')) return false;
  const files = name === 'jq' ? rest.slice(1) : rest;
  return name === 'tee' || (FILTERS.includes(name) && (files.length === 0 || files.includes('-')));
}

/** Spells the options in the one way that all of the library's tools understand. */
export const libraryTool: OptionTool = (parsed, context) => {
  const { all, rest } = parsed;
  const { name } = context;
  if (rest.some((word) => word === '' || /^-\D/.test(word)))
    refuse(`${name} with an operand that is empty or starts with a hyphen`);
  const options = all.flatMap(([option, value]) =>
    takesValue(name, option) ? [`-${option}`, value] : [`-${option}${value}`],
  );
  return runLibrary(name, [...options, ...rest], context, readsInput(name, parsed) ? context.stdin : '');
};
