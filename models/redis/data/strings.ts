/** Commands on strings. */
import { OK, type Reply } from '../../commands.ts';
import { pairsOf } from '../../pairs.ts';
import { array, bulk, integer, SYNTAX } from '../../replies.ts';
import type { Database, DataCommand, DataCommands } from './database.ts';
import { fail, failArity, failUnsimulated } from './errors.ts';
import { expireKey, failExpireTime, persistKey } from './expiry.ts';
import { longDoubleIn, sumText } from './longDouble.ts';
import { checkedSum, INT64_MAX, INT64_MIN, int64Arg, int64Reply, integerArg, NOT_FLOAT } from './numbers.ts';

const EXPIRY_OPTIONS = ['ex', 'px', 'exat', 'pxat'];

/** @param unit one of {@link EXPIRY_OPTIONS} */
function expiryArg(data: Database, command: string, unit: string, text: string): bigint {
  const amount = int64Arg(text);
  const atMs = amount * (unit.startsWith('e') ? 1000n : 1n) + (unit.endsWith('at') ? 0n : BigInt(data.nowMs));
  return amount <= 0n || atMs > INT64_MAX ? failExpireTime(command) : atMs;
}

/** The options of SET and GETEX, in lower case, with the argument of an expiry option. */
function optionsOf(words: readonly string[], flags: readonly string[]) {
  const given = new Set<string>();
  let expiry: { unit: string; text: string } | null = null;
  for (let at = 0; at < words.length; at++) {
    const word = words[at]!.toLowerCase();
    if (EXPIRY_OPTIONS.includes(word)) expiry = { unit: word, text: words[++at] ?? fail(SYNTAX) };
    else if (!flags.includes(word)) fail(SYNTAX);
    given.add(word);
  }
  const expiries = [...EXPIRY_OPTIONS, 'keepttl', 'persist'].filter((option) => given.has(option));
  if (expiries.length > 1 || (given.has('nx') && given.has('xx'))) fail(SYNTAX);
  return { given, expiry };
}

/** Replicas get an absolute expiry, so that their delay does not extend it. */
function storeExpiring(data: Database, key: string, text: string, atMs: bigint): void {
  data.store(key, text, 'set');
  data.expire(key, atMs);
  data.notify(key, 'expire');
  data.replicateAs(['SET', key, text, 'PXAT', String(atMs)]);
}

/** Sets a string, and keeps the key's expiry. */
function update(data: Database, key: string, text: string, event: string): void {
  data.put(key, text);
  data.changed(key, event);
}

const set: DataCommand = (data, [key = '', text = '', ...words]) => {
  const { given, expiry } = optionsOf(words, ['nx', 'xx', 'get', 'keepttl']);
  const atMs = expiry === null ? null : expiryArg(data, 'set', expiry.unit, expiry.text);
  const old = given.has('get') ? bulk(data.get(key, 'string')) : null;
  if (given.has(data.find(key) === null ? 'xx' : 'nx')) return old ?? bulk(null);
  if (atMs !== null) storeExpiring(data, key, text, atMs);
  else {
    if (given.has('keepttl')) update(data, key, text, 'set');
    else data.store(key, text, 'set');
    data.replicateAs(['SET', key, text, ...words.filter((word) => word.toLowerCase() !== 'get')]);
  }
  return old ?? OK;
};

function setWithExpiry(command: string, unit: string): DataCommand {
  return (data, [key, time, text]) => {
    storeExpiring(data, key!, text!, expiryArg(data, command, unit, time!));
    return OK;
  };
}

const getex: DataCommand = (data, [key = '', ...words]) => {
  const { given, expiry } = optionsOf(words, ['persist']);
  const text = data.get(key, 'string');
  if (text === null) return bulk(null);
  if (expiry !== null) expireKey(data, key, expiryArg(data, 'getex', expiry.unit, expiry.text));
  else if (given.has('persist')) persistKey(data, key);
  return bulk(text);
};

function increment(data: Database, key: string, amount: bigint): Reply {
  const value = checkedSum(int64Arg(data.get(key, 'string') ?? '0'), amount);
  update(data, key, String(value), 'incrby');
  return int64Reply(value);
}

function pairArgs(command: string, args: readonly string[]): [string, string][] {
  return args.length % 2 === 1 ? failArity(command) : pairsOf(args);
}

