/** Commands that add, list and remove the entries of streams. */
import { OK } from '../../commands.ts';
import { array, bulk, integer, NULL_ARRAY, SYNTAX } from '../../replies.ts';
import type { Stream, StreamId } from '../../values.ts';
import { choiceArg } from './arguments.ts';
import type { Database, DataCommand, DataCommands } from './database.ts';
import { fail, failArity, NO_SUCH_KEY } from './errors.ts';
import { integerArg } from './numbers.ts';
import { appendEntry, deleteEntry, entriesReply, type Trimming, trim } from './stream.ts';
import { endArg, idArg, idOf, idReply, idText, indexFrom, MAX_ID, msOf, startArg } from './streamIds.ts';

function sizeArg(text: string, name: string): number {
  const size = integerArg(text);
  return size < 0 ? fail(`ERR The ${name} argument must be >= 0.`) : size;
}

/** The id of XADD. With `isLowest` it is the lowest that may be generated: `*` and `ms-*`. */
function newIdArg(data: Database, text: string): { id: StreamId; isLowest: boolean } {
  if (text === '*') return { id: idOf(BigInt(data.nowMs), 0n), isLowest: true };
  const isLowest = /^[^-]*-\*$/.test(text);
  return { id: idArg(isLowest ? `${text.slice(0, -1)}0` : text), isLowest };
}

/** The options of XADD and XTRIM. `args` begin with the key. */
function parseOptions(data: Database, args: readonly string[], isAdding: boolean) {
  let strategy: { threshold: number | StreamId; isApproximate: boolean; at: number } | null = null;
  let [limit, createsStream] = [null as number | null, true];
  let at = 1;
  for (; at < args.length; at++) {
    const [word, left] = [args[at]!.toLowerCase(), args.length - at - 1];
    if ((word === 'maxlen' || word === 'minid') && left > 0) {
      if (strategy !== null)
        fail('ERR syntax error, MAXLEN and MINID options at the same time are not compatible');
      const operator = left > 1 && ['~', '='].includes(args[at + 1]!) ? args[++at] : '=';
      const threshold = word === 'maxlen' ? sizeArg(args[++at]!, 'MAXLEN') : idArg(args[++at]!);
      strategy = { threshold, isApproximate: operator === '~', at };
    } else if (word === 'limit' && left > 0) limit = sizeArg(args[++at]!, 'LIMIT');
    else if (!isAdding) fail(SYNTAX);
    else if (word === 'nomkstream') createsStream = false;
    else break;
  }
  const newId = newIdArg(data, args[at] ?? '*');
  if (strategy === null && limit)
    fail('ERR syntax error, LIMIT cannot be used without specifying a trimming strategy');
  if (strategy === null && !isAdding) fail('ERR syntax error, XTRIM must be called with a trimming strategy');
  if (!strategy?.isApproximate && limit !== null && !data.isReplay) {
    fail('ERR syntax error, LIMIT cannot be used without the special ~ option');
  }
  const trimming = strategy && {
    ...strategy,
    limit: strategy.isApproximate ? (limit ?? defaultLimit(data)) : 0,
  };
  return { trimming, createsStream, newId, idAt: at };
}

function defaultLimit(data: Database): number {
  return Math.min(100 * data.setting('stream-node-max-entries') || 10_000, 1_000_000);
}

/** Rewrites approximate trimming as its exact result, because a replica's stream may have other nodes. */
function withExactTrimming(
  args: readonly string[],
  { entries }: Stream,
  trimming: Trimming & { at: number },
) {
  if (!trimming.isApproximate) return args;
  const threshold =
    typeof trimming.threshold === 'number' ? String(entries.length) : idText(entries[0]?.id ?? MAX_ID);
  return args.toSpliced(trimming.at - 1, 2, '=', threshold);
}

