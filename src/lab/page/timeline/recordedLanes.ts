/**
 * Timeline lanes for a recorded run, which has no trace: the reported master, SDOWN and ODOWN periods, and
 * client writes.
 */
import { parseSwitch } from '../../../domain/runResult/eventPayloads.ts';
import type { RunDocument } from '../../../domain/runResult/runDocument.ts';
import { type DownSpan, downSpans } from '../../../domain/runResult/stateSpans.ts';
import { type Lane, type LaneSpan, sentinelLabel, writesLanes } from './timelineLanes.ts';

/**
 * Shows which node the Sentinels report as master. A span starts at the first +switch-master of each
 * failover.
 */
function reportedMasterLanes({ events, durationMs }: RunDocument, startAt: number): Lane[] {
  const spans = new Map<string, LaneSpan[]>();
  for (const { t, event, message } of events) {
    if (event !== '+switch-master') continue;
    const { master, from, to } = parseSwitch(message);
    const masterSpans = spans.get(master) ?? [
      { from: startAt, to: durationMs, look: 'good soft', text: from },
    ];
    spans.set(master, masterSpans);
    const last = masterSpans.at(-1)!;
    if (last.text === to) continue;
    masterSpans[masterSpans.length - 1] = { ...last, to: t };
    masterSpans.push({ from: t, to: durationMs, look: 'good soft', text: to });
  }
  return [...spans].map(([master, masterSpans]) => ({
    label: spans.size > 1 ? `Master of ${master}` : 'Reported master',
    kind: 'master',
    spans: masterSpans,
  }));
}

function downSpan({ from, until, began }: DownSpan, end: number, text: string): LaneSpan {
  const isOdown = began.event === '+odown';
  return { from, to: until ?? end, look: isOdown ? 'bad' : 'bad hatched', text: isOdown ? '' : text };
}

/**
 * Shows when each Sentinel marks a master as down. Replicas and Sentinels that are marked as down appear only
 * in the narration.
 */
function masterDownLanes({ events, durationMs }: RunDocument): Lane[] {
  const downPeriods = downSpans(events).filter(({ type }) => type === 'master');
  const sentinels = [...new Set(downPeriods.map(({ sentinel }) => sentinel))].sort();
  const isSeveral = new Set(downPeriods.map(({ host }) => host)).size > 1;
  return sentinels.map((sentinel) => ({
    label: sentinelLabel(sentinel),
    kind: 'opinion',
    spans: downPeriods
      .filter((span) => span.sentinel === sentinel)
      .map((span) => downSpan(span, durationMs, isSeveral ? span.host : '')),
  }));
}

export function recordedLanes(document: RunDocument, startAt: number): Lane[] {
  return [
    ...reportedMasterLanes(document, startAt),
    ...masterDownLanes(document),
    ...writesLanes(
      document,
      () => startAt,
      'Writes',
      ({ look }) => look,
    ),
  ];
}
