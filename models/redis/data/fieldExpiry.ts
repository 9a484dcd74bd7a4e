/** Hash fields that expire. As with keys, a master deletes them, and a replica hides them until it receives the deletion (R-EXP-1). */
import { unixUs } from '../../calendar.ts';
import type { Host } from '../../process.ts';
import type { Hash, Value } from '../../values.ts';
import { deleteKeys, editableValue, type Keyspace } from '../keyspace.ts';
import { propagateWrite } from '../propagate.ts';
import type { RedisState } from '../state.ts';
import { streamCommandOf } from './effects.ts';
import { enqueueExpiry } from './expiryQueue.ts';
import { databaseOf, keyOf } from './keyNames.ts';
import { notify, signalChange } from './signals.ts';
import { copyOf, typeOf } from './valueTypes.ts';

const nowMsOf = ({ wallUs }: Host) => Math.floor(unixUs(wallUs) / 1000);

const expiriesOf = (value: Value | undefined) =>
  value !== undefined && typeOf(value) === 'hash' ? (value as Hash).expires : undefined;

/** Schedules a check of the hash for expired fields, at `atMs` at the latest. */
export function scheduleFieldExpiry(state: RedisState, name: string, atMs: number): void {
  state.keyspace.fieldExpiry ??= { expires: new Map(), expiryQueue: null };
  const index = state.keyspace.fieldExpiry;
  if (atMs >= (index.expires.get(name) ?? Number.POSITIVE_INFINITY)) return;
  enqueueExpiry(index, name, atMs);
  state.rescheduleNeeded = true;
}

/**
 * Schedules the check for a hash's first field expiry. Call it after a key gets a new value, and after its
 * expired fields were deleted.
 */
export function scheduleFieldsOf(state: RedisState, name: string): void {
  const expires = expiriesOf(state.keyspace.map.get(name));
  if (expires === undefined || expires.size === 0) return;
  let firstMs = Number.POSITIVE_INFINITY;
  for (const atMs of expires.values()) firstMs = Math.min(firstMs, atMs);
  scheduleFieldExpiry(state, name, firstMs);
}

export function mayHaveExpiredFields({ fieldExpiry }: Keyspace, name: string, host: Host): boolean {
  return fieldExpiry !== null && (fieldExpiry.expires.get(name) ?? Number.POSITIVE_INFINITY) < nowMsOf(host);
}

function expiredFieldsOf(value: Value | undefined, host: Host): string[] {
  const nowMs = nowMsOf(host);
  return [...(expiriesOf(value) ?? [])].filter(([, atMs]) => atMs < nowMs).map(([field]) => field);
}

/** Deletes a field and its expiry. Returns whether the hash had the field. */
export function deleteField({ fields, expires }: Hash, field: string): boolean {
  expires?.delete(field);
  return fields.delete(field);
}

/** The value as a replica shows it. It can be an empty hash: a replica keeps a key until its master deletes it. */
export function withoutExpiredFields(value: Value, host: Host): Value {
  const expired = expiredFieldsOf(value, host);
  if (expired.length === 0) return value;
  const hash = copyOf(value) as Hash;
  for (const field of expired) deleteField(hash, field);
  return hash;
}

export function deleteExpiredFields(state: RedisState, host: Host, name: string): void {
  const { keyspace } = state;
  const expired = expiredFieldsOf(keyspace.map.get(name), host);
  keyspace.fieldExpiry!.expires.delete(name);
  if (expired.length > 0) {
    const hash = editableValue(keyspace, name, copyOf) as Hash;
    const database = databaseOf(name);
    for (const field of expired) {
      deleteField(hash, field);
      propagateWrite(state, host, streamCommandOf(['HDEL', keyOf(name), field], database), database);
    }
    signalChange(state, name);
    notify(state, host, name, 'hexpired');
    if (hash.fields.size === 0) {
      deleteKeys(keyspace, [name]);
      notify(state, host, name, 'del');
    }
  }
  scheduleFieldsOf(state, name);
}
