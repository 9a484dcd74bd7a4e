/** Converts real Sentinel and Redis logs into a run result. */
import { EVENTS, type EventName } from '../../../../models/events.ts';
import { failoversOf } from '../../../domain/runResult/failovers.ts';
import { nodesWithoutLog } from '../../../domain/runResult/importedLogs.ts';
import type { RunDocument, RunEvent, RunFailover } from '../../../domain/runResult/runDocument.ts';
import { type Diagnostic, InputError } from '../../../util/parsing/diagnostic.ts';
import { fileStart } from '../../../util/parsing/problems.ts';
import { formatLogTimestamp, parseCtime } from '../../../util/text/calendar.ts';
import { pluralize } from '../../../util/text/format.ts';
import { VERSION } from '../../../util/version.ts';
import { clockSkewWarnings } from './clockSkew.ts';
import { DEFAULT_YEAR } from './formats/prefix.ts';
import { type Identities, identifySources } from './identifySources.ts';
import { importedLogsOf } from './importedLogsOf.ts';
import {
  type LogSource,
  type ParsedLogs,
  parseLogs,
  sourceKeys,
  type UnrecognisedLine,
} from './logSources.ts';
import { collectMentionedNodes } from './mentionedNodes.ts';
import { assignNodeNames, type LogNodeNames, type UserNames } from './nodeNames.ts';
import { renameMessage } from './renameMessage.ts';
import type { LogFile } from './textLines.ts';
import { type ClockOptions, type LogTimeline, type LogTimelineEntry, timelineOf } from './timeline.ts';
import { eventsInWindow, selectWindow, type TimeWindow, type WindowRequest } from './timeWindow.ts';
import { sourceWarnings, validateLogs } from './validateLogs.ts';

export interface ImportOptions {
  readonly userNames: UserNames;
  /** The UTC offset in minutes for logs that do not reveal theirs. Null if not given. */
  readonly zoneMin: number | null;
  /** Maps a log, container or node name to the milliseconds to add to its timestamps. */
  readonly offsetsMs: ReadonlyMap<string, number>;
  /**
   * Returns the requested time window. It takes the logs' UTC offset, because times given without a zone are
   * local.
   */
  readonly window: (zoneMin: number) => WindowRequest;
}

/** A log and the node that it was identified as. */
export interface ImportedNode {
  readonly name: string;
  readonly kind: LogSource['kind'];
  readonly file: string;
  /** A Sentinel's ids or a server's addresses; empty if the log could not be identified. */
  readonly keys: readonly string[];
  readonly events: number;
}

export interface ImportResult {
  readonly document: RunDocument;
  readonly nodes: readonly ImportedNode[];
  /** Nodes that the logs mention but whose own logs were not given. */
  readonly absent: readonly string[];
  /**
   * All failover attempts in the logs, including those outside the window, with times in ms after time zero.
   */
  readonly failovers: readonly RunFailover[];
  readonly zero: { readonly stamp: string; readonly reason: string; readonly zone: string };
  readonly firstStamp: string;
  readonly lastStamp: string;
  readonly warnings: readonly Diagnostic[];
  readonly unrecognised: readonly UnrecognisedLine[];
  readonly unstamped: readonly UnrecognisedLine[];
  /** The number of events dropped because they are below Redis's default log level. */
  readonly belowLevel: number;
  readonly outsideWindow: number;
  readonly names: LogNodeNames;
  /** The keys of `offsetsMs` that match no log. */
  readonly unusedOffsets: readonly string[];
}

/**
 * Imports logs.
 * @throws InputError if a file is not a log.
 */
