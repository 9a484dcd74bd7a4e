/** Commands on keys of any type, and on whole databases. */
import { OK } from '../../commands.ts';
import { pairsOf } from '../../pairs.ts';
import { bulk, integer, SYNTAX, texts } from '../../replies.ts';
import type { Value } from '../../values.ts';
import { memoryOfKey, populatedKey } from '../keyspace.ts';
import { choiceArg, sample, timeoutMsArg } from './arguments.ts';
import type { Database, DataCommand, DataCommands } from './database.ts';
import { encodingOf } from './encoding.ts';
import { fail, failUnsimulated, NO_SUCH_KEY } from './errors.ts';
import { int32Arg, integerArg } from './numbers.ts';
import { matches } from './scan.ts';
import { copyOf, typeOf } from './valueTypes.ts';

const SAME_OBJECT = 'ERR source and destination objects are the same';

const del: DataCommand = (data, keys) => integer(keys.filter((key) => data.delete(key)).length);
const exists: DataCommand = (data, keys) => integer(keys.filter((key) => data.find(key) !== null).length);

function liveKeys(data: Database): Set<string> {
  const populated = Array.from({ length: data.populatedKeys }, (_, index) => populatedKey(index));
  return new Set([...data.storedKeys().filter((key) => data.peek(key) !== null), ...populated]);
}

interface KeyEntry {
  readonly key: string;
  readonly value: Value;
  readonly expiryMs: bigint | null;
}

/** A key with its expiry and a copy of its value, because a snapshot may share the original. */
function entryOf(data: Database, key: string): KeyEntry | null {
  const value = data.find(key);
  return value === null ? null : { key, value: copyOf(value), expiryMs: data.expiryMs(key) };
}

function putEntry(data: Database, key: string, { value, expiryMs }: KeyEntry, event: string | null): void {
  data.delete(key, null);
  data.put(key, value);
  data.expire(key, expiryMs);
  data.changed(key, event);
}

function rename(onlyIfMissing: boolean): DataCommand {
  return (data, [from = '', to = '']) => {
    const entry = entryOf(data, from) ?? fail(NO_SUCH_KEY);
    if (onlyIfMissing && data.find(to) !== null) return integer(0);
    if (from !== to) {
      putEntry(data, to, entry, null);
      data.delete(from, 'rename_from');
      data.notify(to, 'rename_to');
    }
    return onlyIfMissing ? integer(1) : OK;
  };
}

const copy: DataCommand = (data, [from = '', to = '', ...words]) => {
  let [target, replaces] = [data, false];
  for (let at = 0; at < words.length; at++) {
    if (choiceArg(words[at], ['replace', 'db']) === 'replace') replaces = true;
    else target = data.other(int32Arg(words[++at] ?? fail(SYNTAX)));
  }
  if (target.index === data.index && from === to) fail(SAME_OBJECT);
  const entry = entryOf(data, from);
  if (entry === null || (target.find(to) !== null && !replaces)) return integer(0);
  putEntry(target, to, entry, 'copy_to');
  return integer(1);
};

const move: DataCommand = (data, [key = '', index]) => {
  const target = data.other(int32Arg(index));
  if (target.index === data.index) fail(SAME_OBJECT);
  const entry = entryOf(data, key);
  if (entry === null || target.find(key) !== null) return integer(0);
  putEntry(target, key, entry, null);
  data.delete(key, 'move_from');
  target.notify(key, 'move_to');
  return integer(1);
};

function flush(data: Database): void {
  for (const key of data.storedKeys()) data.delete(key, null);
  if (data.index === 0) data.state.keyspace.populatedKeys = 0;
}

const swapdb: DataCommand = (data, args) => {
  const indexes = [
    int32Arg(args[0], 'ERR invalid first DB index'),
    int32Arg(args[1], 'ERR invalid second DB index'),
  ];
  const databases = indexes.map((index) => data.other(index));
  if (indexes[0] !== indexes[1]) {
    const contents = databases.map((each) => [...liveKeys(each)].map((key) => entryOf(each, key)!));
    databases.forEach(flush);
    databases.forEach((each, at) => {
      for (const entry of contents[1 - at]!) putEntry(each, entry.key, entry, null);
    });
  }
  data.replicateAs(['SWAPDB', ...args]);
  return OK;
};

export const KEY_COMMANDS: DataCommands = {
  del,
  unlink: del,
  exists,
  touch: exists,
  type(data, [key]) {
    const value = data.find(key!);
    return { kind: 'status', text: value === null ? 'none' : typeOf(value) };
  },
  keys: (data, [pattern]) => texts([...liveKeys(data)].filter((key) => matches(pattern!, key))),
  randomkey: (data) => bulk(sample(data, liveKeys(data), 1)[0] ?? null),
  dbsize: (data) => integer(data.storedKeys().length + data.populatedKeys),
  rename: rename(false),
  renamenx: rename(true),
  copy,
  move,
  swapdb,
  // Only the forms that `parseRequest` does not accept get here.
  wait(_data, [replicas, timeout]) {
    integerArg(replicas);
    timeoutMsArg(timeout!);
    return failUnsimulated('WAIT with a number of 19 digits');
  },
  flushdb(data, args) {
    if (args.length > 1) fail(SYNTAX);
    choiceArg(args[0] ?? 'sync', ['sync', 'async']);
    flush(data);
    data.replicateAs(['FLUSHDB', ...args]);
    return OK;
  },
  'object|encoding'(data, [, key]) {
    const value = data.find(key!);
    return bulk(value === null ? null : encodingOf(data, value));
  },
  'memory|usage'(data, [, key = '', ...options]) {
    for (const [option, samples] of pairsOf(options)) {
      if (option.toLowerCase() !== 'samples' || integerArg(samples) < 0) fail(SYNTAX);
    }
    if (options.length % 2 === 1) fail(SYNTAX);
    const value = data.peek(key);
    return value === null ? bulk(null) : integer(memoryOfKey(key, value));
  },
};
