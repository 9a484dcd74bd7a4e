/**
 * What a key holds. Strings have one character for each byte. A server changes a list or collection in place, after
 * it has copied one that a snapshot shares (`editableValue`).
 */
export type Value = string | string[] | Collection;

export type Collection = Hash | UnsortedSet | SortedSet | Stream;

export interface Hash {
  readonly type: 'hash';
  readonly fields: Map<string, string>;
  /** Field → when it expires, in milliseconds since 1970; left out until one does. */
  expires?: Map<string, number>;
}

export interface UnsortedSet {
  readonly type: 'set';
  readonly members: Set<string>;
}

export interface SortedSet {
  readonly type: 'zset';
  readonly scores: Map<string, number>;
  /** Ordered by score, then by name. */
  readonly members: string[];
}

/** The milliseconds in the upper 64 bits, the sequence number in the lower 64. */
export type StreamId = bigint;

export interface StreamEntry {
  readonly id: StreamId;
  /** Names and values in turn. */
  readonly fields: readonly string[];
}

/** Redis stores consecutive entries in one listpack, and approximate trimming removes only whole listpacks. */
export interface StreamNode {
  readonly firstId: StreamId;
  /** The field names of the first entry. A later entry with the same names does not store them again. */
  readonly fieldNames: readonly string[];
  lastId: StreamId;
  bytes: number;
  /** Entries ever added, deleted ones included. */
  added: number;
  length: number;
}

/** An entry that was delivered to a consumer and not yet acknowledged. */
export interface PendingEntry {
  readonly id: StreamId;
  consumer: string;
  deliveredMs: number;
  deliveries: number;
}

export interface ConsumerGroup {
  lastId: StreamId;
  /** -1: unknown. */
  entriesRead: number;
  /** Ordered by id. */
  readonly pending: PendingEntry[];
  /** When each consumer was last seen, in milliseconds since 1970. */
  readonly consumers: Map<string, number>;
}

export interface Stream {
  readonly type: 'stream';
  /** Ordered by id. */
  readonly entries: StreamEntry[];
  readonly nodes: StreamNode[];
  lastId: StreamId;
  maxDeletedId: StreamId;
  entriesAdded: number;
  readonly groups: Map<string, ConsumerGroup>;
}
