/** Parses log files into one source for each node that wrote into them. */

import { basename } from 'node:path';
import { memoize, sum } from 'es-toolkit';
import { isEventName } from '../../../../models/events.ts';
import type { LoggedEvent } from '../../../domain/runResult/cutEvents.ts';
import { EventCompleter } from '../../../domain/runResult/cutEvents.ts';
import { shownMessage } from '../../../domain/secrets/shownMessage.ts';
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { OMITTED } from '../../../util/text/shownWords.ts';
import { bareMessageOf } from './bareMessages.ts';
import { isMixed } from './contradictions.ts';
import { DEFAULT_YEAR } from './formats/prefix.ts';
import type { BufferedLine } from './lineBuffer.ts';
import { legendOf } from './pastedText.ts';
import { ownPort, type ProcessLog, processLogsOf } from './processLogs.ts';
import { type LooseLine, type ScannedLog, scanLog } from './scanLog.ts';
import { assignYears, segmentLog, statedYear } from './segments.ts';
import { ownSentinelId, parseSentinelLine } from './sentinelLines.ts';
import { ownAddress, parseServerLine } from './serverLines.ts';
import type { LogFile } from './textLines.ts';

/** An event in one process's log. `localMs` is the timestamp as logged. */
export interface SourceEvent extends LoggedEvent {
  readonly localMs: number;
  readonly mark: string;
  readonly line: number;
}

/** A line that was not recognised. It stands for `count` similar lines. */
export interface UnrecognisedLine {
  readonly at: Position;
  readonly count?: number;
}

/** One node's log: a whole file, or the lines of one container, process or excerpt in it. */
export interface LogSource extends ProcessLog {
  readonly file: string;
  readonly events: SourceEvent[];
  /**
   * A Sentinel's distinct ids, from its `Sentinel ID is` lines. `ownAddresses` are a server's distinct
   * addresses, from the `laddr=` field of logged clients.
   */
  readonly ownIds: Set<string>;
  readonly ownAddresses: Set<string>;
  port: string | null;
  /** The product and version that the process logged, such as `valkey 9.1.0`; empty if it logged none. */
  version: string;
  /** Whether several processes wrote these lines, and nothing tells them apart. */
  isMixed: boolean;
}

/** A loose line with the log that it stands in. */
export interface PlacedLine extends LooseLine {
  readonly file: string;
  readonly source: LogSource | null;
}

export interface ParsedLogs {
  readonly sources: readonly LogSource[];
  readonly loose: readonly PlacedLine[];
  readonly unrecognised: readonly UnrecognisedLine[];
  /** Lines without a Redis timestamp that Redis did not write. */
  readonly unstamped: readonly UnrecognisedLine[];
  /** The files that Redis and Sentinel wrote no line of, with their first line. */
  readonly notLogs: readonly UnrecognisedLine[];
  /** Whether the timestamps lack a year. */
  readonly yearless: boolean;
  readonly isNewestFirst: boolean;
  /** The numbers of lines that were copies, that were cut off, and that were counted instead of kept. */
  readonly duplicates: number;
  readonly cutOff: number;
  readonly summarised: number;
}

interface UnreadLines {
  readonly unrecognised: UnrecognisedLine[];
  cutOff: number;
}

/** `isWanted` says at which logged times a long log must not be summarised. */
export function parseLogs(files: readonly LogFile[], isWanted: (localMs: number) => boolean): ParsedLogs {
  const scanned = files.map((file) => scanLog(file, isWanted));
  const blocks = scanned.flatMap((log) => log.blocks);
  const blockLines = blocks.map(({ buffer }) => buffer.finish());
  const year = statedYear(blockLines);
  assignYears(blockLines, year ?? DEFAULT_YEAR);
  const tally: UnreadLines = { unrecognised: [], cutOff: 0 };
  const logs = scanned.map((log) => {
    const { segments, isNewestFirst, duplicates } = segmentLog(log);
    const own = blocks.length === 0 ? untimedLogs(log) : processLogsOf(segments);
    const sources = own.map((each) => sourceOf(log.path, each, tally));
    return { isNewestFirst, duplicates, sources, loose: placeLooseLines(log, sources) };
  });
  const sources = logs.flatMap((log) => log.sources);
  const loose = logs.flatMap((log) => log.loose);
  return {
    sources,
    loose,
    unrecognised: tally.unrecognised,
    unstamped: loose
      .filter(({ isOutput, text }) => !isOutput && legendOf(text) === null)
      .map((line) => unrecognisedLine(line.file, line)),
    notLogs: scanned
      .filter(({ isLog }) => !isLog)
      .map(({ path, loose }) => unrecognisedLine(path, loose[0] ?? { line: 1, count: 1 })),
    yearless: blocks.length > 0 && year === null,
    isNewestFirst: logs.some((log) => log.isNewestFirst),
    duplicates: sum([...logs, ...sources].map((each) => each.duplicates)),
    cutOff: tally.cutOff,
    summarised: sum([
      ...blocks.map(({ buffer }) => buffer.summarised),
      ...scanned.map((log) => log.droppedLines),
    ]),
  };
}

