/** A value of a configuration line where something else than a line says it: a compose file, a chart's values, a script in them. */
import type { Edit } from './rule.ts';

export interface ValueChange {
  /** From 1. */
  readonly line: number;
  readonly before: string;
  readonly after: string;
}

interface Value {
  /** `down-after-milliseconds` */
  readonly directive: string;
  readonly master: string;
  readonly before: string;
  readonly after: string;
}

/** The one word in which a line and its mend differ, if it is the last. */
function valueIn({ found, lines }: Edit): Value | null {
  const [next = '', ...more] = lines;
  const [old, now] = [found.split(/\s+/), next.split(/\s+/)];
  const before = old.pop();
  const after = now.pop();
  if (more.length > 0 || old.join(' ') !== now.join(' ') || before === undefined || after === undefined)
    return null;
  const [first = '', directive = '', master = ''] = old;
  return first === 'sentinel'
    ? { directive, master, before, after }
    : { directive: first, master: '', before, after };
}

const literal = (text: string) => text.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&');

/** `--min-replicas-max-lag 10`, `"--min-replicas-max-lag", "10"`, `REDIS_SENTINEL_FAILOVER_TIMEOUT=180000`, `failoverTimeout: 180000`. */
function patternOf({ directive, master, before }: Value): RegExp {
  const name = directive.split('-').map(literal).join('[-_]?');
  const between = `["']?[\\s:=,]+["']?`;
  const whose = master === '' ? '' : `(?:${literal(master)}${between})?`;
  return new RegExp(`(?<![#].*)(${name}${between}${whose})${literal(before)}(?![\\w.])`, 'i');
}

/** The lines of the service that a line is in: those of its indent and more, up to the next of its kind. */
function blockOf(texts: readonly string[], line: number): readonly [from: number, to: number] {
  const indentOf = (text: string) => text.length - text.trimStart().length;
  const isText = (text: string) => text.trim() !== '' && !text.trimStart().startsWith('#');
  const services = texts.findIndex((text) => /^services:/.test(text));
  const first = texts.findIndex((text, place) => place > services && isText(text));
  if (services < 0 || first < 0 || line <= first) return [0, texts.length];
  const indent = indentOf(texts[first]!);
  const isHead = (text: string) => isText(text) && indentOf(text) <= indent;
  const from = texts.findLastIndex((text, place) => place < line && isHead(text));
  const next = texts.findIndex((text, place) => place > from && isHead(text));
  return [from, next < 0 ? texts.length : next];
}

/** Null: it is no matter of one value, or it is not clear which one is meant. */
export function valueChange(edit: Edit, texts: readonly string[]): ValueChange | null {
  const value = valueIn(edit);
  if (value === null) return null;
  const pattern = patternOf(value);
  const all = texts.flatMap((text, place) => (pattern.test(text) ? [place] : []));
  const [from, to] = blockOf(texts, edit.at.line);
  const own = all.filter((place) => place >= from && place < to);
  // An anchor may stand elsewhere.
  const [place, ...others] = own.length > 0 ? own : all;
  if (place === undefined || others.length > 0) return null;
  const before = texts[place]!;
  return { line: place + 1, before, after: before.replace(pattern, (_, name: string) => name + value.after) };
}
