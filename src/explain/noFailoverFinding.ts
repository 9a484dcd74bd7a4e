/** Builds the finding for a master that was unavailable or marked as down and was not replaced. */

import { parseDelay, parseInstance } from '../domain/runResult/eventPayloads.ts';
import type { RunEvent, RunFailover } from '../domain/runResult/runDocument.ts';
import { formatList, formatMs, formatTime } from '../util/text/format.ts';
import { actionStep, detectionSteps, otherNodeSteps } from './downDetectionSteps.ts';
import { downAfterOf, eventsIn, failoverTimeoutOf, quorumOf, type RunEvidence } from './evidence.ts';
import { type Finding, type Step, sortSteps, step, withImportance } from './explanation.ts';
import { attemptSteps } from './failoverFinding.ts';
import { obstacleOf } from './failoverObstacle.ts';
import type { Incident } from './incidents.ts';
import { podSteps } from './podSteps.ts';
import { predictFailover } from './predictions.ts';

/**
 * Returns the finding for an incident without a successful failover. `attempts` are the attempts made during
 * it.
 */
export function noFailoverFinding(
  evidence: RunEvidence,
  incident: Incident,
  attempts: readonly RunFailover[],
): Finding {
  const { master, host, from, until, sdowns } = incident;
  const end = until ?? evidence.document.durationMs;
  const isMarkedDown = sdowns.some((sdown) => sdown.until === null);
  const prediction = until === null ? predictFailover(evidence, master, isMarkedDown) : null;
  const obstacle = obstacleOf({ evidence, incident, attempts, prediction });
  const blocker = obstacle.permanentBlocker;
  const cause = blocker?.cause ?? obstacle.cause;
  const steps = [
    ...withImportance(
      'high',
      incident.actions.map((action) => actionStep(action, host)),
    ),
    ...podSteps(evidence, host, from, end),
    ...otherNodeSteps(evidence, host, from, end),
    ...withImportance('high', loadingSteps(evidence, incident)),
    ...detectionSteps(evidence, [...sdowns.map(({ began }) => began), ...odownEvents(evidence, incident)]),
    ...attempts.flatMap((attempt) => attemptSteps(evidence, attempt)),
    ...withImportance('medium', delayedAttemptSteps(evidence, incident, attempts)),
    ...withImportance('high', obstacle.steps),
  ];
  return {
    kind: 'no-failover',
    subject: master,
    title: titleOf(evidence, incident, obstacle.summary),
    at: from,
    until,
    steps: sortSteps(steps),
    ahead: prediction,
    toChange: [],
    obstacle: obstacle.summary,
    ...(blocker && { lasting: blocker.problem }),
    ...(cause === undefined ? {} : { causes: [cause.id] }),
    unknown: evidence.run === null ? openQuestions(evidence, incident, attempts) : [],
  };
}

function titleOf(evidence: RunEvidence, incident: Incident, reason: string): string {
  const { master, host, from, faultUntil: until, description, sdowns } = incident;
  const length = (until ?? evidence.document.durationMs) - from;
  const when = `Between ${formatTime(from)} and ${until === null ? 'the end of the run' : formatTime(until)}`;
  const sdownSentinels = [...new Set(sdowns.map(({ sentinel }) => sentinel))];
  const condition = description === '' ? `was marked as down by ${formatList(sdownSentinels)}` : description;
  return `No failover of ${master} in ${formatMs(length)}: ${reason}. ${when}, ${host} ${condition}`;
}

/** Returns steps for the master loading its data. Sentinel counts -LOADING as a valid reply to PING. */
function loadingSteps(evidence: RunEvidence, { host, from, until }: Incident): Step[] {
  const end = until ?? evidence.document.durationMs;
  return eventsIn(evidence, LOADING_EVENTS, from - 1, end)
    .filter(({ node }) => node === host)
    .map(({ t, event }) =>
      event === 'loaded'
        ? step(t, host, 'finishes loading its data')
        : step(t, host, 'starts loading its data and replies with -LOADING', {
            because: 'Sentinel accepts -LOADING as a valid reply to PING',
            rule: 'S-PING-3',
          }),
    );
}

const LOADING_EVENTS = new Set(['loading', 'loaded']);

function odownEvents(evidence: RunEvidence, { master, host, from, until }: Incident): RunEvent[] {
  return eventsIn(evidence, ODOWN_EVENTS, from, until ?? evidence.document.durationMs).filter(
    ({ message }) => {
      const instance = parseInstance(message);
      return instance.master === master && instance.host === host;
    },
  );
}

const ODOWN_EVENTS = new Set(['+odown']);

/**
 * Explains attempts that were delayed despite ODOWN because the last attempt or vote was too recent.
 * Sentinels that wait because of the same attempt share a step.
 */
function delayedAttemptSteps(
  evidence: RunEvidence,
  incident: Incident,
  attempts: readonly RunFailover[],
): Step[] {
  const { from, until, host } = incident;
  const groups = new Map<RunFailover | undefined, RunEvent[]>();
  for (const event of eventsIn(evidence, DELAY_EVENTS, from, until ?? evidence.document.durationMs)) {
    const before = attempts.findLast(({ tryAt }) => tryAt <= event.t);
    // The abort step of the Sentinel's own attempt already mentions the delay.
    if (parseDelay(event.message) === null || before?.leader === event.node) continue;
    groups.set(before, [...(groups.get(before) ?? []), event]);
  }
  return [...groups.values()].map((events) => {
    const delays = events.map(({ node, message }) => `${node} until ${formatTime(Number(message))}`);
    return step(
      events[0]!.t,
      null,
      `the next failover attempt for ${host} is delayed on ${formatList(delays)}`,
      {
        because: 'a Sentinel waits 2 × failover-timeout after its own attempt or a vote for another Sentinel',
        rule: 'S-START-2',
        numbers: { notBeforeMs: Math.min(...events.map(({ message }) => Number(message))) },
      },
    );
  });
}

const DELAY_EVENTS = new Set(['next-failover-delay']);

function openQuestions(
  evidence: RunEvidence,
  incident: Incident,
  attempts: readonly RunFailover[],
): string[] {
  const { master, host, sdowns } = incident;
  const withoutSdown = evidence.context.nodeLabels.sentinels.filter(
    (name) => !sdowns.some(({ sentinel }) => sentinel === name),
  );
  const missing = [
    ...(downAfterOf(evidence, master) === null ? ['down-after-milliseconds'] : []),
    ...(failoverTimeoutOf(evidence, master) === null ? ['failover-timeout'] : []),
    ...(quorumOf(evidence, master) === null ? ['the quorum'] : []),
  ];
  const has = (outcome: RunFailover['outcome']) => attempts.some((attempt) => attempt.outcome === outcome);
  return [
    ...(withoutSdown.length > 0
      ? [`the log does not show why ${formatList(withoutSdown)} did not mark ${host} as down`]
      : []),
    ...(has('no-good-replica') ? ['the log does not show which eligibility check each replica failed'] : []),
    ...(has('not-elected')
      ? ['the log does not show which votes reached a candidate, or which Sentinels were unreachable']
      : []),
    ...(missing.length > 0 ? [`the run result does not include ${formatList(missing)}`] : []),
  ];
}
