/** Puts the lines of each block in order of time, and cuts it where another log was appended. */
import { parseCtime } from '../../../util/text/calendar.ts';
import type { BufferedLine } from './lineBuffer.ts';
import type { LogBlock, ScannedLog } from './scanLog.ts';
import { isSentinelEvent } from './sentinelLines.ts';

/** Lines of one process, in order of time. */
export interface LogSegment {
  readonly block: LogBlock;
  readonly kind: 'sentinel' | 'server';
  readonly lines: readonly BufferedLine[];
  /** Periods in which lines may be missing. */
  readonly gaps: readonly (readonly [number, number])[];
  /** How far the time went back from the previous line of the block, or 0. */
  readonly wentBackMs: number;
}

export interface SegmentedLog {
  readonly segments: readonly LogSegment[];
  readonly isNewestFirst: boolean;
  readonly duplicates: number;
}

const CLOCK_JUMP_THRESHOLD_MS = 100;
/** With more jumps than this, the block is not a series of logs but is shuffled. */
const MAX_JUMPS = 16;

/** The year that the logs state anywhere, also in the date of a failover delay. Null if they state none. */
export function statedYear(blocks: Iterable<readonly BufferedLine[]>): number | null {
  for (const lines of blocks) {
    for (const { hasYear, localMs, text } of lines) {
      const ms = hasYear ? localMs : text.startsWith('Next fail') ? parseCtime(text.slice(-24)) : null;
      if (ms !== null) return new Date(ms).getUTCFullYear();
    }
  }
  return null;
}

/** Gives a year to the lines without one. In logs that span New Year, January follows December. */
export function assignYears(blocks: readonly (readonly BufferedLine[])[], year: number): void {
  const yearless = blocks.flatMap((lines) => lines.filter(({ hasYear }) => !hasYear));
  const monthOf = ({ localMs }: BufferedLine) => new Date(localMs).getUTCMonth();
  const months = new Set(yearless.map(monthOf));
  const spansNewYear = months.has(11) && months.has(0);
  for (const line of yearless)
    line.localMs = new Date(line.localMs).setUTCFullYear(spansNewYear && monthOf(line) < 6 ? year + 1 : year);
}

/** Positive if more lines are older than their predecessor than newer. */
function descent(lines: readonly BufferedLine[]): number {
  let sum = 0;
  for (let index = 1; index < lines.length; index++)
    sum += Math.sign(lines[index - 1]!.localMs - lines[index]!.localMs);
  return sum;
}

/** The order in which Sentinel logs the events of one millisecond. Log viewers do not keep it. */
const TIE_ORDER = `+sdown +odown +new-epoch +try-failover +vote-for-leader +elected-leader
  +failover-state-select-slave +selected-slave +failover-state-send-slaveof-noone +promoted-slave
  +failover-state-reconf-slaves +failover-end-for-timeout +failover-end +config-update-from +switch-master
  +slave`.split(/\s+/);

function reversed(lines: readonly BufferedLine[]): BufferedLine[] {
  const result = lines.toReversed();
  const rankOf = ({ text }: BufferedLine) => TIE_ORDER.indexOf(text.slice(0, text.indexOf(' ')));
  for (let start = 0, end = 1; start < result.length; start = end++) {
    while (result[end]?.localMs === result[start]!.localMs) end++;
    const ties = result.slice(start, end);
    if (ties.length === 1 || ties.length > TIE_ORDER.length || !ties[0]!.isStamped) continue;
    const ranked = ties.filter((line) => rankOf(line) >= 0).sort((a, b) => rankOf(a) - rankOf(b));
    for (const [index, line] of ties.entries())
      if (rankOf(line) >= 0) result[start + index] = ranked.shift()!;
  }
  return result;
}

/** No Sentinel logs one of these twice in a millisecond. */
const NEVER_TWICE = /^\+(?:sdown|odown|new-epoch|try-failover|vote-for-leader|switch-master) /;
const MIN_DOUBLED_SHARE = 0.45;

