/** Imported logs as a partial view: what they show, and of which nodes and periods they say nothing. */
import {
  type ImportedLogs,
  type LogExtent,
  nodesWithoutLog,
} from '../../../../domain/runResult/importedLogs.ts';
import type { RunEvent, RunFailover } from '../../../../domain/runResult/runDocument.ts';
import type { LogCoverage } from '../../../../explain/explanation.ts';
import type { ExplainableRun } from '../../../../input/runResults/explainableRun.ts';
import { firstIndex, groupBy } from '../../../../util/sorted.ts';
import { parseInstant } from '../../../../util/text/calendar.ts';

export interface LogView {
  readonly run: ExplainableRun;
  readonly logs: ImportedLogs;
  readonly eventsByNode: ReadonlyMap<string, readonly RunEvent[]>;
  /** The nodes that have a log. */
  readonly extents: ReadonlyMap<string, LogExtent>;
  readonly sentinels: readonly string[];
  /** False if the lines were pasted without timestamps. */
  readonly isTimed: boolean;
}

export function isImported({ logs, source }: ExplainableRun): boolean {
  return logs !== undefined || source.includes('logs imported by sentinelsim');
}

/** Null for a simulation or a recording, which cover every node. */
export function logViewOf(run: ExplainableRun): LogView | null {
  if (!isImported(run)) return null;
  const eventsByNode = groupBy(run.events, ({ node }) => node);
  const logs = run.logs ?? logsOfEarlierRelease(run, eventsByNode);
  const logged = logs.nodes.flatMap(({ name, kind, log }) => (log === null ? [] : [{ name, kind, log }]));
  return {
    run,
    logs,
    eventsByNode,
    extents: new Map(logged.map(({ name, log }) => [name, log])),
    sentinels: [...new Set(logged.flatMap(({ name, kind }) => (kind === 'sentinel' ? [name] : [])))],
    isTimed: run.logs === undefined || logs.lines.some(({ isStamped }) => isStamped),
  };
}

/** Release 0.1 stored only the events. */
function logsOfEarlierRelease(
  { about }: ExplainableRun,
  eventsByNode: LogView['eventsByNode'],
): ImportedLogs {
  const zero = parseInstant(/\d\d \w{3} \d{4} [\d:.]{12}/.exec(about)?.[0] ?? '');
  const nodes = [...eventsByNode].map(([name, events]) => ({
    name,
    kind: events.some(({ event }) => /^[+-]/.test(event)) ? ('sentinel' as const) : ('server' as const),
    addresses: [],
    ids: [],
    assumption: '',
    log: { file: '', fromT: events[0]!.t, toT: events.at(-1)!.t, gaps: [], version: '', isMixed: false },
  }));
  return { zeroLocalMs: zero?.localMs ?? 0, nodes, lines: [], notUnderstood: 0, assumptions: [] };
}

export function coverageOf({ logs, extents, isTimed }: LogView): LogCoverage {
  const identities = logs.nodes.flatMap(({ name, addresses, ids, assumption }) =>
    assumption === '' ? [] : [`${name} is ${ids[0]?.slice(0, 8) ?? addresses[0]} (${assumption})`],
  );
  const times = [...extents.values()].flatMap(({ fromT, toT }) => [fromT, toT]).sort((a, b) => a - b);
  return {
    zeroLocalMs: isTimed ? logs.zeroLocalMs : null,
    from: times[0] ?? 0,
    until: times.at(-1) ?? 0,
    nodes: [...extents.keys()],
    absent: nodesWithoutLog(logs),
    notUnderstood: logs.notUnderstood,
    assumptions: [
      ...identities,
      ...logs.assumptions,
      ...(isTimed && extents.size > 1 ? ['synchronised clocks'] : []),
      'no lines were filtered out',
    ],
  };
}

/** Whether a node's log covers the whole period. Only then does a missing line prove anything. */
export function covers({ extents }: LogView, node: string, fromT: number, toT: number): boolean {
  const extent = extents.get(node);
  if (extent === undefined || extent.isMixed || fromT < extent.fromT || toT > extent.toT) return false;
  // A gap has no length if a line at that instant is unreadable.
  return !extent.gaps.some(([from, to]) =>
    from === to ? from >= fromT && to <= toT : from < toT && to > fromT,
  );
}

/** The events of a node from `fromT` to `toT`. */
export function eventsOf({ eventsByNode }: LogView, node: string, fromT: number, toT: number): RunEvent[] {
  const events = eventsByNode.get(node) ?? [];
  return events.slice(
    firstIndex(events, ({ t }) => t >= fromT),
    firstIndex(events, ({ t }) => t > toT),
  );
}

/** A plain SENTINEL FAILOVER also gets votes if the master was marked as down before the excerpt begins. */
export function isKnownCoordinated(
  view: LogView,
  { coordinated, leader, from, tryAt, promotedAt }: RunFailover,
): boolean {
  if (coordinated !== true) return false;
  const isHandedOver = eventsOf(view, from, tryAt, promotedAt ?? tryAt).some(
    ({ event }) => event === 'handover-requested',
  );
  // The version is logged at the start, so the log has every SDOWN since.
  return isHandedOver || (view.extents.get(leader)?.version.startsWith('valkey') ?? false);
}

/** How a sentence names the writer of a log. */
export function writerOf({ extents }: LogView, node: string): string {
  return extents.get(node)?.isMixed ? `a Sentinel in ${node}` : node;
}

/** The options with which redis-cli reaches a server. */
export function redisCliFor({ logs }: LogView, node: string): string {
  const address = logs.nodes.find(({ name }) => name === node)?.addresses[0] ?? '';
  const [, host = node, port] = /^\[?(.*?)\]?:(\d+)$/.exec(address) ?? [];
  return `redis-cli -h ${host}${port === undefined ? '' : ` -p ${port}`}`;
}
