/** Commands that add, find and pop single members of sorted sets. */
import type { Reply } from '../../commands.ts';
import { pairsOf } from '../../pairs.ts';
import { array, bulk, integer, NULL_ARRAY, SYNTAX } from '../../replies.ts';
import { multiPopArgs, sample, sampleArgs, timeoutSecondsArg } from './arguments.ts';
import { blockOn } from './blocking.ts';
import type { Database, DataCommand, DataCommands } from './database.ts';
import { fail } from './errors.ts';
import { doubleArg, nonNegativeArg } from './numbers.ts';
import {
  memberAndScore,
  membersReply,
  rankOf,
  removeMember,
  removeSlice,
  type ScoredMember,
  scoreReply,
  setScore,
  sortedSetAt,
} from './sortedSet.ts';

const ADD_OPTIONS = ['nx', 'xx', 'ch', 'incr', 'gt', 'lt'];

function addArgs(args: readonly string[]) {
  let start = 0;
  while (ADD_OPTIONS.includes(args[start]?.toLowerCase() ?? '')) start++;
  const options = new Set(args.slice(0, start).map((word) => word.toLowerCase()));
  const words = args.slice(start);
  if (words.length === 0 || words.length % 2 === 1) fail(SYNTAX);
  if (options.has('nx') && options.has('xx'))
    fail('ERR XX and NX options at the same time are not compatible');
  if (['nx', 'gt', 'lt'].filter((option) => options.has(option)).length > 1) {
    fail('ERR GT, LT, and/or NX options at the same time are not compatible');
  }
  if (options.has('incr') && words.length > 2)
    fail('ERR INCR option supports a single increment-element pair');
  return {
    options,
    entries: pairsOf(words).map(([score, member]): ScoredMember => [member, doubleArg(score)]),
  };
}

/** The score that ZADD gives a member. Undefined if the options forbid the change. */
function newScore(options: ReadonlySet<string>, old: number | undefined, given: number): number | undefined {
  if (old === undefined) return options.has('xx') ? undefined : given;
  if (options.has('nx')) return undefined;
  const score = options.has('incr') ? old + given : given;
  if (Number.isNaN(score)) fail('ERR resulting score is not a number (NaN)');
  return (options.has('gt') && score <= old) || (options.has('lt') && score >= old) ? undefined : score;
}

const zadd: DataCommand = (data, [key = '', ...args]) => {
  const { options, entries } = addArgs(args);
  const isIncrement = options.has('incr');
  if (data.get(key, 'zset') === null && options.has('xx')) return isIncrement ? bulk(null) : integer(0);
  const set = data.edit(key, 'zset');
  const sizeBefore = set.scores.size;
  let changes = 0;
  let score: number | undefined;
  for (const [member, given] of entries) {
    const old = set.scores.get(member);
    score = newScore(options, old, given);
    if (score === undefined || score === old) continue;
    setScore(set, member, score);
    changes++;
  }
  if (changes > 0) data.changed(key, isIncrement ? 'zincr' : 'zadd');
  if (isIncrement) return scoreReply(data, score);
  return integer(options.has('ch') ? changes : set.scores.size - sizeBefore);
};

function rank(isReversed: boolean): DataCommand {
  return (data, [key, member = '']) => {
    const set = sortedSetAt(data, key!);
    const score = set.scores.get(member);
    if (score === undefined) return bulk(null);
    const index = rankOf(set, member, score);
    return integer(isReversed ? set.members.length - 1 - index : index);
  };
}

const ENDS = ['min', 'max'] as const;
type SortedSetEnd = (typeof ENDS)[number];

const popCommand = (end: SortedSetEnd) => `ZPOP${end.toUpperCase()}`;

