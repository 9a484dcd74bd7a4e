/**
 * Builds the timeline's data from a trace: action markers, and lanes for masters, Sentinel states, writes and
 * the causes of downtime.
 */

import { meaningOf } from '../../../domain/runResult/actions/classifyActions.ts';
import { MIN_GAP_US } from '../../../domain/runResult/measureClient.ts';
import type { RunAction, RunClient } from '../../../domain/runResult/runDocument.ts';
import { predicateText } from '../../../domain/scenario/actionMeaning.ts';
import type { Scenario } from '../../../domain/scenario/scenario.ts';
import type { ServerSnapshot } from '../../../explain/trace/nodeSnapshots.ts';
import type { MonitorHistory, Trace } from '../../../explain/trace/recordTrace.ts';
import { formatDowntime, formatList, formatNumber, pluralize } from '../../../util/text/format.ts';
import { describeDomainAction } from '../../failureDomains.ts';
import type { TracedAnalysis } from '../../runView.ts';

export interface LaneSpan {
  readonly from: number;
  readonly to: number;
  readonly look:
    | 'good'
    | 'good hollow'
    | 'good partitioned'
    | 'neutral'
    | 'good soft'
    | 'bad'
    | 'bad hatched'
    | 'lost'
    /** A triangle that grows while a master does not reply, until the Sentinel marks it as down. */
    | 'wedge'
    /** A line with a tick at each end, for a span without acknowledged writes. */
    | 'gap'
    | 'gone'
    | 'grey'
    | 'grey gap'
    | 'cause';
  readonly text: string;
  /** The caption where `text` does not fit. */
  readonly brief?: string;
  /** For lost writes in the sandbox: the time from which they count as lost. */
  readonly foundAt?: number | undefined;
  /** The master whose colour the span has. */
  readonly master?: string;
}

export interface Lane {
  readonly label: string;
  /** The Sentinel or client that the lane belongs to. */
  readonly node?: string;
  readonly kind: 'master' | 'opinion' | 'pod' | 'writes' | 'causes';
  readonly spans: readonly LaneSpan[];
}

export interface ActionMarker {
  readonly t: number;
  readonly text: string;
}

export function actionMarkersOf(
  { actions }: Pick<Trace['document'], 'actions'>,
  scenario: Scenario | undefined,
): ActionMarker[] {
  return actions.map((action) => ({
    t: action.t,
    text: (scenario && describeDomainAction(action, scenario)?.text) ?? markerText(action),
  }));
}

function markerText(action: RunAction): string {
  const args = action.args.flat().map(String);
  if (action.do === 'command') return args.join(' ');
  const [side = '', rest = ''] = action.args.map((group) => formatList([group].flat().map(String)));
  if (action.do === 'cut') return `${side} cut off from ${rest}`;
  if (action.do === 'heal') return 'the partition heals';
  const meaning = meaningOf(action);
  const names = args.filter((word) => !/^-?\d/.test(word) && word !== meaning?.when);
  if (meaning?.predicate) return `${formatList(names)} ${predicateText(meaning.predicate, names.length)}`;
  if (meaning?.partText) return `${formatList(names)}: ${meaning.partText}`;
  return `${formatList(names)} ${meaning?.description ?? action.do}`;
}

/**
 * Converts a track (a list of timed snapshots) to intervals. Each lasts until the next snapshot, and the last
 * one until `end`.
 */
function toIntervals<Snapshot>(
  track: readonly { readonly t: number; readonly snapshot: Snapshot }[],
  end: number,
) {
  return track.map(({ t, snapshot }, index) => ({ from: t, to: track[index + 1]?.t ?? end, snapshot }));
}

function mergeAdjacent(spans: readonly LaneSpan[]): LaneSpan[] {
  const result: LaneSpan[] = [];
  for (const each of spans) {
    const last = result.at(-1);
    if (last !== undefined && last.to === each.from && last.look === each.look && last.text === each.text)
      result[result.length - 1] = { ...last, to: each.to };
    else result.push(each);
  }
  return result;
}

