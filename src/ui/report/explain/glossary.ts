/** What each event of a run means, for a reader who has never seen Sentinel. */
import { EVENT_TOPICS, EVENTS, isEventName } from '../../../../models/events.ts';
import { wrap } from '../../../util/text/wrap.ts';

/** One line about an event; empty for an unknown one. */
export function meaningOf(event: string): string {
  return isEventName(event) ? EVENTS[event].meaning : '';
}

/** The names of all events. */
export function eventNames(): string[] {
  return Object.keys(EVENTS);
}

/** True when the word is part of the event's name, or of its meaning. */
function mentions(event: string, word: string): boolean {
  return `${event}\n${meaningOf(event)}`.toLowerCase().includes(word.toLowerCase());
}

/**
 * The events, group by group, with their meanings in a second column.
 * @param word shows only what has it in its name or meaning; empty: everything.
 * @returns an empty text when nothing has it.
 */
export function glossaryText(
  width: number,
  word = '',
  heading: (title: string) => string = (title) => title,
): string {
  const blocks = Object.entries(EVENT_TOPICS).flatMap(([title, events]) => {
    const shown = Object.keys(events).filter((event) => mentions(event, word));
    return shown.length === 0 ? [] : [[heading(title), ...rows(shown, width)].join('\n')];
  });
  return blocks.join('\n\n');
}

function rows(events: readonly string[], width: number): string[] {
  const nameWidth = Math.max(...events.map((event) => event.length)) + 4;
  return events.flatMap((event) =>
    wrap(meaningOf(event), width - nameWidth).map(
      (line, index) => `${(index === 0 ? `  ${event}` : '').padEnd(nameWidth)}${line}`,
    ),
  );
}
