/** The tools that just-bash provides. */
import type { CommandContext, ExecResult } from 'just-bash/browser';
import * as library from '#just-bash';
import { lazy } from '../../../util/memoize.ts';
import { fromBytes, toBytes } from '../common/escapes.ts';
import { takesValue } from '../common/optionTable.ts';
import { NotSimulated, refuse } from '../common/shellErrors.ts';
import { execResult } from '../execResult.ts';
import type { ToolContext } from '../scriptHost.ts';
import type { OptionTool } from './toolCalls.ts';

/** The build adds these exports (scripts/bundle/shell.ts). */
interface Internals {
  createCommands(): { name: string; execute(args: string[], context: object): Promise<ExecResult> }[];
  resolveLimits(limits: object): object;
}

const commands = lazy(
  () => new Map((library as unknown as Internals).createCommands().map((command) => [command.name, command])),
);
const limits = lazy(() =>
  (library as unknown as Internals).resolveLimits({ maxStringLength: 4_000_000, maxOutputSize: 4_000_000 }),
);

/** Any other complaint may come from a gap in the library. */
const FILE_ERROR =
  /no such file|exists|directory|read-only|busy|permission|same file|missing (?:\w+ )*operand/i;

export async function runLibrary(
  name: string,
  args: readonly string[],
  context: ToolContext,
  exec?: CommandContext['exec'],
): Promise<ExecResult> {
  const { fs, cwd } = context;
  const own = {
    fs,
    cwd,
    exec,
    limits: limits(),
    get env() {
      return new Map(Object.entries(context.exportedEnv));
    },
    get stdin() {
      return toBytes(context.stdin);
    },
  };
  const { stdout, stderr, exitCode, stdoutKind, stdoutEncoding }: ExecResult = await commands()
    .get(name)!
    .execute([...args], own)
    .catch((error: Error) => {
      if (error instanceof NotSimulated) throw error;
      return execResult('', 1, `${name}: ${error.message}\n`);
    });
  if (stderr !== '' && !FILE_ERROR.test(stderr)) refuse(`this form of ${name}`);
  return execResult(
    stdoutKind === 'bytes' || stdoutEncoding === 'binary' ? fromBytes(stdout) : stdout,
    exitCode,
    stderr,
  );
}

/** Spells the options in the one way that all of the library's tools understand. */
export const libraryTool: OptionTool = ({ all, rest }, context) => {
  const { name } = context;
  if (rest.some((word) => word === '' || /^-\D/.test(word)))
    refuse(`${name} with an operand that is empty or starts with a hyphen`);
  const options = all.flatMap(([option, value]) =>
    takesValue(name, option) ? [`-${option}`, value] : [`-${option}${value}`],
  );
  return runLibrary(name, [...options, ...rest], context);
};