export function importLogs(files: readonly LogFile[], options: ImportOptions): ImportResult {
  const parsed = parseLogs(files, requestedTimes(options));
  validateLogs(parsed);
  const mentioned = collectMentionedNodes(parsed.sources);
  const identities = identifySources(parsed, mentioned, options.userNames);
  const names = assignNodeNames(parsed.sources, mentioned, identities, options.userNames);
  const { clock, unusedOffsets } = clockOf(parsed.sources, names, options);
  const timeline = timelineOf(parsed.sources, clock);
  const events = timeline.entries.map((entry) => toRunEvent(entry, names));
  const visibleEvents = events.filter(({ level }) => level === 'notice' || level === 'warning');
  const sentinels = sentinelNames(parsed.sources, names);
  const attempts = failoversOf(visibleEvents, sentinels);
  const [firstLineMs, lastLineMs] = spanOfLines(timeline);
  const window = selectWindow(
    visibleEvents,
    attempts,
    validatedWindowRequest(options, timeline, attempts.length, files),
    firstLineMs,
  );
  const windowEvents = relativeToZero(eventsInWindow(visibleEvents, window), window.zeroMs);
  const stamp = (ms: number) => formatLogTimestamp(ms + timeline.zoneMin * 60_000);
  const logs = importedLogsOf({ parsed, mentioned, identities, names, timeline, window });
  return {
    document: { ...documentOf(windowEvents, parsed, sentinels, window, stamp), logs },
    nodes: parsed.sources.map((source) => nodeOf(source, names, identities)),
    absent: nodesWithoutLog(logs),
    failovers: failoversOf(relativeToZero(visibleEvents, window.zeroMs), sentinels),
    zero: { stamp: stamp(window.zeroMs), reason: window.zeroReason, zone: zoneText(timeline, parsed) },
    firstStamp: stamp(events[0]?.t ?? firstLineMs),
    lastStamp: stamp(events.at(-1)?.t ?? lastLineMs),
    warnings: [
      ...sourceWarnings(parsed.sources, names, identities),
      ...clockSkewWarnings(timeline.entries, names),
    ],
    unrecognised: parsed.unrecognised,
    unstamped: parsed.unstamped,
    belowLevel: events.length - visibleEvents.length,
    outsideWindow: visibleEvents.length - windowEvents.length,
    names,
    unusedOffsets,
  };
}

/** Whether a logged time is within `--from` and `--to`, if those are timestamps. */
function requestedTimes({ window }: ImportOptions): (localMs: number) => boolean {
  // The zone of the logs is not known yet. With 0, a time without a zone is the time as logged.
  const { from, to } = window(0);
  if (from === null || !('atMs' in from)) return () => false;
  return (localMs) => localMs >= from.atMs && (to === null || !('atMs' in to) || localMs < to.atMs);
}

function spanOfLines({ shiftsMs }: LogTimeline): [number, number] {
  const times = [...shiftsMs].flatMap(([{ lines }, shiftMs]) =>
    [lines[0]!, lines.at(-1)!].map(({ localMs }) => localMs + shiftMs),
  );
  times.sort((a, b) => a - b);
  return [times[0] ?? 0, times.at(-1) ?? 0];
}

function clockOf(
  sources: readonly LogSource[],
  names: LogNodeNames,
  { zoneMin, offsetsMs }: ImportOptions,
): { readonly clock: ClockOptions; readonly unusedOffsets: readonly string[] } {
  const keysOf = (source: LogSource) => [...sourceKeys(source), names.sourceName(source)];
  const keyOf = (source: LogSource) => keysOf(source).find((key) => offsetsMs.has(key));
  const all = new Set(sources.flatMap(keysOf));
  return {
    clock: { zoneMin, offsetMs: (source) => offsetsMs.get(keyOf(source) ?? '') ?? 0 },
    unusedOffsets: [...offsetsMs.keys()].filter((key) => !all.has(key)),
  };
}

