/** The timers that the cluster is waiting for at one instant, each against its setting. */
import type { Trace } from '../explain/trace/recordTrace.ts';
import { focusedMasterAt, MIN_SHOWN_SILENCE_MS, silenceMsAt, trackEntryAt } from './nodeViewModels.ts';

export interface Timer {
  readonly label: string;
  readonly elapsedMs: number;
  readonly setting: string;
  readonly limitMs: number;
}

/** Each stage of a healthy failover ends sooner, so its timeout does not matter. */
const MIN_STAGE_MS = 1500;

const timer = (label: string, elapsedMs: number, setting: string, limitMs: number): Timer[] => [
  { label, elapsedMs: Math.max(0, elapsedMs), setting, limitMs },
];

/** The Sentinels' timer that expires first. During a failover attempt, only those of the attempt count. */
function sentinelTimers(trace: Trace, t: number): Timer[] {
  const master = focusedMasterAt(trace, t);
  const sentinels = Object.entries(trace.sentinels).flatMap(([name, histories]) => {
    const past = histories[master]?.track.filter((entry) => entry.t <= t) ?? [];
    const view = past.at(-1)?.snapshot;
    return view?.status === 'running' && !view.tilt ? { name, past, ...view } : [];
  });
  const isUnderWay = sentinels.some(({ state }) => state !== 'none');
  const timers = sentinels.flatMap(({ name, past, state, failoverTimeoutMs, nextAttemptAt, ...view }) => {
    const attemptMs = t - (nextAttemptAt ?? t) + 2 * failoverTimeoutMs;
    if (isUnderWay) {
      const stageMs = t - past[past.findLastIndex(({ snapshot }) => snapshot?.state !== state) + 1]!.t;
      if (state === 'none' || stageMs < MIN_STAGE_MS) return [];
      return state === 'wait_start'
        ? timer(`${name} waits for votes`, attemptMs, 'election timeout', view.electionTimeoutMs)
        : timer(`${name} waits for a replica`, stageMs, 'failover-timeout', failoverTimeoutMs);
    }
    if (view.odown && (nextAttemptAt ?? t) > t)
      return timer(`${name} has waited to retry`, attemptMs, '2 × failover-timeout =', 2 * failoverTimeoutMs);
    const silentMs = silenceMsAt(trace, name, master, t);
    if (view.sdown || silentMs <= Math.min(MIN_SHOWN_SILENCE_MS, view.downAfterMs / 2)) return [];
    return timer(`${name} has no valid reply from ${view.host}`, silentMs, 'down-after', view.downAfterMs);
  });
  return timers.sort((a, b) => a.limitMs - a.elapsedMs - (b.limitMs - b.elapsedMs)).slice(0, 1);
}

export function timersAt(trace: Trace, t: number): Timer[] {
  const lags = Object.entries(trace.servers).flatMap(([name, track]) => {
    const { lagSec = 0, maxLagSec = 0 } = trackEntryAt(track, t).snapshot.minReplicas ?? {};
    return lagSec === 0
      ? []
      : timer(`Replica lag on ${name}`, lagSec * 1000, 'min-replicas-max-lag', maxLagSec * 1000);
  });
  return [...lags, ...sentinelTimers(trace, t)];
}
