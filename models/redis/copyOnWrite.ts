/** What a child costs in memory: a page that the server writes to is copied first, and the child keeps the old one. */
import type { Snapshot } from '../commands.ts';
import type { Host } from '../process.ts';
import { memoryBytes, snapshotSize } from './keyspace.ts';
import { logChild } from './log.ts';
import type { Child } from './persistenceState.ts';
import type { RedisState } from './state.ts';

const MB = 1_048_576;
const PAGE_BYTES = 4096;
/** The memory of a child process on an empty server without writes. */
const CHILD_BYTES = 262_144;
/**
 * A SET of an old key touches so much beside its value, and a tenth of the memory is never written to: within a quarter of what 7.0.15
 * reports with 100,000 and 500,000 keys, whether 100 of them change or all.
 */
const TOUCHED_BYTES = 2.7 * PAGE_BYTES;
const WRITTEN_SHARE = 0.9;

/** The share of pages left untouched after `often` random writes per page: e^-often, computed with deterministic arithmetic. */
function untouched(often: number): number {
  return 1 / (1 + often * (1 + (often / 2) * (1 + (often / 3) * (1 + often / 4))));
}

/** Copied since the fork, estimated from the number of changes: the more are copied, the fewer are left to be. */
export function copiedBytesAfter(changes: number, snapshot: Snapshot, mappedBytes: number): number {
  const keys = snapshotSize(snapshot);
  const changed = Math.min(Math.max(0, changes), keys);
  if (changed === 0) return CHILD_BYTES;
  const most = WRITTEN_SHARE * Math.max(mappedBytes, snapshot.rdbBytes);
  const often = (changed * (TOUCHED_BYTES + snapshot.rdbBytes / keys)) / most;
  const pages = Math.round((most * (1 - untouched(often))) / PAGE_BYTES);
  return CHILD_BYTES + PAGE_BYTES * pages;
}

export function copiedBytes({ keyspace, persistence }: RedisState, { snapshot, dirtyAtFork }: Child): number {
  return copiedBytesAfter(persistence.dirty - dirtyAtFork, snapshot, memoryBytes(keyspace));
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
