/**
 * Parses and formats durations such as `500us`, `20ms`, `1m30s` and `8 seconds`, the one syntax of all files and
 * options. Values are integer microseconds.
 */

import { sumBy } from 'es-toolkit';
import type { Range } from '../../../models/random.ts';
import { shownValue } from './shownWords.ts';

const UNIT_US: Readonly<Record<string, number>> = {
  ns: 0.001,
  us: 1,
  µs: 1,
  ms: 1_000,
  s: 1_000_000,
  m: 60_000_000,
  h: 3_600_000_000,
  d: 86_400_000_000,
  w: 604_800_000_000,
};

/** One year. A longer duration is treated as a mistake. */
const MAX_DURATION_US = 365 * 24 * 3_600_000_000;

const NUMBER = '\\d+(?:\\.\\d*)?|\\.\\d+';
const PART = `(${NUMBER})(ns|us|µs|ms|s|m|h|d|w)`;
const PARTS = new RegExp(PART, 'g');

/** The short spelling, which sentinelsim writes. */
export const DURATION_PATTERN = new RegExp(`^(${PART})+$`);

const UNIT_WORDS: Readonly<Record<string, string>> = {
  ns: 'ns',
  us: 'us|µs|usecs?|microseconds?',
  ms: 'ms|msecs?|milliseconds?',
  s: 's|secs?|seconds?',
  m: 'm|mins?|minutes?',
  h: 'h|hrs?|hours?',
  d: 'd|days?',
  w: 'w|weeks?',
};
const SPELT_PART = `(?:${NUMBER})\\s*(?:${Object.values(UNIT_WORDS).join('|')})`;

/** A regular expression for all spellings, such as `30s`, `30 s` and `1 minute 30 seconds`. */
export const DURATION_SYNTAX = `${SPELT_PART}(?:\\s*${SPELT_PART})*`;

/** A duration, or a range of them, within a longer text. */
export const SPELT_DURATION = new RegExp(
  `(?<![\\w.@-])${DURATION_SYNTAX}(?:\\s*\\.\\.\\s*${DURATION_SYNTAX})?(?![\\w.-])`,
  'gi',
);

/** Rewrites each such duration in the short spelling: `1m30s`. */
export function withShortUnits(text: string): string {
  const shortUnitOf = (word: string): string =>
    Object.keys(UNIT_WORDS).find((unit) => new RegExp(`^(?:${UNIT_WORDS[unit]})$`, 'i').test(word))!;
  return text.replace(SPELT_DURATION, (found) => found.replace(/\s/g, '').replace(/[a-zµ]+/gi, shortUnitOf));
}

/** The sum of the parts of an unsigned duration in the short spelling, not rounded and of any length. Null if the text is invalid. */
export function sumDurationUs(text: string): number | null {
  if (!DURATION_PATTERN.test(text)) return null;
  return sumBy([...text.matchAll(PARTS)], ([, number, unit]) => Number(number) * UNIT_US[unit!]!);
}

const magnitudeUs = (text: string): number | null =>
  sumDurationUs(text) ?? sumDurationUs(withShortUnits(text.replace(/^-/, '').trim()));

/** Returns the duration rounded to whole microseconds. Null if the text is invalid or exceeds a year. */
export function parseDuration(text: string): number | null {
  const us = magnitudeUs(text);
  if (us === null || us > MAX_DURATION_US) return null;
  return Math.round(text.startsWith('-') ? -us : us);
}

/**
 * Parses `15s..25s`, or a single duration as a range of one value. Null if the text is invalid or the range
 * is reversed.
 */
export function parseDurationRange(text: string): Range | null {
  // `1s...5s` would otherwise end at half a second.
  if (text.includes('...')) return null;
  const [first, second = first, ...rest] = text.split('..');
  const min = parseDuration(first ?? '');
  const max = parseDuration(second ?? '');
  return min === null || max === null || min > max || rest.length > 0 ? null : { min, max };
}

/** Returns an error message that says why a value is not a valid duration. */
export function describeInvalidDuration(input: unknown, signed = false): string {
  const text = typeof input === 'string' ? input.trim() : String(input);
  if (/^-?\d{1,6}(\.\d+)?$/.test(text)) {
    const number = Number(text);
    const asMs = `${number}ms`;
    const asSeconds = number >= 1_000 && number % 1_000 === 0 ? `${number / 1_000}s` : `${number}s`;
    return `${text} has no unit. Write ${asMs} or ${asSeconds}`;
  }
  if (/^-/.test(text) && parseDuration(text) !== null && !signed) return `${text} is negative`;
  if (parseDuration(text) === null && magnitudeUs(text) !== null) return `${text} is longer than a year`;
  const meant = text.replace(/,(?=\d{1,2}\s*[a-z])/i, '.');
  if (meant !== text && magnitudeUs(meant) !== null) return `${text} is not a duration. Write ${meant}`;
  if (/^-?\d+(\.\d+)?\s*[a-zµ]+$/i.test(text)) {
    return `${shownValue(text)} is not a duration. Write us, ms, s, m or h after the number`;
  }
  if (text === '' || input === null) return 'an empty value is not a duration';
  return `${shownValue(text)} is not a duration, such as 10s`;
}

/**
 * Formats a duration exactly, in the largest of s, ms and us that gives an integer: `20s`, `1500ms`, `50us`.
 */
export function durationText(us: number): string {
  if (us % 1_000_000 === 0) return `${us / 1_000_000}s`;
  return us % 1000 === 0 ? `${us / 1000}ms` : `${us}us`;
}
