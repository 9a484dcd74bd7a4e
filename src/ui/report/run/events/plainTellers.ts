/** Tellers for events that a fixed sentence tells. */
import type { Item } from './rows.ts';
import type { EventFormatter } from './teller.ts';

/** Events that one cell and a fixed sentence tell. */
export function plain(
  cell: string,
  tone: Item['tone'],
  text: string,
  rule = '',
  windowMs = 1500,
  life: Item['life'] = 'same',
): EventFormatter {
  return (_context, { event, message }) => {
    return { cell, tone, key: `${event}:${message}`, windowMs, life, text, rule };
  };
}

/** Events whose message is worth quoting. */
export function quoting(
  cell: string,
  tone: Item['tone'],
  text: string,
  windowMs = 100,
  life: Item['life'] = 'same',
): EventFormatter {
  return (_context, { event, message }) => {
    const quoted = message === '' ? text : `${text}: ${message}`;
    return { cell, tone, key: `${event}:${message}`, windowMs, life, text: quoted };
  };
}
