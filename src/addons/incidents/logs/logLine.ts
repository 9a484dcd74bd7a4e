/** Parses one line of input, whatever a log collector, a terminal or Markdown has put around Redis's own text. */

import { stripVTControlCharacters } from 'node:util';
import type { LogRole } from '../../../domain/runResult/importedLogs.ts';
import { parseJsonOrNull } from '../../../util/parsing/jsonOrNull.ts';
import type { Instant } from '../../../util/text/calendar.ts';
import type { LogFields, ParsedLogEntry } from './formats/entry.ts';
import { type Prefix, readPrefix, timeIn } from './formats/prefix.ts';
import { entriesOfJson, entryOfFields, parseLogfmt } from './formats/records.ts';
import { findStamp, type Stamp } from './formats/stamp.ts';
import { entryOfBareRow, entryOfRow, type TableHeader } from './formats/tables.ts';

export interface LogLine {
  /** The container, pod or host named in the line's prefix. Empty if there is none. */
  readonly origin: string;
  /** All that stands before the line, and the other fields of its record. */
  readonly prefix: string;
  readonly fields: LogFields | undefined;
  /** The container runtime's timestamp in the prefix, in Unix ms. Null if there is none. */
  readonly originMs: number | null;
  /** The program and pid that syslog names. Empty for other lines. */
  readonly tag: string;
  /** Whether Redis's own stamp is there. Without it, only a collector may have given the time. */
  readonly isStamped: boolean;
  readonly pid: string;
  readonly role: LogRole;
  readonly time: Instant | null;
  readonly hasYear: boolean;
  /** The log level: `.` debug, `-` verbose, `*` notice, `#` warning. */
  readonly mark: string;
  readonly text: string;
}

/** Redis cuts its messages at 1,024 bytes, so a longer text is not one of them. */
const MAX_TEXT_LENGTH = 2048;
const MAX_NESTING = 4;

/** The log lines in one line of input: several if they were joined, or if it is an export. */
export function parseLogLines(raw: string, header: TableHeader | null): LogLine[] {
  const text = withoutMarkup(raw);
  const row = header === null ? null : entryOfRow(text, header);
  // Prose can look like a header, and a log can follow a table.
  const isRow = row !== null && (findStamp(row.text) !== null || findStamp(text) === null);
  return linesOfEntry(isRow ? row : { text, origin: '', time: null });
}

const ENTITIES: Readonly<Record<string, string>> = { lt: '<', gt: '>', quot: '"', amp: '&', nbsp: ' ' };

function withoutMarkup(raw: string): string {
  if (!/^[\s>`*-]|[^ -~]|[&<[]/.test(raw)) return raw;
  return (
    stripVTControlCharacters(raw)
      // Colour codes whose escape character was lost or spelt out on the way.
      .replace(/(?:\ufffd|\^\[|#033|\\u001b|\\x1b)?\[\d{1,2}(?:;\d{1,3}){0,4}m/g, '')
      .replace(/[\0\u200b\ufeff]/g, '')
      .replaceAll('\u00a0', ' ')
      .replace(/&(lt|gt|quot|amp|nbsp);/g, (_, name: string) => ENTITIES[name]!)
      .replace(/<\/?(?:br|pre|code|p|b) ?\/?>/g, ' ')
      // A fatal configuration error quotes the bad line as `>>> '…'`.
      .replace(/^ *(?!>>> ')(?:> ?){1,8}/, '')
      .replace(/^ *(?:[*-] +|`{1,3}|\*\*)(?=\d+:[XMSC] |\[\d)/, '')
  );
}

export function linesOfEntry(entry: ParsedLogEntry, depth = 0): LogLine[] {
  const { text } = entry;
  const stamp = findStamp(text);
  const inner = depth < MAX_NESTING ? unwrap(entry, stamp) : null;
  if (inner !== null) {
    return inner.flatMap((each) =>
      each.text
        .trimEnd()
        .split(/\r?\n/)
        .flatMap((line) =>
          linesOfEntry(
            {
              text: withoutMarkup(line),
              origin: each.origin || entry.origin,
              time: each.time ?? entry.time,
              prefix: `${entry.prefix ?? ''} ${each.prefix ?? ''}`,
              fields: new Map([...(entry.fields ?? []), ...(each.fields ?? [])]),
            },
            depth + 1,
          ),
        ),
    );
  }
  return stamp === null ? [unstampedLine(entry)] : stampedLines(entry, stamp);
}

