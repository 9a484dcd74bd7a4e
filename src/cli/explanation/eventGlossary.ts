/** The event glossary: what each event means, for readers who do not know Sentinel. */
import { EVENT_TOPICS, EVENTS, isEventName } from '../../../models/events.ts';
import { withLabelColumn, wrap } from '../../util/text/wrap.ts';

/** One-line description of an event. Empty for an unknown event. */
export function eventDescription(event: string): string {
  return isEventName(event) ? EVENTS[event].meaning : '';
}

export function eventNames(): string[] {
  return Object.keys(EVENTS);
}

/** True if the search term occurs in the event's name or description, ignoring case. */
export function matchesSearch(event: string, searchTerm: string): boolean {
  return `${event}\n${eventDescription(event)}`.toLowerCase().includes(searchTerm.toLowerCase());
}

/**
 * Formats the events by topic, with their descriptions in a second column.
 * @param searchTerm Shows only events that have this text in their name or description. Empty shows all.
 * @returns An empty string if no event matches.
 */
export function glossaryText(
  width: number,
  searchTerm = '',
  heading: (title: string) => string = (title) => title,
): string {
  const blocks = Object.entries(EVENT_TOPICS).flatMap(([title, events]) => {
    const shown = Object.keys(events).filter((event) => matchesSearch(event, searchTerm));
    return shown.length === 0 ? [] : [[heading(title), ...formatRows(shown, width)].join('\n')];
  });
  return blocks.join('\n\n');
}

function formatRows(events: readonly string[], width: number): string[] {
  const nameWidth = Math.max(...events.map((event) => event.length)) + 4;
  return events.flatMap((event) =>
    withLabelColumn(`  ${event}`, wrap(eventDescription(event), width - nameWidth), nameWidth),
  );
}
