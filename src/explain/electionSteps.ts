/** Explanation steps for a leader election: the start of the attempt, the votes and the result. */

import { majority } from '../../models/sentinel/quorum.ts';
import { parseVote } from '../domain/runResult/eventPayloads.ts';
import { isForced } from '../domain/runResult/failovers.ts';
import type { RunEvent, RunFailover } from '../domain/runResult/runDocument.ts';
import { formatExactMs, formatList, formatMs, formatTime, pluralize } from '../util/text/format.ts';
import { votesFor } from './eventContext.ts';
import { failoverTimeoutOf, quorumOf, type RunEvidence, viewAt } from './evidence.ts';
import { type Step, step } from './explanation.ts';
import { type MasterView, unreachablePeersOf } from './masterView.ts';
import { peerRefusalsOf } from './peerRefusals.ts';

/** Returns the step for the start of a failover attempt, with the reason if it was forced or delayed. */
export function attemptStartStep(evidence: RunEvidence, failover: RunFailover): Step {
  const { leader, epoch, tryAt, master, odownAt } = failover;
  const view = viewAt(evidence, leader, master, '+try-failover', tryAt);
  const what = `starts a failover and requests votes in epoch ${epoch}`;
  if (failover.coordinated) {
    return step(tryAt, leader, `starts a coordinated failover and requests votes in epoch ${epoch}`, {
      because: 'SENTINEL FAILOVER COORDINATED needs an election, but no ODOWN',
      rule: 'S-COORD-2',
      importance: 'high',
      numbers: { epoch },
    });
  }
  if (isForced(failover)) {
    return step(tryAt, leader, `starts a failover in epoch ${epoch}`, {
      because: 'SENTINEL FAILOVER forced it, which needs no quorum',
      rule: 'S-FORCE-1',
      importance: 'high',
      numbers: { epoch },
    });
  }
  const delayedUntil = view?.nextAttemptAt ?? null;
  if (view === undefined || odownAt === null || delayedUntil === null || delayedUntil <= odownAt) {
    return step(tryAt, leader, what, { rule: 'S-START-3', numbers: { epoch } });
  }
  const waitMs = 2 * view.failoverTimeoutMs;
  return step(tryAt, leader, what, {
    because: `this is ${formatMs(tryAt - odownAt)} after ODOWN. After its last attempt or vote, it had to wait 2 × failover-timeout (${formatExactMs(waitMs)}), counted from ${formatTime(delayedUntil - waitMs)}`,
    rule: 'S-START-2',
    importance: 'high',
    numbers: { epoch, heldBackUntilMs: delayedUntil, failoverTimeoutMs: view.failoverTimeoutMs },
  });
}

/** Returns one step per candidate with the votes cast in the epoch of the attempt, in order of first vote. */
export function voteSteps(evidence: RunEvidence, failover: RunFailover): Step[] {
  const votesByCandidate = new Map<string, RunEvent[]>();
  for (const event of evidence.context.byEvent.get('+vote-for-leader') ?? []) {
    const { candidate, epoch } = parseVote(event.message);
    if (epoch !== failover.epoch || event.t < failover.tryAt - 5000 || event.t > electionEndOf(failover))
      continue;
    const known = votesByCandidate.get(candidate);
    if (known === undefined) votesByCandidate.set(candidate, [event]);
    else known.push(event);
  }
  return [...votesByCandidate].map(([candidate, votes]) => {
    const voters = votes.map(({ node }) => node);
    const own = voters.includes(candidate);
    const others = voters.filter((voter) => voter !== candidate);
    const because = [
      ...(own ? ['a candidate votes for itself'] : []),
      ...(others.length > 0
        ? ['a Sentinel that has not voted in this epoch votes for the first candidate that asks']
        : []),
    ].join(', and ');
    const what = `${formatList(voters)} ${voters.length === 1 ? 'votes' : 'vote'} for ${candidate} in epoch ${failover.epoch}`;
    return step(votes[0]!.t, null, what, {
      because,
      rule: 'S-VOTE-2',
      numbers: { epoch: failover.epoch, votesGiven: voters.length },
    });
  });
}

function electionEndOf(failover: RunFailover): number {
  return failover.electedAt ?? failover.abortedAt ?? Number.POSITIVE_INFINITY;
}

function votesNeededText({ quorum, peers }: MasterView): string {
  const majorityCount = majority(peers.length + 1);
  if (quorum > majorityCount)
    return `a leader needs the quorum (${quorum}), which is higher than the majority (${majorityCount})`;
  if (peers.length === 0) return 'it knows no other Sentinel';
  return `a leader needs a majority of all ${peers.length + 1} known Sentinels, reachable or not`;
}

function voteNumbers({ voters, votesNeeded, peers, quorum }: MasterView): Step['numbers'] {
  return { votes: voters.length, needed: votesNeeded, voters: peers.length + 1, quorum };
}

