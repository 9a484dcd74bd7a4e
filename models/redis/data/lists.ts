/** Commands on lists. A blocking pop reaches the replicas as the plain one (R-BLOCK-1). */
import { OK, type Reply } from '../../commands.ts';
import { array, bulk, integer, NULL_ARRAY, SYNTAX, texts } from '../../replies.ts';
import { choiceArg, multiPopArgs, timeoutSecondsArg } from './arguments.ts';
import { blockOn } from './blocking.ts';
import type { Database, DataCommand, DataCommands } from './database.ts';
import { fail, failArity, NO_SUCH_KEY } from './errors.ts';
import { indexRange, integerArg, nonNegativeArg } from './numbers.ts';

const ENDS = ['left', 'right'] as const;
type ListEnd = (typeof ENDS)[number];

const listAt = (data: Database, key: string): readonly string[] => data.get(key, 'list') ?? [];

/** Returns the new length. */
function pushItems(data: Database, key: string, end: ListEnd, items: readonly string[]): number {
  const list = data.edit(key, 'list');
  for (const item of items) {
    if (end === 'left') list.unshift(item);
    else list.push(item);
  }
  data.changed(key, `${end[0]}push`);
  return list.length;
}

/** Pops up to `count` items from a list, which must exist. */
function popItems(data: Database, key: string, end: ListEnd, count: number): string[] {
  const list = data.edit(key, 'list');
  const items = Array.from({ length: Math.min(count, list.length) }, () =>
    end === 'left' ? list.shift()! : list.pop()!,
  );
  if (count > 0) data.changed(key, `${end[0]}pop`);
  return items;
}

const popCommand = (end: ListEnd) => (end === 'left' ? 'LPOP' : 'RPOP');

function push(end: ListEnd, onlyIfExists: boolean): DataCommand {
  return (data, [key = '', ...items]) =>
    integer(onlyIfExists && data.get(key, 'list') === null ? 0 : pushItems(data, key, end, items));
}

function pop(end: ListEnd): DataCommand {
  return (data, [key = '', amount, ...rest]) => {
    if (rest.length > 0) failArity(`${end[0]}pop`);
    const count = amount === undefined ? null : nonNegativeArg(amount);
    if (data.get(key, 'list') === null) return count === null ? bulk(null) : NULL_ARRAY;
    const items = popItems(data, key, end, count ?? 1);
    return count === null ? bulk(items[0]!) : texts(items);
  };
}

function blockingPop(end: ListEnd): DataCommand {
  return (data, args) => {
    const [keys, timeoutMs] = [args.slice(0, -1), timeoutSecondsArg(args.at(-1)!)];
    const key = keys.find((each) => data.get(each, 'list') !== null);
    if (key === undefined)
      return blockOn('list', keys, timeoutMs, (each) => [`B${popCommand(end)}`, each, '0']);
    data.replicateAs([popCommand(end), key]);
    return texts([key, ...popItems(data, key, end, 1)]);
  };
}

/** Null if all lists are empty. */
function popFromFirst(data: Database, keys: readonly string[], end: ListEnd, count: number): Reply | null {
  const key = keys.find((each) => data.get(each, 'list') !== null);
  if (key === undefined) return null;
  const items = popItems(data, key, end, count);
  data.replicateAs([popCommand(end), key, String(items.length)]);
  return array([bulk(key), texts(items)]);
}

function move(data: Database, source: string, target: string, from: ListEnd, to: ListEnd): Reply {
  const item = listAt(data, source).at(from === 'left' ? 0 : -1);
  if (item === undefined) return bulk(null);
  data.get(target, 'list');
  const list = data.edit(source, 'list');
  if (from === 'left') list.shift();
  else list.pop();
  // Push before `changed` on the source, which would delete a rotated list of one item, and lose its expiry.
  pushItems(data, target, to, [item]);
  data.changed(source, `${from[0]}pop`);
  return bulk(item);
}

/** @param words the non-blocking form of the command, such as LMOVE for BLMOVE, without the timeout */
function blockingMove(data: Database, words: readonly string[], from: ListEnd, to: ListEnd, timeout: string) {
  const [name, source = '', target = '', ...ends] = words;
  const timeoutMs = timeoutSecondsArg(timeout);
  if (data.get(source, 'list') === null) {
    const retry = [`B${name}`, source, target, ...ends, '0'];
    return { ...blockOn('list', [source], timeoutMs, () => retry), otherwise: bulk(null) };
  }
  const reply = move(data, source, target, from, to);
  data.replicateAs(words);
  return reply;
}

