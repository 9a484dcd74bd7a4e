/** Decides which segments of a file are the log of one node. */
import type { BufferedLine } from './lineBuffer.ts';
import type { LogSegment } from './segments.ts';
import { ownSentinelId } from './sentinelLines.ts';

/** The segments of one node, across its restarts. */
export interface ProcessLog {
  readonly origin: string;
  readonly kind: LogSegment['kind'];
  readonly lines: BufferedLine[];
  readonly gaps: (readonly [number, number])[];
  zoneMin: number | null;
  /** The first line at which the clock jumped backwards, or null. */
  clockWentBack: { readonly line: number; readonly byMs: number } | null;
  /** The first line of an excerpt that is taken for the same node without proof, or null. */
  assumedFromLine: number | null;
  duplicates: number;
}

interface ProcessLogDraft {
  readonly log: ProcessLog;
  last: LogSegment;
  endMs: number;
  id: string | null;
  port: string | null;
  /** The time and text of every line. Only built when an excerpt overlaps. */
  keys: Set<string> | null;
}

/** In containers, the main process has one of the first pids, so these say nothing about the node. */
const MAX_CONTAINER_PID = 100;
/** Bounds the time for a file of very many excerpts. */
const MAX_CANDIDATES = 32;

const keyOf = ({ localMs, text }: BufferedLine) => `${localMs} ${text}`;
const startOf = ({ lines }: LogSegment) => lines[0]!.localMs;

function firstMatch({ lines }: LogSegment, read: (text: string) => string | null): string | null {
  for (const { text } of lines) {
    const found = read(text);
    if (found !== null) return found;
  }
  return null;
}

export function ownPort(text: string): string | null {
  return (
    /^(?:Running mode=\w+, port=|The server is now ready to accept connections on port )(\d+)/.exec(
      text,
    )?.[1] ?? null
  );
}

function isStart({ lines }: LogSegment): boolean {
  return lines
    .slice(0, 8)
    .some(({ text }) => /^oO0|^Running mode=|^Sentinel (ID|runid) |^Server (started|init)/.test(text));
}

/** Whether the excerpt repeats all that the log has of the same time. */
function isCopy(draft: ProcessLogDraft, { lines }: LogSegment): boolean {
  draft.keys ??= new Set(draft.log.lines.map(keyOf));
  const overlap = lines.filter(({ localMs }) => localMs < draft.endMs);
  return (overlap.length > 0 ? overlap : lines.slice(0, 1)).every((line) => draft.keys!.has(keyOf(line)));
}

/** A process cannot go on after its exit, or have another role without saying so. */
function canContinue({ last }: ProcessLogDraft, segment: LogSegment): boolean {
  if (isStart(segment)) return true;
  const end = last.lines.at(-1)!;
  const roles = new Set([end.role, segment.lines[0]!.role]);
  const changesRole = segment.lines.slice(0, 8).some(({ text }) => / enabled|^Before turning/.test(text));
  return !end.text.includes('ready to exit') && (!roles.has('M') || !roles.has('S') || changesRole);
}

type LogMatch = 'copy' | 'same' | 'likely' | null;

function matchOf(
  draft: ProcessLogDraft,
  segment: LogSegment,
  id: string | null,
  port: string | null,
): LogMatch {
  const { origin, pid, section } = segment.block;
  const previous = draft.last.block;
  const isSamePid = pid === previous.pid || pid === '' || previous.pid === '';
  if (port !== null && draft.port !== null && port !== draft.port) return null;
  if (isSamePid && startOf(segment) <= draft.endMs && isCopy(draft, segment)) return 'copy';
  if (pid === previous.pid && (origin !== '' || Number(pid) > MAX_CONTAINER_PID)) return 'same';
  if (section === previous.section && pid !== previous.pid && isSamePid) return 'same';
  // Sentinel notices when its clock is set back.
  if (startOf(segment) < draft.endMs)
    return previous === segment.block && segment.lines[0]!.text.startsWith('+tilt') ? 'same' : null;
  if (origin !== '' || (id !== null && id === draft.id)) return 'same';
  if (section === previous.section) return isSamePid || isStart(segment) ? 'same' : null;
  const hasOtherId = id !== null && draft.id !== null;
  return !hasOtherId && (isSamePid || isStart(segment)) && canContinue(draft, segment) ? 'likely' : null;
}