function popMembers(data: Database, key: string, end: SortedSetEnd, count: number): ScoredMember[] {
  if (data.get(key, 'zset') === null || count === 0) return [];
  const set = data.edit(key, 'zset');
  const { length } = set.members;
  const popped =
    end === 'min'
      ? removeSlice(set, 0, count)
      : removeSlice(set, Math.max(0, length - count), length).reverse();
  data.changed(key, `zpop${end}`);
  return popped;
}

function pop(end: SortedSetEnd): DataCommand {
  return (data, [key = '', amount, ...rest]) => {
    if (rest.length > 0) fail(SYNTAX);
    if (amount !== undefined)
      return membersReply(data, popMembers(data, key, end, nonNegativeArg(amount)), true);
    return array(popMembers(data, key, end, 1).flatMap((entry) => memberAndScore(data, entry)));
  };
}

function blockingPop(end: SortedSetEnd): DataCommand {
  return (data, args) => {
    const [keys, timeoutMs] = [args.slice(0, -1), timeoutSecondsArg(args.at(-1)!)];
    const key = keys.find((each) => data.get(each, 'zset') !== null);
    if (key === undefined)
      return blockOn('zset', keys, timeoutMs, (each) => [`B${popCommand(end)}`, each, '0']);
    data.replicateAs([popCommand(end), key]);
    return array([bulk(key), ...memberAndScore(data, popMembers(data, key, end, 1)[0]!)]);
  };
}

/** Null if all sorted sets are empty. */
function popFromFirst(
  data: Database,
  keys: readonly string[],
  end: SortedSetEnd,
  count: number,
): Reply | null {
  const key = keys.find((each) => data.get(each, 'zset') !== null);
  if (key === undefined) return null;
  const popped = popMembers(data, key, end, count);
  data.replicateAs([popCommand(end), key, String(popped.length)]);
  return array([bulk(key), array(popped.map((entry) => array(memberAndScore(data, entry))))]);
}

export const SORTED_SET_MEMBER_COMMANDS: DataCommands = {
  zadd,
  zincrby: (data, [key, ...args]) => zadd(data, [key!, 'incr', ...args]),
  zrem(data, [key = '', ...members]) {
    if (data.get(key, 'zset') === null) return integer(0);
    const set = data.edit(key, 'zset');
    const removed = members.filter((member) => removeMember(set, member)).length;
    if (removed > 0) data.changed(key, 'zrem');
    return integer(removed);
  },
  zcard: (data, [key]) => integer(sortedSetAt(data, key!).members.length),
  zscore: (data, [key, member]) => scoreReply(data, sortedSetAt(data, key!).scores.get(member!)),
  zmscore(data, [key, ...members]) {
    const { scores } = sortedSetAt(data, key!);
    return array(members.map((member) => scoreReply(data, scores.get(member))));
  },
  zrank: rank(false),
  zrevrank: rank(true),
  zrandmember(data, [key = '', ...args]) {
    if (args.length === 0) return bulk(sample(data, sortedSetAt(data, key).members, 1)[0] ?? null);
    const { count, hasOption } = sampleArgs(args, 'withscores');
    const { members, scores } = sortedSetAt(data, key);
    const drawn = sample(data, members, count).map((member): ScoredMember => [member, scores.get(member)!]);
    return membersReply(data, drawn, hasOption);
  },
  zpopmin: pop('min'),
  zpopmax: pop('max'),
  bzpopmin: blockingPop('min'),
  bzpopmax: blockingPop('max'),
  zmpop(data, args) {
    const { keys, end, count } = multiPopArgs(args, ENDS);
    return popFromFirst(data, keys, end, count) ?? NULL_ARRAY;
  },
  bzmpop(data, [timeout, ...args]) {
    const { keys, end, count } = multiPopArgs(args, ENDS);
    const timeoutMs = timeoutSecondsArg(timeout!);
    const retry = (key: string) => ['ZMPOP', '1', key, ...args.slice(keys.length + 1)];
    return popFromFirst(data, keys, end, count) ?? blockOn('zset', keys, timeoutMs, retry);
  },
};
