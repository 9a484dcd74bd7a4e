/** Docker's restart policies: which exited containers are restarted, and when. */
import type { RestartState, RunningContainer } from './runningContainer.ts';

/**
 * Docker's back-off: the delay doubles with each restart up to a maximum, and resets after 10 s of uptime.
 */
const INITIAL_DELAY_MS = 100;
const MAX_DELAY_MS = 60_000;
const RESET_AFTER_MS = 10_000;

export const initialRestartState = (): RestartState => ({ count: 0, waitMs: INITIAL_DELAY_MS, atMs: null });

function shouldRestart({
  service,
  isStoppedByHand,
  isRemoved,
  exitCode,
  restarts,
}: RunningContainer): boolean {
  const { name, retriesMax } = service.restart;
  if (name === 'no' || isStoppedByHand || isRemoved) return false;
  return name !== 'on-failure' || (exitCode !== 0 && (retriesMax === 0 || restarts.count < retriesMax));
}

/** Schedules the restart of a container that has just exited, if its policy calls for one. */
export function scheduleRestart(container: RunningContainer, nowMs: number): void {
  if (!shouldRestart(container)) return;
  const { restarts } = container;
  if (nowMs - container.startedMs >= RESET_AFTER_MS) restarts.waitMs = INITIAL_DELAY_MS;
  restarts.atMs = nowMs + restarts.waitMs;
  restarts.waitMs = Math.min(2 * restarts.waitMs, MAX_DELAY_MS);
  restarts.count++;
}
