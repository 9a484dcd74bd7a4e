/** Arguments that commands of several types share. */
import { SYNTAX } from '../../replies.ts';
import type { Database } from './database.ts';
import { fail, failUnsimulated } from './errors.ts';
import { longDoubleIn } from './longDouble.ts';
import { INT64_MAX, integerArg, positiveArg, rangeArg } from './numbers.ts';

/** The word in lower case, which must be one of `choices`. */
export function choiceArg<const Choice extends string>(
  word: string | undefined,
  choices: readonly Choice[],
): Choice {
  return choices.find((choice) => choice === word?.toLowerCase()) ?? fail(SYNTAX);
}

const NEGATIVE_TIMEOUT = 'ERR timeout is negative';

/** Parses a timeout in seconds, and returns it in milliseconds. */
export function timeoutSecondsArg(text: string): number {
  const seconds = longDoubleIn(text) ?? fail('ERR timeout is not a float or out of range');
  if (seconds === 'infinite') return fail(NEGATIVE_TIMEOUT);
  // Truncates to 1/1024 ms first, so that the rounding error of a decimal fraction does not add a millisecond.
  const timeoutMs = Math.ceil(Number((seconds.numerator * 1_024_000n) / seconds.denominator) / 1024);
  return timeoutMs < 0 || timeoutMs > INT64_MAX ? fail(NEGATIVE_TIMEOUT) : timeoutMs;
}

export function timeoutMsArg(text: string): number {
  const timeoutMs = integerArg(text, 'ERR timeout is not an integer or out of range');
  return timeoutMs < 0 ? fail(NEGATIVE_TIMEOUT) : timeoutMs;
}

/** `numkeys key… end [COUNT count]`, of LMPOP and ZMPOP. */
export function multiPopArgs<const End extends string>(args: readonly string[], ends: readonly End[]) {
  const keyCount = positiveArg(args[0], 'numkeys');
  const end = choiceArg(args[keyCount + 1], ends);
  const [option, amount, ...rest] = args.slice(keyCount + 2);
  if (option !== undefined && (option.toLowerCase() !== 'count' || amount === undefined)) fail(SYNTAX);
  const count = option === undefined ? 1 : positiveArg(amount, 'count');
  if (rest.length > 0) fail(SYNTAX);
  return { keys: args.slice(1, keyCount + 1), end, count };
}

/** `count [option]`, of SRANDMEMBER, HRANDFIELD and ZRANDMEMBER. */
export function sampleArgs([amount, ...rest]: readonly string[], option: string) {
  const count = rangeArg(amount, -INT64_MAX, INT64_MAX);
  const hasOption = rest.length > 0;
  if (rest.length > 1 || (hasOption && rest[0]!.toLowerCase() !== option)) fail(SYNTAX);
  if (hasOption && Math.abs(count) > INT64_MAX / 2n) fail('ERR value is out of range');
  return { count, hasOption };
}

const MAX_SAMPLE = 1_000_000;

/** Distinct random items, or for a negative count that many with repetitions. */
export function sample(data: Database, from: Iterable<string>, count: number): string[] {
  const items = [...from];
  if (items.length === 0 || count >= items.length) return items;
  if (count < -MAX_SAMPLE) failUnsimulated(`replies with more than ${MAX_SAMPLE} random members`);
  if (count < 0) return Array.from({ length: -count }, () => items[data.randomBelow(items.length)]!);
  for (let at = 0; at < count; at++) {
    const other = at + data.randomBelow(items.length - at);
    [items[at], items[other]] = [items[other]!, items[at]!];
  }
  return items.slice(0, count);
}
