/** When the server that a failover promoted was last in sync, and how much of the old master's time it missed. */

import { type Step, step } from '../../../../explain/explanation.ts';
import { formatMs } from '../../../../util/text/format.ts';
import { addressOf, hasGap, type NodeLog } from '../causes/nodeLogs.ts';
import { holdsAt, type LoggedSpan, STARTING, spansOf } from '../history/history.ts';
import { MIN_PERIOD_MS } from '../periods/periods.ts';

export interface LoggedServer {
  readonly name: string;
  readonly addresses: readonly string[];
  readonly log: NodeLog | undefined;
}

export interface Promotion {
  readonly from: LoggedServer;
  readonly to: LoggedServer;
  /** When `from` was itself promoted. Minus infinity if the logs do not show that. */
  readonly masterSinceT: number;
  /** When the last Sentinel marked `from` as down. Absent for a forced failover, and in an excerpt that begins later. */
  readonly downT: number | undefined;
  readonly promotedT: number;
}

export interface LastSync {
  readonly step: Step;
  /** For how long the old master is known to have run after that. */
  readonly missedMs: number;
  /** False if only the Sentinels' marks show it. A replica that they cannot reach may still replicate. */
  readonly isCertain: boolean;
  readonly isEmpty: boolean;
}

/** When the old master exited, by its own log or that of a running replica. */
function exitTimeOf(logs: readonly NodeLog[], { from, downT, promotedT }: Promotion): number | undefined {
  const t = downT ?? promotedT;
  const state = spansOf(from.log?.history ?? [], 'process').findLast(({ line }) => line.t <= t);
  if (state?.value === 'stopped') return state.line.t;
  const refusals = logs.flatMap(({ history }) =>
    spansOf(history, 'refused-by')
      .filter((span) => from.addresses.includes(span.value) && holdsAt(span, t))
      .filter(({ line }) =>
        spansOf(history, 'process', 'running').some((run) => holdsAt(run, line.t - MIN_PERIOD_MS)),
      ),
  );
  return refusals.length === 0 ? undefined : Math.min(...refusals.map(({ line }) => line.t));
}

/** The latest time at which the promoted server can have been in sync, by its own log and the old master's. */
function loggedSyncEnd({ from, to, masterSinceT, promotedT }: Promotion): number | undefined {
  const history = to.log?.history.filter(({ line }) => line.t < promotedT) ?? [];
  const last = history.findLast(
    ({ aspect, value, line }) => aspect === 'link' || (value === 'master' && line.t < masterSinceT),
  );
  // A process that is killed logs nothing, so only its next start bounds the end.
  const end =
    last?.endedBy ??
    history.find(({ line }) => line.t > (last?.toT ?? -Infinity) && STARTING.test(line.text))?.line;
  if (
    end === undefined ||
    hasGap(to.log!, end.t, promotedT) ||
    !history.some((span) => holdsAt(span, promotedT - MIN_PERIOD_MS) || span.toT >= promotedT)
  )
    return undefined;
  const lost = from.log?.lines.find(
    ({ t, text }) =>
      t > (last?.line.t ?? Infinity) &&
      to.addresses.includes(/^Connection with (?:replica|slave) (\S+) lost/.exec(text)?.[1] ?? ''),
  );
  return Math.min(end.t, lost?.t ?? Infinity, last?.aspect === 'role' ? masterSinceT : promotedT);
}

/** When every Sentinel that marked the old master as down had marked the replica too, with a mark that lasts to `untilT`. */
function markedSince(logs: readonly NodeLog[], { from, to, promotedT }: Promotion, untilT: number): number {
  const marksOf = ({ history }: NodeLog, { addresses }: LoggedServer): LoggedSpan[] =>
    spansOf(history, 'mark', 'down').filter(({ event }) => addresses.includes(addressOf(event!)));
  const times = logs
    .filter((log) => marksOf(log, from).some((mark) => holdsAt(mark, promotedT)))
    .map(
      (log) =>
        marksOf(log, to).find(({ line, toT }) => toT >= untilT && line.t < promotedT)?.line.t ?? Infinity,
    );
  return times.length === 0 ? Infinity : Math.max(...times);
}

/** Null if no log tells. */
export function lastSyncOf(logs: readonly NodeLog[], promotion: Promotion): LastSync | null {
  const { from, to, masterSinceT, downT, promotedT } = promotion;
  const endT = downT ?? promotedT;
  const exitT = exitTimeOf(logs, promotion);
  const role = spansOf(from.log?.history ?? [], 'role', 'master').findLast(({ line }) => line.t <= endT);
  const runningT = Math.min(endT, Math.max(exitT ?? -Infinity, role?.toT ?? -Infinity));
  const loggedT = loggedSyncEnd(promotion) ?? Infinity;
  const markedT = markedSince(logs, promotion, Math.min(loggedT, exitT ?? endT));
  const t = Math.min(loggedT, markedT);
  if (t === Infinity) return null;
  // Both marks come down-after-milliseconds late, so their distance is that of the two faults.
  const byMarksMs = endT - Math.max(markedT, masterSinceT);
  const byLogMs = runningT - Math.max(loggedT, masterSinceT);
  const missedMs = Math.max(byLogMs, byMarksMs);
  const isStale = missedMs >= MIN_PERIOD_MS;
  const isCertain = byLogMs >= MIN_PERIOD_MS || loggedT <= markedT;
  const data = spansOf(to.log?.history ?? [], 'data').findLast(({ line }) => line.t <= promotedT);
  const isEmpty = data?.value === 'none' && data.line.t >= t && data.toT >= promotedT - MIN_PERIOD_MS;
  const because = isEmpty
    ? 'it starts without data, and completes no sync before its promotion'
    : isStale
      ? `${from.name} runs as the master for about ${formatMs(missedMs)} more`
      : `this is ${formatMs(promotedT - t)} before its promotion`;
  const what = `is ${t === loggedT ? '' : 'probably '}no longer in sync`;
  const importance = isStale || isEmpty ? 'high' : 'low';
  return {
    step: step(t, to.name, what, { because, importance, numbers: { beforePromotionMs: promotedT - t } }),
    missedMs: isStale ? missedMs : 0,
    isCertain,
    isEmpty,
  };
}
