/** Merges the events of all logs onto one clock. */
import type { LogSource, SourceEvent } from './logSources.ts';

/** An event with its time in Unix ms. If the time zone is unknown, local time is treated as UTC. */
export interface TimelineEntry extends SourceEvent {
  readonly source: LogSource;
  readonly atMs: number;
}

export interface ClockOptions {
  /** The UTC offset in minutes for logs that do not reveal theirs. Null if not given. */
  readonly zoneMin: number | null;
  /** The correction to add to a log's timestamps. */
  readonly offsetMs: (source: LogSource) => number;
}

export interface Timeline {
  readonly entries: readonly TimelineEntry[];
  /** The UTC offset in which times are displayed, in minutes. */
  readonly zoneMin: number;
  /** Whether the time zone was given or detected from the logs. */
  readonly zoneKnown: boolean;
}

/** Sorts all events by time. Ties keep the order of the files, and of the lines within a file. */
export function timelineOf(sources: readonly LogSource[], clock: ClockOptions): Timeline {
  const detected = [...new Set(sources.flatMap(({ zoneMin }) => (zoneMin === null ? [] : [zoneMin])))];
  const common = clock.zoneMin ?? (detected.length === 1 ? detected[0]! : null);
  const entries = sources.flatMap((source) => {
    const shiftMs = clock.offsetMs(source) - (source.zoneMin ?? common ?? 0) * 60_000;
    return source.events.map((event) => ({ ...event, source, atMs: event.localMs + shiftMs }));
  });
  entries.sort((a, b) => a.atMs - b.atMs);
  return { entries, zoneMin: common ?? 0, zoneKnown: common !== null || detected.length > 0 };
}
