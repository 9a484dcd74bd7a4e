import { parseInstance } from '../domain/runResult/eventPayloads.ts';
import { formatList, formatRoughTime, formatTime } from '../util/text/format.ts';
import type { RunEvidence } from './evidence.ts';
import type { RunPrediction } from './explanation.ts';

const afterRunText = (ms: number): string => `in the ${formatRoughTime(ms)} after the run`;

/**
 * Predicts the next failover of a master. Null if only a run result is available, without a simulation.
 * @param isMarkedDown True if a Sentinel has the master marked as down (SDOWN) at the end of the run.
 */
export function predictFailover(
  evidence: RunEvidence,
  master: string,
  isMarkedDown: boolean,
): RunPrediction | null {
  const later = evidence.run?.continued().document;
  if (later === undefined) return null;
  const { durationMs } = evidence.document;
  const failovers = later.failovers.filter((failover) => failover.master === master);
  const attempt = failovers.find(({ tryAt }) => tryAt > durationMs);
  const success = failovers.find(({ promotedAt }) => promotedAt !== null && promotedAt > durationMs);
  const sdown = later.events.find(({ t, event, message }) => {
    const instance = parseInstance(message);
    return t > durationMs && event === '+sdown' && instance.type === 'master' && instance.master === master;
  });
  const isNewSdown = !isMarkedDown && sdown !== undefined;
  const beforeSuccess = attempt !== undefined && attempt.tryAt < (success?.promotedAt ?? Infinity);
  const parts = [
    ...(isNewSdown
      ? [`${sdown.node} marks ${parseInstance(sdown.message).host} as down at ${formatTime(sdown.t)}`]
      : []),
    ...(beforeSuccess ? [`${attempt.leader} starts a failover at ${formatTime(attempt.tryAt)}`] : []),
    success === undefined
      ? `no ${attempt === undefined ? 'failover starts' : 'replica is promoted'} ${afterRunText(later.durationMs - durationMs)}`
      : `${success.leader} reports ${success.to} as master at ${formatTime(success.promotedAt!)}`,
  ];
  return {
    until: later.durationMs,
    moments: {
      ...(isMarkedDown ? {} : { sdown: sdown?.t ?? null }),
      attempt: attempt?.tryAt ?? null,
      master: success?.promotedAt ?? null,
    },
    text: `without intervention, ${formatList(parts)}`,
  };
}

/**
 * Predicts a client's next acknowledged write. Null if only a run result is available, or if the client is
 * not in a write outage at the end of the run.
 */
export function predictNextWrite(evidence: RunEvidence, client: string): RunPrediction | null {
  const later = evidence.run?.continued();
  const { durationMs } = evidence.document;
  const spans = later?.clients.find(({ name }) => name === client)?.spans ?? [];
  const span = spans.find(({ from, to }) => (from ?? 0) <= durationMs && (to === null || to > durationMs));
  if (later === undefined || span === undefined) return null;
  const { durationMs: until } = later.document;
  const what =
    span.to === null
      ? `no write is acknowledged ${afterRunText(until - durationMs)}`
      : `the next write is acknowledged at ${formatTime(span.to)}`;
  return { until, moments: { write: span.to }, text: `without intervention, ${what}` };
}
