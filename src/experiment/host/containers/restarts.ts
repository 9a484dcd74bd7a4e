/** Docker's restart policies: which containers it starts again, and when. */
import type { Restarts, RunningContainer } from './box.ts';

/** Docker starts it again after so long, twice as long each time, until it has run for a while. */
const FIRST_MS = 100;
const LONGEST_MS = 60_000;
const RAN_WELL_MS = 10_000;

export const noRestarts = (): Restarts => ({ count: 0, waitMs: FIRST_MS, atMs: null });

function isStartedAgain({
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

/** It has ended. */
export function planRestart(box: RunningContainer, nowMs: number): void {
  if (!isStartedAgain(box)) return;
  const { restarts } = box;
  if (nowMs - box.startedMs >= RAN_WELL_MS) restarts.waitMs = FIRST_MS;
  restarts.atMs = nowMs + restarts.waitMs;
  restarts.waitMs = Math.min(2 * restarts.waitMs, LONGEST_MS);
  restarts.count++;
}
