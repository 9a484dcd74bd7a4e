/** The data set: a Map that snapshots share through an undo log, and anonymous populated keys that are only counted. */

import type { Snapshot, StreamCommand } from '../commands.ts';
import { computedFields } from '../computedFields.ts';
import { createUndoLog, currentVersion, logChange, restoreVersion, type UndoLog } from '../undoLog.ts';
import type { Value } from '../values.ts';

export interface Expiry {
  readonly name: string;
  readonly atMs: number;
}

export interface KeyUsage {
  readonly atUs: number;
  /** The logarithmic counter of LFU. */
  readonly frequency: number;
}

export interface ExpiryIndex {
  /** Key → when it expires, in milliseconds since 1970. */
  expires: Map<string, number>;
  /** A heap over `expires`; null: it has to be built. */
  expiryQueue: Expiry[] | null;
}

export interface Keyspace extends ExpiryIndex {
  map: Map<string, Value>;
  /** While a snapshot shares `map`: the log that restores its earlier versions. */
  undo?: UndoLog<Value> | undefined;
  expiresUndo?: UndoLog<number> | undefined;
  /** The lengths of all names and values in `map`, except the values that are `owned`. */
  countedBytes?: number;
  /** Keys whose list or collection no snapshot holds, so that it can be changed in place. */
  owned: Set<string>;
  populatedKeys: number;
  /** The populated keys that were evicted from this data, on whichever server. */
  evictedKeys?: number | undefined;
  populatedValueBytes: number;
  /** The size of a populated value in an RDB. Default: that of a value of DEBUG POPULATE. */
  storedValueBytes?: number | undefined;
  /** The total stream bytes of the bulk writes that this data set includes. */
  bulkBytes?: number | undefined;
  /** The exact values of those `expires` that a JavaScript number rounds. Redis accepts any 64-bit time. */
  exactExpires: Map<string, bigint>;
  /**
   * The hashes with expiring fields, each with a time at or before its first expiry. Null until there is one.
   */
  fieldExpiry: ExpiryIndex | null;
  /** By key, the least recently used first. */
  usage: Map<string, KeyUsage>;
}

/** The prefix of key names outside database 0. It is not a byte value, so no key begins with it. */
export const DATABASE_MARK = '\uffff';

/** Header, auxiliary fields and checksum of an RDB. */
const RDB_FIXED_BYTES = 120;
/**
 * The size of a populated key in an RDB without its value: type, key length, value length and a short key.
 */
const RDB_POPULATED_KEY_BYTES = 14;
/** The values of DEBUG POPULATE are mostly zero bytes, which LZF squeezes (R-FULL-7: 36 MB for a million values of 100 B). */
export const RDB_POPULATED_VALUE_MAX_BYTES = 22;
/** Memory of one key beside its value, from the same sample (177 MB). */
export const KEY_OVERHEAD_BYTES = 77;
/** The length of a name such as `key:123456`, which counts towards the key's size. */
const POPULATED_NAME_BYTES = 10;

export function createKeyspace(): Keyspace {
  return {
    map: new Map(),
    undo: undefined,
    expiresUndo: undefined,
    countedBytes: 0,
    owned: new Set(),
    populatedKeys: 0,
    evictedKeys: undefined,
    populatedValueBytes: 0,
    storedValueBytes: undefined,
    bulkBytes: undefined,
    expires: new Map(),
    exactExpires: new Map(),
    expiryQueue: null,
    fieldExpiry: null,
    usage: new Map(),
  };
}

function ownMap(keyspace: Keyspace, map: Map<string, Value>): void {
  keyspace.map = map;
  keyspace.undo = undefined;
}

/** Call it before a key changes. Saves its value for the snapshots, and subtracts it from `countedBytes`. */
function prepareChange(keyspace: Keyspace, key: string): void {
  const { map, undo } = keyspace;
  const old = map.get(key);
  if (old !== undefined)
    keyspace.countedBytes! -= key.length + (keyspace.owned.delete(key) ? 0 : valueBytes(old));
  if (undo !== undefined && !logChange(undo, key, old)) ownMap(keyspace, new Map(map));
}

/** Call it before a key's expiry changes. Saves the expiry for the snapshots. */
export function prepareExpiryChange(keyspace: Keyspace, key: string): void {
  const { expires, expiresUndo } = keyspace;
  if (expiresUndo === undefined || logChange(expiresUndo, key, expires.get(key))) return;
  keyspace.expires = new Map(expires);
  keyspace.expiresUndo = undefined;
}

/** Sets a value. The keyspace takes ownership of a list or collection, so nothing else may hold it. */
export function putValue(keyspace: Keyspace, key: string, value: Value): void {
  prepareChange(keyspace, key);
  keyspace.map.set(key, value);
  keyspace.countedBytes! += key.length;
  if (typeof value === 'string') keyspace.countedBytes! += value.length;
  else keyspace.owned.add(key);
}

