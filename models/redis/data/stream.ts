/** The stream itself: appending, deleting and trimming, with the nodes that Redis would store it in. */
import type { Reply } from '../../commands.ts';
import { array, texts } from '../../replies.ts';
import type { Stream, StreamEntry, StreamId, StreamNode } from '../../values.ts';
import type { Database } from './database.ts';
import { firstIndexWhere, int64In } from './numbers.ts';
import { idReply, indexFrom, msOf, removeById, sequenceOf } from './streamIds.ts';

export const entryReply = ({ id, fields }: StreamEntry): Reply => array([idReply(id), texts(fields)]);
export const entriesReply = (entries: readonly StreamEntry[]): Reply => array(entries.map(entryReply));

/** 0 for an empty stream. */
export const firstIdOf = ({ entries }: Stream): StreamId => entries[0]?.id ?? 0n;

/** At most `count` entries after this id; 0: all of them. */
export function entriesAfter({ entries }: Stream, id: StreamId, count: number): StreamEntry[] {
  const from = indexFrom(entries, id + 1n);
  return entries.slice(from, from + (count || entries.length));
}

const LISTPACK_FRAME_BYTES = 7;
const INTEGER_BITS = [13, 16, 24, 32, 64];
const INTEGER_BYTES = [3, 4, 5, 6, 10];

/** The size of one element of a listpack. */
function elementBytes(element: string | number | bigint): number {
  const value = typeof element === 'string' ? int64In(element) : BigInt.asIntN(64, BigInt(element));
  if (value !== null) {
    if (value >= 0n && value < 128n) return 2;
    return INTEGER_BYTES[INTEGER_BITS.findIndex((bits) => BigInt.asIntN(bits, value) === value)]!;
  }
  const { length } = element as string;
  const bytes = length + (length < 64 ? 1 : length < 4096 ? 2 : 5);
  return bytes + (bytes < 128 ? 1 : bytes < 16_383 ? 2 : 3);
}

const listpackBytes = (elements: readonly (string | number | bigint)[]) =>
  elements.reduce<number>((bytes, element) => bytes + elementBytes(element), 0);

function hasRoom(data: Database, node: StreamNode, fields: readonly string[]): boolean {
  const bytes = fields.reduce((sum, field) => sum + field.length, node.bytes);
  const [maxBytes, maxEntries] = [
    data.setting('stream-node-max-bytes'),
    data.setting('stream-node-max-entries'),
  ];
  return (maxBytes === 0 || bytes < maxBytes) && (maxEntries === 0 || node.added < maxEntries);
}

export function appendEntry(data: Database, stream: Stream, entry: StreamEntry): void {
  const { id, fields } = entry;
  const names = fields.filter((_, at) => at % 2 === 0);
  let node = stream.nodes.at(-1);
  if (node === undefined || !hasRoom(data, node, fields)) {
    const bytes = LISTPACK_FRAME_BYTES + listpackBytes([1, 0, names.length, ...names, 0]);
    node = { firstId: id, fieldNames: names, lastId: id, bytes, added: 0, length: 0 };
    stream.nodes.push(node);
  }
  const { firstId, fieldNames } = node;
  const hasSameNames =
    names.length === fieldNames.length && names.every((name, at) => name === fieldNames[at]);
  const stored = hasSameNames ? fields.filter((_, at) => at % 2 === 1) : [names.length, ...fields];
  const header = [0, msOf(id) - msOf(firstId), sequenceOf(id) - sequenceOf(firstId)];
  node.bytes += listpackBytes([...header, ...stored, header.length + stored.length]);
  node.lastId = id;
  node.added++;
  node.length++;
  stream.entries.push(entry);
  stream.entriesAdded++;
  stream.lastId = id;
}

/** Deletes an entry. Returns whether it existed. */
export function deleteEntry(stream: Stream, id: StreamId): boolean {
  const { entries, nodes } = stream;
  if (!removeById(entries, id)) return false;
  const index = firstIndexWhere(nodes.length, (at) => nodes[at]!.firstId > id) - 1;
  if (--nodes[index]!.length === 0) nodes.splice(index, 1);
  if (id > stream.maxDeletedId) stream.maxDeletedId = id;
  return true;
}

export interface Trimming {
  /** MAXLEN is a number, MINID an id. */
  readonly threshold: number | StreamId;
  readonly isApproximate: boolean;
  /** The most entries to remove; 0: no limit. */
  readonly limit: number;
}

/** Returns how many entries were removed. */
export function trim({ entries, nodes }: Stream, { threshold, isApproximate, limit }: Trimming): number {
  const isByLength = typeof threshold === 'number';
  const excess = isByLength ? Math.max(0, entries.length - threshold) : indexFrom(entries, threshold);
  let removed = 0;
  while (nodes.length > 0 && !(isByLength && removed >= excess)) {
    const node = nodes[0]!;
    if (limit > 0 && removed + node.length > limit) break;
    if (isByLength ? removed + node.length > excess : node.lastId >= threshold) {
      if (isApproximate) break;
      node.length -= excess - removed;
      removed = excess;
      break;
    }
    removed += node.length;
    nodes.shift();
  }
  entries.splice(0, removed);
  return removed;
}