function append(draft: ProcessLogDraft, segment: LogSegment, match: LogMatch): void {
  const { log, endMs, last } = draft;
  const first = segment.lines[0]!;
  for (const line of segment.lines) {
    if (match === 'copy' && draft.keys!.has(keyOf(line))) log.duplicates++;
    else log.lines.push(line);
  }
  for (const line of segment.lines) draft.keys?.add(keyOf(line));
  for (const gap of segment.gaps) log.gaps.push(gap);
  const jumped = [segment, last].find(({ wentBackMs }) => wentBackMs > 0);
  const isJump = match === 'same' && last.block === segment.block && jumped !== undefined;
  if (isJump) log.clockWentBack ??= { line: jumped.lines[0]!.line, byMs: jumped.wentBackMs };
  if (isJump || (match !== 'copy' && last.block.section !== segment.block.section))
    log.gaps.push([Math.min(endMs, first.localMs), Math.max(endMs, first.localMs)]);
  if (match === 'likely') log.assumedFromLine ??= first.line;
  log.zoneMin ??= segment.block.zoneMin;
  draft.endMs = Math.max(endMs, segment.lines.at(-1)!.localMs);
  draft.last = segment;
}

function createDraft(segment: LogSegment): ProcessLogDraft {
  const { block, kind } = segment;
  const log: ProcessLog = {
    origin: block.origin,
    kind,
    lines: [],
    gaps: [],
    zoneMin: null,
    clockWentBack: null,
    assumedFromLine: null,
    duplicates: 0,
  };
  return { log, last: segment, endMs: startOf(segment), id: null, port: null, keys: null };
}

/** The log that a segment continues. Null if none fits, or if several fit equally. */
function continued(
  drafts: readonly ProcessLogDraft[],
  segment: LogSegment,
  id: string | null,
  port: string | null,
) {
  const fits = drafts.slice(-MAX_CANDIDATES).flatMap((draft) => {
    const match = matchOf(draft, segment, id, port);
    // With several logs in the file, an excerpt that proves nothing could be of any of them.
    return match === null || (match === 'likely' && drafts.length > 1) ? [] : [{ draft, match }];
  });
  const preferences: ((fit: (typeof fits)[number]) => boolean)[] = [
    ({ match }) => match === 'copy',
    ({ draft }) => id !== null && draft.id === id,
    ({ draft }) => draft.last.block.pid === segment.block.pid,
    ({ draft }) => port !== null && draft.port === port,
    () => true,
  ];
  return preferences.map((prefers) => fits.filter(prefers)).find(({ length }) => length === 1)?.[0] ?? null;
}

/** The logs in the order in which they begin in the file. */
export function processLogsOf(segments: readonly LogSegment[]): ProcessLog[] {
  const groups = new Map<string, ProcessLogDraft[]>();
  const firstLines = new Map<ProcessLog, number>();
  for (const segment of segments.toSorted((a, b) => startOf(a) - startOf(b))) {
    const key = `${segment.kind} ${segment.block.origin}`;
    const drafts = groups.get(key) ?? [];
    groups.set(key, drafts);
    const id = firstMatch(segment, ownSentinelId);
    const port = firstMatch(segment, ownPort);
    const fit = continued(drafts, segment, id, port);
    const draft = fit?.draft ?? createDraft(segment);
    if (fit === null) drafts.push(draft);
    append(draft, segment, fit?.match ?? null);
    draft.id = id ?? draft.id;
    draft.port = port ?? draft.port;
    firstLines.set(draft.log, Math.min(firstLines.get(draft.log) ?? Infinity, segment.lines[0]!.line));
  }
  for (const { lines } of firstLines.keys()) lines.sort((a, b) => a.localMs - b.localMs);
  return [...firstLines].sort((a, b) => a[1] - b[1]).map(([log]) => log);
}