/** The list or collection of an existing key, to be changed in place; copied first when a snapshot holds it. */
export function editableValue<Held extends Value>(
  keyspace: Keyspace,
  key: string,
  copy: (value: Held) => Held,
): Held {
  if (!keyspace.owned.has(key)) putValue(keyspace, key, copy(keyspace.map.get(key) as Held));
  return keyspace.map.get(key) as Held;
}

/** Whether any key or hash field may expire. */
export function hasExpiries({ expires, fieldExpiry }: Keyspace): boolean {
  return expires.size > 0 || fieldExpiry !== null;
}

export function clearExpiry(keyspace: Keyspace, key: string): void {
  prepareExpiryChange(keyspace, key);
  keyspace.expires.delete(key);
  keyspace.exactExpires.delete(key);
}

/** Sets a string and clears the key's expiry, as SET does. */
export function writeText(keyspace: Keyspace, key: string, text: string): void {
  putValue(keyspace, key, text);
  if (keyspace.expires.size > 0) clearExpiry(keyspace, key);
}

/** Removes keys, and returns how many existed. */
export function deleteKeys(keyspace: Keyspace, keys: readonly string[]): number {
  let removed = 0;
  for (const key of keys) {
    clearExpiry(keyspace, key);
    prepareChange(keyspace, key);
    keyspace.usage.delete(key);
    keyspace.fieldExpiry?.expires.delete(key);
    if (keyspace.map.delete(key)) removed++;
    else if (keyspace.populatedKeys > 0 && key === populatedKey(keyspace.populatedKeys - 1)) {
      keyspace.populatedKeys--;
      removed++;
    }
  }
  return removed;
}

export function clearKeyspace(keyspace: Keyspace): void {
  Object.assign(keyspace, createKeyspace());
}

/** The name of a populated key. These keys are only counted, so only the last of them can be removed. */
export function populatedKey(index: number): string {
  return `key:${index}`;
}

export function removePopulated(keyspace: Keyspace, count: number): void {
  const evicted = Math.min(count, keyspace.populatedKeys);
  keyspace.populatedKeys -= evicted;
  keyspace.evictedKeys = (keyspace.evictedKeys ?? 0) + evicted;
}

/** DEBUG POPULATE: existing keys are left alone. */
export function populate(
  keyspace: Keyspace,
  keys: number,
  valueBytes: number,
  storedValueBytes?: number,
): void {
  if (keys <= keyspace.populatedKeys) return;
  keyspace.populatedKeys = keys;
  keyspace.populatedValueBytes = valueBytes;
  keyspace.storedValueBytes = storedValueBytes;
}

/** The value size of the one key that bulk writes create in an empty data set. */
const BULK_VALUE_BYTES = 100;
/** A SET in the stream, without its value. */
const SET_OVERHEAD_BYTES = 38;

/** Bulk writes overwrite populated keys, so the data keeps its size. */
export function applyBulk(keyspace: Keyspace, bytes: number): void {
  populate(keyspace, 1, BULK_VALUE_BYTES, BULK_VALUE_BYTES);
  keyspace.bulkBytes = (keyspace.bulkBytes ?? 0) + bytes;
}

/** The number of writes that a command stands for. */
export function writesIn(command: StreamCommand, data: Keyspace | Snapshot): number {
  if (command.kind !== 'BULK') return command.kind === 'EVICT' ? command.count : 1;
  return Math.ceil(command.bytes / (SET_OVERHEAD_BYTES + (data.populatedValueBytes || BULK_VALUE_BYTES)));
}

/** The value of a key, also of a populated one (`key:<n>` holds `value:<n>`). */
export function readKey(keyspace: Keyspace, key: string): Value | null {
  const value = keyspace.map.get(key);
  if (value !== undefined) return value;
  if (keyspace.populatedKeys === 0 || !key.startsWith('key:')) return null;
  const index = Number(key.slice(4));
  if (!Number.isInteger(index) || key !== populatedKey(index)) return null;
  return index >= 0 && index < keyspace.populatedKeys ? `value:${index}` : null;
}

export function keyspaceSize(keyspace: Keyspace): number {
  return keyspace.map.size + keyspace.populatedKeys;
}

/** Keys of database 0. */
export function databaseSize(keyspace: Keyspace): number {
  let size = keyspace.populatedKeys;
  for (const name of keyspace.map.keys()) if (!name.startsWith(DATABASE_MARK)) size++;
  return size;
}

const withKeys = computedFields<Snapshot, 'keys' | 'expires'>({
  keys: ({ version }) => restoreVersion(version!),
  expires: ({ expiresVersion }) => expiresVersion && restoreVersion(expiresVersion),
});