function masterLanes({ servers, document }: Trace): Lane[] {
  const isMaster = ({ status, role }: ServerSnapshot) =>
    status !== 'down' && status !== 'booting' && role === 'master';
  const all = Object.entries(servers).flatMap(([name, track]) => {
    const spans = toIntervals(track, document.durationMs).flatMap(({ from, to, snapshot }): LaneSpan[] => {
      if (!isMaster(snapshot)) return [];
      if (snapshot.refuses !== null || snapshot.status === 'stopped')
        return [
          {
            from,
            to,
            look: 'good hollow',
            master: name,
            text: `${name} ${snapshot.status === 'stopped' ? 'is paused' : 'rejects writes'}`,
          },
        ];
      return [
        { from, to, look: snapshot.isolation === 0 ? 'good' : 'good partitioned', text: name, master: name },
      ];
    });
    return spans.length === 0 ? [] : [mergeAdjacent(spans)];
  });
  all.sort((a, b) => a[0]!.from - b[0]!.from);
  return packMasterLanes(all);
}

/** Groups of spans that do not overlap in time share a lane. */
function packMasterLanes(all: readonly (readonly LaneSpan[])[]): Lane[] {
  const lanes: LaneSpan[][] = [];
  for (const spans of all) {
    const free = lanes.find((lane) => !lane.some((a) => spans.some((b) => a.from < b.to && b.from < a.to)));
    if (free === undefined) lanes.push([...spans]);
    else free.push(...spans);
  }
  return lanes.map((spans) => ({ label: 'Master', kind: 'master', spans }));
}

function sentinelSpans({ track, silences }: MonitorHistory, end: number): LaneSpan[] {
  const states = toIntervals(track, end);
  const downSpans = states.flatMap(({ from, to, snapshot }): LaneSpan[] => {
    if (snapshot === null) return [{ from, to, look: 'gone', text: '' }];
    if (!snapshot.sdown) return [];
    return [{ from, to, look: snapshot.odown ? 'bad' : 'bad hatched', text: '' }];
  });
  const wedges = silences.flatMap(([from, to]): LaneSpan[] => {
    const sdownAt =
      states.find(({ from: at, snapshot }) => snapshot?.sdown && at >= from && at <= to)?.from ?? to;
    return [{ from, to: sdownAt, look: 'wedge', text: '' }];
  });
  return [...wedges, ...mergeAdjacent(downSpans)];
}

export const sentinelLabel = (name: string) => (/sentinel/i.test(name) ? name : `Sentinel ${name}`);

function sentinelLanes({ sentinels, document }: Trace, master: string): Lane[] {
  return Object.entries(sentinels).map(([name, histories]) => ({
    label: sentinelLabel(name),
    node: name,
    kind: 'opinion',
    spans: histories[master] === undefined ? [] : sentinelSpans(histories[master], document.durationMs),
  }));
}

function podLanes({ pods }: TracedAnalysis): Lane[] {
  return pods.map(({ pod, spans }) => ({
    label: `Pod ${pod}`,
    kind: 'pod',
    spans: spans.map(({ from, to, phase }) => ({
      from,
      to,
      look: phase === 'absent' ? 'grey gap' : 'grey',
      text: phase,
    })),
  }));
}

const downtimeCaptions = (ms: number): Pick<LaneSpan, 'text' | 'brief'> => ({
  text: `write downtime ${formatDowntime(ms)}`,
  brief: formatDowntime(ms),
});

function writeSpans(
  { name, gaps, lost }: RunClient,
  startAt: number,
  end: number,
  losses?: Trace['losses'],
): LaneSpan[] {
  const spans: LaneSpan[] = [];
  let from = startAt;
  for (const [gapFrom, gapTo] of gaps) {
    if (gapFrom > from) spans.push({ from, to: gapFrom, look: 'neutral', text: '' });
    const isOpen = gapTo >= end - 1;
    spans.push({
      from: Math.max(startAt, gapFrom),
      to: gapTo,
      look: 'gap',
      ...(isOpen ? { text: 'writes do not resume' } : downtimeCaptions(gapTo - gapFrom)),
    });
    from = gapTo;
  }
  if (from < end) spans.push({ from, to: end, look: 'neutral', text: '' });
  const periods: Trace['losses'] =
    losses ??
    (lost?.count ? [{ client: name, first: lost.first!, last: lost.last!, count: lost.count }] : []);
  for (const { first, last, count, foundAt } of periods.filter(({ client }) => client === name))
    spans.push({
      from: first,
      to: Math.max(last, first + 1),
      look: 'lost',
      text: pluralize(count, 'lost write'),
      brief: `${formatNumber(count)} lost`,
      foundAt,
    });
  return spans;
}

