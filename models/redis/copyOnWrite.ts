/**
 * The copy-on-write memory of a child: a page that the server writes to is copied first, and the child keeps
 * the old one.
 */

import type { Snapshot } from '../commands.ts';
import type { Host } from '../process.ts';
import type { ServerTraits } from '../serverTraits.ts';
import { snapshotSize } from './keyspace.ts';
import { logChild } from './log.ts';
import { memoryBytes, valueMemory } from './memory/keyMemory.ts';
import type { Child } from './persistence/persistenceState.ts';
import type { RedisState } from './state.ts';

const MB = 1_048_576;
const PAGE_BYTES = 4096;
/** The memory of a child process on an empty server without writes. */
const CHILD_BYTES = 262_144;
/**
 * Fitted to measurements: the bytes of keys and hash table that one SET touches, and the share of them that
 * is ever written to.
 */
const TOUCHED_KEY_BYTES = 2 * PAGE_BYTES;
const WRITTEN_KEY_SHARE = 0.8;
/** The fractions of a save's progress at which the copied memory is evaluated to find its peak. */
const PROGRESS_SHARES = [0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.8, 1];

/** The share of pages that random writes leave untouched: e^-writesPerPage, in deterministic arithmetic. */
function untouchedShare(writesPerPage: number): number {
  return (
    1 / (1 + writesPerPage * (1 + (writesPerPage / 2) * (1 + (writesPerPage / 3) * (1 + writesPerPage / 4))))
  );
}

const copiedOf = (bytes: number, touchedBytes: number): number =>
  bytes <= 0 ? 0 : bytes * (1 - untouchedShare(touchedBytes / bytes));

/** How far the pages of an allocation reach beyond it, on average. */
function overhangBytes(bytes: number): number {
  let alignment = PAGE_BYTES;
  while (bytes % alignment !== 0) alignment /= 2;
  return PAGE_BYTES - alignment;
}

/** The peak copy-on-write memory of a save during which `changes` random keys were overwritten. */
export function copiedBytesAfter(
  changes: number,
  snapshot: Snapshot,
  mappedBytes: number,
  traits: ServerTraits,
): number {
  const keys = snapshotSize(snapshot);
  if (changes <= 0 || keys === 0) return CHILD_BYTES;
  const isPopulated = 2 * snapshot.populatedKeys > keys;
  const valueBytes = isPopulated ? snapshot.populatedValueBytes : Math.ceil(snapshot.rdbBytes / keys);
  const allocated = valueMemory(valueBytes);
  const ofValues = Math.min(keys * allocated, Math.max(mappedBytes, snapshot.rdbBytes));
  const ofKeys = WRITTEN_KEY_SHARE * (mappedBytes - ofValues);
  const touchedBytes = Math.min(allocated + overhangBytes(allocated), valueBytes + PAGE_BYTES);
  // The child can release only the pages that a saved value has to itself.
  const releasedShare = traits.keepsSavedPages ? 0 : Math.max(0, 1 - overhangBytes(allocated) / allocated);
  const copiedAt = (progress: number) =>
    (1 - progress * releasedShare) * copiedOf(ofValues, progress * changes * touchedBytes) +
    copiedOf(ofKeys, progress * changes * TOUCHED_KEY_BYTES);
  return CHILD_BYTES + PAGE_BYTES * Math.round(Math.max(...PROGRESS_SHARES.map(copiedAt)) / PAGE_BYTES);
}

export function copiedBytes(
  { keyspace, persistence, limits, traits }: RedisState,
  { snapshot, dirtyAtFork }: Child,
): number {
  return copiedBytesAfter(
    persistence.dirty - dirtyAtFork,
    snapshot,
    memoryBytes(keyspace, limits?.keyLayout),
    traits,
  );
}

/** A child process reports its copy-on-write size before it exits. */
export function tellCopied(state: RedisState, host: Host, child: Child): void {
  const bytes = copiedBytes(state, child);
  const isAof = child.kind === 'aof';
  if (isAof) state.persistence.aofCopiedBytes = bytes;
  else state.persistence.rdbCopiedBytes = bytes;
  const [last, average] = [bytes, (CHILD_BYTES + bytes) / 2].map((each) => Math.floor(each / MB));
  const what = isAof ? 'AOF rewrite' : 'RDB';
  logChild(state, host, `* Fork CoW for ${what}: current ${last} MB, peak ${last} MB, average ${average} MB`);
}
