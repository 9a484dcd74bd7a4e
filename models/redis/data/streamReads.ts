/** XREAD and XREADGROUP. */
import type { Reply } from '../../commands.ts';
import { array, bulk, NULL_ARRAY, SYNTAX } from '../../replies.ts';
import type { StreamId } from '../../values.ts';
import { timeoutMsArg } from './arguments.ts';
import { blockOn } from './blocking.ts';
import {
  advance,
  groupAt,
  type OpenGroup,
  openGroup,
  pendingEntry,
  pendingOf,
  replicateClaim,
  replicateLastId,
  touchConsumer,
} from './consumerGroup.ts';
import type { Database, DataCommand, DataCommands } from './database.ts';
import { fail } from './errors.ts';
import { integerArg } from './numbers.ts';
import { entriesAfter, entriesReply, entryReply } from './stream.ts';
import { findById, idArg, idReply, idText, MAX_ID } from './streamIds.ts';

/** The most entries that a blocked client gets if it has not given a COUNT. */
const BLOCKED_COUNT = 1000;
/** What `>` stands for. */
const UNDELIVERED = MAX_ID;

interface StreamReadOptions {
  /** 0: all. */
  count: number;
  timeoutMs: number | null;
  reader: { readonly group: string; readonly consumer: string } | null;
  needsAck: boolean;
}

function parse(data: Database, args: readonly string[], isGroup: boolean) {
  const reading: StreamReadOptions = { count: 0, timeoutMs: null, reader: null, needsAck: true };
  const requireGroup = (option: string) =>
    isGroup || fail(`ERR The ${option} option is only supported by XREADGROUP. You called XREAD instead.`);
  let at = 0;
  for (; ; at++) {
    const [word, left] = [args[at]?.toLowerCase(), args.length - at - 1];
    if (word === 'streams' && left > 0) break;
    if (word === 'block' && left > 0) {
      if (data.state.isInScript)
        fail(`ERR ${data.commandName} command is not allowed with BLOCK option from scripts`);
      reading.timeoutMs = timeoutMsArg(args[++at]!);
    } else if (word === 'count' && left > 0) reading.count = Math.max(0, integerArg(args[++at]));
    else if (word === 'group' && left > 1 && requireGroup('GROUP')) {
      reading.reader = { group: args[++at]!, consumer: args[++at]! };
    } else if (word === 'noack' && requireGroup('NOACK')) reading.needsAck = false;
    else fail(SYNTAX);
  }
  const words = args.slice(at + 1);
  if (words.length % 2 === 1) {
    fail("ERR Unbalanced XREAD list of streams: for each stream key an ID or '$' must be specified.");
  }
  if (isGroup && reading.reader === null) fail('ERR Missing GROUP option for XREADGROUP');
  const keys = words.slice(0, words.length / 2);
  return {
    reading,
    keys,
    ids: keys.map((key, index) => positionArg(data, key, words[keys.length + index]!, reading)),
  };
}

/** The id after which to read. */
function positionArg(data: Database, key: string, text: string, { reader }: StreamReadOptions): StreamId {
  if (reader === null) {
    const lastId = data.get(key, 'stream')?.lastId ?? 0n;
    if (text === '>') {
      fail(
        'ERR The > ID can be specified only when calling XREADGROUP using the GROUP <group> <consumer> option.',
      );
    }
    return text === '$' ? lastId : idArg(text);
  }
  groupAt(data, key, reader.group, ' in XREADGROUP with GROUP option');
  if (text === '$') {
    fail(
      'ERR The $ ID is meaningless in the context of XREADGROUP: you want to read the history of this consumer by specifying a proper ID, or use the > ID to get new messages. The $ ID would just return an empty result set.',
    );
  }
  return text === '>' ? UNDELIVERED : idArg(text);
}

/** The consumer's pending entries. Redis does not replicate that they were delivered again. */
function readHistory(
  data: Database,
  { stream, group }: OpenGroup,
  consumer: string,
  after: StreamId,
  count: number,
) {
  const pending = pendingOf(group, consumer).filter(({ id }) => id > after);
  return array(
    pending.slice(0, count || pending.length).map((each) => {
      const entry = findById(stream.entries, each.id);
      if (entry === undefined) return array([idReply(each.id), NULL_ARRAY]);
      each.deliveredMs = data.nowMs;
      each.deliveries++;
      return entryReply(entry);
    }),
  );
}

/** Null if there is nothing new. */
function readStream(
  data: Database,
  key: string,
  after: StreamId,
  { reader, count, needsAck }: StreamReadOptions,
): Reply | null {
  const stream = data.get(key, 'stream');
  if (stream === null) return null;
  if (reader === null) {
    const entries = entriesAfter(stream, after, count);
    return entries.length === 0 ? null : entriesReply(entries);
  }
  const { consumer } = reader;
  const open = openGroup(data, key, reader.group);
  const entries = after === UNDELIVERED ? entriesAfter(stream, open.group.lastId, count) : null;
  if (entries?.length === 0) return null;
  if (touchConsumer(data, open, consumer) && !needsAck) {
    data.replicateAs(['XGROUP', 'CREATECONSUMER', key, open.name, consumer]);
  }
  if (entries === null) return readHistory(data, open, consumer, after, count);
  for (const { id } of entries) {
    advance(open, id);
    if (!needsAck) continue;
    const pending = pendingEntry(data, open.group, id, consumer);
    Object.assign(pending, { consumer, deliveredMs: data.nowMs, deliveries: 1 });
    replicateClaim(data, open, pending);
  }
  if (!needsAck) replicateLastId(data, open);
  return entriesReply(entries);
}

function read(isGroup: boolean): DataCommand {
  return (data, args) => {
    const { reading, keys, ids } = parse(data, args, isGroup);
    const items = keys.flatMap((key, index) => {
      const entries = readStream(data, key, ids[index]!, reading);
      return entries === null ? [] : [bulk(key), entries];
    });
    if (items.length > 0) return { kind: 'nestedMap', items, pairedInResp2: true };
    const { timeoutMs, reader, count, needsAck } = reading;
    if (timeoutMs === null) return NULL_ARRAY;
    const command = reader === null ? ['XREAD'] : ['XREADGROUP', 'GROUP', reader.group, reader.consumer];
    const options = [
      'COUNT',
      String(Math.min(count || BLOCKED_COUNT, Number.MAX_SAFE_INTEGER)),
      ...(needsAck ? [] : ['NOACK']),
    ];
    const retry = (key: string, index: number) => [
      ...command,
      ...options,
      'STREAMS',
      key,
      idText(ids[index]!),
    ];
    return blockOn(isGroup ? 'group' : 'stream', keys, timeoutMs, retry);
  };
}

export const STREAM_READ_COMMANDS: DataCommands = { xread: read(false), xreadgroup: read(true) };
