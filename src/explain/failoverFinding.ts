/** Builds the finding for a failover, from its cause to its end. */

import { isPodEvent } from '../../models/events.ts';
import { firstSdownAt, phasesOf } from '../domain/metrics/failoverPhases.ts';
import { failoverStartAt } from '../domain/metrics/runMetrics.ts';
import { isFault, isOverBeforeZero } from '../domain/runResult/actions/classifyActions.ts';
import type { RunAction, RunFailover } from '../domain/runResult/runDocument.ts';
import { downSpans } from '../domain/runResult/stateSpans.ts';
import { formatDowntime } from '../util/text/format.ts';
import { actionStep, actionsOn, detectionSteps, otherNodeSteps } from './downDetectionSteps.ts';
import { attemptStartStep, electedStep, notElectedStep, voteSteps } from './electionSteps.ts';
import type { RunEvidence } from './evidence.ts';
import { type Finding, type Step, sortSteps, step, withImportance } from './explanation.ts';
import { deniedRightsOf } from './handoverSteps.ts';
import { oldMasterSteps } from './oldMasterSteps.ts';
import { podSteps } from './podSteps.ts';
import { noGoodReplicaSteps, promotionSteps, selectionSteps, switchSteps } from './promotionSteps.ts';

/**
 * Returns the finding for a failover that promoted a replica.
 * @param until The end of the period to cover: the next failover or the end of the run.
 */
export function failoverFinding(evidence: RunEvidence, failover: RunFailover, until: number): Finding {
  const { master, from, to, promotedAt, switchAt, odownAt } = failover;
  const { actions } = evidence.document;
  const [startAt, endAt] = periodOf(evidence, failover);
  const startAction =
    actions.find(({ t, args }) => t === startAt && args.flat().includes(from)) ??
    actions.findLast(({ t }) => t === startAt);
  const start = startText(evidence, failover, startAt, startAction);
  const fault = actionsOn(evidence, from, -Infinity, startAt).findLast(
    (action) => isFault(action) && !isOverBeforeZero(action, actions),
  );
  const masterActions =
    odownAt === null ? [] : actionsOn(evidence, from, fault?.t ?? startAt, promotedAt ?? until);
  return {
    kind: 'failover',
    subject: master,
    title: `Failover of ${master} ${formatDowntime(endAt - startAt)} after ${start}: ${to} replaced ${from}`,
    at: startAt,
    until: switchAt,
    steps: sortSteps([
      ...withImportance(
        'high',
        // The steps of the pod begin with its deletion.
        masterActions
          .filter((action) => action.do !== 'delete-pod')
          .map((action) => actionStep(action, from)),
      ),
      ...podSteps(evidence, from, startAt, promotedAt ?? until),
      ...otherNodeSteps(evidence, from, startAt, promotedAt ?? until),
      ...downSteps(evidence, failover),
      ...attemptSteps(evidence, failover),
      ...switchSteps(evidence, failover),
      ...withImportance('high', unfinishedSteps(evidence, failover)),
      ...oldMasterSteps(evidence, failover, until),
    ]),
    ahead: null,
    toChange: [],
    unknown: evidence.run !== null ? [] : [UNKNOWN_FROM_LOG],
  };
}

/** The period that `run` reports. In logs, it starts at the step that {@link startText} names, and ends at the first switch. */
function periodOf({ document }: RunEvidence, failover: RunFailover): readonly [number, number] {
  if (document.logs === undefined) return [failoverStartAt(failover, document), failover.promotedAt!];
  const { startAt, switchAt } = phasesOf(failover, document.events, document.actions);
  const endAt = switchAt ?? failover.promotedAt!;
  if (failover.odownAt === null) return [failover.tryAt, endAt];
  if (document.actions.some(({ t }) => t === startAt)) return [startAt, endAt];
  return [firstSdownAt(failover, document.events) ?? startAt, endAt];
}

