/** Starting a failover (S-START-*). */
import type { Host } from '../process.ts';
import { announce, announceAs } from './announcing.ts';
import { wallNow } from './clock.ts';
import { FAILOVER_IN_PROGRESS, O_DOWN, WAIT_START } from './flags.ts';
import { logLine } from './logLine.ts';
import type { Instance, SentinelState } from './state.ts';
import { drawDesyncUs } from './voting.ts';

/** Begins an attempt in a new epoch (S-START-3). The epoch reaches the disk only with the vote that follows. */
export function startFailover(state: SentinelState, host: Host, master: Instance): void {
  master.failoverState = WAIT_START;
  master.flags |= FAILOVER_IN_PROGRESS;
  state.currentEpoch++;
  master.failoverEpoch = state.currentEpoch;
  announceAs(state, host, '+new-epoch', master, String(state.currentEpoch));
  announce(state, host, '+try-failover', master);
  master.failoverStartUs = wallNow(host) + drawDesyncUs(state);
  master.failoverStateChangeUs = wallNow(host);
}

/** The earliest wall-clock time of the next attempt, or 0 if there is no delay (S-START-2). */
export function nextAttemptUs({ failoverStartUs, failoverTimeoutMs }: Instance): number {
  return failoverStartUs === 0 ? 0 : failoverStartUs + 2 * failoverTimeoutMs * 1000;
}

/** Logs the delay once for each `failover_start_time`, with a monotonic time (S-START-2). */
function logDelay(state: SentinelState, host: Host, master: Instance): void {
  if (master.failoverDelayLoggedUs === master.failoverStartUs) return;
  master.failoverDelayLoggedUs = master.failoverStartUs;
  logLine(state, host, 'next-failover-delay', String(nextAttemptUs(master) - state.clockOffsetUs));
}

/** Starts a failover if the master is ODOWN and no recent attempt delays it (S-START-1). Returns true if it did. */
export function startFailoverIfNeeded(state: SentinelState, host: Host, master: Instance): boolean {
  if ((master.flags & O_DOWN) === 0 || (master.flags & FAILOVER_IN_PROGRESS) !== 0) return false;
  if (wallNow(host) < nextAttemptUs(master)) {
    logDelay(state, host, master);
    return false;
  }
  startFailover(state, host, master);
  return true;
}
