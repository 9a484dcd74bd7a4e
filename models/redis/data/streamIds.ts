/** The ids of stream entries. */
import type { Reply } from '../../commands.ts';
import { bulk } from '../../replies.ts';
import type { StreamId } from '../../values.ts';
import { fail } from './errors.ts';
import { firstIndexWhere, int64In } from './numbers.ts';

export const MAX_SEQUENCE = 2n ** 64n - 1n;
export const MAX_ID: StreamId = 2n ** 128n - 1n;
const INVALID_ID = 'ERR Invalid stream ID specified as stream command argument';

export const idOf = (ms: bigint, sequence: bigint): StreamId => (ms << 64n) | sequence;
export const msOf = (id: StreamId) => id >> 64n;
export const sequenceOf = (id: StreamId) => id & MAX_SEQUENCE;
export const idText = (id: StreamId) => `${msOf(id)}-${sequenceOf(id)}`;
export const idReply = (id: StreamId): Reply => bulk(idText(id));

function partIn(text: string): bigint | null {
  const digits = /^[ \t-\r]*([+-]?)(\d+)$/.exec(text);
  if (digits === null || BigInt(digits[2]!) > MAX_SEQUENCE || (int64In(text) ?? 0n) < 0n) return null;
  return BigInt.asUintN(64, BigInt(digits[1]! + digits[2]!));
}

/** `ms` or `ms-sequence`; null for anything else. */
export function idIn(text: string, missingSequence = 0n): StreamId | null {
  const dash = text.indexOf('-');
  const ms = partIn(dash < 0 ? text : text.slice(0, dash));
  const sequence = dash < 0 ? missingSequence : partIn(text.slice(dash + 1));
  return ms === null || sequence === null || text.length > 127 ? null : idOf(ms, sequence);
}

export function idArg(text: string, missingSequence = 0n): StreamId {
  return idIn(text, missingSequence) ?? fail(INVALID_ID);
}

/** As `idArg`, but also accepts `-` and `+`, the lowest and the highest id. */
export function idOrEndArg(text: string, missingSequence = 0n): StreamId {
  return text === '-' ? 0n : text === '+' ? MAX_ID : idArg(text, missingSequence);
}

const isExclusive = (text: string) => text.length > 1 && text.startsWith('(');

/** The first id of an interval. */
export function startArg(text: string): StreamId {
  if (!isExclusive(text)) return idOrEndArg(text);
  const id = idArg(text.slice(1));
  return id === MAX_ID ? fail('ERR invalid start ID for the interval') : id + 1n;
}

/** The last id of an interval. */
export function endArg(text: string): StreamId {
  if (!isExclusive(text)) return idOrEndArg(text, MAX_SEQUENCE);
  const id = idArg(text.slice(1), MAX_SEQUENCE);
  return id === 0n ? fail('ERR invalid end ID for the interval') : id - 1n;
}

interface Identified {
  readonly id: StreamId;
}

/** In items that are ordered by id: the index of the first one with this id or a later one. */
export function indexFrom(items: readonly Identified[], id: StreamId): number {
  return firstIndexWhere(items.length, (index) => items[index]!.id >= id);
}

export function findById<Item extends Identified>(items: readonly Item[], id: StreamId): Item | undefined {
  const item = items[indexFrom(items, id)];
  return item?.id === id ? item : undefined;
}

/** Removes an item. Returns whether it existed. */
export function removeById(items: Identified[], id: StreamId): boolean {
  const index = indexFrom(items, id);
  return items[index]?.id === id && items.splice(index, 1).length > 0;
}
