/** A message as a log collector stores it: the text that the process wrote, and what the collector added. */
import { type Instant, monthIndex, parseInstant } from '../../../../util/text/calendar.ts';

/** Values by the lower-case path of their key, such as `kubernetes.pod_name`. */
export type LogFields = ReadonlyMap<string, string>;

export interface ParsedLogEntry {
  readonly text: string;
  /** The container, pod or host. Empty if unknown. */
  readonly origin: string;
  /** When the collector received the line. Null if unknown. */
  readonly time: Instant | null;
  /** The text around it, and the other fields of its record. */
  readonly prefix?: string;
  readonly fields?: LogFields | undefined;
}

const KIBANA_TIME = /^([A-Z][a-z]{2}) (\d{1,2}), (\d{4}) @ (\d\d:\d\d:\d\d(?:\.\d{1,3})?)$/;

/** Parses ISO 8601, Redis's and Kibana's formats, and Unix time in milli-, micro- or nanoseconds. */
export function parseCollectorTime(text: string): Instant | null {
  if (/^\d{13}(?:\d{3}){0,2}$/.test(text)) return { localMs: Number(text.slice(0, 13)), zoneMin: 0 };
  const [, month = '', day, year, clock] = KIBANA_TIME.exec(text) ?? [];
  return parseInstant(monthIndex(month) < 0 ? text : `${day} ${month} ${year} ${clock}`);
}

/** Makes a name from a prefix or a label usable in event messages, where it must be a single word. */
export function toOrigin(name: string): string {
  return name
    .slice(0, 120)
    .replace(/[^\w.-]+/g, '-')
    .replace(/^-|-$/g, '');
}