/** The number of lines in the input. */
export function lineCount(lines: readonly UnrecognisedLine[]): number {
  return sum(lines.map(({ count = 1 }) => count));
}

function unrecognisedLine(file: string, { line, count }: Pick<LooseLine, 'line' | 'count'>) {
  return { at: { file, line, column: 1 }, ...(count > 1 ? { count } : {}) };
}

/** Messages that were pasted without any timestamp. Their order is all that is known. */
function untimedLogs({ loose }: ScannedLog): ProcessLog[] {
  const logs = new Map<string, ProcessLog>();
  for (const each of loose) {
    const { line, origin, count } = each;
    const message = each.isOutput ? null : bareMessageOf(each.text);
    if (message === null) continue;
    const { kind, text } = message;
    const key = `${kind} ${origin}`;
    const untimed = { localMs: 0, spanMs: 0, hasYear: true, isStamped: false, followsGap: false };
    each.neighbour = { ...untimed, line, text, count, role: kind === 'sentinel' ? 'X' : '?', mark: '#' };
    const unknown = { zoneMin: null, clockWentBack: null, assumedFromLine: null, duplicates: 0 };
    const log: ProcessLog = logs.get(key) ?? {
      ...unknown,
      origin,
      kind,
      lines: [],
      gaps: [[0, 0]],
    };
    logs.set(key, log);
    log.lines.push(each.neighbour);
  }
  return [...logs.values()];
}

function placeLooseLines({ path, loose }: ScannedLog, sources: readonly LogSource[]): PlacedLine[] {
  const owners = new Map<BufferedLine | null, LogSource | null>(
    loose.map(({ neighbour }) => [neighbour, null]),
  );
  for (const source of sources)
    for (const line of source.lines) if (owners.has(line)) owners.set(line, source);
  const byOrigin = new Map(sources.map((source) => [source.origin, source]));
  const isEvent = ({ neighbour, line }: LooseLine) => neighbour?.line === line && neighbour.localMs === 0;
  return loose
    .filter((line) => !isEvent(line))
    .map((line) => ({
      ...line,
      file: path,
      source: owners.get(line.neighbour) ?? byOrigin.get(line.origin) ?? null,
    }));
}

function sourceOf(file: string, log: ProcessLog, tally: UnreadLines): LogSource {
  const identity = { ownIds: new Set<string>(), ownAddresses: new Set<string>(), port: null, version: '' };
  const source: LogSource = { ...log, ...identity, file, events: [], isMixed: false };
  const completer = new EventCompleter();
  const shown = memoize(shownMessage);
  for (const each of log.lines) {
    const { text, localMs, mark, line } = each;
    recordIdentity(source, text);
    const logged = loggedEventOf(log.kind, each, shown(text));
    if (logged === 'quiet') continue;
    const event = logged === null ? null : completer.complete(logged);
    if (logged !== null && event?.message !== logged.message) tally.cutOff++;
    if (event !== null)
      source.events.push({ event: event.event, message: event.message, localMs, mark, line });
    else tally.unrecognised.push(unrecognisedLine(file, each));
    if (event === null && logged !== null) source.gaps.push([localMs, localMs]);
  }
  source.isMixed = isMixed(source, source.events);
  return source;
}

/** The message of the event has only what is known of the line. Null for an unknown line or event. */
function loggedEventOf(
  kind: LogSource['kind'],
  { role, text }: BufferedLine,
  shownText: string,
): LoggedEvent | 'quiet' | null {
  const parse = (line: string): LoggedEvent | 'quiet' | null =>
    kind === 'sentinel' ? parseSentinelLine(line) : parseServerLine({ role, text: line });
  const logged = parse(text);
  if (logged === null || logged === 'quiet') return logged;
  const shown = parse(shownText);
  if (shown !== null && shown !== 'quiet') return shown;
  if (!isEventName(logged.event)) return null;
  return { event: logged.event, message: logged.message && OMITTED };
}

function recordIdentity(source: LogSource, text: string): void {
  const [, product, version] = /^(Redis|Valkey) version=(\d+\.\d+[\d.]*(?:-rc\d)?)/.exec(text) ?? [];
  if (product !== undefined) source.version = `${product.toLowerCase()} ${version}`;
  source.port = ownPort(text) ?? source.port;
  const own = source.kind === 'sentinel' ? ownSentinelId(text) : ownAddress(text);
  if (own !== null) (source.kind === 'sentinel' ? source.ownIds : source.ownAddresses).add(own);
}

/** A log's label: the name in its lines' prefix, otherwise the file name without the extension, or its kind. */
export function sourceLabel({
  origin,
  file,
  kind,
}: Pick<LogSource, 'origin' | 'file'> & Partial<LogSource>): string {
  if (origin !== '') return origin;
  return file === 'stdin'
    ? (kind ?? 'server')
    : basename(file).replace(/\.(log|txt|out|md|csv|json|jsonl)$/i, '');
}

/** All keys by which the user can refer to this log. */
export function sourceKeys(source: LogSource): string[] {
  if (source.origin !== '') return [source.origin];
  return [source.file, basename(source.file), sourceLabel(source)];
}
