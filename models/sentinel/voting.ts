/** How a Sentinel gives its one vote of an epoch (S-VOTE-*). */
import type { Host } from '../process.ts';
import { drawBelow } from '../random.ts';
import { announceAs } from './announcing.ts';
import { wallNow } from './clock.ts';
import { MAX_DESYNC_MS } from './periods.ts';
import { flushConfig } from './persistence.ts';
import { type Instance, markUnsaved, type SentinelState } from './state.ts';

/** A random delay of 0 to 999 ms, so that Sentinels do not retry at the same time (S-VOTE-1, S-START-3). */
export function drawDesyncUs(state: SentinelState): number {
  return drawBelow(state.desync, MAX_DESYNC_MS) * 1000;
}

function isOwnId(state: SentinelState, runId: string): boolean {
  return runId === state.myId || runId.toLowerCase() === state.myId.toLowerCase();
}

/** A vote for another Sentinel restarts the election timeout and the retry delay (S-VOTE-4). */
function giveVote(state: SentinelState, host: Host, master: Instance, runId: string): void {
  markUnsaved(state, master);
  master.leader = runId;
  master.leaderEpoch = state.currentEpoch;
  flushConfig(state, host);
  announceAs(state, host, '+vote-for-leader', master, `${master.leader} ${master.leaderEpoch}`);
  if (!isOwnId(state, runId)) master.failoverStartUs = wallNow(host) + drawDesyncUs(state);
}

/**
 * Handles a vote request (S-VOTE-1). The first candidate of an epoch gets the vote for that master (S-VOTE-2),
 * even if this Sentinel sees the master up (S-VOTE-3) or cannot save the vote (S-VOTE-5). The result is in
 * `master.leader` and `master.leaderEpoch`.
 */
export function vote(state: SentinelState, host: Host, master: Instance, epoch: number, runId: string): void {
  if (epoch > state.currentEpoch) {
    state.currentEpoch = epoch;
    flushConfig(state, host);
    announceAs(state, host, '+new-epoch', master, String(epoch));
  }
  if (master.leaderEpoch < epoch && state.currentEpoch <= epoch) giveVote(state, host, master, runId);
}
