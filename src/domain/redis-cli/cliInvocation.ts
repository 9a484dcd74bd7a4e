/**
 * Converts a redis-cli invocation (arguments and stdin) into the commands for the simulated client to send.
 */
import type { CliRequest } from '../../../models/client/redisCli.ts';
import { REDIS_PORT } from '../../../models/network/ports.ts';
import { textAsBytes } from '../../util/text/rawBytes.ts';
import { splitRedisArgs } from '../../util/text/redisCliQuoting.ts';
import { bytesAsText, commandAsBytes } from '../resp/byteStrings.ts';
import { type CliOptions, parseCli } from './cliOptions.ts';

/**
 * A line that redis-cli reads from stdin when its arguments have no command. `words` is null if the quoting
 * is invalid.
 */
export interface CliLine {
  readonly text: string;
  readonly words: readonly string[] | null;
}

/**
 * Parses the non-empty lines of stdin up to `quit` or `exit`. A number before a command repeats the command.
 */
export function parseCliInput(input: string): CliLine[] {
  const lines: CliLine[] = [];
  for (const text of input.split('\n')) {
    // Split as bytes, because an escape such as \xff stands for one.
    const words = splitRedisArgs(textAsBytes(text))?.map(bytesAsText) ?? null;
    if (words?.length === 0) continue;
    const [first = '', ...rest] = words ?? [];
    if (/^(quit|exit)$/i.test(first)) break;
    const times = /^\d+$/.test(first) && rest.length > 0 ? Number(first) : null;
    if (times === null) lines.push({ text, words });
    else for (let i = 0; i < times; i++) lines.push({ text: text.replace(/^\s*\S+\s+/, ''), words: rest });
  }
  return lines;
}

/** Formats the connection and repeat options as arguments. A password from the environment becomes `-a`. */
export function cliOptionsToArgs(options: CliOptions): string[] {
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

export function cliOrderOf({ words, input, patienceUs }: CliInvocation): CliRequest {
  const parsed = parseCli(words, undefined);
  if (!('options' in parsed)) throw new Error(`no options of redis-cli: ${words.join(' ')}`);
  const { host, port, user, password, database, repeat, intervalUs } = parsed.options;
  const commands =
    parsed.words.length > 0
      ? [parsed.words]
      : parseCliInput(input).flatMap((line) => (line.words === null ? [] : [line.words]));
  return {
    host,
    port,
    user,
    password,
    database,
    commands: commands.map(commandAsBytes),
    repeat,
    intervalUs,
    patienceUs,
  };
}

/**
 * A redis-cli invocation: its arguments (`words`), its stdin (`input`) and the time until Ctrl-C
 * (`patienceUs`).
 */
export interface CliInvocation {
  readonly words: readonly string[];
  readonly input: string;
  readonly patienceUs: number;
}