/** Names the instant from which the time of a failover counts. */
function startText(
  { document }: RunEvidence,
  failover: RunFailover,
  startAt: number,
  action?: RunAction,
): string {
  const isCommand = action === undefined ? failover.requested : action.do === 'command';
  if (action === undefined && document.events.some(({ t, event }) => t === startAt && isPodEvent(event)))
    return 'its pod began to terminate';
  if (isCommand) return 'a manual command';
  if (action !== undefined) return 'the fault';
  if (startAt === failover.tryAt) return 'the start of the attempt';
  if (startAt === firstSdownAt(failover, document.events)) return 'the first SDOWN';
  return Object.values(failover.lastOkAt ?? {}).includes(startAt)
    ? 'its last reply'
    : 'the start of the outage';
}

const UNKNOWN_FROM_LOG =
  'the log does not show why this replica was selected, or when INFO and PING were sent';

/** Returns the steps of the attempt itself: election, replica selection and promotion, or the abort. */
export function attemptSteps(evidence: RunEvidence, failover: RunFailover): Step[] {
  const elected = electedStep(evidence, failover);
  return sortSteps([
    attemptStartStep(evidence, failover),
    ...voteSteps(evidence, failover),
    ...withImportance('medium', elected === null ? [] : [elected]),
    ...selectionSteps(evidence, failover),
    ...promotionSteps(evidence, failover),
    ...withImportance('high', abortSteps(evidence, failover)),
  ]);
}

function abortSteps(evidence: RunEvidence, failover: RunFailover): Step[] {
  const { leader, abortedAt, to, outcome, promotedAt } = failover;
  if (abortedAt === null || promotedAt !== null) return [];
  if (outcome === 'not-elected') return [notElectedStep(evidence, failover)];
  if (outcome === 'no-good-replica') return noGoodReplicaSteps(evidence, failover);
  const what = 'aborts the failover';
  if (outcome === 'master-timeout') {
    const because = `less than 1 s of failover-timeout was left before it could send FAILOVER to ${failover.from}`;
    return [step(abortedAt, leader, what, { because, rule: 'S-COORD-5' })];
  }
  if (outcome !== 'replica-timeout') return [];
  const denied = deniedRightsOf(evidence.context, failover);
  const cause =
    denied === null
      ? ''
      : `. The ACL user ${denied.user} lacks ${denied.rules}, so the server discards the leader's commands`;
  return [
    step(abortedAt, leader, what, {
      because: `INFO did not show ${to} as a master within failover-timeout${cause}`,
      rule: 'S-FSM-6',
    }),
  ];
}

/**
 * Returns steps for the old master's SDOWN and ODOWN states that were active when the attempt began or during
 * its election.
 */
function downSteps(evidence: RunEvidence, failover: RunFailover): Step[] {
  const { electedAt, abortedAt, tryAt, from, master } = failover;
  const end = (electedAt ?? abortedAt ?? tryAt) + 1100;
  const events = downSpans(evidence.document.events)
    .filter((span) => span.type === 'master' && span.host === from && span.master === master)
    .filter((span) => span.from <= end && (span.until === null || span.until > tryAt))
    .map(({ began }) => began);
  return detectionSteps(evidence, events);
}

/** Explains a failover that its leader did not complete after the promotion. */
function unfinishedSteps(evidence: RunEvidence, failover: RunFailover): Step[] {
  const { outcome, leader, to, promotedAt } = failover;
  if (outcome === 'completed') return [];
  const leaderExit = evidence.document.events.find(
    ({ t, node, event }) => node === leader && t >= promotedAt! && PROCESS_END_EVENTS.has(event),
  );
  if (leaderExit !== undefined) {
    return [
      step(leaderExit.t, leader, 'exits or restarts before it completes the failover', {
        because: `the other Sentinels switch to ${to} if a hello message announced it in time`,
        rule: 'S-HELLO-10',
      }),
    ];
  }
  if (outcome === 'unfinished') {
    return [
      step(evidence.document.durationMs, leader, 'has not completed the failover when the run ends', {
        because: `the leader waits until every reachable replica replicates from ${to}`,
        rule: 'S-RECONF-6',
      }),
    ];
  }
  return [];
}

const PROCESS_END_EVENTS = new Set(['exited', 'simulated-crash', 'ready']);
