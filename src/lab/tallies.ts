/** Down reports, votes and good replicas at one instant, as the nodes themselves count them. */
import { majority } from '../../models/sentinel/quorum.ts';
import type { SentinelSnapshot } from '../explain/trace/nodeSnapshots.ts';
import type { Trace } from '../explain/trace/recordTrace.ts';
import { focusedMasterAt, trackEntryAt } from './nodeViewModels.ts';

export interface Tally {
  readonly label: string;
  readonly count: number;
  /** The Sentinels or replicas that could be counted. */
  readonly known: number;
  /** Nothing is being counted, so no threshold is missed. */
  readonly isIdle?: boolean;
  readonly thresholds: readonly {
    readonly name: string;
    readonly count: number;
    readonly isLimit?: boolean;
  }[];
}

type SnapshotHistory = readonly (SentinelSnapshot | null)[];

/** The attempt that is under way at the end of `past`. */
const attemptOf = (past: SnapshotHistory): SnapshotHistory =>
  past.slice(past.findLastIndex((each) => each === null || each.state === 'none') + 1);

function votesOf(name: string, past: SnapshotHistory): Tally[] {
  const attempt = attemptOf(past);
  const [first] = attempt;
  // SENTINEL FAILOVER starts an attempt without ODOWN, and needs no votes.
  if (!first?.odown) return [];
  const { known, quorum, vote } = first;
  return [
    {
      label: `Votes for ${name}${vote === null ? '' : ` in epoch ${vote.epoch}`}`,
      // Replies expire while the leader is still at work.
      count: Math.max(...attempt.map((each) => each!.votes)),
      known,
      thresholds: [
        { name: 'quorum', count: quorum },
        { name: 'majority', count: majority(known) },
      ],
    },
  ];
}

/** The replicas that a leader is pointing at the new master at the end of `past`. */
function switchingOf(past: SnapshotHistory): Tally[] {
  const leader = past.at(-1);
  if (!leader?.switching?.count) return [];
  return [
    {
      label: `Replicas switching to ${leader.reportedHost}`,
      count: leader.switching.count,
      known: leader.discovered!.replicas.length - 1,
      thresholds: [{ name: 'parallel-syncs', count: leader.switching.parallelSyncs, isLimit: true }],
    },
  ];
}

/** Drops the wait for the next attempt, so that a lost election stays in view. */
function withoutWait(past: SnapshotHistory): SnapshotHistory {
  return past.slice(0, past.findLastIndex((each) => !(each?.odown && each.state === 'none')) + 1);
}

interface SentinelHistory {
  readonly name: string;
  readonly past: SnapshotHistory;
}

function historiesUntil(trace: Trace, t: number): SentinelHistory[] {
  const master = focusedMasterAt(trace, t);
  return Object.entries(trace.sentinels).map(([name, histories]) => ({
    name,
    past: (histories[master]?.track ?? []).filter((entry) => entry.t <= t).map(({ snapshot }) => snapshot),
  }));
}

function electionOf(sentinels: readonly SentinelHistory[]): Tally[] {
  const current = sentinels.flatMap(({ name, past }) => votesOf(name, past));
  if (current.length > 0) return current;
  return sentinels.flatMap(({ name, past }) => {
    const attempt = withoutWait(past);
    const hasVotedSince = attempt.at(-1)?.vote?.epoch !== past.at(-1)?.vote?.epoch;
    return hasVotedSince ? [] : votesOf(name, attempt);
  });
}

/** The Sentinel that is nearest to a failover: one in ODOWN, or else the one with the largest agreement. */
function foremostOf(sentinels: readonly SentinelHistory[]): SentinelSnapshot | undefined {
  return sentinels
    .flatMap(({ past }) => past.at(-1) ?? [])
    .sort((a, b) => Number(b.odown) - Number(a.odown) || b.agree - a.agree)[0];
}

const agreementOf = ({ host, agree, known, quorum }: SentinelSnapshot): Tally => ({
  label: `Agree that ${host} is down`,
  count: agree,
  known,
  thresholds: [{ name: 'quorum', count: quorum }],
});

/**
 * One tally for each candidate. Until a second vote is cast, also the largest agreement that the master is down.
 * While replicas switch to the new master, only those.
 */
export function talliesAt(trace: Trace, t: number): Tally[] {
  const sentinels = historiesUntil(trace, t);
  const switching = sentinels.flatMap(({ past }) => switchingOf(past));
  if (switching.length > 0) return switching;
  const votes = electionOf(sentinels);
  if (votes.length > 1 || votes.some(({ count }) => count > 1)) return votes;
  const foremost = foremostOf(sentinels);
  return foremost?.sdown ? [agreementOf(foremost), ...votes] : votes;
}

/** The agreement and the votes, also while they are zero. A paused Sentinel counts nothing. */
export function quorumAndMajorityAt(trace: Trace, t: number): Tally[] {
  const all = historiesUntil(trace, t).filter(({ past }) => past.at(-1)?.status === 'running');
  // A Sentinel that has missed a failover still counts against the former master.
  const epochOf = ({ past }: SentinelHistory): number => past.at(-1)!.discovered!.configEpoch;
  const sentinels = all.filter((each) => epochOf(each) === Math.max(...all.map(epochOf)));
  const foremost = foremostOf(sentinels);
  if (foremost === undefined) return [];
  const { host, known, sdown, quorum } = foremost;
  // Replies expire while the leader is still at work.
  const attempts = sdown ? sentinels.flatMap(({ past }) => attemptOf(past)) : [];
  const agreed = attempts.flatMap((each) => (each!.host === host ? each!.agree : []));
  const agreement = { ...agreementOf(foremost), count: Math.max(foremost.agree, ...agreed), isIdle: !sdown };
  const votes = electionOf(sentinels);
  if (votes.length > 0) return [agreement, ...votes];
  const thresholds = [{ name: 'majority', count: majority(known) }];
  if (quorum > majority(known)) thresholds.push({ name: 'quorum', count: quorum });
  return [agreement, { label: 'Votes in the next election', count: 0, known, thresholds, isIdle: true }];
}

/** How long a sufficient number of good replicas stays in view after it has changed. */
const CHANGE_SHOWN_MS = 1000;

/** The good replicas of each master on which they are too few, lag, or have just changed. */
export function replicaTalliesAt({ servers }: Trace, t: number): Tally[] {
  return Object.entries(servers).flatMap(([name, track]) => {
    const [current, before] = [t, t - CHANGE_SHOWN_MS].map(
      (at) => trackEntryAt(track, at).snapshot.minReplicas,
    );
    if (current === undefined) return [];
    const { good, connected, required, lagSec } = current;
    if (good >= required && lagSec === 0 && good === before?.good) return [];
    return {
      label: `Good replicas of ${name}`,
      count: good,
      known: Math.max(connected, required),
      thresholds: [{ name: 'min-replicas-to-write', count: required }],
    };
  });
}
