/** A master deletes expired keys. A replica only hides them until it receives the deletion (R-EXP-1). */
import { unixUs } from '../../calendar.ts';
import type { Host } from '../../process.ts';
import { deleteKeys, type ExpiryIndex, type Keyspace } from '../keyspace.ts';
import { writesPaused } from '../pause.ts';
import { isReplica, type RedisState } from '../state.ts';
import { propagateRemoval } from './effects.ts';
import { nextExpiry } from './expiryQueue.ts';
import { deleteExpiredFields, mayHaveExpiredFields } from './fieldExpiry.ts';
import { signalRemoval } from './signals.ts';

export function isExpired({ expires }: Keyspace, name: string, wallUs: number): boolean {
  const atMs = expires.get(name);
  return atMs !== undefined && atMs < Math.floor(unixUs(wallUs) / 1000);
}

/** While writes are paused the replication offset must not advance, so that replicas can catch up. */
export function deletesExpiredKeys(state: RedisState): boolean {
  return !isReplica(state) && state.load === null && !writesPaused(state);
}

export function deleteExpired(state: RedisState, host: Host, name: string): void {
  deleteKeys(state.keyspace, [name]);
  state.counts.expired++;
  signalRemoval(state, host, name, 'expired');
  propagateRemoval(state, host, name);
}

export function dropExpired(state: RedisState, host: Host): void {
  if (!deletesExpiredKeys(state)) return;
  const { keyspace } = state;
  for (let next = nextExpiry(keyspace); next !== undefined; next = nextExpiry(keyspace)) {
    if (!isExpired(keyspace, next.name, host.wallUs)) break;
    deleteExpired(state, host, next.name);
  }
  const { fieldExpiry } = keyspace;
  if (fieldExpiry === null) return;
  for (let next = nextExpiry(fieldExpiry); next !== undefined; next = nextExpiry(fieldExpiry)) {
    if (!mayHaveExpiredFields(keyspace, next.name, host)) break;
    deleteExpiredFields(state, host, next.name);
  }
}

/** When the next key or hash field expires; Infinity: never. */
export function expiryDueUs(keyspace: Keyspace, host: Host): number {
  const firstMs = (keys: ExpiryIndex | null) => (keys && nextExpiry(keys))?.atMs ?? Number.POSITIVE_INFINITY;
  const atMs = Math.min(firstMs(keyspace), firstMs(keyspace.fieldExpiry));
  return host.nowUs + ((atMs + 1) * 1000 - unixUs(host.wallUs));
}
