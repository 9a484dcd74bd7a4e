/** Moments of a run as people write them, before time zero too. */
import { parseDuration } from '../../util/text/durations.ts';

/** `-0.5s`, `12s`; null: that is no moment. */
export function momentMs(text: string): number | null {
  const us = parseDuration(text.replace(/^-/, ''));
  return us === null ? null : (text.startsWith('-') ? -us : us) / 1000;
}
