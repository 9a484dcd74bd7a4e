/** Commands on the expiry of hash fields, as Redis 8 has them. */
import type { Reply } from '../../commands.ts';
import { pairsOf } from '../../pairs.ts';
import { array, bulk, integer } from '../../replies.ts';
import { hasSince } from '../syntax/newerCommands.ts';
import type { Database, DataCommand, DataCommands } from './database.ts';
import { fail } from './errors.ts';
import { EXPIRY_CONDITIONS, failExpireTime } from './expiry.ts';
import { deleteField } from './fieldExpiry.ts';
import { int64Arg, integerIn } from './numbers.ts';

/** The codes in the reply for each field. */
const NO_FIELD = -2;
const NO_EXPIRY = -1;
const CONDITION_FAILED = 0;
const CHANGED = 1;
const DELETED = 2;

const MAX_EXPIRY_MS = 2n ** 46n - 1n;
const OPTIONS_AFTER_FIELDS = { redis: '8.4', valkey: '' };

interface TimeUnit {
  readonly unitMs: number;
  readonly isRelative: boolean;
}

const TIME_OPTIONS: ReadonlyMap<string, TimeUnit> = new Map([
  ['ex', { unitMs: 1000, isRelative: true }],
  ['px', { unitMs: 1, isRelative: true }],
  ['exat', { unitMs: 1000, isRelative: false }],
  ['pxat', { unitMs: 1, isRelative: false }],
]);

function expiryArg(data: Database, text: string | undefined, { unitMs, isRelative }: TimeUnit): number {
  const amount = int64Arg(text);
  if (amount < 0n) fail('ERR invalid expire time, must be >= 0');
  const atMs = amount * BigInt(unitMs) + BigInt(isRelative ? data.nowMs : 0);
  return atMs > MAX_EXPIRY_MS ? failExpireTime(data.commandName.toLowerCase()) : Number(atMs);
}

/** Splits `[option…] FIELDS count item…`, where each field has `width` items. */
function fieldArgs(data: Database, words: readonly string[], width = 1) {
  const at = words.findIndex((word) => word.toLowerCase() === 'fields');
  if (at < 0) fail('ERR Mandatory argument FIELDS is missing or not at the right position');
  const count = integerIn(words[at + 1]) ?? 0;
  if (count < 1) fail('ERR Number of fields must be a positive integer');
  const end = at + 2 + count * width;
  if (end > words.length || (end < words.length && !hasSince(data.state.traits, OPTIONS_AFTER_FIELDS)))
    fail('ERR The `numfields` parameter must match the number of arguments');
  return { options: [...words.slice(0, at), ...words.slice(end)], items: words.slice(at + 2, end) };
}

const failOption = (word: string): never => fail(`ERR unknown argument: ${word}`);

function onlyFields(data: Database, words: readonly string[]): string[] {
  const { options, items } = fieldArgs(data, words);
  return options.length === 0 ? items : failOption(options[0]!);
}

/** The options of HGETEX and HSETEX: at most one of a time and `keyword`, and at most one of `conditions`. */
function expiryOptions(
  data: Database,
  words: readonly string[],
  keyword: string,
  conditions: readonly string[],
) {
  let expiry: number | 'keyword' | null = null;
  let condition: string | null = null;
  for (let at = 0; at < words.length; at++) {
    const word = words[at]!.toLowerCase();
    const unit = TIME_OPTIONS.get(word);
    if (conditions.includes(word)) {
      if (condition !== null) fail('ERR Only one of FXX or FNX arguments can be specified');
      condition = word;
    } else if (unit !== undefined || word === keyword) {
      if (expiry !== null)
        fail(`ERR Only one of EX, PX, EXAT, PXAT or ${keyword.toUpperCase()} arguments can be specified`);
      expiry =
        unit === undefined
          ? 'keyword'
          : expiryArg(data, words[++at] ?? fail('ERR missing expire time'), unit);
    } else failOption(words[at]!);
  }
  return { expiry, condition };
}

const fieldWords = (fields: readonly string[]) => ['FIELDS', String(fields.length), ...fields];

/** Gives an existing field an expiry, or deletes it if that is past. A replica waits for the HDEL of its master. */
function expireField(
  data: Database,
  key: string,
  field: string,
  atMs: number,
): typeof CHANGED | typeof DELETED {
  if (!data.isPast(BigInt(atMs))) {
    data.expireField(key, field, atMs);
    return CHANGED;
  }
  deleteField(data.edit(key, 'hash'), field);
  data.replicateAs(['HDEL', key, field]);
  return DELETED;
}

/** Replicas get an absolute time, so that their delay does not extend it. */
function replicateExpiry(
  data: Database,
  key: string,
  fields: readonly string[],
  atMs: number,
  options: readonly string[] = [],
): void {
  data.replicateAs(['HPEXPIREAT', key, String(atMs), ...options, ...fieldWords(fields)]);
}

/** Returns the result for each field. The caller replicates those that have changed. */
function expireFields(
  data: Database,
  key: string,
  fields: readonly string[],
  atMs: number,
  options: readonly string[] = [],
): number[] {
  const [condition, ...others] = options.map(
    (word) => EXPIRY_CONDITIONS.get(word.toLowerCase()) ?? failOption(word),
  );
  if (others.length > 0) fail('ERR Multiple condition flags specified');
  const results = fields.map((field) => {
    const hash = data.get(key, 'hash');
    if (!hash?.fields.has(field)) return NO_FIELD;
    const presentMs = hash.expires?.get(field);
    if (condition?.(presentMs === undefined ? null : BigInt(presentMs), BigInt(atMs)) === false)
      return CONDITION_FAILED;
    return expireField(data, key, field, atMs);
  });
  if (results.includes(CHANGED)) data.changed(key, 'hexpire');
  else if (results.includes(DELETED)) data.changed(key, 'hdel');
  return results;
}

