/** Which replica becomes the master (S-SELECT-*). */
import type { Host } from '../process.ts';
import { wallNow } from './clock.ts';
import { O_DOWN, S_DOWN } from './flags.ts';
import { FIT_FOR_DOWN_AFTERS } from './periods.ts';
import { type Instance, linkOf, masterOf, type SentinelState } from './state.ts';

/** The fields by which replicas are ranked. */
export type ReplicaCandidate = Pick<Instance, 'slavePriority' | 'slaveReplOffset' | 'runId'>;

function compareRunIds(a: string, b: string): number {
  const [left, right] = [a.toLowerCase(), b.toLowerCase()];
  if (left === right) return 0;
  if (left === '') return 1;
  if (right === '') return -1;
  return left < right ? -1 : 1;
}

/** Negative when `a` is the better one: priority, then offset, then run id, unknown last (S-SELECT-3). */
export function compareCandidates(a: ReplicaCandidate, b: ReplicaCandidate): number {
  if (a.slavePriority !== b.slavePriority) return a.slavePriority - b.slavePriority;
  if (a.slaveReplOffset !== b.slaveReplOffset) return a.slaveReplOffset > b.slaveReplOffset ? -1 : 1;
  return compareRunIds(a.runId, b.runId);
}

/** Why a replica may not be promoted: the first test of S-SELECT-2 that it fails. */
export interface Ineligibility {
  readonly test:
    | 'down'
    | 'disconnected'
    | 'silent'
    | 'priority-0'
    | 'old-info'
    | 'link-down'
    | 'never-linked';
  /** The measured duration and its limit. 0 if the reason has no duration. */
  readonly forMs: number;
  readonly limitMs: number;
}

function ineligible(test: Ineligibility['test'], forMs = 0, limitMs = 0): Ineligibility {
  return { test, forMs, limitMs };
}

/** How long a replica's link to the master may have been down before its data counts as too old (S-SELECT-1). */
function linkDownLimitMs(master: Instance, nowUs: number): number {
  const downUs = (master.flags & S_DOWN) !== 0 ? nowUs - master.sDownSinceUs : 0;
  return downUs / 1000 + FIT_FOR_DOWN_AFTERS * master.downAfterMs;
}

/** Null if the replica is eligible. Applies the filters of S-SELECT-2 in order, and no others (S-SELECT-4). */
export function ineligibility(state: SentinelState, replica: Instance, nowUs: number): Ineligibility | null {
  const { pingMs, infoMs } = state.periods;
  const link = linkOf(state, replica);
  if ((replica.flags & (S_DOWN | O_DOWN)) !== 0) return ineligible('down');
  if (link.disconnected) return ineligible('disconnected');
  const silentMs = (nowUs - link.lastAvailUs) / 1000;
  if (silentMs > 5 * pingMs) return ineligible('silent', silentMs, 5 * pingMs);
  if (replica.slavePriority === 0) return ineligible('priority-0');
  const master = masterOf(state, replica);
  const infoMaxMs = (master.flags & S_DOWN) !== 0 ? 5 * pingMs : 3 * infoMs;
  const infoAgeMs = (nowUs - replica.infoRefreshUs) / 1000;
  if (infoAgeMs > infoMaxMs) return ineligible('old-info', infoAgeMs, infoMaxMs);
  const linkMaxMs = linkDownLimitMs(master, nowUs);
  if (replica.masterLinkDownMs <= linkMaxMs) return null;
  // An old version reports the Unix time for a link that has never been up (R-CACHE-2).
  if (replica.masterLinkDownMs > nowUs / 2000) return ineligible('never-linked');
  return ineligible('link-down', replica.masterLinkDownMs, linkMaxMs);
}

/** Returns the best eligible replica, or null. In a tie, the first of `replicaIds` wins. */
export function selectSlave(state: SentinelState, host: Host, master: Instance): Instance | null {
  const nowUs = wallNow(host);
  let best: Instance | null = null;
  for (const id of master.replicaIds) {
    const replica = state.instances[id]!;
    if (ineligibility(state, replica, nowUs) !== null) continue;
    if (best === null || compareCandidates(replica, best) < 0) best = replica;
  }
  return best;
}
