/**
 * Parses the command line of a Redis server or Sentinel into its configuration file and the lines that its
 * options add (R-CONF-5).
 */
import { posix } from 'node:path';
import { type ConfLine, splitWords } from '../../domain/deployment/config/confFile.ts';
import type { ServerVersion } from '../../domain/deployment/versions/serverVersion.ts';
import { isVersionAtLeast } from '../../domain/deployment/versions/versions.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';

export interface ServerCommandLine {
  readonly kind: 'redis' | 'sentinel';
  /** The path as the process sees it; `-` for standard input. Null if no file is given. */
  readonly configPath: string | null;
  readonly options: readonly ConfLine[];
}

/** Whether the executable's name or a `--sentinel` argument starts a Sentinel (S-CONF-4). */
export function isSentinelCommand(words: readonly string[]): boolean {
  return posix.basename(words[0] ?? '').endsWith('-sentinel') || words.includes('--sentinel');
}

/** Options that need no value. */
const VALUELESS_OPTIONS = ['sentinel', 'save'];

/**
 * Converts each option, given as `--port 6379` or `"--port 6379"`, to a configuration line. Like Redis 7.0
 * and later, takes the word after an option's name as its value even if that word starts with `--`.
 */
function optionLines(
  words: readonly string[],
  at: Position,
  server: ServerVersion | undefined,
): readonly ConfLine[] {
  const lines: string[][] = [];
  const consumesNextOption = isVersionAtLeast(server, '7.0');
  for (const word of words) {
    const last = lines.at(-1);
    const lacksValue =
      consumesNextOption && last?.length === 1 && !VALUELESS_OPTIONS.includes(last[0]!.toLowerCase());
    if (last === undefined || (word.startsWith('--') && !lacksValue)) {
      const text = word.replace(/^--/, '');
      lines.push(splitWords(text)?.map((part) => part.text) ?? [text]);
    } else last.push(word);
  }
  return lines
    .filter((line) => line.length > 0 && !(line.length === 1 && line[0] === 'sentinel'))
    .map((line) => ({
      at,
      text: line.map((word) => (word === '' ? '""' : word)).join(' '),
      words: line.map((text) => ({ text, column: at.column })),
    }));
}

/** In the rules of `--user`, `>secret` is a password, unless it looks like a path. */
function isRedirection(words: readonly string[], index: number): boolean {
  const word = words[index]!;
  const option = words.slice(0, index).findLast((each) => each.startsWith('--'));
  return /^\d?[<>]/.test(word) && !(option === '--user' && /^[<>][^/>&]/.test(word));
}

export function parseServerCommandLine(
  words: readonly string[],
  at: Position,
  server?: ServerVersion,
): ServerCommandLine {
  const rest = words.filter((_, index) => index > 0 && !isRedirection(words, index));
  const [first] = rest;
  const hasFile = first !== undefined && (first === '-' || !first.startsWith('-'));
  return {
    kind: isSentinelCommand(words) ? 'sentinel' : 'redis',
    configPath: hasFile ? first : null,
    options: optionLines(hasFile ? rest.slice(1) : rest, at, server),
  };
}
