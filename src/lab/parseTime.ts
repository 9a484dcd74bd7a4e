import { parseDuration } from '../util/text/durations.ts';

/** Parses a time relative to time zero, such as `-0.5s` or `12s`, into ms. Null if the text is invalid. */
export function parseTimeMs(text: string): number | null {
  const us = parseDuration(text.replace(/^-/, ''));
  return us === null ? null : (text.startsWith('-') ? -us : us) / 1000;
}
