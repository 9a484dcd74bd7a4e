/**
 * Changes the value of a Redis directive that is set in YAML instead of a config file: in a Compose file, in
 * Helm values, or in a script embedded in either.
 */
import type { Edit } from './rule.ts';

export interface ValueChange {
  /** 1-based line number. */
  readonly line: number;
  readonly before: string;
  readonly after: string;
}

interface DirectiveChange {
  /** Directive name, e.g. `down-after-milliseconds`. */
  readonly directive: string;
  readonly master: string;
  readonly before: string;
  readonly after: string;
}

/** Returns the old and new value if an edit changes only the last word of its line, otherwise null. */
function directiveChangeOf({ original, lines }: Edit): DirectiveChange | null {
  const [next = '', ...more] = lines;
  const [oldWords, newWords] = [original.split(/\s+/), next.split(/\s+/)];
  const before = oldWords.pop();
  const after = newWords.pop();
  if (
    more.length > 0 ||
    oldWords.join(' ') !== newWords.join(' ') ||
    before === undefined ||
    after === undefined
  )
    return null;
  const [first = '', directive = '', master = ''] = oldWords;
  return first === 'sentinel'
    ? { directive, master, before, after }
    : { directive: first, master: '', before, after };
}

const escapeRegExp = (text: string) => text.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&');

/**
 * Matches a directive with its old value in any notation: `--min-replicas-max-lag 10`,
 * `"--min-replicas-max-lag", "10"`, `REDIS_SENTINEL_FAILOVER_TIMEOUT=180000`, `failoverTimeout: 180000`.
 */
function patternOf({ directive, master, before }: DirectiveChange): RegExp {
  const name = directive.split('-').map(escapeRegExp).join('[-_]?');
  const separator = `["']?[\\s:=,]+["']?`;
  const masterPattern = master === '' ? '' : `(?:${escapeRegExp(master)}${separator})?`;
  return new RegExp(`(?<![#].*)(${name}${separator}${masterPattern})${escapeRegExp(before)}(?![\\w.])`, 'i');
}

/** Returns the line range of the Compose service that contains a line, judging by indentation. */
function serviceLineRange(fileLines: readonly string[], line: number): readonly [from: number, to: number] {
  const indentOf = (text: string) => text.length - text.trimStart().length;
  const hasContent = (text: string) => text.trim() !== '' && !text.trimStart().startsWith('#');
  const services = fileLines.findIndex((text) => /^services:/.test(text));
  const first = fileLines.findIndex((text, index) => index > services && hasContent(text));
  if (services < 0 || first < 0 || line <= first) return [0, fileLines.length];
  const indent = indentOf(fileLines[first]!);
  const isServiceHeader = (text: string) => hasContent(text) && indentOf(text) <= indent;
  const from = fileLines.findLastIndex((text, index) => index < line && isServiceHeader(text));
  const next = fileLines.findIndex((text, index) => index > from && isServiceHeader(text));
  return [from, next < 0 ? fileLines.length : next];
}

/**
 * Returns the line change for an edit. Null if the edit changes more than one value, or if the value's line
 * is missing or ambiguous.
 */
export function findValueChange(edit: Edit, fileLines: readonly string[]): ValueChange | null {
  const value = directiveChangeOf(edit);
  if (value === null) return null;
  const pattern = patternOf(value);
  const all = fileLines.flatMap((text, index) => (pattern.test(text) ? [index] : []));
  const [from, to] = serviceLineRange(fileLines, edit.at.line);
  const inService = all.filter((index) => index >= from && index < to);
  // The value may come from a YAML anchor outside the service.
  const [index, ...others] = inService.length > 0 ? inService : all;
  if (index === undefined || others.length > 0) return null;
  const before = fileLines[index]!;
  return { line: index + 1, before, after: before.replace(pattern, (_, name: string) => name + value.after) };
}
