/** Factories for timeline formatters that describe an event with a fixed sentence. */

import type { EventFormatter } from './eventFormatter.ts';
import type { TimelineItem } from './timelineRows.ts';

/** Creates a formatter that shows a fixed cell and a fixed sentence. */
export function fixedText(
  cell: string,
  tone: TimelineItem['tone'],
  text: string,
  rule = '',
  windowMs = 1500,
  life: TimelineItem['life'] = 'same',
): EventFormatter {
  return (_context, { event, message }) => {
    return { cell, tone, key: `${event}:${message}`, windowMs, life, text, rule };
  };
}

/** Creates a formatter that shows a fixed sentence followed by the event's message. */
export function textWithMessage(
  cell: string,
  tone: TimelineItem['tone'],
  text: string,
  windowMs = 100,
  life: TimelineItem['life'] = 'same',
): EventFormatter {
  return (_context, { event, message }) => {
    const quoted = message === '' ? text : `${text}: ${message}`;
    return { cell, tone, key: `${event}:${message}`, windowMs, life, text: quoted };
  };
}
