/**
 * Finds the key that expires next without a look at the others: a binary heap. An entry stays when its key is deleted
 * or gets another expiry, and is skipped when it reaches the top.
 */
import { type Expiry, type ExpiryIndex, type Keyspace, prepareExpiryChange } from '../keyspace.ts';

/** The heap is not rebuilt for its outdated entries while it is shorter than this. */
const MIN_REBUILD_LENGTH = 64;

export function setExpiry(keyspace: Keyspace, name: string, exactMs: bigint): void {
  const atMs = Number(exactMs);
  if (Number.isSafeInteger(atMs)) keyspace.exactExpires.delete(name);
  else keyspace.exactExpires.set(name, exactMs);
  prepareExpiryChange(keyspace, name);
  enqueueExpiry(keyspace, name, atMs);
}

export function enqueueExpiry(keys: ExpiryIndex, name: string, atMs: number): void {
  keys.expires.set(name, atMs);
  const heap = keys.expiryQueue;
  if (heap === null) return;
  if (heap.length > MIN_REBUILD_LENGTH + 2 * keys.expires.size) {
    keys.expiryQueue = null;
    return;
  }
  let index = heap.length;
  for (; index > 0 && heap[(index - 1) >> 1]!.atMs > atMs; index = (index - 1) >> 1) {
    heap[index] = heap[(index - 1) >> 1]!;
  }
  heap[index] = { name, atMs };
}

function removeTop(heap: Expiry[]): void {
  const last = heap.pop()!;
  if (heap.length === 0) return;
  let index = 0;
  for (let child = 1; child < heap.length; child = 2 * index + 1) {
    if (child + 1 < heap.length && heap[child + 1]!.atMs < heap[child]!.atMs) child++;
    if (heap[child]!.atMs >= last.atMs) break;
    heap[index] = heap[child]!;
    index = child;
  }
  heap[index] = last;
}

export function nextExpiry(keys: ExpiryIndex): Expiry | undefined {
  // A sorted array is a heap.
  keys.expiryQueue ??= [...keys.expires]
    .map(([name, atMs]) => ({ name, atMs }))
    .sort((one, other) => one.atMs - other.atMs);
  const heap = keys.expiryQueue;
  while (heap.length > 0 && keys.expires.get(heap[0]!.name) !== heap[0]!.atMs) removeTop(heap);
  return heap[0];
}