export function electedStep(evidence: RunEvidence, failover: RunFailover): Step | null {
  const { leader, electedAt, epoch, master } = failover;
  if (electedAt === null) return null;
  const view = viewAt(evidence, leader, master, '+elected-leader', electedAt);
  if (isForced(failover)) {
    return step(electedAt, leader, 'becomes the leader', {
      because: 'a forced failover needs no election',
      rule: 'S-FORCE-2',
      numbers: { epoch },
    });
  }
  if (view === undefined) {
    const voteCount = votesFor(evidence.context, failover.leader, failover.epoch);
    return step(electedAt, leader, `is elected leader in epoch ${epoch}`, {
      because: voteCount === 0 ? '' : `the log shows ${pluralize(voteCount, 'vote')} for it`,
      rule: 'S-ELECT-2',
      numbers: { epoch, votesGiven: voteCount },
    });
  }
  const { voters, votesNeeded } = view;
  return step(
    electedAt,
    leader,
    `is elected leader (${pluralize(voters.length, 'vote')}, ${votesNeeded} required)`,
    {
      because: `${votesNeededText(view)}. ${voters.length === 1 ? 'The vote' : 'The votes'} came from ${formatList(voters)}`,
      rule: 'S-ELECT-2',
      numbers: { epoch, ...voteNumbers(view) },
    },
  );
}

/**
 * Returns the step for a lost election: the vote count, the missing votes and the earliest time of a retry.
 */
export function notElectedStep(evidence: RunEvidence, failover: RunFailover): Step {
  const { leader, abortedAt, epoch, master, tryAt } = failover;
  const view = viewAt(evidence, leader, master, '-failover-abort-not-elected', abortedAt!);
  if (view === undefined) return notElectedFromLog(evidence, failover);
  const { voters, votesNeeded, peers, electionTimeoutMs, nextAttemptAt } = view;
  const nonVoters = peers.map(({ name }) => name).filter((name) => !voters.includes(name));
  const refusals = peerRefusalsOf(evidence, leader, nonVoters);
  const isUnexplained = (name: string) => nonVoters.includes(name) && !refusals.names.includes(name);
  const unreachablePeers = unreachablePeersOf(view).filter(isUnexplained);
  const others = peers.filter(({ name, reachable }) => reachable && isUnexplained(name));
  const silent = others.filter(({ vote }) => vote === null).map(({ name }) => name);
  const reasons = [
    ...(unreachablePeers.length > 0 ? [unreachableText(unreachablePeers)] : []),
    ...refusals.clauses,
    ...(silent.length > 0 ? [`No vote arrived from ${formatList(silent)}`] : []),
    ...others.flatMap(({ name, vote }) =>
      vote === null ? [] : [`${name} voted for ${vote.candidate} in epoch ${vote.epoch}`],
    ),
  ];
  const own = voters.join() === leader ? ', its own' : '';
  return step(
    abortedAt,
    leader,
    `loses the election after ${formatMs(abortedAt! - tryAt)} (${voters.length} of ${pluralize(votesNeeded, 'required vote')}${own})`,
    {
      because: `${[votesNeededText(view), ...reasons].join('. ')}. The election times out after ${formatExactMs(electionTimeoutMs)}${nextAttemptText(view)}`,
      rule: 'S-FSM-3',
      numbers: {
        epoch,
        ...voteNumbers(view),
        electionTimeoutMs,
        ...(nextAttemptAt === null ? {} : { notBeforeMs: nextAttemptAt }),
      },
    },
  );
}

/** Returns a further sentence that says when the Sentinel may try again, or an empty string if nothing delays it. */
export function nextAttemptText({ nextAttemptAt }: MasterView): string {
  return nextAttemptAt === null ? '' : `. This Sentinel cannot retry before ${formatTime(nextAttemptAt)}`;
}

export function unreachableText(names: readonly string[]): string {
  return `${formatList(names)} ${names.length === 1 ? 'is' : 'are'} unreachable`;
}

function notElectedFromLog(evidence: RunEvidence, failover: RunFailover): Step {
  const voteCount = votesFor(evidence.context, failover.leader, failover.epoch);
  const sentinels = evidence.context.nodeLabels.sentinels.length;
  const quorum = quorumOf(evidence, failover.master);
  const timeout = failoverTimeoutOf(evidence, failover.master);
  const next =
    timeout === null
      ? ''
      : `. This Sentinel cannot retry before ${formatTime(failover.tryAt + 2 * timeout)} (2 × failover-timeout after this attempt)`;
  return step(
    failover.abortedAt,
    failover.leader,
    `loses the election after ${formatMs(failover.abortedAt! - failover.tryAt)}`,
    {
      because: `the log shows ${pluralize(voteCount, 'vote')} for it. With the ${pluralize(sentinels, 'Sentinel')} seen in this run, a leader needs ${Math.max(majority(sentinels), quorum ?? 0)}${next}`,
      rule: 'S-FSM-3',
      numbers: { epoch: failover.epoch, votesGiven: voteCount, sentinels },
    },
  );
}
