/** Imported logs by node, and the queries that the signatures of known causes share. */

import { EventCompleter } from '../../../../domain/runResult/cutEvents.ts';
import {
  type InstancePayload,
  parseInstance,
  parseSwitch,
} from '../../../../domain/runResult/eventPayloads.ts';
import type { ImportedLine, ImportedLogs } from '../../../../domain/runResult/importedLogs.ts';
import { groupBy } from '../../../../util/sorted.ts';
import {
  historyOf,
  type LoggedSpan,
  PROMOTED,
  type SentinelEvent,
  STARTING,
  SYNCED,
  spansOf,
} from '../history/history.ts';
import { type LoggedResync, receivedResyncsOf, servedResyncsOf } from '../history/resyncs.ts';

export interface NodeLog {
  /** Empty for lines that belong to no node for certain. */
  readonly node: string;
  readonly isSentinel: boolean;
  /** As `host:port`. The report lists those that are assumed. */
  readonly addresses: readonly string[];
  readonly ids: readonly string[];
  readonly history: readonly LoggedSpan[];
  /** Its full resyncs as a replica and as a master. */
  readonly received: readonly LoggedResync[];
  readonly served: readonly LoggedResync[];
  readonly lines: readonly ImportedLine[];
  /** A Sentinel's events by name, in order. */
  readonly events: ReadonlyMap<string, readonly SentinelEvent[]>;
  readonly gaps: readonly (readonly [number, number])[];
}

/** A server logs its warnings about the host within this time before its banner. */
const BEFORE_BANNER_MS = 100;

/** Those warnings are of the new process, and no sign that the old one has run until then. */
function withBannersFirst(lines: readonly ImportedLine[]): ImportedLine[] {
  const result: ImportedLine[] = [];
  for (const line of lines) {
    const isEarlyWarning = ({ t, text }: ImportedLine): boolean =>
      line.t - t <= BEFORE_BANNER_MS && /^warning/i.test(text);
    const start = STARTING.test(line.text)
      ? result.findLastIndex((each) => !isEarlyWarning(each)) + 1
      : result.length;
    const warnings = result.splice(start);
    result.push(line, ...warnings.map((each) => ({ ...each, t: line.t })));
  }
  return result;
}

export function nodeLogsOf({ nodes, lines }: ImportedLogs): NodeLog[] {
  const infoByName = new Map(nodes.map((info) => [info.name, info]));
  return [...groupBy(lines, ({ node }) => node)].map(([node, logged]) => {
    const own = withBannersFirst(logged);
    const info = infoByName.get(node);
    const completer = new EventCompleter();
    const events = own.flatMap((line) => eventOf(line, completer));
    // In a log that mixes several processes, a missing line proves nothing at any time.
    const gaps = info?.log?.isMixed ? [[-Infinity, Infinity] as const] : (info?.log?.gaps ?? []);
    return {
      node,
      isSentinel: info?.kind === 'sentinel',
      addresses: info?.addresses ?? [],
      ids: info?.ids ?? [],
      history: historyOf(own, events, gaps),
      received: receivedResyncsOf(own),
      served: servedResyncsOf(own),
      lines: own,
      events: groupBy(events, ({ event }) => event),
      gaps,
    };
  });
}

function eventOf(line: ImportedLine, completer: EventCompleter): SentinelEvent[] {
  const [, event, message = ''] = /^([+-][a-z][a-z-]+)(?: (.*))?$/.exec(line.text) ?? [];
  if (event === undefined) return [];
  const payload = completer.complete({ event, message })?.message ?? message;
  const instance = parseInstance(payload);
  const master = event === '+switch-master' ? parseSwitch(payload).master : instance.master;
  return [{ ...instance, master, event, payload, line, key: `${master} ${instance.name}` }];
}

export function eventsOf(
  log: NodeLog,
  event: string,
  type?: InstancePayload['type'],
): readonly SentinelEvent[] {
  const all = log.events.get(event) ?? [];
  return type === undefined ? all : all.filter((each) => each.type === type);
}

/** The last event of this name for each instance. */
export function lastEventsOf(log: NodeLog, event: string, type: InstancePayload['type']): SentinelEvent[] {
  return [...new Map(eventsOf(log, event, type).map((each) => [each.key, each])).values()];
}

export function linesMatching({ lines }: Pick<NodeLog, 'lines'>, pattern: RegExp): ImportedLine[] {
  return lines.filter(({ text }) => pattern.test(text));
}

export function countOf(lines: readonly ImportedLine[]): number {
  return lines.reduce((sum, { count }) => sum + count, 0);
}

export function lastTimeOf(lines: readonly ImportedLine[]): number {
  return lines.reduce((last, { lastT }) => Math.max(last, lastT), Number.NEGATIVE_INFINITY);
}

export function hasGap({ gaps }: NodeLog, fromT: number, toT: number): boolean {
  return gaps.some(([from, to]) => from < toT && to > fromT);
}

/** Whether one of the logs has one of these events for the master at `fromT` or later. */
export function hasEventSince(
  logs: readonly NodeLog[],
  events: readonly string[],
  master: string,
  fromT: number,
): boolean {
  const isLater = (each: SentinelEvent) => each.master === master && each.line.lastT >= fromT;
  return logs.some((log) => events.some((event) => eventsOf(log, event).some(isLater)));
}

/** The `+sdown` events whose mark is the last known one. A folded `-sdown` may stand for any instance. */
export function lastingSdownsOf(log: NodeLog, type: InstancePayload['type']): SentinelEvent[] {
  const marks = new Map(spansOf(log.history, 'mark').map(({ event, value }) => [event!.key, value]));
  const foldedT = lastTimeOf(
    eventsOf(log, '-sdown', type).flatMap(({ line }) => (line.count > 1 ? line : [])),
  );
  return lastEventsOf(log, '+sdown', type).filter(
    ({ key, line }) => marks.get(key) === 'down' && foldedT < line.lastT,
  );
}

/** The last quorum of a master that the log shows. NaN if it shows none. */
export function quorumOf({ history }: NodeLog, master: string): number {
  return Number(
    history.findLast(({ aspect, event }) => aspect === 'quorum' && event!.master === master)?.value,
  );
}

/** Undefined if several servers have had the address. */
export function logAt(logs: readonly NodeLog[], address: string): NodeLog | undefined {
  const [log, other] = logs.filter(({ addresses }) => addresses.includes(address));
  return other === undefined ? log : undefined;
}

export function addressOf({ host, port }: InstancePayload): string {
  return `${host}:${port}`;
}

/** The address of the master that a replica last named before this line. */
export function masterBefore({ history }: NodeLog, { t }: ImportedLine): string | undefined {
  return history.findLast(({ aspect, event, line }) => aspect === 'master' && !event && line.t <= t)?.value;
}

/** The line that shows that a replica's trouble was over after the last of these lines. */
export function recoveryAfter(log: NodeLog, lines: readonly ImportedLine[]): ImportedLine | undefined {
  const lastT = lastTimeOf(lines);
  return log.lines.find(({ lastT: t, text }) => t > lastT && (SYNCED.test(text) || PROMOTED.test(text)));
}

export function showsFailover(logs: readonly NodeLog[]): boolean {
  return logs.some(
    (log) => log.events.has('+switch-master') || log.lines.some(({ text }) => PROMOTED.test(text)),
  );
}

/** A replica retries a little more than a second after an error. */
export const RETRY_MS = 1500;
