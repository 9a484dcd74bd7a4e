/** Commands on ranges of sorted sets: by rank, by score, or by name. */

import { integer, SYNTAX } from '../../replies.ts';
import type { SortedSet } from '../../values.ts';
import type { Database, DataCommand, DataCommands } from './database.ts';
import { fail } from './errors.ts';
import { firstIndexWhere, indexRange, integerArg, lenientDouble } from './numbers.ts';
import { membersReply, removeSlice, sliceOf, sortedSetAt, sortedSetOf } from './sortedSet.ts';

type RangeKind = 'rank' | 'score' | 'lex';

/** Gives the half-open range of indexes in a sorted set. */
type IndexRangeOf = (set: SortedSet) => readonly [from: number, to: number];

/** Gives the index at which a range begins or ends. */
type Bound = (set: SortedSet) => number;

function scoreBound(text: string, isUpper: boolean): Bound {
  const isExclusive = text.startsWith('(');
  const limit = lenientDouble(isExclusive ? text.slice(1) : text);
  if (Number.isNaN(limit)) fail('ERR min or max is not a float');
  return ({ members, scores }) =>
    firstIndexWhere(members.length, (index) => {
      const score = scores.get(members[index]!)!;
      return isExclusive === isUpper ? score >= limit : score > limit;
    });
}

/** As in Redis, the result is only defined if all scores are equal. */
function lexBound(text: string, isUpper: boolean): Bound {
  if (/^[+-](\0|$)/.test(text)) return ({ members }) => (text.startsWith('+') ? members.length : 0);
  if (!/^[[(]/.test(text)) fail('ERR min or max not valid string range item');
  const [isExclusive, limit] = [text.startsWith('('), text.slice(1)];
  return ({ members }) =>
    firstIndexWhere(members.length, (index) =>
      isExclusive === isUpper ? members[index]! >= limit : members[index]! > limit,
    );
}

/** A reversed range names its higher end first, and counts ranks from there. */
function rangeOf(kind: RangeKind, start: string, end: string, isReversed = false): IndexRangeOf {
  if (kind === 'rank') {
    const [first, last] = [integerArg(start), integerArg(end)];
    return ({ members: { length } }) => {
      const [from, to] = indexRange(first, last, length);
      return isReversed ? [length - to, length - from] : [from, to];
    };
  }
  const bound = kind === 'score' ? scoreBound : lexBound;
  const [lower, upper] = [bound(isReversed ? end : start, false), bound(isReversed ? start : end, true)];
  return (set) => [lower(set), Math.max(lower(set), upper(set))];
}

/** The options that the command's name implies, as in ZREVRANGEBYSCORE. */
interface RangeForm {
  readonly kind?: RangeKind;
  readonly isReversed?: boolean;
  readonly stores?: boolean;
}

function rangeOptions(words: readonly string[], { kind, isReversed, stores }: RangeForm) {
  let [withScores, offset, limit] = [false, 0, -1];
  for (let at = 0; at < words.length; at++) {
    const word = words[at]!.toLowerCase();
    if (word === 'withscores' && !stores) withScores = true;
    else if (word === 'limit' && at + 2 < words.length)
      [offset, limit] = [integerArg(words[++at]), integerArg(words[++at])];
    else if (word === 'rev' && isReversed === undefined) isReversed = true;
    else if (word === 'bylex' && kind === undefined) kind = 'lex';
    else if (word === 'byscore' && kind === undefined) kind = 'score';
    else fail(SYNTAX);
  }
  kind ??= 'rank';
  if (kind === 'rank' && limit !== -1) {
    fail('ERR syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX');
  }
  if (kind === 'lex' && withScores)
    fail('ERR syntax error, WITHSCORES not supported in combination with BYLEX');
  return { kind, isReversed, withScores, offset: kind === 'rank' ? 0 : offset, limit };
}

function select(data: Database, [key, start, end, ...words]: readonly string[], form: RangeForm) {
  const { kind, isReversed, withScores, offset, limit } = rangeOptions(words, form);
  const range = rangeOf(kind, start!, end!, isReversed);
  const set = sortedSetAt(data, key!);
  const [from, to] = range(set);
  const count = offset < 0 ? 0 : Math.min(to - from - offset, limit < 0 ? to : limit);
  if (count <= 0) return { entries: [], withScores };
  const first = isReversed ? to - offset - count : from + offset;
  const entries = sliceOf(set, first, first + count);
  return { entries: isReversed ? entries.reverse() : entries, withScores };
}

function range(form: RangeForm): DataCommand {
  return (data, args) => {
    const { entries, withScores } = select(data, args, form);
    return membersReply(data, entries, withScores);
  };
}

function count(kind: RangeKind): DataCommand {
  return (data, [key, start, end]) => {
    const [from, to] = rangeOf(kind, start!, end!)(sortedSetAt(data, key!));
    return integer(to - from);
  };
}

function remove(kind: RangeKind): DataCommand {
  return (data, [key = '', start, end]) => {
    const [from, to] = rangeOf(kind, start!, end!)(sortedSetAt(data, key));
    if (from < to) {
      removeSlice(data.edit(key, 'zset'), from, to);
      data.changed(key, `zremrangeby${kind}`);
    }
    return integer(to - from);
  };
}

export const SORTED_SET_RANGE_COMMANDS: DataCommands = {
  zrange: range({}),
  zrevrange: range({ kind: 'rank', isReversed: true }),
  zrangebyscore: range({ kind: 'score', isReversed: false }),
  zrevrangebyscore: range({ kind: 'score', isReversed: true }),
  zrangebylex: range({ kind: 'lex', isReversed: false }),
  zrevrangebylex: range({ kind: 'lex', isReversed: true }),
  zrangestore(data, [target, ...args]) {
    const { entries } = select(data, args, { stores: true });
    data.store(target!, sortedSetOf(entries), 'zrangestore');
    return integer(entries.length);
  },
  zcount: count('score'),
  zlexcount: count('lex'),
  zremrangebyrank: remove('rank'),
  zremrangebyscore: remove('score'),
  zremrangebylex: remove('lex'),
};
