/** Signal names, and the tools that signal processes by name. */

import { readOptions } from '../common/optionTable.ts';
import { execResult } from '../execResult.ts';
import type { Tool } from '../scriptHost.ts';

const NUMBERS: ReadonlyMap<string, number> = new Map(
  Object.entries({ EXIT: 0, HUP: 1, INT: 2, QUIT: 3, KILL: 9, USR1: 10, USR2: 12, PIPE: 13, TERM: 15 }),
);

/** `15`, `term` and `SIGTERM` are all `TERM`. Signal 0 is `EXIT`. */
export function signalName(word: string): string {
  const numbered = [...NUMBERS].find(([, number]) => String(number) === word);
  return numbered?.[0] ?? word.toUpperCase().replace(/^SIG/, '');
}

export function statusOfSignal(signal: string): number {
  return 128 + (NUMBERS.get(signal) ?? 0);
}

/** Splits `-s TERM 12`, `-9 12` or `12` into the signal and the operands. */
export function parseSignal(args: readonly string[]): readonly [signal: string, operands: readonly string[]] {
  const [first = '', second = ''] = args;
  if (/^(?:-s|-n|--signal)$/.test(first)) return [signalName(second), args.slice(2)];
  return /^-(?:\d+|[A-Z]\w+)$/.test(first) ? [signalName(first.slice(1)), args.slice(1)] : ['TERM', args];
}

/** The process id that `pidof`, `pgrep` and `ps` give for the container's server. */
export const SERVER_PID = 7;

export const SERVER_NAME = /redis|valkey|sentinel|haproxy/;

/** `pkill` and `killall`. Only servers can be found by name. */
export const killByName: Tool = async (args, { name }, process) => {
  const [signal, operands] = parseSignal(args);
  const isServer = readOptions(name, operands).rest.some((word) => SERVER_NAME.test(word));
  return execResult('', isServer && (await process.host.signal(process, signal, 'servers')) ? 0 : 1);
};
