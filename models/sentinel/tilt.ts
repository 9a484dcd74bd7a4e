/** TILT mode: after a clock jump or a pause, a Sentinel keeps monitoring but takes no action (S-TILT-*). */
import type { Host } from '../process.ts';
import { announceGlobal } from './announcing.ts';
import { wallNow } from './clock.ts';
import type { SentinelState } from './state.ts';

/**
 * Enters TILT mode if the clock has jumped back, or too much time has passed since the last tick. That also
 * restarts its period (S-TILT-1, S-TILT-2).
 */
export function checkTilt(state: SentinelState, host: Host): void {
  const nowUs = wallNow(host);
  const deltaUs = nowUs - state.previousTimeUs;
  state.previousTimeUs = nowUs;
  if (deltaUs >= 0 && deltaUs <= state.periods.tiltTriggerMs * 1000) return;
  state.tilt = true;
  state.tiltStartUs = nowUs;
  announceGlobal(state, host, '+tilt', '#tilt mode entered');
}

/**
 * True while TILT mode lasts, so that the caller must not act (S-TILT-4); all else continues (S-TILT-5). Ends
 * TILT mode when its period is over (S-TILT-3), without adjusting any timer (S-TILT-6).
 */
export function tiltHolds(state: SentinelState, host: Host): boolean {
  if (!state.tilt) return false;
  if (wallNow(host) - state.tiltStartUs < state.periods.tiltPeriodMs * 1000) return true;
  state.tilt = false;
  announceGlobal(state, host, '-tilt', '#tilt mode exited');
  return false;
}
