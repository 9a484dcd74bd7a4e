/** Types and merges values as Helm does. */
import type { Position } from '../../util/parsing/diagnostic.ts';
import type { YamlNode, YamlScalar } from '../../util/parsing/yamlTree.ts';
import { isNull, list, mapEntries, mapping } from '../compose/parser/yamlNodes.ts';

const TRUE = /^(?:[yY]|[yY]es|YES|[oO]n|ON)$/;
const FALSE = /^(?:[nN]|[nN]o|NO|[oO]ff|OFF)$/;
const NUMBER = /^([-+]?)(0x[\da-f]+|0o[0-7]+|0b[01]+|(?:\d+(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?)$/i;

function typedValue({ text, value }: YamlScalar): YamlScalar['value'] {
  if (TRUE.test(text) || FALSE.test(text)) return TRUE.test(text);
  const [, sign, digits] = NUMBER.exec(text.replace(/(?!^)_/g, '')) ?? [];
  return digits === undefined ? value : Number(`${sign}1`) * Number(digits.replace(/^0(?=[0-7]+$)/, '0o'));
}

/** Helm reads YAML 1.1, in which `no` is false and `010` is 8. The text of a scalar becomes that of its value. */
export function typed(node: YamlNode): YamlNode {
  if (node.kind === 'list') return list(node.items.map(typed), node.at);
  if (node.kind === 'mapping')
    return mapEntries(node, (value, _, { mergedLater }) => typed(mergedLater ?? value));
  const isQuoted = node.textColumn !== node.at.column;
  const value = isQuoted ? node.value : typedValue(node);
  return { ...node, value, text: String(value ?? '') };
}

/** Mappings merge by key. Anything else replaces the earlier value, lists and null included. */
export function merge(earlier: YamlNode | undefined, later: YamlNode): YamlNode {
  if (earlier?.kind !== 'mapping' || later.kind !== 'mapping') return later;
  const entries = new Map(earlier.entries);
  for (const [key, entry] of later.entries)
    entries.set(key, { ...entry, value: merge(entries.get(key)?.value, entry.value) });
  return { ...earlier, entries };
}

/** Like `merge`, but null deletes a default, unless it `stays`. */
export function withDefaults(
  defaults: YamlNode,
  given: YamlNode,
  stays?: (key: string, byDefault: YamlNode) => boolean,
): YamlNode {
  if (defaults.kind !== 'mapping' || given.kind !== 'mapping') return given;
  const entries = new Map(given.entries);
  for (const [key, entry] of defaults.entries) {
    const own = entries.get(key);
    const isLost = own && (isNull(own.value) || own.value.kind !== entry.value.kind);
    if (own === undefined || (isLost && stays?.(key, entry.value))) entries.set(key, entry);
    else if (isNull(own.value)) entries.delete(key);
    else entries.set(key, { ...own, value: withDefaults(entry.value, own.value, stays) });
  }
  return { ...given, entries };
}

/** Converts plain data. Parts that are nodes already keep their positions. */
export function toNode(value: unknown, at: Position): YamlNode {
  if (Array.isArray(value))
    return list(
      value.map((each) => toNode(each, at)),
      at,
    );
  if (typeof value !== 'object' || value === null)
    return { kind: 'scalar', at, value: value as string, text: String(value), textColumn: at.column };
  if ('at' in value) return value as YamlNode;
  const entries = Object.entries(value).filter(([, each]) => each !== undefined);
  return mapping(Object.fromEntries(entries.map(([key, each]) => [key, toNode(each, at)])), at);
}
