/** Unions, intersections and differences of sorted sets. */
import { integer, SYNTAX, WRONG_TYPE } from '../../replies.ts';
import { choiceArg } from './arguments.ts';
import type { Database, DataCommand, DataCommands } from './database.ts';
import { fail } from './errors.ts';
import { doubleArg, integerArg, nonNegativeArg } from './numbers.ts';
import type { SetOperation } from './sets.ts';
import { membersReply, type ScoredMember, sliceOf, sortedSetOf } from './sortedSet.ts';

/** The ending of the command's name. */
type CommandSuffix = '' | 'store' | 'card';

interface WeightedSet {
  readonly scores: ReadonlyMap<string, number>;
  weight: number;
}

/** Redis takes 0 for infinity times 0, and for the sum of both infinities. */
const orZero = (score: number) => (Number.isNaN(score) ? 0 : score);

const AGGREGATES = {
  sum: (total: number, score: number) => orZero(total + score),
  min: (total: number, score: number) => (Number.isNaN(score) || score >= total ? total : score),
  max: (total: number, score: number) => (Number.isNaN(score) || score <= total ? total : score),
};

type Aggregate = keyof typeof AGGREGATES;

/** The members of a plain set have the score 1. */
function scoresAt(data: Database, key: string): ReadonlyMap<string, number> {
  const value = data.find(key);
  if (value === null) return new Map();
  if (typeof value === 'string' || Array.isArray(value)) return fail(WRONG_TYPE);
  if (value.type === 'set') return new Map([...value.members].map((member) => [member, 1]));
  return value.type === 'zset' ? value.scores : fail(WRONG_TYPE);
}

function parse(
  data: Database,
  operation: SetOperation,
  result: CommandSuffix,
  [amount, ...args]: readonly string[],
) {
  const keyCount = integerArg(amount);
  if (keyCount < 1) fail(`ERR at least 1 input key is needed for 'z${operation}${result}' command`);
  if (keyCount > args.length) fail(SYNTAX);
  const sources = args
    .slice(0, keyCount)
    .map((key): WeightedSet => ({ scores: scoresAt(data, key), weight: 1 }));
  const options = { sources, aggregate: 'sum' as Aggregate, withScores: false, limit: 0 };
  const isWeighted = operation !== 'diff' && result !== 'card';
  for (let at = keyCount; at < args.length; at++) {
    const [word, left] = [args[at]!.toLowerCase(), args.length - at - 1];
    if (word === 'weights' && isWeighted && left >= keyCount) {
      for (const source of sources) source.weight = doubleArg(args[++at]!, 'ERR weight value is not a float');
    } else if (word === 'aggregate' && isWeighted)
      options.aggregate = choiceArg(args[++at], ['sum', 'min', 'max']);
    else if (word === 'withscores' && result === '') options.withScores = true;
    else if (word === 'limit' && result === 'card' && left > 0) {
      options.limit = nonNegativeArg(args[++at], "ERR LIMIT can't be negative");
    } else fail(SYNTAX);
  }
  return options;
}

function combine(
  operation: SetOperation,
  sources: readonly WeightedSet[],
  aggregate: Aggregate,
): Iterable<ScoredMember> {
  if (operation === 'diff') {
    return [...sources[0]!.scores].filter(
      ([member]) => !sources.slice(1).some(({ scores }) => scores.has(member)),
    );
  }
  const totals = new Map<string, number>();
  // Smallest first, as in Redis: the order of additions decides how they are rounded.
  for (const { scores, weight } of sources.toSorted((one, other) => one.scores.size - other.scores.size)) {
    for (const [member, score] of scores) {
      const [total, weighted] = [totals.get(member), score * weight];
      const term = operation === 'union' ? orZero(weighted) : weighted;
      totals.set(member, total === undefined ? orZero(weighted) : AGGREGATES[aggregate](total, term));
    }
  }
  if (operation === 'union') return totals;
  return [...totals].filter(([member]) => sources.every(({ scores }) => scores.has(member)));
}

function command(operation: SetOperation, result: CommandSuffix): DataCommand {
  return (data, args) => {
    const { sources, aggregate, withScores, limit } = parse(
      data,
      operation,
      result,
      args.slice(result === 'store' ? 1 : 0),
    );
    const set = sortedSetOf(combine(operation, sources, aggregate));
    const { length } = set.members;
    if (result === '') return membersReply(data, sliceOf(set, 0, length), withScores);
    if (result === 'store') {
      // Adding 0 turns -0 into 0, because a listpack stores -0 as the integer 0.
      for (const [member, score] of set.scores) set.scores.set(member, score + 0);
      data.store(args[0]!, set, `z${operation}store`);
    }
    return integer(Math.min(length, limit || length));
  };
}

export const SORTED_SET_ALGEBRA_COMMANDS: DataCommands = {
  zunion: command('union', ''),
  zinter: command('inter', ''),
  zdiff: command('diff', ''),
  zunionstore: command('union', 'store'),
  zinterstore: command('inter', 'store'),
  zdiffstore: command('diff', 'store'),
  zintercard: command('inter', 'card'),
};