/** Removes the copies that a second collector makes. A process can also repeat a line, but not most lines. */
function withoutDuplicates(lines: readonly BufferedLine[]): readonly BufferedLine[] {
  const texts = new Set<string>();
  const copies = new Set<BufferedLine>();
  for (const [index, line] of lines.entries()) {
    if (line.localMs !== lines[index - 1]?.localMs) texts.clear();
    if (line.isStamped && texts.has(line.text)) copies.add(line);
    texts.add(line.text);
  }
  const isDoubled = copies.size > 1 && copies.size >= MIN_DOUBLED_SHARE * lines.length;
  return lines.filter((line) => !copies.has(line) || !(isDoubled || NEVER_TWICE.test(line.text)));
}

function kindOf(lines: readonly BufferedLine[]): LogSegment['kind'] {
  const isOfSentinel = ({ role, text }: BufferedLine) =>
    role === 'X' ||
    (role === '?' &&
      (isSentinelEvent(text) || /^Sentinel |^Running mode=sentinel|^Failed to resolve hostname/.test(text)));
  return lines.some(isOfSentinel) ? 'sentinel' : 'server';
}

function split(block: LogBlock, lines: readonly BufferedLine[], gaps: LogSegment['gaps']): LogSegment[] {
  const kind = kindOf(lines);
  const backMs = (index: number) => (index === 0 ? 0 : lines[index - 1]!.localMs - lines[index]!.localMs);
  const jumps = [...lines.keys()].filter((index) => backMs(index) > CLOCK_JUMP_THRESHOLD_MS);
  const starts = [0, ...(jumps.length > MAX_JUMPS ? [] : jumps)];
  return starts.map((start, index) => ({
    block,
    kind,
    lines: lines.slice(start, starts[index + 1]).sort((a, b) => a.localMs - b.localMs),
    gaps,
    wentBackMs: backMs(start),
  }));
}

function gapsOf(lines: readonly BufferedLine[]): [number, number][] {
  return lines.flatMap(({ followsGap, localMs }, index) => {
    const otherMs = lines[index - 1]?.localMs;
    return followsGap && otherMs !== undefined
      ? [[Math.min(localMs, otherMs), Math.max(localMs, otherMs)]]
      : [];
  });
}

/** With `syslog-enabled yes`, journald has each message twice: from syslog, and with its stamp from stdout. */
function withoutSyslogCopies(
  all: ReadonlyMap<LogBlock, readonly BufferedLine[]>,
): Map<LogBlock, BufferedLine[]> {
  const stamped = new Set<string>();
  const keyOf = ({ origin, pid }: LogBlock, { text }: BufferedLine) => `${origin} ${pid} ${text}`;
  if ([...all.values()].some((lines) => lines.some(({ isStamped }) => !isStamped))) {
    for (const [block, lines] of all)
      for (const line of lines) if (line.isStamped) stamped.add(keyOf(block, line));
  }
  return new Map(
    [...all].map(([block, lines]) => [
      block,
      lines.filter((line) => line.isStamped || !stamped.has(keyOf(block, line))),
    ]),
  );
}

export function segmentLog({ blocks }: ScannedLog): SegmentedLog {
  const logged = new Map(blocks.map((block) => [block, block.buffer.finish()]));
  const fileDescent = [...logged.values()].reduce((sum, lines) => sum + descent(lines), 0);
  const segments: LogSegment[] = [];
  let isNewestFirst = false;
  let duplicates = 0;
  for (const [block, lines] of withoutSyslogCopies(logged)) {
    const own = descent(lines);
    const isReversed = (Math.abs(own) > 1 ? own : fileDescent) > 0;
    const distinct = withoutDuplicates(isReversed ? reversed(lines) : lines);
    isNewestFirst ||= isReversed;
    duplicates += logged.get(block)!.length - distinct.length;
    if (distinct.length > 0) segments.push(...split(block, distinct, gapsOf(lines)));
  }
  return { segments, isNewestFirst, duplicates };
}
