/** Folds the log of one node into its states over time. A time that no span covers is unknown. */
import {
  type InstancePayload,
  parseQuorum,
  parseSwitch,
} from '../../../../domain/runResult/eventPayloads.ts';
import type { ImportedLine } from '../../../../domain/runResult/importedLogs.ts';

/** A line such as `+sdown master orders 10.0.0.1 6379`. */
export interface SentinelEvent extends InstancePayload {
  readonly event: string;
  readonly payload: string;
  readonly line: ImportedLine;
  /** The name of the master and the instance, which identifies the instance within one log. */
  readonly key: string;
}

export const MASTER_NAMED =
  /^(?:(?:Connecting|Reconnecting) to (?:MASTER|PRIMARY)|REPLICAOF|SLAVE OF) (\S+:\d+)/;
export const PROMOTED = /^(?:MASTER|PRIMARY) MODE enabled/;
export const STARTING = /^oO0OoO0OoO0Oo |^Server started, Redis version/;
export const SYNCED = /sync: Finished with success|^Successful partial resynchronization/;
export const LOADED = /^DB loaded from/;
/** A replica writes these with the mark of a master while it changes its master. */
const DROPS_LINK = /^Connection with |^Caching the disconnected/;
export const SETTINGS = ['quorum', 'down-after-milliseconds', 'failover-timeout', 'parallel-syncs'] as const;

/** A state of the node that wrote `line`. */
export interface LoggedSpan {
  /**
   * `process` is running or stopped, `role` master or replica, and Sentinel's `mark` of an instance down or up.
   * `master` is the address that a node follows or monitors, and `refused-by` one that refuses a replica's connections.
   * A replica's `link` is up while it is in sync. `data` is none until a server has loaded a file or synced.
   */
  readonly aspect:
    | 'process'
    | 'role'
    | 'master'
    | 'refused-by'
    | 'link'
    | 'data'
    | 'mark'
    | (typeof SETTINGS)[number];
  readonly value: string;
  /** Set on a Sentinel. It names the master, and the instance of a mark. */
  readonly event: SentinelEvent | undefined;
  /** The first line that shows the state. */
  readonly line: ImportedLine;
  /** The last time at which the state is known. */
  toT: number;
  /** Absent if the log breaks off first. */
  endedBy?: ImportedLine;
}

class Fold {
  readonly spans: LoggedSpan[] = [];
  readonly open = new Map<string, LoggedSpan>();
  /** Includes the marks from before a gap or a restart. */
  readonly downMarks = new Map<string, SentinelEvent>();
  lastT = Number.NEGATIVE_INFINITY;

  set(aspect: LoggedSpan['aspect'], value: string, line: ImportedLine, event?: SentinelEvent): void {
    const key = event === undefined ? aspect : `${aspect} ${aspect === 'mark' ? event.key : event.master}`;
    if (this.open.get(key)?.value === value) return;
    this.end(key, line);
    this.spans.push({ aspect, value, event, line, toT: line.t });
    this.open.set(key, this.spans.at(-1)!);
  }

  end(key: string, endedBy?: ImportedLine): void {
    const span = this.open.get(key);
    if (span) Object.assign(span, { toT: Math.max(span.toT, endedBy?.t ?? this.lastT), endedBy });
    this.open.delete(key);
  }

  endAll(endedBy?: ImportedLine, applies = (_: LoggedSpan) => true): void {
    for (const [key, span] of this.open) if (applies(span)) this.end(key, endedBy);
  }
}

function readServerLine(fold: Fold, line: ImportedLine): void {
  const { text, role } = line;
  const followed = fold.open.get('master')?.value;
  const named = MASTER_NAMED.exec(text)?.[1];
  if (PROMOTED.test(text) || (role === 'M' && !named && !fold.open.has('role') && !DROPS_LINK.test(text))) {
    fold.set('role', 'master', line);
    for (const key of ['master', 'refused-by']) fold.end(key, line);
  } else if (role === 'S' || named) fold.set('role', 'replica', line);
  else if (role === 'M' && text.startsWith('Setting secondary'))
    fold.endAll(line, ({ aspect }) => aspect !== 'process' && aspect !== 'data');
  if (SYNCED.test(text)) fold.set('link', 'up', line);
  else if (named || PROMOTED.test(text) || /^Connection with (?:master|primary) lost/.test(text))
    fold.end('link', line);
  if (LOADED.test(text) || SYNCED.test(text)) fold.set('data', 'loaded', line);
  else if (
    /[Rr]eady to accept/.test(text) &&
    !fold.open.has('data') &&
    STARTING.test(fold.open.get('process')!.line.text)
  )
    fold.set('data', 'none', line);
  if (named) fold.set('master', named, line);
  if (followed && text.includes('for SYNC: Connection refused')) fold.set('refused-by', followed, line);
  else if ((named ?? followed) !== followed || /^(?:Non blocking|Timeout|Error condition)/.test(text))
    fold.end('refused-by', line);
}

