/** Who asked for votes, who gave them to whom, and what came of it. */
import { majority } from '../../../models/sentinel/quorum.ts';
import { parseVote } from '../../domain/document/payload.ts';
import type { RunEvent, RunFailover } from '../../domain/document/runDocument.ts';
import { count, list, moment, setting, span } from '../../util/text/numbers.ts';
import { type Evidence, failoverTimeoutOf, quorumOf, viewAt } from './evidence.ts';
import { type Step, step } from './explanation.ts';
import { type MasterView, unreachable } from './view.ts';

/** The start of an attempt: why now, or why only now. */
export function tryStep(evidence: Evidence, failover: RunFailover): Step {
  const { leader, epoch, tryAt, master, odownAt } = failover;
  const view = viewAt(evidence, leader, master, '+try-failover', tryAt);
  const what = `starts a failover and asks for votes in epoch ${epoch}`;
  if (odownAt === null) {
    return step(tryAt, leader, `starts a failover in epoch ${epoch}`, {
      because: 'SENTINEL FAILOVER was typed: no quorum and no election is needed',
      rule: 'S-FORCE-1',
      numbers: { epoch },
    });
  }
  const heldBack = view?.nextAttemptAt ?? null;
  if (view === undefined || heldBack === null || heldBack <= odownAt) {
    return step(tryAt, leader, what, { rule: 'S-START-3', numbers: { epoch } });
  }
  const waitMs = 2 * view.failoverTimeoutMs;
  return step(tryAt, leader, what, {
    because: `${span(tryAt - odownAt)} after ODOWN: 2 × failover-timeout (${setting(waitMs)}) had to pass since its last attempt or vote for another, which counts from ${moment(heldBack - waitMs)}`,
    rule: 'S-START-2',
    numbers: { epoch, heldBackUntilMs: heldBack, failoverTimeoutMs: view.failoverTimeoutMs },
  });
}

/** The votes given in the epoch of an attempt, grouped by candidate, in order. */
export function voteSteps(evidence: Evidence, failover: RunFailover): Step[] {
  const given = new Map<string, RunEvent[]>();
  for (const event of evidence.story.byEvent.get('+vote-for-leader') ?? []) {
    const { candidate, epoch } = parseVote(event.message);
    if (epoch !== failover.epoch || event.t < failover.tryAt - 5000 || event.t > endOf(failover)) continue;
    const known = given.get(candidate);
    if (known === undefined) given.set(candidate, [event]);
    else known.push(event);
  }
  return [...given].map(([candidate, votes]) => {
    const voters = votes.map(({ node }) => node);
    const own = voters.includes(candidate);
    const others = voters.filter((voter) => voter !== candidate);
    const because = [
      ...(own ? ['a candidate votes for itself'] : []),
      ...(others.length > 0 ? ['everybody else votes for the first who asks in an epoch'] : []),
    ].join('; ');
    const what = `${list(voters)} ${voters.length === 1 ? 'votes' : 'vote'} for ${candidate} in epoch ${failover.epoch}`;
    return step(votes[0]!.t, null, what, {
      because,
      rule: 'S-VOTE-2',
      numbers: { epoch: failover.epoch, votesGiven: voters.length },
    });
  });
}

function endOf(failover: RunFailover): number {
  return failover.electedAt ?? failover.abortedAt ?? Number.POSITIVE_INFINITY;
}

function neededText({ quorum, peers }: MasterView): string {
  const half = majority(peers.length + 1);
  if (quorum > half) return `the quorum of ${quorum}, more than the majority of ${half}`;
  return `the majority of the ${peers.length + 1} Sentinels that it counts, itself and dead ones too`;
}

function countedVotes({ voters, votesNeeded, peers, quorum }: MasterView): Step['numbers'] {
  return { votes: voters.length, needed: votesNeeded, voters: peers.length + 1, quorum };
}

