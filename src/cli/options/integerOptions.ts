/** Parsers for integer option values. */

import type { Command } from 'commander';
import { InvalidArgumentError } from 'commander';
import { LIMITS } from '../../util/limits.ts';
import { describeInvalidDuration, parseDuration } from '../../util/text/durations.ts';

export const MAX_PORT = 65_535;
export const MAX_SEED = Number.MAX_SAFE_INTEGER;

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

export const parseRunCount = integerParser(1, LIMITS.runs);

/** Parses a first seed that is small enough for `LIMITS.runs` consecutive seeds to stay safe integers. */
export const parseFirstSeed = integerParser(0, MAX_SEED - LIMITS.runs);

export function defaultRunsField(command: Command): { readonly hasDefaultRuns?: true } {
  return command.getOptionValueSource('runs') === 'default' ? { hasDefaultRuns: true } : {};
}

/** Parses a positive duration into milliseconds. */
export function parseTimeLimitMs(text: string): number {
  const us = parseDuration(text);
  if (us === null || us <= 0) {
    throw new InvalidArgumentError(
      us === null ? `${describeInvalidDuration(text)}.` : 'Expected a duration above zero.',
    );
  }
  return us / 1000;
}
