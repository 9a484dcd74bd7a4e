/** Finds the pid, role, timestamp and level with which Redis and Valkey begin a line. */
import type { LogRole } from '../../../../domain/runResult/importedLogs.ts';
import { type Instant, monthIndex, parseInstant, parseTimeOfDayMs } from '../../../../util/text/calendar.ts';
import { DEFAULT_YEAR } from './prefix.ts';

export interface Stamp {
  /** The span of the stamp in its line. */
  readonly start: number;
  readonly end: number;
  /** Empty if it was cut off. */
  readonly pid: string;
  readonly role: LogRole;
  readonly time: Instant;
  /** False up to Redis 4; `time` is then in `DEFAULT_YEAR`. */
  readonly hasYear: boolean;
  /** The log level: `.` debug, `-` verbose, `*` notice, `#` warning. */
  readonly mark: string;
}

const CLASSIC_TIME = String.raw`(\d{1,2}) ([A-Z][a-z]{2}) (?:(\d{4}) )?(\d\d:\d\d:\d\d)(?:\.(\d{1,3}))?`;
const VALKEY_TIME = String.raw`(\d{4}-\d\d-\d\dT[\d:.]{8,12}(?:Z|[+-]\d\d:?\d\d)?)|(\d{13})`;
/** Markdown escapes a `*`, or turns it into `_`. */
const MARK = String.raw`\\?([.*#_-])(?: +|$)`;
const STAMP = new RegExp(
  String.raw`(?:(\d{1,10}):([XMSC])|\[(\d{1,10})\]) +(?:${CLASSIC_TIME}|${VALKEY_TIME})(?: +|$)(?:${MARK})?`,
  'g',
);
/** What remains when the start of a line is cut off. It has the same groups. */
const STAMP_WITHOUT_PID = new RegExp(
  String.raw`(?:(?<![^ :])()([XMSC]) )?()(?<![\d-])${CLASSIC_TIME}()() +${MARK}`,
  'g',
);

function timeOf(match: RegExpExecArray): Instant | null {
  const [day, monthName, year, clock, fraction = '', iso, unixMs] = match.slice(4);
  if (iso) return parseInstant(iso);
  if (unixMs) return { localMs: Number(unixMs), zoneMin: 0 };
  const month = monthIndex(monthName!);
  const dayMs = parseTimeOfDayMs(clock!, fraction);
  if (month < 0 || dayMs === null || Number(day) < 1 || Number(day) > 31) return null;
  return { localMs: Date.UTC(Number(year ?? DEFAULT_YEAR), month, Number(day)) + dayMs, zoneMin: null };
}

function search(pattern: RegExp, line: string, from: number): Stamp | null {
  pattern.lastIndex = from;
  const match = pattern.exec(line);
  const time = match === null ? null : timeOf(match);
  if (match === null || time === null) return null;
  const mark = match[11] ?? '*';
  return {
    start: match.index,
    end: match.index + match[0].length,
    pid: match[1] ?? match[3] ?? '',
    role: (match[2] ?? '?') as LogRole,
    time,
    hasYear: match[4] === undefined || match[6] !== undefined,
    mark: mark === '_' ? '*' : mark,
  };
}

/** The first stamp at or after `from`. Null if there is none, or if its date is invalid. */
export function findStamp(line: string, from = 0): Stamp | null {
  const stamp = search(STAMP, line, from);
  return stamp ?? (from === 0 && !line.includes('signal') ? search(STAMP_WITHOUT_PID, line, 0) : null);
}
