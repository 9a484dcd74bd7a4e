/** Creating, copying and classifying values of any type. */

import type { Hash, SortedSet, Stream, UnsortedSet, Value } from '../../values.ts';

export interface ValueByType {
  string: string;
  list: string[];
  hash: Hash;
  set: UnsortedSet;
  zset: SortedSet;
  stream: Stream;
}

export type ValueType = keyof ValueByType;
export type ContainerType = Exclude<ValueType, 'string'>;

export function typeOf(value: Value): ValueType {
  if (typeof value === 'string') return 'string';
  return Array.isArray(value) ? 'list' : value.type;
}

export const CREATE: { readonly [Type in ContainerType]: () => ValueByType[Type] } = {
  list: () => [],
  hash: () => ({ type: 'hash', fields: new Map() }),
  set: () => ({ type: 'set', members: new Set() }),
  zset: () => ({ type: 'zset', scores: new Map(), members: [] }),
  stream: () => ({
    type: 'stream',
    entries: [],
    nodes: [],
    lastId: 0n,
    maxDeletedId: 0n,
    entriesAdded: 0,
    groups: new Map(),
  }),
};

/** Whether Redis deletes the key. It keeps empty strings and streams. */
export function isEmpty(value: Value): boolean {
  if (typeof value === 'string') return false;
  if (Array.isArray(value)) return value.length === 0;
  if (value.type === 'hash') return value.fields.size === 0;
  if (value.type === 'set') return value.members.size === 0;
  return value.type === 'zset' && value.members.length === 0;
}

/** A copy that shares nothing mutable with the original. */
export function copyOf(value: Value): Value {
  if (typeof value === 'string' || Array.isArray(value)) return value.slice();
  switch (value.type) {
    case 'hash':
      return {
        type: 'hash',
        fields: new Map(value.fields),
        ...(value.expires && { expires: new Map(value.expires) }),
      };
    case 'set':
      return { type: 'set', members: new Set(value.members) };
    case 'zset':
      return { type: 'zset', scores: new Map(value.scores), members: value.members.slice() };
    case 'stream': {
      const groups = [...value.groups].map(([name, group]) => {
        const pending = group.pending.map((entry) => ({ ...entry }));
        return [name, { ...group, pending, consumers: new Map(group.consumers) }] as const;
      });
      const nodes = value.nodes.map((node) => ({ ...node }));
      return { ...value, entries: value.entries.slice(), nodes, groups: new Map(groups) };
    }
  }
}