function readEvent(fold: Fold, event: SentinelEvent): void {
  const { event: name, master, line, rest, payload } = event;
  if (name === '+switch-master') {
    // Sentinel creates the entries of the servers anew, and logs no -sdown for them.
    for (const mark of fold.downMarks.values())
      if (mark.master === master && mark.type !== 'sentinel') {
        fold.downMarks.delete(mark.key);
        fold.set('mark', 'up', line, mark);
      }
    fold.set('master', `${parseSwitch(payload).to}:${parseSwitch(payload).toPort}`, line, event);
    return;
  }
  const isOfGroup = (span: LoggedSpan) => span.event?.master === master;
  if (name === '+monitor') fold.endAll(undefined, isOfGroup);
  if (event.masterHost !== '') fold.set('master', `${event.masterHost}:${event.masterPort}`, line, event);
  if (name === '-monitor') fold.endAll(line, isOfGroup);
  else if (name === '+reset-master' || name === '-dup-sentinel')
    fold.endAll(line, (span) => isOfGroup(span) && span.aspect === 'mark');
  else if (name === '+sentinel-address-switch') fold.end(`mark ${master} ${rest.at(-1)}`, line);
  else if (name === '+sdown' || name === '-sdown') {
    if (name === '+sdown') fold.downMarks.set(event.key, event);
    fold.set('mark', name === '+sdown' ? 'down' : 'up', line, event);
  }
  const [setting, value = ''] = name === '+odown' ? ['quorum', `${parseQuorum(payload)?.needed}`] : rest;
  const aspect = SETTINGS.find((each) => each === setting?.toLowerCase());
  if (aspect && /^\d+$/.test(value)) fold.set(aspect, value, line, event);
}

/** The spans in order of their start. `gaps` are the periods in which lines are missing, in order. */
export function historyOf(
  lines: readonly ImportedLine[],
  events: readonly SentinelEvent[],
  gaps: readonly (readonly [number, number])[],
): LoggedSpan[] {
  const fold = new Fold();
  const eventByLine = new Map(events.map((event) => [event.line, event]));
  const isTimed = lines.some(({ isStamped }) => isStamped);
  let next = 0;
  for (const line of lines) {
    const [event, isStart] = [eventByLine.get(line), STARTING.test(line.text)];
    // A child process can outlive its server.
    if (!event && !isStart && ((isTimed && !line.isStamped) || line.role === 'C')) continue;
    while (next < gaps.length && gaps[next]![1] < line.t) next++;
    if (next < gaps.length && gaps[next]![0] <= line.t) fold.endAll();
    // A process that is killed logs nothing, so its states are known only up to its last line.
    if (isStart) fold.endAll(undefined, ({ value }) => value !== 'stopped');
    fold.lastT = line.t;
    const isExit = line.text.includes('ready to exit, bye bye');
    if (isExit) fold.endAll(line);
    fold.set('process', isExit ? 'stopped' : 'running', line);
    if (event) readEvent(fold, event);
    else if (!isExit) readServerLine(fold, line);
  }
  fold.endAll();
  return fold.spans;
}

export function spansOf(
  history: readonly LoggedSpan[],
  aspect: LoggedSpan['aspect'],
  value?: string,
): LoggedSpan[] {
  return history.filter((span) => span.aspect === aspect && (value ?? span.value) === span.value);
}

export const holdsAt = ({ line, toT }: LoggedSpan, t: number): boolean => line.t <= t && t <= toT;

/** Whether a server has had a role since its process started. */
export function isSinceStart(history: readonly LoggedSpan[], role: LoggedSpan): boolean {
  return STARTING.test(history[history.indexOf(role) - 1]!.line.text);
}