function validatedWindowRequest(
  { window }: ImportOptions,
  { zoneMin }: LogTimeline,
  attempts: number,
  files: readonly LogFile[],
): WindowRequest {
  const request = window(zoneMin);
  if (request.failover === null || request.failover <= attempts) return request;
  throw new InputError([
    {
      severity: 'error',
      at: fileStart(files[0]!.path),
      message: `the logs contain no failover attempt ${request.failover}`,
      found: attempts === 0 ? 'no +try-failover' : pluralize(attempts, 'attempt'),
      expected:
        attempts === 0
          ? 'the log of the Sentinel that started the failover'
          : attempts === 1
            ? '--failover 1'
            : `--failover 1 to ${attempts}`,
      hint: 'omit --failover to import everything',
    },
  ]);
}

function sentinelNames(sources: readonly LogSource[], names: LogNodeNames): string[] {
  const sentinels = sources.filter(({ kind }) => kind === 'sentinel').map(names.sourceName);
  return [...new Set(sentinels)];
}

const LEVEL_BY_MARK: Readonly<Record<string, string>> = {
  '.': 'debug',
  '-': 'verbose',
  '*': 'notice',
  '#': 'warning',
};

function toRunEvent(entry: LogTimelineEntry, names: LogNodeNames): RunEvent {
  const { event, mark, source, atMs } = entry;
  const level = Object.hasOwn(EVENTS, event) ? EVENTS[event as EventName].level : LEVEL_BY_MARK[mark]!;
  const message = event === 'next-failover-delay' ? failoverDelayEnd(entry) : renameMessage(entry, names);
  return { t: atMs, node: names.sourceName(source), event, level, message };
}

/**
 * The time until which a Sentinel postpones its next failover attempt, converted to the clock of the merged
 * logs. The log gives it in local time, in whole seconds.
 */
function failoverDelayEnd({ message, atMs, localMs }: LogTimelineEntry): string {
  const untilMs = parseCtime(message);
  return untilMs === null ? '' : String(untilMs + (atMs - localMs));
}

function relativeToZero(events: readonly RunEvent[], zeroMs: number): RunEvent[] {
  return events.map((event) => {
    const isDelay = event.event === 'next-failover-delay' && event.message !== '';
    const message = isDelay ? String(Number(event.message) - zeroMs) : event.message;
    return { ...event, t: event.t - zeroMs, message };
  });
}

function documentOf(
  events: readonly RunEvent[],
  { sources }: ParsedLogs,
  sentinels: readonly string[],
  { zeroReason, zeroMs }: TimeWindow,
  stamp: (ms: number) => string,
): RunDocument {
  const versions = [...new Set(sources.map(({ version }) => version).filter((version) => version !== ''))];
  const redis = versions.length === 0 ? 'redis' : versions.join(' and ');
  return {
    schema: 'sentinelsim/run/1',
    scenario: 'imported logs',
    about: `time zero is ${stamp(zeroMs)} (${zeroReason})`,
    seed: 0,
    source: `${redis}, logs imported by sentinelsim ${VERSION}`,
    durationMs: Math.max(0, events.at(-1)?.t ?? 0),
    startUp: [],
    events,
    actions: [],
    failovers: failoversOf(events, sentinels),
    clients: [],
    final: [],
    expectations: [],
    unmodelled: [],
  };
}

function nodeOf(source: LogSource, names: LogNodeNames, identities: Identities): ImportedNode {
  return {
    name: names.sourceName(source),
    kind: source.kind,
    file: source.file,
    keys: identities.get(source)?.keys ?? [],
    events: source.events.length,
  };
}

function zoneText({ zoneMin, zoneKnown }: LogTimeline, { yearless }: ParsedLogs): string {
  const year = yearless ? `, year ${DEFAULT_YEAR} (the logs have no year)` : '';
  if (!zoneKnown) return `one time zone for all logs${year}`;
  const sign = zoneMin < 0 ? '-' : '+';
  const minutes = Math.abs(zoneMin);
  const pad2 = (value: number) => String(value).padStart(2, '0');
  return zoneMin === 0
    ? `times in UTC${year}`
    : `times in UTC${sign}${pad2(Math.floor(minutes / 60))}:${pad2(minutes % 60)}${year}`;
}
