/** The memory that the data takes, which depends on the version. */
import type { Snapshot } from '../../commands.ts';
import { type Keyspace, mappedKeysMemory } from '../keyspace.ts';

/** The cost of a populated key with a name of about ten bytes. */
export interface KeyLayout {
  /** The bytes of a key besides the allocation of its value, including its share of the hash table. */
  readonly keyBytes: number;
  /** A key and a value that fit in this size share one allocation. */
  readonly maxEmbeddedBytes?: number;
}

/** Debian's Redis 7.0.15. Its jemalloc rounds to 16 bytes, which adds 8 to each key. */
export const DEFAULT_KEY_LAYOUT: KeyLayout = { keyBytes: 75 };
export const EMPTY_SERVER_BYTES = 1_000_000;
/** The object header and the name, in front of an embedded value. */
const EMBEDDING_BYTES = 21;

/** jemalloc has four size classes for each doubling, so an allocation wastes up to a fifth. */
export function allocatedBytes(bytes: number): number {
  let step = 8;
  while (8 * step < bytes) step *= 2;
  return step * Math.ceil(bytes / step);
}

const withHeader = (bytes: number): number => bytes + (bytes < 256 ? 4 : bytes < 65_536 ? 6 : 10);

export const valueMemory = (valueBytes: number): number => allocatedBytes(withHeader(valueBytes));

/** The allocation of a key whose value is not embedded. It also has a pointer to the value. */
const KEY_OBJECT_BYTES = allocatedBytes(EMBEDDING_BYTES + 8);

export function populatedKeyMemory(valueBytes: number, layout: KeyLayout = DEFAULT_KEY_LAYOUT): number {
  const embeddedBytes = EMBEDDING_BYTES + withHeader(valueBytes);
  const isEmbedded = embeddedBytes <= (layout.maxEmbeddedBytes ?? 0);
  const bytes = isEmbedded ? allocatedBytes(embeddedBytes) - KEY_OBJECT_BYTES : valueMemory(valueBytes);
  // A measurement on large values can make `keyBytes` negative.
  return Math.max(1, layout.keyBytes + bytes);
}

/** The `used_memory` of a server that has only this data. */
export function dataMemory(data: Keyspace | Snapshot, layout: KeyLayout | undefined): number {
  const populated = data.populatedKeys * populatedKeyMemory(data.populatedValueBytes, layout);
  return EMPTY_SERVER_BYTES + populated + mappedKeysMemory(data);
}

/** The average cost of a key that a simulated client writes. */
const MAPPED_KEY_BYTES = 101;

/** What a fork has to map, roughly. */
export function memoryBytes(keyspace: Keyspace, layout: KeyLayout | undefined): number {
  const populated = keyspace.populatedKeys * populatedKeyMemory(keyspace.populatedValueBytes, layout);
  return EMPTY_SERVER_BYTES + populated + keyspace.map.size * MAPPED_KEY_BYTES;
}
