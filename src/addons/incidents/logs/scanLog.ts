/** Reads one file in a single pass, and sorts its lines into blocks by the process that wrote them. */

import { shapeOf } from '../../../util/text/lineShape.ts';
import { bareMessageOf } from './bareMessages.ts';
import { commentLinesOf } from './comments.ts';
import { entriesOfJson } from './formats/records.ts';
import { parseHeader, type TableHeader } from './formats/tables.ts';
import { type BufferedLine, LineBuffer } from './lineBuffer.ts';
import { type LogLine, linesOfEntry, parseLogLines } from './logLine.ts';
import { classifyPastedLine, FATAL_ERROR, legendOf, type PastedLine, SIGNAL_HANDLER } from './pastedText.ts';
import { isSentinelEvent, parseSentinelLine } from './sentinelLines.ts';
import { parseServerLine } from './serverLines.ts';
import { type SourceNamer, sourceNamerOf } from './sourceNames.ts';
import { type LogFile, textLines } from './textLines.ts';
import { continueLine, type WrappedLine } from './wrappedLines.ts';

/** The lines of one pid in one part of a file. */
export interface LogBlock {
  readonly origin: string;
  readonly pid: string;
  /** Blocks have different sections if prose or a code fence stands between them. */
  readonly section: number;
  readonly buffer: LineBuffer;
  /** The UTC offset in minutes, from the stamps or from the runtime's timestamps. */
  zoneMin: number | null;
  /** Whether the next line follows a gap. */
  isInterrupted: boolean;
}

/** A line that has no timestamp of Redis, and is no event. */
export interface LooseLine {
  readonly line: number;
  readonly text: string;
  readonly origin: string;
  /** Whether Redis or its container wrote it, and not the person who pasted it. */
  readonly isOutput: boolean;
  /** The nearest line with a time, of the same container if there is one. */
  neighbour: BufferedLine | null;
  count: number;
}

export interface ScannedLog {
  readonly path: string;
  readonly blocks: readonly LogBlock[];
  readonly loose: readonly LooseLine[];
  /** Whether Redis or Sentinel wrote any of it. */
  readonly isLog: boolean;
  /** Loose lines that are neither kept nor counted by a similar one. */
  readonly droppedLines: number;
}

