/**
 * Tells the loss of stored data from the loss of the last writes. Asynchronous replication and `appendfsync everysec`
 * lose at most the seconds before a fault. Older writes are lost only if the replicas copy a server that restarted
 * without them.
 */
import type { RunClient } from '../runResult/runDocument.ts';

/** A write that was acknowledged this long before a fault counts as stored data. */
export const STORED_AFTER_MS = 3000;
/** When a client must begin to write, relative to a fault, so that some of its writes count as stored. */
export const EARLY_WRITES_FROM_US = -5_000_000;

/** True if the final master lacks writes that were acknowledged well before the fault. */
export function hasLostEarlierWrites(clients: readonly RunClient[], faultAtMs: number): boolean {
  return clients.some(({ lost }) => lost?.first != null && lost.first < faultAtMs - STORED_AFTER_MS);
}
