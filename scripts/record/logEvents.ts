/** Parses Redis and Sentinel log lines into the events that the models would emit. */
import { EVENTS, type EventName } from '../../models/events.ts';
import { parseLogLines } from '../../src/addons/incidents/logs/logLine.ts';
import { parseSentinelLine } from '../../src/addons/incidents/logs/sentinelLines.ts';
import { parseServerLine } from '../../src/addons/incidents/logs/serverLines.ts';
import type { SimulationEvent } from '../../src/engine/world.ts';
import { parseCtime } from '../../src/util/text/calendar.ts';

/** An event parsed from a log line. Times are wall-clock microseconds. */
export type LoggedEvent = Omit<SimulationEvent, 'process'>;

/**
 * Events that are not taken from the log. The recorder sees `exited` on the process itself. `loaded` is left
 * out because Redis logs it only at start-up. `replica-reconnecting` is below the simulation's default log
 * level.
 */
const SKIPPED_EVENTS: ReadonlySet<string> = new Set(['exited', 'loaded', 'replica-reconnecting']);

/**
 * Parses a log line with a UTC timestamp. Null if it is not a log line or has no event that a run result
 * contains.
 */
export function parseLogLine(line: string, node: string): LoggedEvent | null {
  const logged = parseLogLines(line, null).find(({ isStamped }) => isStamped) ?? null;
  if (logged === null || logged.time === null || !logged.hasYear) return null;
  const parsed = logged.role === 'X' ? parseSentinelLine(logged.text) : parseServerLine(logged);
  if (parsed === null || parsed === 'quiet' || SKIPPED_EVENTS.has(parsed.event)) return null;
  const { event, message } = parsed;
  if (!isEventName(event)) return null;
  const atUs = logged.time.localMs * 1000;
  return { atUs, node, event, message: normalizeMessage(event, message) };
}

function isEventName(event: string): event is EventName {
  return Object.hasOwn(EVENTS, event);
}

function normalizeMessage(event: EventName, message: string): string {
  switch (event) {
    case 'role-changed':
    case 'replica-connecting':
      return message.replace(/:\d+$/, '');
    case 'next-failover-delay':
      return String((parseCtime(message) ?? Number.NaN) * 1000);
    default:
      return message;
  }
}

/** Returns all events in a node's log, in order. */
export function readLog(log: string, node: string): LoggedEvent[] {
  return log.split('\n').flatMap((line) => parseLogLine(line, node) ?? []);
}
