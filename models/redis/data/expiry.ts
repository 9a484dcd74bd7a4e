/** Commands on the expiry of keys. */
import { integer } from '../../replies.ts';
import type { Database, DataCommand, DataCommands } from './database.ts';
import { fail } from './errors.ts';
import { INT64_MAX, INT64_MIN, int64Arg, int64Reply } from './numbers.ts';

export const failExpireTime = (command: string): never =>
  fail(`ERR invalid expire time in '${command}' command`);

/** Replicas get an absolute expiry, so that their delay does not extend it. */
export function expireKey(
  data: Database,
  key: string,
  atMs: bigint,
  conditions: readonly string[] = [],
): void {
  if (data.isPast(atMs)) {
    data.delete(key);
    data.replicateAs(['DEL', key]);
    return;
  }
  data.expire(key, atMs);
  data.changed(key, 'expire');
  data.replicateAs(['PEXPIREAT', key, String(atMs), ...conditions]);
}

/** Removes a key's expiry. Returns whether it had one. */
export function persistKey(data: Database, key: string): boolean {
  if (data.find(key) === null || data.expiryMs(key) === null) return false;
  data.expire(key, null);
  data.changed(key, 'persist');
  data.replicateAs(['PERSIST', key]);
  return true;
}

/** The options NX, XX, GT and LT. For GT and LT, a key without an expiry counts as never expiring. */
export const EXPIRY_CONDITIONS = new Map<string, (present: bigint | null, atMs: bigint) => boolean>([
  ['nx', (present) => present === null],
  ['xx', (present) => present !== null],
  ['gt', (present, atMs) => present !== null && atMs > present],
  ['lt', (present, atMs) => present === null || atMs < present],
]);

function conditionsOf(words: readonly string[]) {
  const conditions = words.map(
    (word) => EXPIRY_CONDITIONS.get(word.toLowerCase()) ?? fail(`ERR Unsupported option ${word}`),
  );
  const given = new Set(words.map((word) => word.toLowerCase()));
  if (given.has('nx') && given.size > 1)
    fail('ERR NX and XX, GT or LT options at the same time are not compatible');
  if (given.has('gt') && given.has('lt')) fail('ERR GT and LT options at the same time are not compatible');
  return conditions;
}

function expire(command: string, unitMs: bigint, base: 'now' | '1970'): DataCommand {
  return (data, [key = '', time, ...words]) => {
    const conditions = conditionsOf(words);
    const amountMs = int64Arg(time) * unitMs;
    const atMs = amountMs + (base === 'now' ? BigInt(data.nowMs) : 0n);
    if (amountMs < INT64_MIN || atMs > INT64_MAX) failExpireTime(command);
    if (data.find(key) === null || !conditions.every((holds) => holds(data.expiryMs(key), atMs)))
      return integer(0);
    expireKey(data, key, atMs, words);
    return integer(1);
  };
}

function timeToLive(unitMs: bigint, base: 'now' | '1970'): DataCommand {
  return (data, [key = '']) => {
    if (data.find(key) === null) return integer(-2);
    const atMs = data.expiryMs(key);
    if (atMs === null) return integer(-1);
    return int64Reply((atMs - (base === 'now' ? BigInt(data.nowMs) : 0n) + unitMs / 2n) / unitMs);
  };
}

export const EXPIRY_COMMANDS: DataCommands = {
  expire: expire('expire', 1000n, 'now'),
  pexpire: expire('pexpire', 1n, 'now'),
  expireat: expire('expireat', 1000n, '1970'),
  pexpireat: expire('pexpireat', 1n, '1970'),
  ttl: timeToLive(1000n, 'now'),
  pttl: timeToLive(1n, 'now'),
  expiretime: timeToLive(1000n, '1970'),
  pexpiretime: timeToLive(1n, '1970'),
  persist: (data, [key]) => integer(Number(persistKey(data, key!))),
};