const VERBATIM_LOOSE_LINES = 2000;
const MAX_LOOSE_LINES = 7000;
/** The output of `kubectl logs` has lines of start scripts. It ends at a prompt, or where the reporter speaks. */
const ENDS_OUTPUT = /^\S*[$#%>] |:$|\blogs?\b/i;
/** What log viewers put between lines: Portainer a comma, and Google Cloud the severity. */
const FILLER = /^(?:,|Info|Default)?$/;
const OWN_PROGRAM = /redis|valkey|sentinel|keydb/i;
const STARTING = /^oO0|version=|^Configuration loaded|^warning|^systemd|^Supervised|^Fatal|^Can't/i;
const CHILD_OF_REDIS_2 = /^(?:DB saved on disk|RDB: |AOF rewrite: |SYNC append only file rewrite)/;

class LogScanner {
  readonly blocks = new Map<string, LogBlock>();
  readonly loose: LooseLine[] = [];
  isLog = false;
  droppedLines = 0;
  private section = 0;
  private sectionCount = 0;
  private heading = '';
  private isHeadingUsed = false;
  private isCommandOutput = false;
  private isInReport = false;
  /** By origin: the last line with a time, the last server, and the loose lines that wait for a neighbour. */
  private readonly lastLines = new Map<string, BufferedLine>();
  private readonly lastServers = new Map<string, LogBlock>();
  private readonly orphans = new Map<string, LooseLine[]>();
  private readonly looseShapes = new Map<string, LooseLine>();
  private current = new Set<LogBlock>();
  /** The previous line of the file, and the pieces that may continue it. */
  private wrapped: WrappedLine | null = null;

  private readonly isWanted: (localMs: number) => boolean;

  constructor(isWanted: (localMs: number) => boolean) {
    this.isWanted = isWanted;
  }

  add(line: LogLine, number: number, length: number): void {
    if (!line.isStamped && FILLER.test(line.text)) return;
    const isOwn = line.isStamped || (line.time !== null && isOwnMessage(line));
    if (!isOwn && this.wrapped !== null && continueLine(this.wrapped, line)) return;
    this.endWrapping();
    if (isOwn) this.addOwn(line, number, length);
    else this.addLoose(line, number);
  }

  /** Pieces that completed no event were loose lines after all. */
  endWrapping(): void {
    const { wrapped } = this;
    this.wrapped = null;
    for (const [index, piece] of wrapped?.pieces.entries() ?? [])
      this.addLoose(piece, wrapped!.line.line + index + 1);
  }

  private addOwn(logged: LogLine, number: number, length: number): void {
    const { role, mark, text, isStamped, hasYear, originMs } = logged;
    const { localMs, zoneMin } = logged.time!;
    const origin = logged.origin || this.heading;
    const block = this.blockOf(logged, origin);
    block.zoneMin ??= zoneMin ?? (originMs === null || !hasYear ? null : zoneBetween(localMs, originMs));
    const line: BufferedLine = {
      line: number,
      role,
      mark,
      isStamped,
      text,
      // Daylight saving time may begin or end within a log whose stamps name their zone.
      localMs: zoneMin === null ? localMs : localMs + (block.zoneMin! - zoneMin) * 60_000,
      hasYear,
      followsGap: block.isInterrupted,
      count: 1,
      spanMs: 0,
    };
    block.isInterrupted = false;
    block.buffer.add(line);
    this.current.add(block);
    this.lastLines.set(origin, line);
    for (const orphan of this.orphans.get(origin) ?? []) orphan.neighbour = line;
    this.orphans.delete(origin);
    this.wrapped = { line, length, pieces: [] };
    this.isLog = true;
    this.isHeadingUsed = true;
    if (text.startsWith('oO0')) this.isInReport = false;
  }

  private blockOf({ role, text, tag, origin: ownOrigin, pid: ownPid }: LogLine, origin: string): LogBlock {
    const section = ownOrigin === '' ? this.section : -1;
    const isChild = role === 'C' ? !STARTING.test(text) : role === '?' && CHILD_OF_REDIS_2.test(text);
    const parent = isChild ? this.lastServers.get(origin) : undefined;
    if (parent?.section === section) return parent;
    // Syslog's pid tells apart containers that all have pid 1. A child's pid says nothing about its server.
    const pid = isChild ? '' : (/\[(\d+)\]$| (\d+)$/.exec(tag)?.slice(1).join('') ?? ownPid);
    const key = `${origin} ${section} ${pid} ${role === 'X' || role === '?' ? role : 'M'}`;
    let block = this.blocks.get(key);
    if (block === undefined) {
      const buffer = new LineBuffer(this.isWanted);
      block = { origin, pid, section, buffer, zoneMin: null, isInterrupted: false };
      this.blocks.set(key, block);
    }
    if (role !== 'X') this.lastServers.set(origin, block);
    return block;
  }

  private addLoose({ text: logged, origin: ownOrigin, tag }: LogLine, number: number): void {
    const pasted = classifyPastedLine(logged);
    const text = logged.replace(SIGNAL_HANDLER, '');
    if (/^```|^==> |^\$ /.test(text)) this.isInReport = false;
    if (FATAL_ERROR.test(text)) this.isLog = this.isInReport = true;
    this.isLog ||= bareMessageOf(text)?.isDistinctive ?? false;
    const isOutput = pasted.kind === 'output' || (this.isInReport && pasted.kind !== 'gap');
    const hasPrefix = ownOrigin !== '' || tag !== '';
    if (pasted.kind === 'gap' || (!hasPrefix && !isOutput)) this.interrupt(pasted, text);
    const isLegend = legendOf(text) !== null;
    // The last entry in a list of addresses is no heading for the log below it.
    const previous = this.loose.at(-1);
    if (isLegend && previous?.line === number - 1 && legendOf(previous.text) !== null) this.heading = '';
    const isHeading = pasted.kind === 'heading' && !isOutput && !isLegend;
    if (pasted.kind === 'gap' || pasted.kind === 'divider' || isHeading) return;
    // The error follows the quoted line of the configuration.
    if (this.loose.at(-1)?.text.startsWith(">>> '") || text.includes('BUG REPORT END'))
      this.isInReport = false;
    const origin = ownOrigin || this.heading;
    const line = {
      line: number,
      text,
      origin,
      isOutput,
      neighbour: this.lastLines.get(origin) ?? null,
      count: 1,
    };
    const wantsNext = line.neighbour === null || (pasted.kind === 'output' && pasted.belongsTo === 'next');
    if (this.keepLoose(line) && wantsNext) {
      const orphans = this.orphans.get(origin) ?? [];
      this.orphans.set(origin, orphans);
      orphans.push(line);
    }
  }

  private keepLoose(line: LooseLine): boolean {
    if (this.loose.length >= VERBATIM_LOOSE_LINES) {
      const shape = `${line.origin} ${shapeOf(line.text)}`;
      const similar = this.looseShapes.get(shape);
      if (similar !== undefined) similar.count++;
      else if (this.loose.length === MAX_LOOSE_LINES) this.droppedLines++;
      else this.looseShapes.set(shape, line);
      if (this.looseShapes.get(shape) !== line) return false;
    }
    this.loose.push(line);
    return true;
  }

  /** Text by the reporter stands here, so lines may be missing, and another log may follow. */
  private interrupt(pasted: PastedLine, text: string): void {
    // `tail -f` switches between files without skipping a line.
    const isTail = text.startsWith('==> ');
    if (!isTail) for (const block of this.current) block.isInterrupted = true;
    if (!isTail) this.current = new Set();
    if (pasted.kind === 'gap') return;
    this.section = isTail ? -1 : ++this.sectionCount;
    if (pasted.kind === 'heading') {
      this.heading = pasted.origin;
      this.isHeadingUsed = false;
      this.isCommandOutput = pasted.isCommand;
    } else if (
      this.isHeadingUsed &&
      !(this.isCommandOutput && pasted.kind === 'prose' && !ENDS_OUTPUT.test(text))
    )
      this.heading = '';
  }
}

/** Whether Redis wrote a message that has only a collector's timestamp, as with `syslog-enabled yes`. */
function isOwnMessage({ tag, text }: LogLine): boolean {
  if (isSentinelEvent(text)) return true;
  if (classifyPastedLine(text).kind === 'output') return false;
  return tag === ''
    ? parseServerLine({ role: '?', text }) !== null || parseSentinelLine(text) !== null
    : OWN_PROGRAM.test(tag);
}

/** The UTC offset that a runtime's timestamp reveals. Null if the line was collected too late to tell. */
function zoneBetween(localMs: number, originMs: number): number | null {
  const zoneMin = Math.round((localMs - originMs) / 900_000) * 15;
  return Math.abs(localMs - originMs - zoneMin * 60_000) < 120_000 && Math.abs(zoneMin) <= 14 * 60
    ? zoneMin
    : null;
}

interface NumberedLogLine {
  readonly line: LogLine;
  readonly number: number;
  /** Its length in the file. */
  readonly length: number;
}

function* parsedLines(file: LogFile): Generator<NumberedLogLine> {
  let header: TableHeader | null = null;
  for (const each of textLines(file)) {
    const { number } = each;
    if ('json' in each) {
      for (const entry of entriesOfJson(each.json))
        for (const line of linesOfEntry({ ...entry, text: entry.text.trimEnd() }))
          yield { line, number, length: 0 };
      continue;
    }
    if (each.raw.trim() === '') continue;
    const lines = parseLogLines(each.raw, header);
    const next: TableHeader | null = lines[0]?.isStamped ? null : parseHeader(each.raw);
    if (next !== null) header = next;
    else for (const line of lines) yield { line, number, length: each.raw.length };
  }
}

/** So many lines are held back to learn what names their sources. */
const SAMPLE_LINES = 10_000;

function scanLines(file: LogFile, scanner: LogScanner): void {
  const held: NumberedLogLine[] = [];
  let sourceOf: SourceNamer | null = null;
  const release = (): void => {
    sourceOf ??= sourceNamerOf(held.map(({ line }) => line));
    for (const { line, number, length } of held.splice(0)) {
      const origin = sourceOf(line);
      scanner.add(origin === line.origin ? line : { ...line, origin }, number, length);
    }
  };
  for (const each of parsedLines(file)) {
    held.push(each);
    if (sourceOf !== null || held.length === SAMPLE_LINES) release();
  }
  release();
}

/** `isWanted` says at which logged times a long log must not be summarised. */
export function scanLog(file: LogFile, isWanted: (localMs: number) => boolean = () => false): ScannedLog {
  const scanner = new LogScanner(isWanted);
  scanLines(file, scanner);
  scanner.endWrapping();
  const { blocks, loose, isLog, droppedLines } = scanner;
  const comments = commentLinesOf(file.path, loose);
  const isPastedWarning = ({ line, text }: LooseLine) =>
    text.startsWith('# ') && !comments.has(line) && bareMessageOf(text.slice(2))?.isDistinctive;
  return {
    path: file.path,
    blocks: [...blocks.values()],
    loose,
    isLog: isLog || loose.some(isPastedWarning),
    droppedLines,
  };
}
