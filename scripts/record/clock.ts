/**
 * The wall clock in microseconds, which all processes of a recording share, and a precise wait for a point in
 * time.
 */
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';

export function nowUs(): number {
  return Math.round((performance.timeOrigin + performance.now()) * 1000);
}

/**
 * Resolves at or just after `atUs`. Sleeps until shortly before, then polls the clock on every event loop
 * turn.
 */
export async function waitUntil(atUs: number, interrupted: AbortSignal): Promise<void> {
  for (;;) {
    interrupted.throwIfAborted();
    const remainingUs = atUs - nowUs();
    if (remainingUs <= 0) return;
    if (remainingUs >= 2000)
      await sleep(Math.floor(remainingUs / 1000) - 1, undefined, { signal: interrupted });
    else await nextTurn();
  }
}
