/**
 * Merges compose files, or a service and its `extends` base, by Compose's rules. Both sides must be in long
 * syntax.
 */
import { posix } from 'node:path';
import type { YamlEntry, YamlMapping, YamlNode } from '../../../util/parsing/yamlTree.ts';
import { isNull, list, mapping, textOf } from './yamlNodes.ts';

/** Keys whose value replaces the earlier value instead of being appended to it. */
const REPLACED_KEYS: ReadonlySet<string> = new Set(['command', 'entrypoint', 'test', 'config']);

function fieldsOf(...names: readonly string[]): (item: YamlNode) => string {
  return (item) =>
    names
      .map((name) => textOf(item.kind === 'mapping' ? item.entries.get(name)?.value : undefined))
      .join('\0');
}

function targetOf(folder: string): (item: YamlNode) => string {
  return (item) => fieldsOf('target')(item) || folder + fieldsOf('source')(item);
}

/** Identity functions by list key: a later item replaces an earlier item with the same identity. */
const IDENTITY: Readonly<Record<string, (item: YamlNode) => string>> = {
  aliases: textOf,
  configs: targetOf('/'),
  env_file: fieldsOf('path'),
  extra_hosts: textOf,
  links: textOf,
  ports: fieldsOf('host_ip', 'published', 'target', 'protocol'),
  profiles: textOf,
  secrets: targetOf('/run/secrets/'),
  tmpfs: textOf,
  volumes: (item) => posix.join(fieldsOf('target')(item), '.'),
};

function mergeLists(items: readonly YamlNode[], key: string): readonly YamlNode[] {
  if (!Object.hasOwn(IDENTITY, key)) return items;
  return [...new Map(items.map((item) => [IDENTITY[key]!(item), item])).values()];
}

/**
 * Mappings in which a name without a value still overrides, because it means "inherit the project variable".
 */
const VARIABLE_MAPPINGS: ReadonlySet<string> = new Set(['args', 'environment']);

function mergeMappings(before: YamlNode | undefined, value: YamlMapping, key: string): YamlMapping {
  if (before?.kind !== 'mapping') return merge(mapping({}, value.at), value);
  const merged = merge(before, value);
  if (!VARIABLE_MAPPINGS.has(key)) return merged;
  const valueless = [...value.entries].filter(([, entry]) => isNull(entry.value) && entry.tag === undefined);
  return { ...merged, entries: new Map([...merged.entries, ...valueless]) };
}

function mergeValues(before: YamlNode | undefined, value: YamlNode, key: string): YamlNode {
  if (value.kind === 'mapping') return mergeMappings(before, value, key);
  if (before === undefined || REPLACED_KEYS.has(key)) {
    return value.kind === 'list' ? list(mergeLists(value.items, key), value.at) : value;
  }
  if (isNull(value)) return before;
  if (value.kind !== 'list' || before.kind !== 'list') return value;
  return list(mergeLists([...before.items, ...value.items], key), before.at);
}

function mergeEntries(before: YamlEntry | undefined, override: YamlEntry, key: string): YamlEntry {
  const { tag, ...entry } = override;
  const value = mergeValues(tag === '!override' ? undefined : before?.value, entry.value, key);
  return { keyAt: before?.keyAt ?? entry.keyAt, value };
}

/** Merges `override` into `base`, honouring the `!reset` and `!override` tags. */
export function merge(base: YamlMapping, override: YamlMapping): YamlMapping {
  const entries = new Map(base.entries);
  for (const [key, entry] of override.entries) {
    if (entry.tag === '!reset') entries.delete(key);
    else entries.set(key, mergeEntries(entries.get(key), entry, key));
  }
  return { ...base, entries };
}
