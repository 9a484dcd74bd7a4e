/**
 * Finds the log lines in structured records: Valkey's JSON and logfmt, Docker's json-file, journald's JSON,
 * and the exports of Loki, Grafana, Elasticsearch and cloud consoles.
 */
import { basename } from 'node:path';
import { lookUp } from '../../../../../models/lookUp.ts';
import { type LogFields, type ParsedLogEntry, parseCollectorTime, toOrigin } from './entry.ts';
import { findStamp } from './stamp.ts';

/** In order of preference. */
const MESSAGE_KEYS = [
  /(^|[.@])(message|log|line)$/,
  /(^|\.)(msg|textpayload|content|body|_raw|logentry|logmessage|original)$/,
];
const TIME_KEYS = [/(^|[.@_])timestamp$/, /(^|[._])(time|date|ts|tsns|timegenerated)$/];
const POD_KEYS = [/(^|[._])pod([._ ]?name)?$/];
const CONTAINER_KEYS = [/(^|[._])container([._ ]?name)?$/, /(^|[.@])logstream(name)?$/];
const HOST_KEYS = [/(^|[._])host([._]?name)?$/, /(^|\.)(instance|node|computer)$/];
const FILE_KEYS = [/(^|\.)(filename|file\.path)$/];

function valueFor(fields: LogFields, patterns: readonly RegExp[]): string | undefined {
  for (const pattern of patterns) {
    for (const [key, value] of fields) if (value !== '' && pattern.test(key)) return value;
  }
  return undefined;
}

export function isMessageKey(key: string): boolean {
  return MESSAGE_KEYS.some((pattern) => pattern.test(key));
}

/** Containers on different hosts may have the same name, but pods do not. */
function originOf(fields: LogFields): string {
  const file = basename(valueFor(fields, FILE_KEYS) ?? '', '.log');
  const parts = [valueFor(fields, HOST_KEYS), valueFor(fields, CONTAINER_KEYS) ?? file];
  return toOrigin(valueFor(fields, POD_KEYS) ?? parts.filter((part) => part).join('-'));
}

const ROLE_LETTERS: Readonly<Record<string, string>> = {
  sentinel: 'X',
  primary: 'M',
  master: 'M',
  replica: 'S',
  slave: 'S',
  'RDB/AOF': 'C',
  child: 'C',
};
const LEVEL_MARKS: Readonly<Record<string, string>> = { debug: '.', verbose: '-', info: '-', warning: '#' };

/** Rewrites a record of Valkey's own formats as the classic line. Any other message stays as it is. */
function classicLine(fields: LogFields, message: string): string {
  const own = (key: string) => valueFor(fields, [new RegExp(`(^|\\.)${key}$`)]) ?? '';
  const role = lookUp(ROLE_LETTERS, valueFor(fields, [/(^|\.)role$/]) ?? '');
  if (role === undefined || own('pid') === '' || own('timestamp') === '') return message;
  return `${own('pid')}:${role} ${own('timestamp')} ${lookUp(LEVEL_MARKS, own('level')) ?? '*'} ${message}`;
}

/** Null if no field is a message. */
export function entryOfFields(fields: LogFields): ParsedLogEntry | null {
  const message =
    valueFor(fields, MESSAGE_KEYS) ?? [...fields.values()].find((value) => findStamp(value) !== null);
  if (message === undefined) return null;
  const text = classicLine(fields, message);
  const time = text === message ? parseCollectorTime(valueFor(fields, TIME_KEYS) ?? '') : null;
  const others = new Map([...fields].filter(([, value]) => !value.includes(message)));
  return { text, origin: originOf(fields), time, fields: others };
}

const MAX_DEPTH = 12;

/** Collects the scalars below `value` in `fields`, and the lists, which may hold further records, in `lists`. */
function flatten(value: unknown, path: string, fields: Map<string, string>, lists: unknown[], depth: number) {
  if (value === null || depth > MAX_DEPTH) return;
  if (typeof value !== 'object') fields.set(path, String(value));
  else if (!Array.isArray(value)) {
    for (const [key, child] of Object.entries(value))
      flatten(child, `${path}${path === '' ? '' : '.'}${key.toLowerCase()}`, fields, lists, depth + 1);
  } else if (value.length === 1 && typeof value[0] !== 'object') fields.set(path, String(value[0]));
  else lists.push(value);
}

/** The messages in a JSON value. `outer` has the labels of an enclosing stream. */
export function* entriesOfJson(
  value: unknown,
  outer: LogFields = new Map(),
  depth = 0,
): Generator<ParsedLogEntry> {
  if (depth > MAX_DEPTH || typeof value !== 'object' || value === null) return;
  if (Array.isArray(value)) {
    const [first, second] = value;
    const time = typeof first === 'string' && typeof second === 'string' ? parseCollectorTime(first) : null;
    if (time !== null) yield { text: second, origin: originOf(outer), time, fields: outer };
    else for (const item of value) yield* entriesOfJson(item, outer, depth + 1);
    return;
  }
  const fields = new Map<string, string>();
  const lists: unknown[] = [];
  flatten(value, '', fields, lists, 0);
  const entry = entryOfFields(fields);
  if (entry !== null)
    yield {
      ...entry,
      origin: entry.origin || originOf(outer),
      fields: new Map([...outer, ...entry.fields!]),
    };
  else for (const list of lists) yield* entriesOfJson(list, new Map([...outer, ...fields]), depth + 1);
}

const LOGFMT_PAIR = /(?<![^ \t])([\w.@]{1,60})=(?:"((?:[^"\\]|\\.)*)"?|([^ \t]*))/g;

/** Parses `key=value key="two words"`. `start` is the index of the first key. */
export function parseLogfmt(text: string): { readonly start: number; readonly fields: LogFields } {
  const pairs = [...text.matchAll(LOGFMT_PAIR)];
  const unquote = (value: string) => value.replace(/\\n$/, '').replace(/\\(["\\])/g, '$1');
  return {
    start: pairs[0]?.index ?? 0,
    fields: new Map(pairs.map(([, key, quoted, bare]) => [key!.toLowerCase(), bare ?? unquote(quoted!)])),
  };
}
