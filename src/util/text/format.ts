/** Formats numbers, durations, times and lists for display. */
import { SENTENCE_STARTS } from './sentenceStarts.ts';

/** Adds thousands separators: `2,418`. */
export function formatNumber(value: number): string {
  return String(value).replace(/\B(?=(\d{3})+(?!\d))/g, ',');
}

/** Formats a count with its noun: `1 write`, `2,418 writes`. */
export function pluralize(value: number, singular: string, plural = `${singular}s`): string {
  return `${formatNumber(value)} ${value === 1 ? singular : plural}`;
}

/** The duration that is rounded to two minutes. Shorter ones are shown in seconds. */
export const MINUTES_FROM_MS = 119_950;

/** Formats a measured duration, rounded: `42 ms`, `0.85 s`, `10.1 s`, `3 min 20 s`. */
export function formatMs(ms: number): string {
  if (ms < 0.95) return `${ms.toFixed(1)} ms`;
  if (ms < 100) return `${Math.round(ms)} ms`;
  if (ms < 9_995) return `${(ms / 1000).toFixed(2)} s`;
  if (ms < MINUTES_FROM_MS) return `${(ms / 1000).toFixed(1)} s`;
  const seconds = Math.round(ms / 1000);
  const rest = seconds % 60;
  return rest === 0 ? `${Math.floor(seconds / 60)} min` : `${Math.floor(seconds / 60)} min ${rest} s`;
}

/** Formats a configured duration without rounding: `500 ms`, `5 s`, `2.5 s`, `3 min`. */
export function formatExactMs(ms: number): string {
  if (ms < 1000) return `${ms} ms`;
  if (ms >= 60_000 && ms % 60_000 === 0) return `${ms / 60_000} min`;
  const [seconds, fraction] = (ms / 1000).toFixed(6).split('.');
  return `${formatNumber(Number(seconds))}${`.${fraction}`.replace(/\.?0+$/, '')} s`;
}

/** Formats a time after time zero to the millisecond: `5.056 s`. */
export function formatTime(ms: number): string {
  const text = (Math.abs(ms) / 1000).toFixed(3);
  const point = text.length - 4;
  return `${ms <= -0.5 ? '-' : ''}${formatNumber(Number(text.slice(0, point)))}${text.slice(point)} s`;
}

/** The seconds to a tenth, without the unit: `6.2`. */
export function formatSeconds(ms: number): string {
  const text = (ms / 1000).toFixed(1);
  return text === '-0.0' ? '0.0' : text;
}

/** Formats a time to a tenth of a second: `6.2 s`. */
export function formatRoughTime(ms: number): string {
  return `${formatSeconds(ms)} s`;
}

/** Formats write downtime, and durations shown next to it: `6.2 s`, `75.0 s`, `3 min 20 s`. */
export function formatDowntime(ms: number): string {
  return ms < 60_000 ? formatRoughTime(ms) : formatMs(ms);
}

/** Marks the duration of an outage that has not ended as a lower bound. */
export function asLowerBound(duration: string, isOpen = false): string {
  return isOpen ? `over ${duration}` : duration;
}

/** Formats a time range: `0.0 to 6.2 s`. */
export function formatTimeRange(fromMs: number, toMs: number): string {
  return `${formatSeconds(fromMs)} to ${formatRoughTime(toMs)}`;
}

/** Joins items as in a sentence: `a`, `a and b`, `a, b and c`. */
export function formatList(items: readonly string[]): string {
  if (items.length < 2) return items.join('');
  return `${items.slice(0, -1).join(', ')} and ${items[items.length - 1]}`;
}

const NUMBER_WORDS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];

/** Spells out a count below ten (`no`, `one`, `two`); larger counts stay digits. */
export function spellCount(value: number): string {
  return NUMBER_WORDS[value] ?? formatNumber(value);
}

/** Starts a sentence with a capital letter. */
export const capitalize = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);

export const withoutFullStop = (text: string): string => text.replace(/\.$/, '');

const firstWordOf = (text: string): string => /^([a-z]+),? /.exec(text)?.[1] ?? '';

/** Starts a clause with a capital letter, unless its first word may be a name, such as `primary`. */
export function capitalizeWord(text: string): string {
  return SENTENCE_STARTS.has(firstWordOf(text)) ? capitalize(text) : text;
}

/** The reverse, for a sentence that becomes a clause. */
export function decapitalizeWord(text: string): string {
  const clause = text.charAt(0).toLowerCase() + text.slice(1);
  return SENTENCE_STARTS.has(firstWordOf(clause)) ? clause : text;
}

/** For a text that begins with a verb. A first word such as `min-replicas-to-write` or `--name` keeps its case. */
export function capitalizeAdvice(text: string): string {
  return firstWordOf(text) === '' ? text : capitalize(text);
}

/** To three digits, in the binary units of redis.conf, so that `256mb` reads 256 MB. */
export function formatBytes(bytes: number): string {
  const units = ['B', 'kB', 'MB', 'GB', 'TB'];
  const power = Math.max(
    0,
    // A size just below 1 GB would be rounded to 1020 MB.
    units.findLastIndex((_, index) => bytes >= 0.9995 * 1024 ** index),
  );
  return `${Number((bytes / 1024 ** power).toPrecision(3))} ${units[power]}`;
}

/** Joins distinct clauses, without a full stop after the last. */
export function joinSentences(clauses: readonly (string | undefined)[]): string {
  const [first = '', ...rest] = new Set(clauses.flatMap((each) => each || []));
  return [first, ...rest.map((each) => capitalizeWord(each))].join('. ');
}