const lpos: DataCommand = (data, [key, item, ...words]) => {
  let [rank, count, maxLength] = [1, null as number | null, 0];
  for (let at = 0; at < words.length; at += 2) {
    const [option, value] = [
      choiceArg(words[at], ['rank', 'count', 'maxlen']),
      words[at + 1] ?? fail(SYNTAX),
    ];
    if (option === 'count') count = nonNegativeArg(value, "ERR COUNT can't be negative");
    else if (option === 'maxlen') maxLength = nonNegativeArg(value, "ERR MAXLEN can't be negative");
    else rank = integerArg(value);
    if (rank === 0) {
      fail(
        "ERR RANK can't be zero: use 1 to start from the first match, 2 from the second ... or use negative to start from the end of the list",
      );
    }
  }
  const list = listAt(data, key!);
  const found: Reply[] = [];
  const wanted = count === 0 ? list.length : (count ?? 1);
  const steps = Math.min(list.length, maxLength || list.length);
  for (let step = 0, matches = 0; step < steps && found.length < wanted; step++) {
    const index = rank > 0 ? step : list.length - 1 - step;
    if (list[index] === item && ++matches >= Math.abs(rank)) found.push(integer(index));
  }
  return count === null ? (found[0] ?? bulk(null)) : array(found);
};

const lrem: DataCommand = (data, [key = '', amount, item = '']) => {
  const count = integerArg(amount);
  if (!listAt(data, key).includes(item)) return integer(0);
  const list = data.edit(key, 'list');
  const limit = Math.abs(count) || list.length;
  if (count < 0) list.reverse();
  let [removed, kept] = [0, 0];
  for (const each of list) {
    if (removed < limit && each === item) removed++;
    else list[kept++] = each;
  }
  list.length = kept;
  if (count < 0) list.reverse();
  data.changed(key, 'lrem');
  return integer(removed);
};

export const LIST_COMMANDS: DataCommands = {
  lpush: push('left', false),
  rpush: push('right', false),
  lpushx: push('left', true),
  rpushx: push('right', true),
  lpop: pop('left'),
  rpop: pop('right'),
  blpop: blockingPop('left'),
  brpop: blockingPop('right'),
  lmpop(data, args) {
    const { keys, end, count } = multiPopArgs(args, ENDS);
    return popFromFirst(data, keys, end, count) ?? NULL_ARRAY;
  },
  blmpop(data, [timeout, ...args]) {
    const { keys, end, count } = multiPopArgs(args, ENDS);
    const timeoutMs = timeoutSecondsArg(timeout!);
    const retry = (key: string) => ['LMPOP', '1', key, ...args.slice(keys.length + 1)];
    return popFromFirst(data, keys, end, count) ?? blockOn('list', keys, timeoutMs, retry);
  },
  lmove: (data, [source, target, from, to]) =>
    move(data, source!, target!, choiceArg(from, ENDS), choiceArg(to, ENDS)),
  rpoplpush: (data, [source, target]) => move(data, source!, target!, 'right', 'left'),
  blmove: (data, args) =>
    blockingMove(
      data,
      ['LMOVE', ...args.slice(0, 4)],
      choiceArg(args[2], ENDS),
      choiceArg(args[3], ENDS),
      args[4]!,
    ),
  brpoplpush: (data, args) =>
    blockingMove(data, ['RPOPLPUSH', ...args.slice(0, 2)], 'right', 'left', args[2]!),
  llen: (data, [key]) => integer(listAt(data, key!).length),
  lrange(data, [key, start, end]) {
    const [first, last] = [integerArg(start), integerArg(end)];
    const list = listAt(data, key!);
    return texts(list.slice(...indexRange(first, last, list.length)));
  },
  lindex: (data, [key, index]) => bulk(data.get(key!, 'list')?.at(integerArg(index)) ?? null),
  lpos,
  lset(data, [key = '', text, item = '']) {
    const { length } = data.get(key, 'list') ?? fail(NO_SUCH_KEY);
    const index = integerArg(text);
    if (index >= length || index < -length) fail('ERR index out of range');
    data.edit(key, 'list')[index < 0 ? length + index : index] = item;
    data.changed(key, 'lset');
    return OK;
  },
  linsert(data, [key = '', where, pivot = '', item = '']) {
    const isAfter = choiceArg(where, ['before', 'after']) === 'after';
    const index = data.get(key, 'list')?.indexOf(pivot);
    if (index === undefined || index < 0) return integer(index ?? 0);
    const list = data.edit(key, 'list');
    list.splice(isAfter ? index + 1 : index, 0, item);
    data.changed(key, 'linsert');
    return integer(list.length);
  },
  lrem,
  ltrim(data, [key = '', start, end]) {
    const [first, last] = [integerArg(start), integerArg(end)];
    if (data.get(key, 'list') === null) return OK;
    const list = data.edit(key, 'list');
    const [from, to] = indexRange(first, last, list.length);
    if (to - from === list.length) {
      data.signal(key, 'ltrim');
      return OK;
    }
    list.length = to;
    list.splice(0, from);
    data.changed(key, 'ltrim');
    return OK;
  },
};
