/** What redis-cli is to do, of what was typed. */
import type { CliOrder } from '../../../models/client/redisCli.ts';
import { REDIS_PORT } from '../../../models/network/ports.ts';
import { wordsOf } from '../../util/text/quotedWords.ts';
import { type CliOptions, parseCli } from './cliOptions.ts';

/** A line that redis-cli reads when no command stands behind its options; null: its quotes are wrong. */
export interface CliLine {
  readonly text: string;
  readonly words: readonly string[] | null;
}

/** Lines with something on them, up to the one that ends it. A number before a command repeats it. */
export function linesOf(input: string): CliLine[] {
  const lines: CliLine[] = [];
  for (const text of input.split('\n')) {
    const words = wordsOf(text);
    if (words?.length === 0) continue;
    const [first = '', ...rest] = words ?? [];
    if (/^(quit|exit)$/i.test(first)) break;
    const times = /^\d+$/.test(first) && rest.length > 0 ? Number(first) : null;
    if (times === null) lines.push({ text, words });
    else for (let i = 0; i < times; i++) lines.push({ text, words: rest });
  }
  return lines;
}

/** Options that say the same, with a password that stood in the environment. */
export function plainOptions(options: CliOptions): string[] {
  const { host, port, user, password, database, repeat, intervalUs } = options;
  return [
    ...(host === '127.0.0.1' ? [] : ['-h', host]),
    ...(port === REDIS_PORT ? [] : ['-p', String(port)]),
    ...(user === null ? [] : ['--user', user]),
    ...(password === null ? [] : ['-a', password]),
    ...(database === 0 ? [] : ['-n', String(database)]),
    ...(repeat === 1 ? [] : ['-r', String(repeat)]),
    ...(intervalUs === 0 ? [] : ['-i', String(intervalUs / 1_000_000)]),
  ];
}

export function orderOf({ words, input, patienceUs }: CliInvocation): CliOrder {
  const parsed = parseCli(words, undefined);
  if (!('options' in parsed)) throw new Error(`no options of redis-cli: ${words.join(' ')}`);
  const { host, port, user, password, database, repeat, intervalUs } = parsed.options;
  const commands =
    parsed.words.length > 0
      ? [parsed.words]
      : linesOf(input).flatMap((line) => (line.words === null ? [] : [line.words]));
  return { host, port, user, password, database, commands, repeat, intervalUs, patienceUs };
}

/** redis-cli as somebody types it: its words, what it reads, and after how long it is interrupted. */
export interface CliInvocation {
  readonly words: readonly string[];
  readonly input: string;
  readonly patienceUs: number;
}