const xadd: DataCommand = (data, args) => {
  const key = args[0]!;
  const { trimming, createsStream, newId, idAt } = parseOptions(data, args, true);
  const fields = args.slice(idAt + 1);
  if (fields.length === 0 || fields.length % 2 === 1) failArity('xadd');
  if (newId.id === 0n && !newId.isLowest) fail('ERR The ID specified in XADD must be greater than 0-0');
  const existing = data.get(key, 'stream');
  if (existing === null && !createsStream) return bulk(null);
  const lastId = existing?.lastId ?? 0n;
  if (lastId === MAX_ID) fail('ERR The stream has exhausted the last possible ID, unable to add more items');
  const id = newId.isLowest && newId.id <= lastId ? lastId + 1n : newId.id;
  if (id <= lastId || (args[idAt] !== '*' && msOf(id) !== msOf(newId.id))) {
    fail('ERR The ID specified in XADD is equal or smaller than the target stream top item');
  }
  const stream = data.edit(key, 'stream');
  appendEntry(data, stream, { id, fields });
  data.changed(key, 'xadd');
  if (trimming !== null && trim(stream, trimming) > 0) data.notify(key, 'xtrim');
  const exact = trimming === null ? args : withExactTrimming(args, stream, trimming);
  data.replicateAs(['XADD', ...(newId.isLowest ? exact.with(idAt, idText(id)) : exact)]);
  return idReply(id);
};

const xtrim: DataCommand = (data, args) => {
  const [key, trimming] = [args[0]!, parseOptions(data, args, false).trimming!];
  if (data.get(key, 'stream') === null) return integer(0);
  const stream = data.edit(key, 'stream');
  const removed = trim(stream, trimming);
  if (removed > 0) {
    data.changed(key, 'xtrim');
    data.replicateAs(['XTRIM', ...withExactTrimming(args, stream, trimming)]);
  }
  return integer(removed);
};

function range(isReversed: boolean): DataCommand {
  return (data, [key, first = '', second = '', ...words]) => {
    const [start, end] = [startArg(isReversed ? second : first), endArg(isReversed ? first : second)];
    let count = Number.POSITIVE_INFINITY;
    for (let at = 0; at < words.length; at += 2) {
      choiceArg(words[at], ['count']);
      count = integerArg(words[at + 1] ?? fail(SYNTAX));
    }
    const entries = data.get(key!, 'stream')?.entries;
    if (entries === undefined) return array([]);
    if (count <= 0) return NULL_ARRAY;
    const [from, to] = [indexFrom(entries, start), indexFrom(entries, end + 1n)];
    if (isReversed) return entriesReply(entries.slice(Math.max(from, to - count), to).reverse());
    return entriesReply(entries.slice(from, Math.min(to, from + count)));
  };
}

const xsetid: DataCommand = (data, [key = '', text = '', ...words]) => {
  const id = idArg(text);
  let [entriesAdded, maxDeletedId] = [null as number | null, 0n];
  for (let at = 0; at < words.length; at += 2) {
    const [option, value] = [
      choiceArg(words[at], ['entriesadded', 'maxdeletedid']),
      words[at + 1] ?? fail(SYNTAX),
    ];
    if (option === 'entriesadded') entriesAdded = integerArg(value);
    else maxDeletedId = idArg(value);
    if ((entriesAdded ?? 0) < 0) fail('ERR entries_added must be positive');
    if (id < maxDeletedId)
      fail('ERR The ID specified in XSETID is smaller than the provided max_deleted_entry_id');
  }
  const { entries } = data.get(key, 'stream') ?? fail(NO_SUCH_KEY);
  if (id < (entries.at(-1)?.id ?? 0n))
    fail('ERR The ID specified in XSETID is smaller than the target stream top item');
  if (entriesAdded !== null && entriesAdded < entries.length) {
    fail('ERR The entries_added specified in XSETID is smaller than the target stream length');
  }
  const stream = data.edit(key, 'stream');
  stream.lastId = id;
  stream.entriesAdded = entriesAdded ?? stream.entriesAdded;
  stream.maxDeletedId = maxDeletedId || stream.maxDeletedId;
  data.groupChanged(key, 'xsetid');
  return OK;
};

export const STREAM_ENTRY_COMMANDS: DataCommands = {
  xadd,
  xtrim,
  xrange: range(false),
  xrevrange: range(true),
  xlen: (data, [key]) => integer(data.get(key!, 'stream')?.entries.length ?? 0),
  xdel(data, [key = '', ...words]) {
    if (data.get(key, 'stream') === null) return integer(0);
    const ids = words.map((word) => idArg(word));
    const stream = data.edit(key, 'stream');
    const deleted = ids.filter((id) => deleteEntry(stream, id)).length;
    if (deleted > 0) data.changed(key, 'xdel');
    return integer(deleted);
  },
  xsetid,
};