/** The data set at this instant. It shares the keys, and visits only the collections that have changed. */
export function takeSnapshot(keyspace: Keyspace): Snapshot {
  keyspace.undo ??= createUndoLog(keyspace.map);
  keyspace.expiresUndo ??= createUndoLog(keyspace.expires);
  keyspace.countedBytes = contentBytes(keyspace);
  keyspace.owned.clear();
  const { undo, expiresUndo, countedBytes, expires, exactExpires, fieldExpiry } = keyspace;
  return withKeys({
    version: currentVersion(undo),
    expiresVersion: expires.size > 0 ? currentVersion(expiresUndo) : undefined,
    contentBytes: countedBytes,
    populatedKeys: keyspace.populatedKeys,
    populatedValueBytes: keyspace.populatedValueBytes,
    storedValueBytes: keyspace.storedValueBytes,
    evictedKeys: keyspace.evictedKeys,
    bulkBytes: keyspace.bulkBytes,
    rdbBytes: rdbBytes(keyspace),
    ...(exactExpires.size > 0 && { exactExpires: new Map(exactExpires) }),
    ...(fieldExpiry !== null && { fieldExpires: new Map(fieldExpiry.expires) }),
  });
}

/** Replaces the data set by a snapshot's. */
export function loadSnapshot(keyspace: Keyspace, snapshot: Snapshot): void {
  ownMap(keyspace, snapshot.version ? restoreVersion(snapshot.version) : new Map(snapshot.keys));
  keyspace.countedBytes = contentBytes(snapshot);
  keyspace.populatedKeys = snapshot.populatedKeys;
  keyspace.populatedValueBytes = snapshot.populatedValueBytes;
  keyspace.storedValueBytes = snapshot.storedValueBytes;
  keyspace.evictedKeys = snapshot.evictedKeys;
  keyspace.bulkBytes = snapshot.bulkBytes;
  keyspace.owned.clear();
  keyspace.expires = snapshot.expiresVersion
    ? restoreVersion(snapshot.expiresVersion)
    : new Map(snapshot.expires);
  keyspace.expiresUndo = undefined;
  keyspace.exactExpires = new Map(snapshot.exactExpires);
  keyspace.expiryQueue = null;
  const { fieldExpires } = snapshot;
  keyspace.fieldExpiry =
    fieldExpires === undefined ? null : { expires: new Map(fieldExpires), expiryQueue: null };
  keyspace.usage.clear();
}

/** Keys in a snapshot. */
export function snapshotSize(snapshot: Snapshot): number {
  return (snapshot.version ?? snapshot.keys).size + snapshot.populatedKeys;
}

/** The size of a snapshot of this data. */
export function rdbBytes(keyspace: Keyspace): number {
  const populatedValue =
    keyspace.storedValueBytes ?? Math.min(keyspace.populatedValueBytes, RDB_POPULATED_VALUE_MAX_BYTES);
  const populatedBytes = keyspace.populatedKeys * (RDB_POPULATED_KEY_BYTES + populatedValue);
  return RDB_FIXED_BYTES + populatedBytes + 3 * keyspace.map.size + contentBytes(keyspace);
}

/** The lengths of the names and values of all keys that are not populated. */
function contentBytes(data: Keyspace | Snapshot): number {
  if (!('map' in data))
    return (
      data.contentBytes ??
      [...data.keys].reduce((sum, [key, value]) => sum + key.length + valueBytes(value), 0)
    );
  let bytes = data.countedBytes!;
  for (const key of data.owned) bytes += valueBytes(data.map.get(key)!);
  return bytes;
}

function valueBytes(value: Value): number {
  if (typeof value === 'string') return value.length;
  let bytes = 0;
  if (Array.isArray(value)) for (const item of value) bytes += 1 + item.length;
  else if (value.type === 'hash')
    for (const [field, text] of value.fields) bytes += 2 + field.length + text.length;
  else if (value.type === 'stream') for (const node of value.nodes) bytes += node.bytes;
  else for (const member of value.members) bytes += (value.type === 'set' ? 2 : 9) + member.length;
  return bytes;
}

/** MEMORY USAGE, roughly: a text of 1 byte takes 48 with its key. */
export function memoryOfKey(key: string, value: Value): number {
  return 46 + key.length + valueBytes(value);
}

/** The memory of a key with its value and its overhead. */
export function memoryWith(key: string, value: Value): number {
  return KEY_OVERHEAD_BYTES - POPULATED_NAME_BYTES + key.length + valueBytes(value);
}

/** The memory of the keys that are not populated. */
export function mappedKeysMemory(data: Keyspace | Snapshot): number {
  const { size } = 'map' in data ? data.map : (data.version ?? data.keys);
  return size * memoryWith('', '') + contentBytes(data);
}
