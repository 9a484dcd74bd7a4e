/** Redis and ioredis repeat the arguments of a command in an error. They are neither errors nor addresses. */

import { findTooDeepJson } from '../../../util/parsing/jsonOffsets.ts';
import { parseJsonOrNull } from '../../../util/parsing/jsonOrNull.ts';

/** A flat list, as JavaScript and Python print it. If the end of the arguments is unknown, the rest of the text. */
const ARGUMENTS =
  /\bargs\W?: ?[[(](?:'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|[^[\]()'"`])*[\])](?= ?[,}])|(?:with args beginning with|\bargs\W?):.*/g;

const MAX_DEPTH = 100;
/** `ARGUMENTS` needs stack for each character of a list, which may hold a value of many megabytes. */
const MAX_SEARCHED_LENGTH = 100_000;

/** A string may hold a further record, as in the files of Docker. */
function memberWithoutArguments(key: string, value: unknown): unknown {
  if (/\bargs$/.test(key)) return undefined;
  return typeof value === 'string' ? withoutArguments(value) : value;
}

export function withoutArguments(line: string): string {
  if (!line.includes('args')) return line;
  const json = line.slice(line.indexOf('{'), line.lastIndexOf('}') + 1);
  const record = findTooDeepJson(json, MAX_DEPTH) === null ? parseJsonOrNull(json) : null;
  const text =
    record === null ? line : line.replace(json, () => JSON.stringify(record, memberWithoutArguments));
  return text.slice(0, MAX_SEARCHED_LENGTH).replace(ARGUMENTS, '');
}