export function electedStep(evidence: Evidence, failover: RunFailover): Step | null {
  const { leader, electedAt, epoch, master, odownAt } = failover;
  if (electedAt === null) return null;
  const view = viewAt(evidence, leader, master, '+elected-leader', electedAt);
  if (odownAt === null) {
    return step(electedAt, leader, 'leads without an election', {
      because: 'a forced failover needs none',
      rule: 'S-FORCE-2',
      numbers: { epoch },
    });
  }
  if (view === undefined) {
    const given = givenVotes(evidence, failover);
    return step(electedAt, leader, `is elected leader of epoch ${epoch}`, {
      because: given === 0 ? '' : `${count(given, 'vote')} given for it`,
      rule: 'S-ELECT-2',
      numbers: { epoch, votesGiven: given },
    });
  }
  const { voters, votesNeeded } = view;
  return step(electedAt, leader, `is elected: ${count(voters.length, 'vote')}, ${votesNeeded} needed`, {
    because: `${list(voters)} voted for it; needed is ${neededText(view)}`,
    rule: 'S-ELECT-2',
    numbers: { epoch, ...countedVotes(view) },
  });
}

/** How many Sentinels said that they vote for the candidate; what reached it may be fewer. */
function givenVotes(evidence: Evidence, { leader, epoch }: RunFailover): number {
  const voters = new Set<string>();
  for (const event of evidence.story.byEvent.get('+vote-for-leader') ?? []) {
    const vote = parseVote(event.message);
    if (vote.candidate === leader && vote.epoch === epoch) voters.add(event.node);
  }
  return voters.size;
}

/** An attempt that ended without election: the count, who is missing, and when the next may start. */
export function notElectedStep(evidence: Evidence, failover: RunFailover): Step {
  const { leader, abortedAt, epoch, master, tryAt } = failover;
  const view = viewAt(evidence, leader, master, '-failover-abort-not-elected', abortedAt!);
  if (view === undefined) return notElectedFromLog(evidence, failover);
  const { voters, votesNeeded, peers, electionTimeoutMs, nextAttemptAt } = view;
  const cut = unreachable(view).filter((name) => !voters.includes(name));
  const reasons = [
    `needed is ${neededText(view)}`,
    ...(cut.length > 0 ? [`${list(cut)} cannot be reached`] : []),
    ...peers.flatMap(({ name, vote, reachable }) => {
      if (!reachable || voters.includes(name)) return [];
      return [
        vote === null ? `${name} gave no vote` : `${name} voted for ${vote.candidate} in epoch ${vote.epoch}`,
      ];
    }),
  ];
  const own = voters.join() === leader ? ' (its own)' : '';
  return step(
    abortedAt,
    leader,
    `gives up after ${span(abortedAt! - tryAt)}: ${count(voters.length, 'vote')}${own} of the ${votesNeeded} needed`,
    {
      because: `${reasons.join('; ')}. The election lasts ${setting(electionTimeoutMs)}${notBefore(view)}`,
      rule: 'S-FSM-3',
      numbers: {
        epoch,
        ...countedVotes(view),
        electionTimeoutMs,
        ...(nextAttemptAt === null ? {} : { notBeforeMs: nextAttemptAt }),
      },
    },
  );
}

/** When the Sentinel may try again. */
export function notBefore({ nextAttemptAt }: MasterView): string {
  return nextAttemptAt === null ? '' : `; it makes no other attempt before ${moment(nextAttemptAt)}`;
}

function notElectedFromLog(evidence: Evidence, failover: RunFailover): Step {
  const given = givenVotes(evidence, failover);
  const sentinels = evidence.story.cast.sentinels.length;
  const quorum = quorumOf(evidence, failover.master);
  const timeout = failoverTimeoutOf(evidence, failover.master);
  const next =
    timeout === null
      ? ''
      : `; it makes no other attempt before ${moment(failover.tryAt + 2 * timeout)}, 2 × failover-timeout after this one`;
  return step(
    failover.abortedAt,
    failover.leader,
    `gives up after ${span(failover.abortedAt! - failover.tryAt)}: not elected`,
    {
      because: `${count(given, 'vote')} ${given === 1 ? 'is' : 'are'} in the log for it, of the ${Math.max(majority(sentinels), quorum ?? 0)} that ${sentinels} Sentinels need${next}`,
      rule: 'S-FSM-3',
      numbers: { epoch: failover.epoch, votesGiven: given, sentinels },
    },
  );
}
