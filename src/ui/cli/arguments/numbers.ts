/** Parsers for integer option values. */
import { InvalidArgumentError } from 'commander';

export const GREATEST_SEED = Number.MAX_SAFE_INTEGER;
export const MOST_RUNS = 1_000_000;

/** Returns a commander option parser for integers from `min` to `max`. */
export function wholeNumber(min: number, max: number): (text: string) => number {
  return (text) => {
    const value = Number(text);
    if (!/^\d+$/.test(text) || value < min || value > max) {
      throw new InvalidArgumentError(`Expected a whole number from ${min} to ${max}.`);
    }
    return value;
  };
}

export const readRuns = wholeNumber(1, MOST_RUNS);

/** Parses a first seed that is small enough for `MAX_RUNS` consecutive seeds to stay safe integers. */
export const readFirstSeed = wholeNumber(0, GREATEST_SEED - MOST_RUNS);
