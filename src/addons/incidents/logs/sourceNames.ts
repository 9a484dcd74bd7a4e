/** Names the sources of a merged log after the labels that differ between its lines, whatever exported it. */
import { groupBy } from '../../../util/sorted.ts';
import { type LogFields, toOrigin } from './formats/entry.ts';
import { isLevelOrStream, isNumber, labelsOf } from './formats/labels.ts';
import type { LogLine } from './logLine.ts';

interface LabelledLine {
  readonly line: LogLine;
  readonly labels: LogFields;
}

/** Returns an empty name if the line has none. */
export type SourceNamer = (line: LogLine) => string;

const NODE_WORD = /redis|valkey|sentinel|master|primary|replica|slave/i;
const NUMBERED_NAME = /^[a-z][a-z_.-]*\d{1,2}$|^\d+(?:\.\d+){3}$/i;
/** It keeps its name when it moves to another host. */
const STATEFUL_POD = /(?:redis|valkey|sentinel)[a-z-]*-\d{1,2}$/;
const CONTAINER_NAME = /^[a-z].*-(?:\d+|master|primary|replica|slave)$|(?:redis|valkey|sentinel).*\d/;
const HEX_ID = /[\da-f]{12}/i;
/** More labels than this that hardly repeat are a counter. */
const MAX_RARE_NAMES = 6;
const MAX_COLUMNS = 100;

const countDistinct = (values: readonly unknown[]): number => new Set(values).size;
const valuesOf = (rows: readonly LabelledLine[], column: string): string[] =>
  rows.flatMap(({ labels }) => labels.get(column) ?? []);
const nameOf = (labels: LogFields, columns: readonly string[]): string =>
  columns.flatMap((column) => labels.get(column) ?? []).join('-');

/** A server and a Sentinel can share a name, because Redis's own stamp tells them apart. */
function sourcesOf(rows: readonly LabelledLine[], columns: readonly string[]): LabelledLine[][] {
  return [...groupBy(rows, ({ line, labels }) => `${line.role === 'X'} ${nameOf(labels, columns)}`).values()];
}

/** False for prose, for counters and IDs of lines, and for what an exporter has copied from the line. */
function canName(all: readonly LabelledLine[], column: string, chosen: readonly string[]): boolean {
  const rows = all.filter(({ labels }) => labels.has(column));
  const isRegular = all.some(({ labels }, index) => labels.has(column) && all[index + 1]?.labels.has(column));
  if (!isRegular && all.length > 1) return false;
  const values = valuesOf(rows, column);
  if (values.every((value) => NODE_WORD.test(value) && /\d/.test(value))) return true;
  if (rows.every(({ line }, index) => line.pid === values[index] || line.text.includes(values[index]!)))
    return false;
  const marks = rows.map(({ line }) => line.mark);
  const followsLevel =
    countDistinct(marks.map((mark, index) => mark + values[index])) === countDistinct(marks);
  if (followsLevel && values.every(isNumber)) return false;
  const count = countDistinct(rows.map(({ labels }) => nameOf(labels, [...chosen, column])));
  if (2 * count <= rows.length) return true;
  if (count > MAX_RARE_NAMES || values.some(isNumber)) return false;
  return count < rows.length || values.every((value) => NODE_WORD.test(value) || NUMBERED_NAME.test(value));
}

/** Whether two labels are in use at once. One that follows another may be a restart or a rotated file. */
function overlaps(rows: readonly LabelledLine[], column: string): boolean {
  const labelled = rows.filter(({ labels }) => labels.has(column));
  const spans = [...groupBy(labelled, ({ labels }) => labels.get(column)!).values()]
    .map((group) => group.map(({ line }) => line.time!.localMs))
    .map((times) => ({ fromMs: Math.min(...times), toMs: Math.max(...times) }))
    .sort((a, b) => a.fromMs - b.fromMs || a.toMs - b.toMs);
  return spans.some(({ fromMs }, index) => index > 0 && fromMs < spans[index - 1]!.toMs);
}

/** Pods come before other names, those before IDs and numbers, and then the column that tells the most sources apart. */
function rankedColumns(rows: readonly LabelledLine[]): string[] {
  return [...new Set(rows.flatMap(({ labels }) => [...labels.keys()]))]
    .slice(0, MAX_COLUMNS)
    .map((column) => {
      const values = [...new Set(valuesOf(rows, column))];
      const share = (pattern: RegExp): number => Number(values.every((value) => pattern.test(value)));
      const opacity = values.every(isNumber) ? 2 : share(HEX_ID);
      const likeness = 2 * share(/\d/) + share(NODE_WORD);
      return {
        column,
        opacity,
        pods: share(STATEFUL_POD),
        likeness,
        sources: sourcesOf(rows, [column]).length,
      };
    })
    .sort(
      (a, b) => a.opacity - b.opacity || b.pods - a.pods || b.sources - a.sources || b.likeness - a.likeness,
    )
    .map(({ column }) => column);
}

/** A label that never differs names the only source if it looks like a pod or container. */
function isName(rows: readonly LabelledLine[], column: string): boolean {
  const values = valuesOf(rows, column);
  if (values.every(isNumber)) return false;
  if (countDistinct(values) > 1) return true;
  return column.startsWith('word') && CONTAINER_NAME.test(values[0]!);
}

function namingColumns(rows: readonly LabelledLine[], hasOrigin: boolean): string[] {
  const chosen: string[] = [];
  for (const column of rankedColumns(rows)) {
    const isFirstName = !hasOrigin && chosen.length === 0 && isName(rows, column);
    if (!isFirstName && !sourcesOf(rows, chosen).some((source) => overlaps(source, column))) continue;
    if (canName(rows, column, chosen)) chosen.push(column);
  }
  return chosen;
}

function rowOf(line: LogLine): LabelledLine {
  // Syslog's pid is used like Redis's own.
  const prefix = line.prefix.replace(line.tag, line.tag.replace(/\[\d+\]$| \d+$/, ''));
  return { line, labels: labelsOf(prefix, line.fields) };
}

/** Learns from `sample` which labels name a source. A stated origin stays, unless several sources share it. */
export function sourceNamerOf(sample: readonly LogLine[]): SourceNamer {
  const stamped = sample.filter(({ isStamped }) => isStamped);
  const numbers = stamped.map(({ origin }) => origin).filter(isNumber);
  const hasCounter = 2 * countDistinct(numbers) > numbers.length;
  const originOf = ({ origin }: LogLine): string =>
    isLevelOrStream(origin) || (isNumber(origin) && (hasCounter || origin.length > 5)) ? '' : origin;
  const columnsByOrigin = new Map(
    [...groupBy(stamped, originOf)].map(([origin, lines]) => [
      origin,
      namingColumns(lines.map(rowOf), origin !== ''),
    ]),
  );
  const sourceOf: SourceNamer = (line) => {
    const origin = originOf(line);
    const columns = columnsByOrigin.get(origin) ?? [];
    if (columns.length === 0) return origin;
    const name = nameOf(rowOf(line).labels, columns);
    return toOrigin(
      columnsByOrigin.size === 1 && name !== '' && !isNumber(name) ? name : `${origin}-${name}`,
    );
  };
  const known = new Set(stamped.map(sourceOf));
  return (line) => {
    const name = sourceOf(line);
    return line.isStamped || known.has(name) ? name : originOf(line);
  };
}
