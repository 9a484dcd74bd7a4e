/** Formats shell commands: for the user to paste, and for the in-memory shell to run. */

import { hasControlCharacters } from './escapes.ts';
import { exampleNameOf } from './exampleNames.ts';
import { quoteRedisString } from './redisCliQuoting.ts';

/** Quotes an argument for a script, if it needs quoting. The result is not fit to print. */
export function scriptQuote(arg: string): string {
  return /^[\w./@:+=,-]+$/.test(arg) ? arg : `'${arg.replaceAll("'", "'\\''")}'`;
}

export function scriptCommand(args: readonly string[]): string {
  return args.map(scriptQuote).join(' ');
}

/**
 * Quotes an argument for the user to paste. Control characters and CI commands are
 * spelled out in `$'…'`, which bash and zsh read back.
 */
export function shellQuote(arg: string): string {
  const text = exampleNameOf(arg) ?? arg;
  if (!hasControlCharacters(text) && !/##(?:vso)?\[/i.test(text)) return scriptQuote(text);
  return `$'${quoteRedisString(text).slice(1, -1).replaceAll("'", "\\'").replaceAll('#', '\\x23')}'`;
}

/** As the first word of a command: the user must pipe in what an earlier command has read. */
export const PIPED_INPUT = '… |';

/** The command on one line. */
export function shellCommand(args: readonly string[]): string {
  return args.map((arg, index) => (index === 0 && arg === PIPED_INPUT ? arg : shellQuote(arg))).join(' ');
}

/** A command of this program on one line. */
export function sentinelsimCommand(name: string, args: readonly string[]): string {
  return shellCommand(['sentinelsim', name, ...args]);
}