function causeLanes({ outages, trace }: TracedAnalysis): Lane[] {
  const client = outages[0]?.client;
  if (client === undefined) return [];
  const spans = outages
    .flatMap(({ parts }) => parts)
    .flatMap(({ number, text, spans }) =>
      spans.map(
        ([from, to]): LaneSpan => ({
          from,
          to,
          look: 'cause',
          text: number === null ? text : `${number}: ${text}`,
          brief: String(number ?? ''),
        }),
      ),
    );
  const label = trace.document.clients.length > 1 ? `Cause: ${client}` : 'Cause';
  return [{ label, node: client, kind: 'causes', spans }];
}

/** Returns one lane of writes per client. `lookOf` chooses the style of each span. */
export function writesLanes(
  { clients, durationMs }: Pick<Trace['document'], 'clients' | 'durationMs'>,
  startOf: (client: string) => number,
  label: string,
  lookOf: (span: LaneSpan) => LaneSpan['look'],
  losses?: Trace['losses'],
): Lane[] {
  return clients.map((client) => ({
    label: clients.length > 1 ? `${label}: ${client.name}` : label,
    node: client.name,
    kind: 'writes',
    spans: writeSpans(client, startOf(client.name), durationMs, losses).map((each) => ({
      ...each,
      look: lookOf(each),
    })),
  }));
}

export function lanesOf(
  runView: TracedAnalysis,
  original: TracedAnalysis | null,
  master: string,
  startAt: number,
): Lane[] {
  const { trace } = runView;
  const startOf = (client: string) =>
    Math.max(startAt, trace.clients[client]?.find(({ snapshot }) => snapshot.everyMs !== null)?.t ?? startAt);
  const originalDocument = original?.trace.document ?? { clients: [], durationMs: 0 };
  return [
    ...masterLanes(trace),
    ...sentinelLanes(trace, master),
    ...podLanes(runView),
    ...writesLanes(trace.document, startOf, 'Writes', ({ look }) => look, trace.losses),
    ...causeLanes(runView),
    ...writesLanes(originalDocument, startOf, 'Original', ({ look }) =>
      look === 'gap' ? 'grey gap' : 'grey',
    ),
  ];
}

/** A span that is cut off loses a text that describes all of it. In the sandbox, an outage shows its length so far. */
function spanUntil(span: LaneSpan, kind: Lane['kind'], t: number, isLive: boolean): LaneSpan {
  if (span.to <= t) return span;
  if (kind === 'master') return { ...span, to: t };
  const isOutage = isLive && span.look === 'gap' && 1000 * (t - span.from) > MIN_GAP_US;
  return { ...span, to: t, ...(isOutage ? downtimeCaptions(t - span.from) : { text: '', brief: '' }) };
}

/**
 * Removes everything after time `t`. The causes are dropped and the masters are packed again, because the mere
 * presence of a lane can reveal the outcome.
 */
export function lanesUntil(lanes: readonly Lane[], t: number, isLive: boolean): Lane[] {
  const spansUntil = ({ kind, spans }: Lane) =>
    spans
      .filter(({ from, foundAt = from }) => from < t && foundAt <= t)
      .map((span) => spanUntil(span, kind, t, isLive));
  const others = lanes.filter(({ kind }) => kind !== 'master' && kind !== 'causes');
  return [
    ...packMasterLanes(lanes.filter(({ kind }) => kind === 'master').map(spansUntil)),
    ...others.map((lane) => ({ ...lane, spans: spansUntil(lane) })),
  ];
}