/** The entries inside a JSON record, a logfmt record or a table row. Null if the text is none of these. */
function unwrap({ text }: ParsedLogEntry, stamp: Stamp | null): ParsedLogEntry[] | null {
  if (stamp?.start === 0 && !/[|\t]/.test(text)) return null;
  const before = stamp === null ? text : text.slice(0, stamp.start);
  const withPrefix = (entries: readonly ParsedLogEntry[], start: number) => {
    const prefix = text.slice(0, start);
    const { origin, time, hasYear } = readPrefix(prefix);
    const outer = hasYear ? time : null;
    return entries.map((each) => ({
      ...each,
      prefix,
      origin: each.origin || origin,
      time: each.time ?? outer,
    }));
  };
  const jsonAt = before.search(/\[?\{ ?"/);
  if (jsonAt >= 0) {
    const json = text.slice(jsonAt, text.lastIndexOf(text[jsonAt] === '[' ? ']' : '}') + 1);
    const entries = [...entriesOfJson(parseJsonOrNull(json))];
    if (entries.length > 0) return withPrefix(entries, jsonAt);
  }
  if (text.length < 4 * MAX_TEXT_LENGTH && /(?:^|[ \t])(?:message|msg|log|line)="/.test(before)) {
    const { start, fields } = parseLogfmt(text);
    const entry = entryOfFields(fields);
    if (entry !== null) return withPrefix([entry], start);
  }
  // Lines that were joined with their Compose prefixes only look like a row.
  if (stamp === null || findStamp(text, stamp.end) !== null) return null;
  const row = entryOfBareRow(text, stamp.start);
  return row === null || row.text === text.trim() ? null : [row];
}

function unstampedLine({ text, origin, time, fields, prefix: around = '' }: ParsedLogEntry): LogLine {
  const prefix = readPrefix(text.slice(0, MAX_TEXT_LENGTH));
  return {
    origin: prefix.origin || origin,
    prefix: `${around} ${text.slice(0, Math.min(text.length, MAX_TEXT_LENGTH) - prefix.rest.length)}`,
    fields,
    originMs: null,
    tag: prefix.tag,
    isStamped: false,
    pid: '',
    role: '?',
    time: prefix.time ?? time,
    hasYear: prefix.hasYear,
    mark: '*',
    text: prefix.rest.trim(),
  };
}

const NO_PREFIX: Prefix = { origin: '', time: null, hasYear: true, tag: '', rest: '' };
/** The prefix of the next line, at the end of a message that it was joined to. */
const JOINED_PREFIX = /(?<= )(?:[\w.-]{1,120} +\| +|\[pod\/\S+\] )?(?:\d{4}-\d\d-\d\dT\S+ )?$/;

function stampedLines(
  { text, origin, time, fields, prefix: around = '' }: ParsedLogEntry,
  first: Stamp,
): LogLine[] {
  const lines: LogLine[] = [];
  let before = text.slice(0, first.start);
  for (let stamp: Stamp | null = first; stamp !== null; ) {
    const next = nextStamp(text, stamp);
    const prefix = before === '' ? NO_PREFIX : readPrefix(before.slice(-MAX_TEXT_LENGTH));
    const wholePrefix = `${around} ${before}`.slice(-MAX_TEXT_LENGTH);
    let message = text.slice(stamp.end, Math.min(next?.start ?? text.length, stamp.end + MAX_TEXT_LENGTH));
    // The line is a string in JSON that is cut off or otherwise invalid.
    if (before.endsWith('"')) message = message.replace(/(?:\\n)?(?<!\\)".*/, '');
    before = next === null ? '' : (JOINED_PREFIX.exec(message)?.[0] ?? '');
    const outer = prefix.time ?? time ?? timeIn(prefix.rest);
    lines.push({
      origin: prefix.origin || origin,
      prefix: wholePrefix,
      fields,
      originMs: outer?.zoneMin == null ? null : outer.localMs - outer.zoneMin * 60_000,
      tag: prefix.tag,
      isStamped: true,
      pid: stamp.pid,
      role: stamp.role,
      time: stamp.time,
      hasYear: stamp.hasYear,
      mark: stamp.mark,
      text: tidy(message.slice(0, message.length - before.length)),
    });
    stamp = next;
  }
  return lines;
}

/** When lines are joined without a space, the pid of the next line runs into the port that ends a message. */
function nextStamp(text: string, stamp: Stamp): Stamp | null {
  const next = findStamp(text, stamp.end);
  if (next === null || next.role !== stamp.role || next.role === '?' || !next.pid.endsWith(stamp.pid))
    return next;
  if (stamp.pid === '') return next;
  return { ...next, pid: stamp.pid, start: next.start + next.pid.length - stamp.pid.length };
}

function tidy(message: string): string {
  // Portainer's download ends every line with a comma.
  const text = message.trim().replace(/,$/, '');
  if (!/[\\`]| {2}|\*$/.test(text)) return text;
  const plain = text.replace(/(?:\\n|\\r|`|(?<=\d)\*\*){1,4}$/, '').replace(/\\([_*#<>@[\]+-])/g, '$1');
  return /^[+-][a-z]/.test(plain) ? plain.replace(/ {3,}/g, ' ') : plain;
}
