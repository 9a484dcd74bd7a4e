/** Parses one line of a Redis log, including any prefix added by Docker, Compose, kubectl or syslog. */
import { type LogTimestamp, monthIndex, parseInstant, parseTimeOfDayMs } from '../../util/text/calendar.ts';

/**
 * X: Sentinel, M: master, S: replica, C: child process or starting server. `?`: Redis 2.8 and earlier, which
 * logged no role.
 */
export type LogRole = 'X' | 'M' | 'S' | 'C' | '?';

export interface LogLine {
  /** The container, pod or host named in the line's prefix. Empty if there is none. */
  readonly origin: string;
  /** The container runtime's timestamp in the prefix, in Unix ms. Null if there is none. */
  readonly originMs: number | null;
  readonly role: LogRole;
  readonly stamp: LogTimestamp;
  /** The log level: `.` debug, `-` verbose, `*` notice, `#` warning. */
  readonly mark: string;
  readonly text: string;
}

const LOG_LINE =
  /^(.*?)(?:\d+:([XMSC])|\[\d+\]) (\d{1,2}) ([A-Z][a-z]{2}) (?:(\d{4}) )?(\d\d:\d\d:\d\d)(?:\.(\d{1,3}))? ([.\-*#]) (.*)$/;
const ANSI_ESCAPES = new RegExp(`${String.fromCharCode(27)}\\[[0-9;]*[A-Za-z]`, 'g');

/** Parses a line. Null if it has no valid Redis timestamp. */
export function parseLogLine(raw: string): LogLine | null {
  const match = LOG_LINE.exec(unwrap(raw));
  if (match === null) return null;
  const month = monthIndex(match[4]!);
  const dayMs = parseTimeOfDayMs(match[6]!, match[7] ?? '');
  const day = Number(match[3]);
  if (month < 0 || dayMs === null || day < 1 || day > 31) return null;
  return {
    ...readOrigin(match[1]!),
    role: (match[2] ?? '?') as LogRole,
    stamp: { year: match[5] === undefined ? null : Number(match[5]), month, day, dayMs },
    mark: match[8]!,
    text: match[9]!.trimEnd(),
  };
}

/** Strips colour codes and unwraps a line of Docker's json-file log driver. */
function unwrap(raw: string): string {
  const line = raw.includes('\u001b') ? raw.replace(ANSI_ESCAPES, '') : raw;
  if (!line.startsWith('{"log":')) return line;
  try {
    const { log, time } = JSON.parse(line) as { readonly log?: unknown; readonly time?: unknown };
    return `${typeof time === 'string' ? time : ''} ${String(log).trimEnd()}`;
  } catch {
    return line;
  }
}

const ISO_TIMESTAMP = /\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(?:[.,]\d+)?(?:Z|[+-]\d\d:?\d\d)/;

/**
 * Prefix formats: Compose `name | `, kubectl `[pod/name/container] `, syslog `Jan 12 10:00:00 host prog[1]:
 * `, stern `pod container `.
 */
const ORIGIN_PREFIXES: readonly RegExp[] = [
  /^\s*(\S+?)\s*\|/,
  /^\s*\[(?:pod\/)?([^/\]\s]+)(?:\/[^\]]*)?\]/,
  /^\s*[A-Z][a-z]{2} +\d{1,2} \d\d:\d\d:\d\d (\S+) \S+:/,
  /^\s*([a-z0-9][\w.-]*) [a-z0-9][\w.-]*(?: |$)/,
];

function readOrigin(prefix: string): { readonly origin: string; readonly originMs: number | null } {
  if (prefix === '') return { origin: '', originMs: null };
  const instant = parseInstant(ISO_TIMESTAMP.exec(prefix)?.[0] ?? '');
  const originMs = instant === null ? null : instant.localMs - (instant.zoneMin ?? 0) * 60_000;
  const rest = prefix.replace(ISO_TIMESTAMP, '').replace(/^\s*(stdout|stderr) [FP]\s*/, '');
  for (const pattern of ORIGIN_PREFIXES) {
    const name = pattern.exec(rest)?.[1];
    if (name !== undefined) return { origin: name, originMs };
  }
  return { origin: '', originMs };
}
