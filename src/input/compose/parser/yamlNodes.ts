/** Constructors and accessors for YAML nodes that preserve source positions. */
import type { Position } from '../../../util/parsing/diagnostic.ts';
import {
  itemsOf,
  type YamlEntry,
  type YamlList,
  type YamlMapping,
  type YamlNode,
  type YamlScalar,
} from '../../../util/parsing/yamlTree.ts';

export function scalar(text: string, at: Position): YamlScalar {
  return { kind: 'scalar', at, value: text, text, textColumn: at.column };
}

export function list(items: readonly YamlNode[], at: Position): YamlList {
  return { kind: 'list', at, items };
}

/** Builds a mapping node, omitting undefined values. */
export function mapping(values: Readonly<Record<string, YamlNode | undefined>>, at: Position): YamlMapping {
  const entries = new Map<string, YamlEntry>();
  for (const [key, value] of Object.entries(values)) {
    if (value !== undefined) entries.set(key, { keyAt: value.at, value });
  }
  return { kind: 'mapping', at, entries };
}

export function isNull(node: YamlNode | undefined): boolean {
  return node === undefined || (node.kind === 'scalar' && node.value === null);
}

/** Returns a copy of the mapping with `change` applied to each value. */
export function mapEntries(
  node: YamlMapping,
  change: (value: YamlNode, key: string, entry: YamlEntry) => YamlNode,
): YamlMapping {
  const entries = [...node.entries].map(
    ([key, entry]) => [key, { ...entry, value: change(entry.value, key, entry) }] as const,
  );
  return { ...node, entries: new Map(entries) };
}

/** The text of a scalar. Empty for any other node. */
export function textOf(node: YamlNode | undefined): string {
  return node?.kind === 'scalar' ? node.text : '';
}

/** Like {@link textOf}, but null instead of an empty string. */
export function textOrNull(node: YamlNode | undefined): string | null {
  const text = textOf(node);
  return text === '' ? null : text;
}

/** The variables used in a scalar or list that have no value. */
export function unsetIn(node: YamlNode | undefined): readonly string[] {
  return itemsOf(node).flatMap((item) => (item.kind === 'scalar' ? (item.unset ?? []) : []));
}

export function isTrue(node: YamlNode | undefined): boolean {
  return /^(?:true|y|yes|on|1|t)$/i.test(textOf(node));
}

/** Formats a float as Go does: with an exponent from 1e6 upwards and below 1e-4. */
export function floatText(value: number): string {
  const size = Math.abs(value);
  const isPlain = size === 0 || (size >= 1e-4 && size < 1e6) || !Number.isFinite(value);
  return isPlain ? String(value) : value.toExponential().replace(/e([+-])(\d)$/, 'e$10$2');
}

const INTEGER_MAX = 2n ** 64n - 1n;

/**
 * Formats a digit string as Go's YAML parser reads it. A leading 0 makes it octal, or a float if it contains
 * an 8 or 9.
 */
function digitsText(digits: string): string {
  if (/^0[0-7]+$/.test(digits)) return String(BigInt(`0o${digits}`));
  const isInteger = !/^0./.test(digits) && BigInt(digits) <= INTEGER_MAX;
  return isInteger ? digits : floatText(Number(digits));
}

/**
 * The text of a value as the container's environment receives it. Numbers are normalized (`7.0` becomes 7,
 * `010` becomes 8). Null for a null or non-scalar node.
 */
export function environmentText(node: YamlNode): string | null {
  if (node.kind !== 'scalar' || node.value === null) return null;
  const { value, text } = node;
  if (typeof value !== 'number') return String(value);
  if (/^\d+$/.test(text)) return digitsText(text);
  return /^[+-]?(?:\d+|0[xo]\w+)$/.test(text) ? String(value) : floatText(value);
}
