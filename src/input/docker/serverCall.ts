/** The command line of a Redis server or a Sentinel: its configuration file, and the lines that its options add (R-CONF-5). */
import { posix } from 'node:path';
import { type ConfLine, splitWords } from '../../domain/deployment/confFile.ts';
import type { ServerVersion } from '../../domain/deployment/serverVersion.ts';
import { isFrom } from '../../domain/deployment/versions.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';

export interface ServerCall {
  readonly kind: 'redis' | 'sentinel';
  /** As the process sees it; `-`: what is piped into it; null: none is named. */
  readonly configPath: string | null;
  readonly options: readonly ConfLine[];
}

/** S-CONF-4: the name of the executable or an argument makes it a sentinel. */
export function isSentinelCall(words: readonly string[]): boolean {
  return posix.basename(words[0] ?? '').endsWith('-sentinel') || words.includes('--sentinel');
}

/** Those that need no value. */
const ALONE = ['sentinel', 'save'];

/** `--port 6379`, also as one word; each option is a line. From Redis 7.0 on one that lacks its value takes the next option for it. */
function optionLines(
  words: readonly string[],
  at: Position,
  server: ServerVersion | undefined,
): readonly ConfLine[] {
  const lines: string[][] = [];
  const takesAll = isFrom(server, '7.0');
  for (const word of words) {
    const last = lines.at(-1);
    const lacksValue = takesAll && last?.length === 1 && !ALONE.includes(last[0]!.toLowerCase());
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

export function readServerCall(words: readonly string[], at: Position, server?: ServerVersion): ServerCall {
  const rest = words.slice(1).filter((word) => !/^\d?[<>]/.test(word));
  const [first] = rest;
  const hasFile = first !== undefined && (first === '-' || !first.startsWith('-'));
  return {
    kind: isSentinelCall(words) ? 'sentinel' : 'redis',
    configPath: hasFile ? first : null,
    options: optionLines(hasFile ? rest.slice(1) : rest, at, server),
  };
}
