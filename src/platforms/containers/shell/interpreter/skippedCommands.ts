/**
 * Lets a script go on without a command that is not simulated. The command is assumed to succeed. The host is told
 * if it may have an effect, or if its output or status reaches anything but the log.
 */

import { type Invocation, startedServerOf } from '../../container.ts';
import { startedConfigOf } from '../../startedConfig.ts';
import { refusalOf } from '../common/refusals.ts';
import { type NotSimulated, UnknownData } from '../common/shellErrors.ts';
import { FILE_CAUSE, PROGRAM_CAUSE, replaceUnknown, unknownIn, unknownText } from '../common/unknownText.ts';
import type { ExecResult } from '../execResult.ts';
import { execResult } from '../execResult.ts';
import type { ShellProcess } from '../scriptHost.ts';
import { isBusybox } from '../tools/toolCalls.ts';
import type { Shell } from './shell.ts';
import { literalOf, type Pipeline, walk } from './syntax.ts';

const ONLY_PRINTS = new Set(
  `[ [[ arch awk base64 basename caller cat cksum cmp column comm compgen cut date df diff dig dirname dirs du echo egrep
  expand expr fgrep find findmnt fmt fold free getconf getent getopt grep groups head hexdump hostid hostname id jobs jq
  ldd locale logger ls lscpu md5sum netstat nl nproc numfmt od paste pgrep pidof printenv printf ps readlink realpath
  rev sed seq sha1sum sha256sum sha512sum shuf sort stat tac tail test times top tr type uname unexpand uniq uptime wc which
  who`.split(/\s+/),
);
/** The arguments with which one of those has an effect after all. */
const EFFECTS: Readonly<Record<string, RegExp>> = {
  awk: /system|getline|print[^;}]*[>|]| -[fi]/,
  find: / -(?:exec|ok|delete|fprint)/,
  printf: /^ -v/,
  sed: / -\w*[if]| --in-place|\b[gp]*w /,
  shuf: / -\w*o| --output/,
  sort: / -\w*o| --output/,
};
const STATUS_DEPENDS_ON_DATA = /^(?:\[+|test|[ef]?grep|expr|cmp|diff|jq)$/;
const WRITES_LAST_OPERAND = /^(?:sed|cp|mv|install|tee)$/;

/** Data of the real system. A server starts without a setting that is computed from them. */
const SYSTEM_DATA = [PROGRAM_CAUSE, FILE_CAUSE];

const asksVersion = (name: string, args: readonly string[]): boolean =>
  args.join(' ') === (name === 'openssl' ? 'version' : '--version');

export function onlyPrints(name: string, args: readonly string[]): boolean {
  if (asksVersion(name, args) && /^(?:bash|curl|gosu|openssl|perl|python3|tini)$/.test(name)) return true;
  if (/^(?:set|export|declare|trap|shopt|mount)$/.test(name)) return (args[0] ?? '-p') === '-p';
  if (/^(?:ulimit|sysctl)$/.test(name)) return true;
  return ONLY_PRINTS.has(name) && !EFFECTS[name]?.test(` ${args.join(' ')}`);
}

export async function skipCommand(
  { process, state }: Shell,
  name: string,
  args: readonly string[],
  error: NotSimulated,
): Promise<ExecResult> {
  const { fs } = process;
  const what = error.message;
  const output = `${unknownText(what)}\n`;
  const hasEffect = !onlyPrints(name, args);
  if (hasEffect) await process.refuse(what);
  if (hasEffect && WRITES_LAST_OPERAND.test(name)) {
    const path = fs.resolvePath(state.cwd, args.at(-1) ?? '');
    if (await fs.exists(path)) await fs.appendFile(path, output).catch(() => {});
  }
  const succeeds =
    error instanceof UnknownData
      ? !STATUS_DEPENDS_ON_DATA.test(name)
      : args.length === 0 || (asksVersion(name, args) && !isBusybox(process, name));
  if (hasEffect || !succeeds) process.unknownStatus = what;
  return execResult(output);
}

/** Marks a file that a skipped program writes whole, unless the script would go on even if the program failed. */
export async function withUnknownFile({ process, state }: Shell, result: ExecResult): Promise<ExecResult> {
  const { unknownStatus, streams, use, fs } = process;
  const path = streams[1]?.path;
  const mustSucceed = !use.isCondition && (state.inCondition || state.options.has('errexit'));
  if (unknownStatus === null || path === undefined || !mustSucceed) return result;
  return (await fs.readFile(path).catch(() => null)) === ''
    ? { ...result, stdout: unknownText(unknownStatus) }
    : result;
}

/** Tells the host if a text that directs the script is not known. */
export async function reportUnknown(process: ShellProcess, text: string): Promise<void> {
  const what = unknownIn(text);
  if (what !== null) await process.refuse(what);
}

/** Whether it makes no difference if the pipeline runs, as after `||` in `df || true`. */
export function hasNoEffect({ commands: [command, piped] }: Pipeline, { use }: ShellProcess): boolean {
  if (piped || command?.type !== 'SimpleCommand' || command.redirections.length > 0) return false;
  const [name, ...args] = command.words.map(literalOf);
  return !args.includes(null) && (name === 'true' || name === ':' || (name === 'echo' && !use.isPiped));
}

/** Whether a branch gives up. It is not taken on an unknown status, because a script's own checks usually pass. */
export function givesUp(branch: unknown): boolean {
  let isFound = false;
  walk(branch, ({ type, words }) => {
    isFound ||=
      type === 'SimpleCommand' && /^(?:exit|die|fail|fatal|abort)$/.test(literalOf((words as [][])[0]) ?? '');
    return !isFound;
  });
  return isFound;
}

/** Removes what is not known from a server's arguments and config file, and tells the host. */
export async function withKnownConfig({ host, fs }: ShellProcess, call: Invocation): Promise<Invocation> {
  const { files } = host.container;
  const { path, text } = await host.withFiles(() =>
    startedConfigOf({ ...startedServerOf(call, files), files }),
  );
  const known = text.replace(/^[ \t]*\S+[ \t]+(\S+)$/gm, (line, value) =>
    unknownIn(value) === null ? line : '',
  );
  if (unknownIn(text) !== null) await fs.writeFile(path!, replaceUnknown(known, '')).catch(() => {});
  const all = `${call.words.join(' ')} ${call.input} ${text.replace(/^[ \t]*#.*/gm, '')}`;
  if (unknownIn(all) === null) return call;
  for (const what of new Set(all.split(/\s/).flatMap((word) => unknownIn(word) ?? [])))
    await host.unsimulated(refusalOf(what), {
      option: what,
      ...(!SYSTEM_DATA.some((cause) => what.startsWith(cause)) && { isNeeded: true }),
    });
  const isOption = (at: number) => at > 0 && (call.words[at] ?? '--').startsWith('--');
  const isUnknownValue = (at: number) =>
    unknownIn(call.words[at] ?? '') !== null && isOption(at - 1) && isOption(at + 1);
  const words = call.words
    .filter((_, at) => !isUnknownValue(at) && !isUnknownValue(at + 1))
    .flatMap((word) => (word === '' ? word : replaceUnknown(word, '') || []));
  return { ...call, words, input: replaceUnknown(call.input, '') };
}
