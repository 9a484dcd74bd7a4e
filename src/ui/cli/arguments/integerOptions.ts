/** Parsers for integer option values. */
import { InvalidArgumentError } from 'commander';

export const MAX_SEED = Number.MAX_SAFE_INTEGER;
export const MAX_RUNS = 1_000_000;

/** Returns a commander option parser for integers from `min` to `max`. */
export function integerParser(min: number, max: number): (text: string) => number {
  return (text) => {
    const value = Number(text);
    if (!/^\d+$/.test(text) || value < min || value > max) {
      throw new InvalidArgumentError(`Expected a whole number from ${min} to ${max}.`);
    }
    return value;
  };
}

export const parseRunCount = integerParser(1, MAX_RUNS);

/** Parses a first seed that is small enough for `MAX_RUNS` consecutive seeds to stay safe integers. */
export const parseFirstSeed = integerParser(0, MAX_SEED - MAX_RUNS);