function persistFields(data: Database, key: string, fields: readonly string[]): number[] {
  const results = fields.map((field) => {
    if (!data.get(key, 'hash')?.fields.has(field)) return NO_FIELD;
    return data.edit(key, 'hash').expires?.delete(field) ? CHANGED : NO_EXPIRY;
  });
  if (results.includes(CHANGED)) {
    data.replicateAs(['HPERSIST', key, ...fieldWords(fields)]);
    data.changed(key, 'hpersist');
  }
  return results;
}

const integers = (values: readonly number[]): Reply => array(values.map(integer));

function hexpire(unit: TimeUnit): DataCommand {
  return (data, [key = '', time, ...words]) => {
    data.get(key, 'hash');
    const atMs = expiryArg(data, time, unit);
    const { options, items } = fieldArgs(data, words);
    const results = expireFields(data, key, items, atMs, options);
    const changed = items.filter((_, at) => results[at] === CHANGED);
    if (changed.length > 0) replicateExpiry(data, key, changed, atMs, options);
    return integers(results);
  };
}

/** HTTL and its variants. Unlike TTL, they round up. */
function httl({ unitMs, isRelative }: TimeUnit): DataCommand {
  return (data, [key = '', ...words]) => {
    const hash = data.get(key, 'hash');
    return integers(
      onlyFields(data, words).map((field) => {
        const atMs = hash?.expires?.get(field);
        if (atMs === undefined) return hash?.fields.has(field) ? NO_EXPIRY : NO_FIELD;
        return atMs <= data.nowMs ? NO_FIELD : Math.ceil((atMs - (isRelative ? data.nowMs : 0)) / unitMs);
      }),
    );
  };
}

const hgetex: DataCommand = (data, [key = '', ...words]) => {
  const hash = data.get(key, 'hash');
  const { options, items: fields } = fieldArgs(data, words);
  const { expiry } = expiryOptions(data, options, 'persist', []);
  // A field that is named twice is gone the second time, if its expiry is past.
  const deletes = typeof expiry === 'number' && data.isPast(BigInt(expiry));
  const values = fields.map((field, at) =>
    bulk(deletes && fields.indexOf(field) < at ? null : (hash?.fields.get(field) ?? null)),
  );
  if (expiry === 'keyword') persistFields(data, key, fields);
  else if (expiry !== null && expireFields(data, key, fields, expiry).includes(CHANGED))
    replicateExpiry(data, key, fields, expiry);
  return array(values);
};

const hsetex: DataCommand = (data, [key = '', ...words]) => {
  const { options, items } = fieldArgs(data, words, 2);
  const { expiry, condition } = expiryOptions(data, options, 'keepttl', ['fnx', 'fxx']);
  const pairs = pairsOf(items);
  const present = data.get(key, 'hash')?.fields;
  if (condition !== null && pairs.some(([field]) => (present?.has(field) ?? false) !== (condition === 'fxx')))
    return integer(0);
  const hash = data.edit(key, 'hash');
  for (const [field, text] of pairs) {
    hash.fields.set(field, text);
    if (expiry === null) hash.expires?.delete(field);
    else if (expiry !== 'keyword') expireField(data, key, field, expiry);
  }
  if (typeof expiry !== 'number') data.changed(key, 'hset');
  else {
    const isPast = data.isPast(BigInt(expiry));
    const conditions = condition === null ? [] : [condition];
    if (!isPast)
      data.replicateAs([
        'HSETEX',
        key,
        ...conditions,
        'PXAT',
        String(expiry),
        'FIELDS',
        String(pairs.length),
        ...items,
      ]);
    data.notify(key, 'hset');
    data.changed(key, isPast ? 'hdel' : 'hexpire');
  }
  return integer(1);
};

const hgetdel: DataCommand = (data, [key = '', ...words]) => {
  const hash = data.get(key, 'hash') && data.edit(key, 'hash');
  const fields = onlyFields(data, words);
  const values = fields.map((field) => {
    const text = hash?.fields.get(field) ?? null;
    if (hash !== null) deleteField(hash, field);
    return text;
  });
  if (values.some((text) => text !== null)) {
    data.replicateAs(['HDEL', key, ...fields]);
    data.changed(key, 'hdel');
  }
  return array(values.map(bulk));
};

const unit = (option: string) => TIME_OPTIONS.get(option)!;

export const FIELD_EXPIRY_COMMANDS: DataCommands = {
  hexpire: hexpire(unit('ex')),
  hpexpire: hexpire(unit('px')),
  hexpireat: hexpire(unit('exat')),
  hpexpireat: hexpire(unit('pxat')),
  httl: httl(unit('ex')),
  hpttl: httl(unit('px')),
  hexpiretime: httl(unit('exat')),
  hpexpiretime: httl(unit('pxat')),
  hpersist(data, [key = '', ...words]) {
    data.get(key, 'hash');
    return integers(persistFields(data, key, onlyFields(data, words)));
  },
  hgetex,
  hsetex,
  hgetdel,
};
