/** Tools that start processes or wait: servers and wrappers, `timeout`, `sleep`, `date`. */

import { scriptCommand } from '../../../../util/text/shellCommand.ts';
import type { Invocation } from '../../container.ts';
import { PROGRAM_NAMES } from '../../programs.ts';
import { isListed, readOptions } from '../common/optionTable.ts';
import { refuse } from '../common/shellErrors.ts';
import { FIRST_START_S, parseDurationUs } from '../durations.ts';
import type { ExecResult } from '../execResult.ts';
import { execResult } from '../execResult.ts';
import type { ShellProcess, ToolContext } from '../scriptHost.ts';
import { inBusyboxOr, type Tool, type ToolEntry } from '../scriptHost.ts';
import { runLibrary } from './libraryTools.ts';
import { killByName } from './signals.ts';
import { headOrTail } from './textTools.ts';
import { isBusybox, joinLines, withOptions } from './toolCalls.ts';

/** Shows the input without using it up. */
export function invocationOf(
  words: readonly string[],
  context: ToolContext,
  { call, streams }: ShellProcess,
): Invocation {
  const environment = new Map(Object.entries(context.exportedEnv));
  return { ...call, words, environment, folder: context.cwd, input: streams[0]?.text ?? '' };
}

async function sleepFor(process: ShellProcess, durationUs: number): Promise<ExecResult> {
  const warning = await process.host.sleep(process, Math.min(durationUs, process.remainingUs));
  return execResult('', process.fatalSignal === null ? 0 : 143, warning ? `sleep: ${warning}\n` : '');
}

const sleep: Tool = (times, _, process) => {
  const durationUs = times.reduce((sum, time) => sum + parseDurationUs(time), 0);
  return times.length === 0 || Number.isNaN(durationUs)
    ? execResult('', 1, `sleep: invalid time interval '${times.join(' ')}'\n`)
    : sleepFor(process, durationUs);
};

const timeout = withOptions(async ({ values, rest: [time = '', ...words] }, context, process) => {
  const durationUs = parseDurationUs(time);
  if (Number.isNaN(durationUs) || words.length === 0) {
    return execResult('', 125, `timeout: invalid time interval '${time}'\n`);
  }
  const options = { timeoutUs: durationUs || Infinity, streams: process.streams };
  const result = await process.runWords(invocationOf(words, context, process), options);
  const isKilled =
    /^(?:9|(?:SIG)?KILL)$/i.test(values.get('s') ?? '') && [124, 143].includes(result.exitCode);
  return isKilled ? { ...result, exitCode: 137 } : result;
});

const tail = withOptions((options, context, process) =>
  options.values.has('f') ? sleepFor(process, Infinity) : headOrTail(options, context, process),
);

/** By format. Formatting a date is among the slowest things that a script does. */
const fixedDates = new Map<string, ExecResult>();

/**
 * Only `%s` reads the clock. Other formats serve as log prefixes and get a fixed date, so that a script's
 * steps do not differ from run to run.
 */
const date = withOptions(async ({ values, rest }, context, process) => {
  const { host } = process;
  const given = values.get('d');
  const iso = values.has('I')
    ? /^s/.test(values.get('I')!)
      ? '+%FT%T+00:00'
      : `+%F${values.get('I') && '%?'}`
    : undefined;
  const [format = iso ?? (values.has('R') ? '+%a, %d %b %Y %T %z' : '+%a %b %e %T UTC %Y')] = rest;
  if (!/^\+(?:[^%]|%[%aAbBdDeFHIjmMpRsSTuyYzZ]|%\d?N)*$/.test(format) || !/^@\d+$/.test(given ?? '@0'))
    refuse('this form of date');
  if (/%s.*%\d?N/.test(format) && isBusybox(process, 'date')) refuse("nanoseconds in BusyBox's date");
  const isFixed = given === undefined && !host.hasExactDates && !format.includes('%s');
  if (isFixed && fixedDates.has(format)) return fixedDates.get(format)!;
  const timeUs = isFixed
    ? FIRST_START_S * 1e6
    : given
      ? Number(given.slice(1)) * 1e6
      : await host.unixTimeUs();
  const nanoseconds = `${String(timeUs % 1e6).padStart(6, '0')}000`;
  const own = format.replace(/%(\d?)N/g, (_, size) => nanoseconds.slice(0, Number(size || 9)));
  const result = await runLibrary('date', ['-u', '-d', `@${Math.floor(timeUs / 1e6)}`, own], context);
  if (isFixed) fixedDates.set(format, result);
  return result;
});

const program: Tool = (args, context, process) => {
  if (isListed(context.name)) readOptions(context.name, args);
  return process.runProgram(invocationOf([context.name, ...args], context, process), process.streams);
};

const env = withOptions(({ values, all, rest }, context, process) => {
  const environment = new Map(values.has('i') ? [] : Object.entries(context.exportedEnv));
  for (const [, name] of all) environment.delete(name);
  const words = [...rest];
  while (words[0]?.includes('=')) environment.set(...(words.shift()!.split(/=(.*)/s) as [string, string]));
  if (words.length === 0) return execResult(joinLines([...environment].map((pair) => pair.join('='))));
  return process.runProgram({ ...invocationOf(words, context, process), environment }, process.streams);
});

const haproxy: Tool = (args, context, process) =>
  process.host.serve(
    process,
    invocationOf(['haproxy', ...args], context, process),
    process.isMain && process.isReplaced,
  );

/** Matches the options that take a value. */
const VALUE_OPTIONS: Readonly<Record<string, RegExp>> = {
  tmux: /^-[a-z]*[scnteFxyLSf]$/,
  screen: /^-[a-zA-Z]*[SctTeshp]$/,
};

const MULTIPLEXERS = Object.keys(VALUE_OPTIONS);

/**
 * The command that `tmux new -d -s name "redis-server ..."` runs in the session. Empty if the session is only
 * an idle shell.
 */
function sessionCommandOf(multiplexer: string, args: readonly string[]): string {
  const words = args.filter(
    (word, index) => !word.startsWith('-') && !VALUE_OPTIONS[multiplexer]!.test(args[index - 1] ?? ''),
  );
  const command = multiplexer === 'tmux' ? words.slice(1) : words;
  return command.length === 1 ? command[0]! : scriptCommand(command);
}

export const PROCESS_TOOLS: readonly ToolEntry[] = [
  ...PROGRAM_NAMES.filter((name) => name !== 'env' && name !== 'timeout').map(
    (name): ToolEntry => [name, program],
  ),
  ['env', env],
  ['haproxy', haproxy, ({ placement }) => placement.version === null],
  ['timeout', timeout],
  ['sleep', sleep],
  ['usleep', ([time], _, process) => sleepFor(process, Number(time) || 0), inBusyboxOr(/busybox/)],
  ['tail', tail],
  ['date', date],

  ['pkill', killByName, inBusyboxOr(/procps|busybox/)],
  ['killall', killByName, inBusyboxOr(/psmisc|busybox/)],
  // The command of a detached session runs as a background job.
  ...MULTIPLEXERS.map(
    (name): ToolEntry => [
      name,
      (args, context, process) =>
        program(['-c', `{ :\n${sessionCommandOf(name, args)}\n} &`], { ...context, name: 'sh' }, process),
      ({ installed }) => installed.includes(name),
    ],
  ),
];
