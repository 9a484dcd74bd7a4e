/** Merges the events of all logs onto one clock. */
import type { LogSource, SourceEvent } from './logSources.ts';

/** An event with its time in Unix ms. If the time zone is unknown, local time is treated as UTC. */
export interface LogTimelineEntry extends SourceEvent {
  readonly source: LogSource;
  readonly atMs: number;
}

export interface ClockOptions {
  /** The UTC offset in minutes for logs that do not reveal theirs. Null if not given. */
  readonly zoneMin: number | null;
  /** The correction to add to a log's timestamps. */
  readonly offsetMs: (source: LogSource) => number;
}

export interface LogTimeline {
  readonly entries: readonly LogTimelineEntry[];
  /** What to add to the timestamps of each log. */
  readonly shiftsMs: ReadonlyMap<LogSource, number>;
  /** The logs that are in another time zone than they seemed, and by how many minutes they were moved. */
  readonly movedMin: ReadonlyMap<LogSource, number>;
  /** The UTC offset in which times are displayed, in minutes. */
  readonly zoneMin: number;
  /** Whether the time zone was given or detected from the logs. */
  readonly zoneKnown: boolean;
}

const ZONE_STEP_MS = 30 * 60_000;
const MAX_ZONE_DIFFERENCE_MS = 26 * 3_600_000;
/** Sentinels that are connected learn of an epoch or a new master within this time. */
const MAX_SPREAD_MS = 5000;

/**
 * Finds Sentinel logs in another time zone: they have the same epochs as an earlier log, and all of them
 * differ by the same multiple of half an hour.
 */
function alignZones(shiftsMs: Map<LogSource, number>): Map<LogSource, number> {
  const movedMin = new Map<LogSource, number>();
  const seenAt = new Map<string, number>();
  for (const [source, shiftMs] of shiftsMs) {
    const marks = source.events.filter(({ event }) => event === '+new-epoch' || event === '+vote-for-leader');
    const aheadMs = marks.flatMap(({ message, localMs }) =>
      seenAt.has(message) ? [localMs + shiftMs - seenAt.get(message)!] : [],
    );
    const zoneMs = Math.round((aheadMs[0] ?? 0) / ZONE_STEP_MS) * ZONE_STEP_MS;
    const isMoved =
      zoneMs !== 0 &&
      Math.abs(zoneMs) <= MAX_ZONE_DIFFERENCE_MS &&
      aheadMs.every((ms) => Math.abs(ms - zoneMs) <= MAX_SPREAD_MS);
    if (isMoved) {
      movedMin.set(source, -zoneMs / 60_000);
      shiftsMs.set(source, shiftMs - zoneMs);
    }
    for (const { message, localMs } of marks)
      if (!seenAt.has(message)) seenAt.set(message, localMs + shiftsMs.get(source)!);
  }
  return movedMin;
}

/** Sorts all events by time. Ties keep the order of the files, and of the lines within a file. */
export function timelineOf(sources: readonly LogSource[], clock: ClockOptions): LogTimeline {
  const detected = [...new Set(sources.flatMap(({ zoneMin }) => (zoneMin === null ? [] : [zoneMin])))];
  const common = clock.zoneMin ?? (detected.length === 1 ? detected[0]! : null);
  const shiftsMs = new Map(
    sources.map((source) => [source, clock.offsetMs(source) - (source.zoneMin ?? common ?? 0) * 60_000]),
  );
  const isSetByUser = sources.some((source) => clock.offsetMs(source) !== 0);
  const movedMin = isSetByUser ? new Map() : alignZones(shiftsMs);
  const entries = [...shiftsMs].flatMap(([source, shiftMs]) =>
    source.events.map((event) => ({ ...event, source, atMs: event.localMs + shiftMs })),
  );
  entries.sort((a, b) => a.atMs - b.atMs);
  return {
    entries,
    shiftsMs,
    movedMin,
    zoneMin: common ?? 0,
    zoneKnown: common !== null || detected.length > 0,
  };
}
