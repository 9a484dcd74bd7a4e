/** Commands on the pending entries of consumer groups. */
import type { Reply } from '../../commands.ts';
import { array, bulk, integer, NULL_ARRAY, SYNTAX, texts } from '../../replies.ts';
import type { ConsumerGroup, PendingEntry, StreamEntry, StreamId } from '../../values.ts';
import { isOlderThan } from '../syntax/olderVersions.ts';
import { choiceArg } from './arguments.ts';
import {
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
import { INT64_MAX, integerArg, rangeArg } from './numbers.ts';
import { entryReply } from './stream.ts';
import { endArg, findById, idArg, idIn, idReply, indexFrom, removeById, startArg } from './streamIds.ts';

const idleMs = (data: Database, { deliveredMs }: PendingEntry) => Math.max(0, data.nowMs - deliveredMs);

function pendingSummary(group: ConsumerGroup): Reply {
  const { pending } = group;
  if (pending.length === 0) return array([integer(0), bulk(null), bulk(null), NULL_ARRAY]);
  const consumers = [...new Set(pending.map(({ consumer }) => consumer))].sort();
  const counts = consumers.map((consumer) => texts([consumer, String(pendingOf(group, consumer).length)]));
  return array([
    integer(pending.length),
    idReply(pending[0]!.id),
    idReply(pending.at(-1)!.id),
    array(counts),
  ]);
}

const xpending: DataCommand = (data, [key = '', name = '', ...words]) => {
  if (words.length === 0) return pendingSummary(groupAt(data, key, name));
  if (words.length < 3 || words.length > 6) fail(SYNTAX);
  const hasIdle = words[0]!.toLowerCase() === 'idle';
  const minIdleMs = hasIdle ? integerArg(words[1]) : 0;
  const [first = '', last = '', amount, consumer] = words.slice(hasIdle ? 2 : 0);
  const count = Math.max(0, integerArg(amount ?? fail(SYNTAX)));
  const [start, end] = [startArg(first), endArg(last)];
  const { pending } = groupAt(data, key, name);
  const found = pending
    .slice(indexFrom(pending, start), indexFrom(pending, end + 1n))
    .filter((entry) => (consumer ?? entry.consumer) === entry.consumer && idleMs(data, entry) >= minIdleMs)
    .slice(0, count);
  return array(
    found.map((entry) =>
      array([
        idReply(entry.id),
        bulk(entry.consumer),
        integer(idleMs(data, entry)),
        integer(entry.deliveries),
      ]),
    ),
  );
};

interface Claim {
  readonly consumer: string;
  deliveredMs: number;
  /** The new delivery count. If negative, the count is incremented instead, unless `idsOnly` is set. */
  deliveries: number;
  idsOnly: boolean;
}

function claimEntry(
  data: Database,
  open: OpenGroup,
  pending: PendingEntry,
  entry: StreamEntry,
  claim: Claim,
): Reply {
  touchConsumer(data, open, claim.consumer);
  pending.consumer = claim.consumer;
  pending.deliveredMs = claim.deliveredMs;
  if (claim.deliveries >= 0) pending.deliveries = claim.deliveries;
  else if (!claim.idsOnly) pending.deliveries++;
  replicateClaim(data, open, pending);
  return claim.idsOnly ? idReply(entry.id) : entryReply(entry);
}

/** A claim removes a pending entry whose stream entry was deleted. */
function dropPending(data: Database, open: OpenGroup, pending: PendingEntry): void {
  replicateClaim(data, open, pending);
  removeById(open.group.pending, pending.id);
}

function claimOptions(data: Database, consumer: string, words: readonly string[]) {
  const claim = {
    consumer,
    deliveredMs: data.nowMs,
    deliveries: -1,
    idsOnly: false,
    isForced: false,
    lastId: 0n,
  };
  for (let at = 0; at < words.length; at++) {
    const [word, hasValue] = [words[at]!.toUpperCase(), at + 1 < words.length];
    const number = () => integerArg(words[++at], `ERR Invalid ${word} option argument for XCLAIM`);
    if (word === 'FORCE') claim.isForced = true;
    else if (word === 'JUSTID') claim.idsOnly = true;
    else if (word === 'IDLE' && hasValue) claim.deliveredMs = data.nowMs - number();
    else if (word === 'TIME' && hasValue) claim.deliveredMs = number();
    else if (word === 'RETRYCOUNT' && hasValue)
      claim.deliveries = Math.min(number(), Number.MAX_SAFE_INTEGER);
    else if (word === 'LASTID' && hasValue) claim.lastId = idArg(words[++at]!);
    else fail(`ERR Unrecognized XCLAIM option '${words[at]}'`);
  }
  if (claim.deliveredMs < 0 || claim.deliveredMs > data.nowMs) claim.deliveredMs = data.nowMs;
  return claim;
}

const xclaim: DataCommand = (data, [key = '', name = '', consumer = '', minIdle, ...words]) => {
  const open = openGroup(data, key, name);
  const { stream, group } = open;
  const minIdleMs = integerArg(minIdle, 'ERR Invalid min-idle-time argument for XCLAIM');
  const ids: StreamId[] = [];
  for (let id = idIn(words[0]!); id !== null; id = idIn(words[ids.length] ?? '')) ids.push(id);
  const claim = claimOptions(data, consumer, words.slice(ids.length));
  let needsLastId = claim.lastId > group.lastId;
  if (needsLastId) group.lastId = claim.lastId;
  const claimed: Reply[] = [];
  for (const id of ids) {
    const [entry, pending] = [findById(stream.entries, id), findById(group.pending, id)];
    if (entry !== undefined) {
      if (pending === undefined ? !claim.isForced : idleMs(data, pending) < minIdleMs) continue;
      claimed.push(claimEntry(data, open, pendingEntry(data, group, id, consumer), entry, claim));
    } else if (pending === undefined) continue;
    else dropPending(data, open, pending);
    needsLastId = false;
  }
  if (needsLastId) replicateLastId(data, open);
  return array(claimed);
};

/** XAUTOCLAIM looks at this many pending entries for each one that it may claim. */
const ATTEMPTS_PER_CLAIM = 10;

const xautoclaim: DataCommand = (
  data,
  [key = '', name = '', consumer = '', minIdle, first = '', ...words],
) => {
  const minIdleMs = integerArg(minIdle, 'ERR Invalid min-idle-time argument for XAUTOCLAIM');
  const start = startArg(first);
  const claim: Claim = { consumer, deliveredMs: data.nowMs, deliveries: -1, idsOnly: false };
  let count = 100;
  for (let at = 0; at < words.length; at++) {
    if (choiceArg(words[at], ['count', 'justid']) === 'justid') claim.idsOnly = true;
    else count = rangeArg(words[++at] ?? fail(SYNTAX), 1n, INT64_MAX / 16n, 'ERR COUNT must be > 0');
  }
  const open = openGroup(data, key, name);
  const from = indexFrom(open.group.pending, start);
  const [claimed, deleted]: [Reply[], Reply[]] = [[], []];
  let next = start;
  for (const pending of open.group.pending.slice(from, from + count * ATTEMPTS_PER_CLAIM)) {
    if (claimed.length + deleted.length === count) break;
    next = pending.id + 1n;
    const entry = findById(open.stream.entries, pending.id);
    if (entry === undefined) {
      dropPending(data, open, pending);
      deleted.push(idReply(pending.id));
    } else if (idleMs(data, pending) >= minIdleMs)
      claimed.push(claimEntry(data, open, pending, entry, claim));
  }
  const cursor = open.group.pending[indexFrom(open.group.pending, next)]?.id ?? 0n;
  const withDeleted = isOlderThan(data.state.traits, '7.0') ? [] : [array(deleted)];
  return array([idReply(cursor), array(claimed), ...withDeleted]);
};

export const STREAM_CLAIM_COMMANDS: DataCommands = {
  xack(data, [key = '', name = '', ...words]) {
    if (!data.get(key, 'stream')?.groups.has(name)) return integer(0);
    const ids = words.map((word) => idArg(word));
    const { group } = openGroup(data, key, name);
    const acknowledged = ids.filter((id) => removeById(group.pending, id)).length;
    if (acknowledged > 0) data.groupChanged(key, null);
    return integer(acknowledged);
  },
  xpending,
  xclaim,
  xautoclaim,
};