/** The longest simulated string: half of what the JavaScript engine allows. */
const MAX_STRING_BYTES = 256 * 1024 * 1024;

/** Appends zero bytes until the text has this length. */
export function padded(data: Database, text: string, length: number): string {
  if (length <= text.length) return text;
  if (!data.isReplay && length > data.setting('proto-max-bulk-len')) {
    fail('ERR string exceeds maximum allowed size (proto-max-bulk-len)');
  }
  return length > MAX_STRING_BYTES
    ? failUnsimulated('strings of more than 256 MB')
    : text.padEnd(length, '\0');
}

/** As `indexRange`, except that an end before the start of the string means its first byte. */
export function byteRange(first: number, last: number, length: number): readonly [from: number, to: number] {
  const [from, end] = [first, last].map((index) => Math.max(0, index < 0 ? length + index : index));
  return [from!, Math.min(length, end! + 1)];
}

const getrange: DataCommand = (data, [key, start, end]) => {
  const [first, last] = [integerArg(start), integerArg(end)];
  const text = data.get(key!, 'string') ?? '';
  return bulk(first < 0 && first > last ? '' : text.slice(...byteRange(first, last, text.length)));
};

export const STRING_COMMANDS: DataCommands = {
  get: (data, [key]) => bulk(data.get(key!, 'string')),
  set,
  setex: setWithExpiry('setex', 'ex'),
  psetex: setWithExpiry('psetex', 'px'),
  getex,
  setnx(data, [key = '', text = '']) {
    if (data.find(key) !== null) return integer(0);
    data.store(key, text, 'set');
    return integer(1);
  },
  getset(data, [key = '', text = '']) {
    const old = data.get(key, 'string');
    data.store(key, text, 'set');
    data.replicateAs(['SET', key, text]);
    return bulk(old);
  },
  getdel(data, [key = '']) {
    const old = data.get(key, 'string');
    if (data.delete(key)) data.replicateAs(['DEL', key]);
    return bulk(old);
  },
  mget: (data, keys) =>
    array(keys.map((key) => data.find(key)).map((value) => bulk(typeof value === 'string' ? value : null))),
  mset(data, args) {
    for (const [key, text] of pairArgs('mset', args)) data.store(key, text, 'set');
    return OK;
  },
  msetnx(data, args) {
    const pairs = pairArgs('msetnx', args);
    if (pairs.some(([key]) => data.find(key) !== null)) return integer(0);
    for (const [key, text] of pairs) data.store(key, text, 'set');
    return integer(1);
  },
  append(data, [key = '', suffix = '']) {
    const old = data.get(key, 'string') ?? '';
    if (old.length + suffix.length > MAX_STRING_BYTES) failUnsimulated('strings of more than 256 MB');
    update(data, key, old + suffix, 'append');
    return integer(old.length + suffix.length);
  },
  strlen: (data, [key]) => integer(data.get(key!, 'string')?.length ?? 0),
  getrange,
  substr: getrange,
  setrange(data, [key = '', start, part = '']) {
    const offset = integerArg(start);
    if (offset < 0) fail('ERR offset is out of range');
    const old = data.get(key, 'string') ?? '';
    if (part === '') return integer(old.length);
    const text = padded(data, old, offset + part.length);
    update(data, key, text.slice(0, offset) + part + text.slice(offset + part.length), 'setrange');
    return integer(text.length);
  },
  incr: (data, [key]) => increment(data, key!, 1n),
  decr: (data, [key]) => increment(data, key!, -1n),
  incrby: (data, [key, amount]) => increment(data, key!, int64Arg(amount)),
  decrby(data, [key, text]) {
    const amount = int64Arg(text);
    return amount === INT64_MIN ? fail('ERR decrement would overflow') : increment(data, key!, -amount);
  },
  incrbyfloat(data, [key = '', amount = '']) {
    const old = longDoubleIn(data.get(key, 'string') ?? '0') ?? fail(NOT_FLOAT);
    const text = sumText(old, longDoubleIn(amount) ?? fail(NOT_FLOAT));
    update(data, key, text, 'incrbyfloat');
    data.replicateAs(['SET', key, text, 'KEEPTTL']);
    return bulk(text);
  },
};
