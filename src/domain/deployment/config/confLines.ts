/** Splits a config file into lines as Redis does, which differs from an editor at NUL and a lone CR. */
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { findLookalike } from '../../../util/parsing/lookalikes.ts';
import { addWarning, LOOKALIKE_RULE, type Problems } from '../../../util/parsing/problems.ts';
import { decodeVerbatim, encodeVerbatim } from '../../../util/text/rawBytes.ts';

/** Redis reads a file with `fgets` in pieces of at most this size, and a NUL byte ends each piece. */
const READ_BUFFER_BYTES = 1024;

/** What Redis keeps of a line and its line feed. Without the line feed, the next line continues this one. */
function withoutTextAfterNul(line: string): string {
  const bytes = encodeVerbatim(line);
  let kept = '';
  for (let at = 0; at < bytes.length; at += READ_BUFFER_BYTES) {
    kept += decodeVerbatim(bytes.subarray(at, at + READ_BUFFER_BYTES)).split('\0', 1)[0];
  }
  return kept;
}

interface AssembledLine {
  readonly line: string;
  /** The number and the text of its first line in the file. */
  readonly number: number;
  readonly written: string;
}

export function* linesAsRedisReads(text: string): Generator<AssembledLine> {
  let [line, first, written] = ['', 1, ''];
  for (let [start, number] = [0, 1]; start < text.length; number++) {
    const end = text.indexOf('\n', start) + 1 || text.length;
    const own = text.slice(start, end);
    if (written === '') first = number;
    written ||= own;
    const kept = own.includes('\0') ? withoutTextAfterNul(own) : own;
    line += kept;
    start = end;
    if (start < text.length && !kept.endsWith('\n')) continue;
    yield { line: line.replace(/\n$/, ''), number: first, written };
    [line, written] = ['', ''];
  }
}

/** Warns if Redis does not see all of a line. `text` reaches from `at` to the next line feed. */
export function warnOfHiddenText(text: string, at: Position, problems: Problems): boolean {
  const warn = (index: number, message: string, hint: string) =>
    addWarning(problems, { ...at, column: at.column + index }, message, { hint, rule: LOOKALIKE_RULE });
  if (text.includes('\0')) {
    const { name, fix } = findLookalike(text.replace(/[^\0\udcfe\udcff]/gu, 'x'))!;
    warn(
      text.indexOf('\0'),
      `the file has ${name}, so Redis skips the rest of this line and joins the next one to it`,
      fix,
    );
    return true;
  }
  const hidden = /^[ \t\r]*#/.test(text) ? /\r[ \t]*[^\s#]/.exec(text.slice(text.indexOf('#'))) : null;
  if (hidden === null) return false;
  warn(
    text.indexOf('#') + hidden.index,
    'a carriage return (CR) alone does not end a line for Redis, so the lines after it are part of this comment',
    'save the file with LF line endings',
  );
  return true;
}
