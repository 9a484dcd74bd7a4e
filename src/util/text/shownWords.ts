/**
 * Any text of the user may hold a secret, and no search finds them all. So an output shows a word of it only if we
 * know the word.
 */

import { editDistance } from './editDistance.ts';

/** Stands where a password belongs, as in Sentinel's own log. */
export const MASK = '******';

/** Stands for any other text that is not shown. */
export const OMITTED = '…';

const MAX_EDITS = 2;
const MIN_PART_LENGTH = 4;

const NUMBER_WITH_UNIT =
  /^-?(?:\d{1,9}(?:[.,]\d{1,3})? ?(?:%|(?:[kmgt]i?b?|b|bytes|[kmg]?bit|[kmg]bps)(?:\/s)?|[mu]?s|m?secs?|(?:milli)?seconds?|mins?|minutes?|h|hours?|d|days?)(?:-|\.\.)?){1,2}$/i;

function isNear(word: string, keyword: string): boolean {
  if (word.length >= MIN_PART_LENGTH && keyword.includes(word)) return true;
  if (Math.abs(word.length - keyword.length) > MAX_EDITS) return false;
  return editDistance(word.toLowerCase(), keyword.toLowerCase()) <= MAX_EDITS;
}

/** Whether a value that could not be parsed is a number with a unit, a part of an allowed keyword, or within two edits of one. */
export function isShownValue(value: string, keywords: readonly string[] = []): boolean {
  return NUMBER_WITH_UNIT.test(value) || keywords.some((keyword) => isNear(value, keyword));
}

export function shownValue(value: string, keywords: readonly string[] = []): string {
  return isShownValue(value, keywords) ? value : OMITTED;
}

/** For a key that the user has chosen. Without the space after its colon, a value is a part of the key. */
export const shownKey = (key: string): string =>
  /^[A-Za-z_][\w./-]*$/.test(key) && !/\.(?:\/|\d{4})/.test(key) ? key : OMITTED;

/** Joins words, of which several omitted ones in a row become one. */
export function joinShown(words: readonly string[]): string {
  return words.filter((word, index) => word !== OMITTED || words[index - 1] !== OMITTED).join(' ');
}
