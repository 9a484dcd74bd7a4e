/** The consumer group itself: its consumers, its pending entries and how far it has read. */
import type { ConsumerGroup, PendingEntry, Stream, StreamId } from '../../values.ts';
import type { Database } from './database.ts';
import { fail } from './errors.ts';
import { firstIdOf } from './stream.ts';
import { findById, idText, indexFrom } from './streamIds.ts';

export const UNKNOWN_COUNT = -1;

/** A group that a command changes. */
export interface OpenGroup {
  readonly key: string;
  readonly name: string;
  readonly stream: Stream;
  readonly group: ConsumerGroup;
}

export function groupAt(data: Database, key: string, name: string, errorSuffix = ''): ConsumerGroup {
  const group = data.get(key, 'stream')?.groups.get(name);
  return group ?? fail(`NOGROUP No such key '${key}' or consumer group '${name}'${errorSuffix}`);
}

export const failNoGroup = (key: string, name: string): never =>
  fail(`NOGROUP No such consumer group '${name}' for key name '${key}'`);

export function openGroup(data: Database, key: string, name: string): OpenGroup {
  groupAt(data, key, name);
  const stream = data.edit(key, 'stream');
  return { key, name, stream, group: stream.groups.get(name)! };
}

/** Records that the consumer was seen. Returns whether it is new. */
export function touchConsumer(data: Database, { key, group }: OpenGroup, consumer: string): boolean {
  const isNew = !group.consumers.has(consumer);
  group.consumers.set(consumer, data.nowMs);
  if (isNew) data.notify(key, 'xgroup-createconsumer');
  return isNew;
}

/** The pending entry with this id, made anew if there is none. */
export function pendingEntry(
  data: Database,
  { pending }: ConsumerGroup,
  id: StreamId,
  consumer: string,
): PendingEntry {
  const entry = findById(pending, id);
  if (entry !== undefined) return entry;
  const created = { id, consumer, deliveredMs: data.nowMs, deliveries: 1 };
  pending.splice(indexFrom(pending, id), 0, created);
  return created;
}

export const pendingOf = ({ pending }: ConsumerGroup, consumer: string) =>
  pending.filter((entry) => entry.consumer === consumer);

/** Replicas learn of every delivery as a claim with all its details. */
export function replicateClaim(data: Database, { key, name, group }: OpenGroup, entry: PendingEntry): void {
  const details = [
    'TIME',
    String(entry.deliveredMs),
    'RETRYCOUNT',
    String(entry.deliveries),
    'FORCE',
    'JUSTID',
  ];
  data.replicateAs([
    'XCLAIM',
    key,
    name,
    entry.consumer,
    '0',
    idText(entry.id),
    ...details,
    'LASTID',
    idText(group.lastId),
  ]);
}

export function replicateLastId(data: Database, { key, name, group }: OpenGroup): void {
  data.replicateAs([
    'XGROUP',
    'SETID',
    key,
    name,
    idText(group.lastId),
    'ENTRIESREAD',
    String(group.entriesRead),
  ]);
}

/** Whether counting entries from this id on would miss deleted ones. */
function hasDeletionsFrom(stream: Stream, id: StreamId): boolean {
  const { entries, maxDeletedId } = stream;
  return entries.length > 0 && maxDeletedId > 0n && maxDeletedId >= firstIdOf(stream) && maxDeletedId >= id;
}

/** How many entries were ever added up to this id, if the stream's counters determine it. */
function entriesUpTo(stream: Stream, id: StreamId): number {
  const { entries, entriesAdded, lastId, maxDeletedId } = stream;
  if (entriesAdded === 0) return 0;
  if (id === lastId || (id < lastId && entries.length === 0)) return entriesAdded;
  const firstId = firstIdOf(stream);
  if (id > lastId || id > firstId || (maxDeletedId > 0n && maxDeletedId >= firstId)) return UNKNOWN_COUNT;
  return entriesAdded - entries.length + (id === firstId ? 1 : 0);
}

/** Advances the group past the entry with this id. */
export function advance({ stream, group }: OpenGroup, id: StreamId): void {
  if (group.entriesRead !== UNKNOWN_COUNT && !hasDeletionsFrom(stream, id)) group.entriesRead++;
  else if (stream.entriesAdded > 0) group.entriesRead = entriesUpTo(stream, id);
  group.lastId = id;
}

/** How many entries the group has yet to read; null: unknown. */
export function lagOf(stream: Stream, { entriesRead, lastId }: ConsumerGroup): number | null {
  if (stream.entriesAdded === 0) return 0;
  const isCounted = entriesRead !== UNKNOWN_COUNT && !hasDeletionsFrom(stream, lastId);
  const read = isCounted ? entriesRead : entriesUpTo(stream, lastId);
  return read === UNKNOWN_COUNT ? null : stream.entriesAdded - read;
}
