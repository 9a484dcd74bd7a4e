/** XINFO. */
import type { Reply } from '../../commands.ts';
import { array, bulk, integer } from '../../replies.ts';
import type { ConsumerGroup, PendingEntry, Stream, StreamEntry } from '../../values.ts';
import { isOlderThan } from '../syntax/olderVersions.ts';
import { failNoGroup, lagOf, pendingOf, UNKNOWN_COUNT } from './consumerGroup.ts';
import type { Database, DataCommands } from './database.ts';
import { fail, failSubcommand, NO_SUCH_KEY } from './errors.ts';
import { integerArg } from './numbers.ts';
import { entriesReply, entryReply, firstIdOf } from './stream.ts';
import { idReply } from './streamIds.ts';

const DEFAULT_FULL_COUNT = 10;

type StreamInfoFields = Readonly<Record<string, Reply>>;

const SINCE_7_0 = /^(max-deleted-entry-id|entries-added|recorded-first-entry-id|entries-read|lag)$/;

const mapReply = ({ state }: Database, fields: StreamInfoFields): Reply => ({
  kind: 'nestedMap',
  items: Object.entries(fields)
    .filter(([name]) => !(isOlderThan(state.traits, '7.0') && SINCE_7_0.test(name)))
    .flatMap(([name, value]) => [bulk(name), value]),
});

function byName<Item>(
  data: Database,
  items: ReadonlyMap<string, Item>,
  fieldsOf: (item: Item, name: string) => StreamInfoFields,
): Reply {
  const names = [...items.keys()].sort();
  return array(
    names.map((name) => mapReply(data, { name: bulk(name), ...fieldsOf(items.get(name)!, name) })),
  );
}

const streamAt = (data: Database, key: string) => data.get(key, 'stream') ?? fail(NO_SUCH_KEY);

/** The nodes of a compressed radix tree over keys of equal length, given as hexadecimal bytes. */
function radixNodes(keys: readonly string[], isInCompressedNode = false): number {
  if (!keys[0]) return 1;
  const branches = new Map<string, string[]>();
  for (const key of keys)
    branches.set(key.slice(0, 2), [...(branches.get(key.slice(0, 2)) ?? []), key.slice(2)]);
  const isSingle = branches.size === 1;
  const own = isSingle && isInCompressedNode ? 0 : 1;
  return [...branches.values()].reduce((nodes, branch) => nodes + radixNodes(branch, isSingle), own);
}

function streamFields(stream: Stream): StreamInfoFields {
  return {
    length: integer(stream.entries.length),
    'radix-tree-keys': integer(stream.nodes.length),
    'radix-tree-nodes': integer(
      radixNodes(stream.nodes.map(({ firstId }) => firstId.toString(16).padStart(32, '0'))),
    ),
    'last-generated-id': idReply(stream.lastId),
    'max-deleted-entry-id': idReply(stream.maxDeletedId),
    'entries-added': integer(stream.entriesAdded),
    'recorded-first-entry-id': idReply(firstIdOf(stream)),
  };
}

function progressFields(stream: Stream, group: ConsumerGroup): StreamInfoFields {
  const lag = lagOf(stream, group);
  return {
    'last-delivered-id': idReply(group.lastId),
    'entries-read': group.entriesRead === UNKNOWN_COUNT ? bulk(null) : integer(group.entriesRead),
    lag: lag === null ? bulk(null) : integer(lag),
  };
}

/** @param count the most items of each list */
function fullFields(data: Database, stream: Stream, count: number): StreamInfoFields {
  const pendingFields = (pending: readonly PendingEntry[], withConsumer: boolean): StreamInfoFields => ({
    'pel-count': integer(pending.length),
    pending: array(
      pending
        .slice(0, count)
        .map(({ id, consumer, deliveredMs, deliveries }) =>
          array([
            idReply(id),
            ...(withConsumer ? [bulk(consumer)] : []),
            integer(deliveredMs),
            integer(deliveries),
          ]),
        ),
    ),
  });
  return {
    entries: entriesReply(stream.entries.slice(0, count)),
    groups: byName(data, stream.groups, (group) => ({
      ...progressFields(stream, group),
      ...pendingFields(group.pending, true),
      consumers: byName(data, group.consumers, (seenMs, consumer) => ({
        'seen-time': integer(seenMs),
        ...pendingFields(pendingOf(group, consumer), false),
      })),
    })),
  };
}

const optionalEntry = (entry: StreamEntry | undefined) =>
  entry === undefined ? bulk(null) : entryReply(entry);

export const STREAM_INFO_COMMANDS: DataCommands = {
  'xinfo|stream'(data, [subcommand, key, ...words]) {
    const stream = streamAt(data, key!);
    if (words.length === 0) {
      return mapReply(data, {
        ...streamFields(stream),
        groups: integer(stream.groups.size),
        'first-entry': optionalEntry(stream.entries[0]),
        'last-entry': optionalEntry(stream.entries.at(-1)),
      });
    }
    const [full = '', option = 'count', amount = '-1'] = words;
    if (![1, 3].includes(words.length) || full.toLowerCase() !== 'full' || option.toLowerCase() !== 'count') {
      failSubcommand('XINFO', subcommand!);
    }
    const count = integerArg(amount);
    const limit = count < 0 ? DEFAULT_FULL_COUNT : count || Number.POSITIVE_INFINITY;
    return mapReply(data, { ...streamFields(stream), ...fullFields(data, stream, limit) });
  },
  'xinfo|groups'(data, [, key]) {
    const stream = streamAt(data, key!);
    return byName(data, stream.groups, (group) => ({
      consumers: integer(group.consumers.size),
      pending: integer(group.pending.length),
      ...progressFields(stream, group),
    }));
  },
  'xinfo|consumers'(data, [, key = '', name = '']) {
    const group = streamAt(data, key).groups.get(name) ?? failNoGroup(key, name);
    return byName(data, group.consumers, (seenMs, consumer) => ({
      pending: integer(pendingOf(group, consumer).length),
      idle: integer(Math.max(0, data.nowMs - seenMs)),
    }));
  },
};
