/** Determines why no failover happened. This is the only place that decides the reason. */

import { maxBy } from 'es-toolkit';
import { majority } from '../../models/sentinel/quorum.ts';
import type { Cause } from '../domain/causes/cause.ts';
import { slowDns } from '../domain/causes/sentinelCauses.ts';
import { failingLookupMs } from '../domain/runResult/actions/classifyActions.ts';
import { parseInstance } from '../domain/runResult/eventPayloads.ts';
import { FAILOVER_OUTCOMES } from '../domain/runResult/outcomeTexts.ts';
import type { RunFailover } from '../domain/runResult/runDocument.ts';
import { formatExactMs, formatList, pluralize } from '../util/text/format.ts';
import { noQuorumSteps } from './downDetectionSteps.ts';
import { eventsIn, observationsIn, quorumOf, type RunEvidence, viewAt } from './evidence.ts';
import type { RunPrediction, Step } from './explanation.ts';
import type { Incident } from './incidents.ts';
import { agreeingSentinels, knowsNoPeersOrReplicas } from './masterView.ts';
import type { SentinelObservation } from './observeRun.ts';
import { findAttemptBlocker, findQuorumBlocker, type PermanentBlocker } from './permanentBlockers.ts';
import { undetectedGroups } from './undetectedFault.ts';

/** The reason why no failover happened: the first of Sentinel's conditions that was not met. */
export interface Obstacle {
  /** A short form of the reason, which ends the title of the finding. */
  readonly summary: string;
  readonly steps: readonly Step[];
  /**
   * The configuration problem that prevents every failover. Null or absent if a failover might succeed in
   * another run.
   */
  readonly permanentBlocker?: PermanentBlocker | null;
  /** The known cause, if it is no permanent blocker. */
  readonly cause?: Cause;
}

/** An incident without a successful failover, with the data needed to explain it. */
export interface IncidentContext {
  readonly evidence: RunEvidence;
  readonly incident: Incident;
  readonly attempts: readonly RunFailover[];
  readonly prediction: RunPrediction | null;
}

export function obstacleOf(incidentContext: IncidentContext): Obstacle {
  return (
    blockedByLookups(incidentContext) ??
    attemptsFailed(incidentContext) ??
    attemptDelayed(incidentContext) ??
    noQuorum(incidentContext) ??
    notDetected(incidentContext)
  );
}

const TILT_EVENTS = new Set(['+tilt']);

/**
 * Detects slow DNS failures. Each lookup blocks the whole Sentinel; if that puts a majority into TILT, no
 * leader can be elected.
 */
function blockedByLookups({ evidence, incident }: IncidentContext): Obstacle | null {
  const { host, from } = incident;
  const end = incident.until ?? evidence.document.durationMs;
  const lookups = evidence.document.actions.flatMap((action) =>
    action.t > end ? [] : (failingLookupMs(action, host) ?? []),
  );
  const inTilt = [...new Set(eventsIn(evidence, TILT_EVENTS, from, end).map(({ node }) => node))].sort();
  const longest = Math.max(0, ...lookups);
  if (
    longest < MIN_BLOCKING_LOOKUP_MS ||
    inTilt.length < majority(evidence.context.nodeLabels.sentinels.length)
  )
    return null;
  return {
    summary: `DNS lookups of ${host} blocked Sentinel for ${formatExactMs(longest)} each before failing. This put ${formatList(inTilt)} in TILT mode, which suspends failovers`,
    steps: [],
    cause: slowDns,
  };
}

/** Shorter lookups never add up to the 2 s between two ticks that trigger TILT. */
const MIN_BLOCKING_LOOKUP_MS = 100;

const ATTEMPT_END_EVENTS = new Set(['exited', 'simulated-crash', 'ready', '+reset-master', '-monitor']);

/** True if the attempt is still in progress at the end of the run. */
export function isAttemptInProgress(evidence: RunEvidence, attempt: RunFailover): boolean {
  const { leader, master, tryAt, abortedAt, outcome } = attempt;
  if (outcome !== 'unfinished' || abortedAt !== null) return false;
  const { durationMs } = evidence.document;
  if (evidence.run !== null)
    return viewAt(evidence, leader, master, 'end', durationMs)?.attemptUnderWay ?? false;
  return !eventsIn(evidence, ATTEMPT_END_EVENTS, tryAt, durationMs).some(({ node }) => node === leader);
}

function attemptsFailed({ evidence, attempts: all }: IncidentContext): Obstacle | null {
  // The master was not replaced, so a completed attempt can only have promoted the master itself, which
  // Sentinel also listed as a replica. Such an attempt did not fail, so it is left out.
  const attempts = all.filter(({ outcome }) => outcome !== 'completed');
  if (attempts.length === 0) return null;
  const inProgress = attempts.filter((attempt) => isAttemptInProgress(evidence, attempt));
  const ended = attempts.filter((attempt) => !inProgress.includes(attempt));
  const outcomes = [...new Set(ended.map(({ outcome }) => FAILOVER_OUTCOMES[outcome].ended))];
  const clauses = [
    ...(ended.length === 0 ? [] : [`${pluralize(ended.length, 'attempt')} failed (${outcomes.join('; ')})`]),
    ...(inProgress.length === 0
      ? []
      : [
          `the run ends during the attempt${inProgress.length === 1 ? '' : 's'} by ${formatList(inProgress.map(({ leader }) => leader))}`,
        ]),
  ];
  const permanentBlocker = permanentBlockerOf(evidence, ended);
  return {
    summary: formatList(clauses),
    steps: [],
    permanentBlocker,
  };
}

/**
 * Returns the configuration problem that made the last attempt fail. If there is none, checks the last
 * attempt that won its election, since a lost election can be chance and hide the problem.
 */
function permanentBlockerOf(evidence: RunEvidence, ended: readonly RunFailover[]): PermanentBlocker | null {
  const last = ended.at(-1);
  if (last === undefined) return null;
  const lastElected = ended.findLast(({ outcome }) => outcome !== 'not-elected');
  const reason = findAttemptBlocker(evidence, last);
  return reason !== null || lastElected === undefined ? reason : findAttemptBlocker(evidence, lastElected);
}

/**
 * Detects a delayed attempt. ODOWN starts an attempt at once, unless the Sentinel's last attempt or vote for
 * another was too recent (S-START-2).
 */
function attemptDelayed({ evidence, incident }: IncidentContext): Obstacle | null {
  const { from, until, master } = incident;
  const odowns = eventsIn(evidence, ODOWN_EVENTS, from, until ?? evidence.document.durationMs);
  if (!odowns.some(({ message }) => parseInstance(message).master === master)) return null;
  const summary = 'a Sentinel must wait 2 × failover-timeout after its last attempt or vote';
  return { summary, steps: [], permanentBlocker: findQuorumBlocker(evidence, incident) };
}

const ODOWN_EVENTS = new Set(['+odown']);

/** Sentinels learn each other's SDOWN state within about a second. */
const PEER_REPLY_MS = 1100;

/** True if the failover is missing only because the run ended too early. */
function endsTooEarly({ evidence, incident, prediction }: IncidentContext, neededMs: number): boolean {
  if (incident.until !== null) return false;
  return prediction === null
    ? evidence.document.durationMs - (incident.sdowns.at(-1)?.from ?? incident.from) < neededMs
    : prediction.moments.attempt !== null;
}

const TOO_EARLY = 'the run ends before a failover can start';

function noQuorum(incidentContext: IncidentContext): Obstacle | null {
  const { evidence, incident } = incidentContext;
  const { sdowns, master, until } = incident;
  if (sdowns.length === 0) return null;
  if (endsTooEarly(incidentContext, PEER_REPLY_MS)) return { summary: TOO_EARLY, steps: [] };
  const end = until ?? evidence.document.durationMs;
  const quorum = quorumOf(evidence, master);
  const observations = sdowns.flatMap(({ sentinel, from, until: over }) =>
    observationsIn(evidence, master, from, (over ?? end) + 0.02).filter(
      (observation) =>
        observation.node === sentinel && observation.t > from && observation.view.subjectivelyDown,
    ),
  );
  const mostAgreed = maxBy(observations, agreeingCount);
  if (mostAgreed === undefined) {
    const sdownSentinels = [...new Set(sdowns.map(({ sentinel }) => sentinel))];
    const needed = quorum === null ? '' : `, and the quorum is ${quorum}`;
    const summary = `only ${formatList(sdownSentinels)} marked the master as down${needed}`;
    return { summary, steps: [] };
  }
  // After the fault has ended, the views no longer show what was in the way.
  const during = observations.filter(({ t }) => t < (incident.faultUntil ?? Infinity));
  const last = new Map((during.length > 0 ? during : observations).map((each) => [each.node, each]));
  const permanentBlocker = findQuorumBlocker(evidence, incident, mostAgreed.view);
  return {
    summary: noQuorumSummary(mostAgreed, incident),
    steps: noQuorumSteps(evidence, [...last.values()]),
    permanentBlocker,
  };
}

function noQuorumSummary(mostAgreed: SentinelObservation, { host, sdowns }: Incident): string {
  const { view } = mostAgreed;
  if (knowsNoPeersOrReplicas(view))
    return `the Sentinels have not discovered the replicas or each other, which requires replies from ${host}`;
  const agreeing = agreeingCount(mostAgreed);
  if (agreeing >= view.quorum)
    return `${host} replied again before a Sentinel had counted the quorum of ${view.quorum}`;
  const markingAt = (t: number) => sdowns.filter(({ from, until }) => from <= t && (until ?? t) >= t).length;
  const marking = Math.max(...sdowns.map(({ from }) => markingAt(from)));
  return marking > agreeing && marking >= view.quorum
    ? `${marking} Sentinels marked the master as down, but none heard that from enough others to reach the quorum of ${view.quorum}`
    : `only ${agreeing} of the ${view.quorum} Sentinels required for a quorum agreed that the master was down`;
}

function agreeingCount({ view, node }: SentinelObservation): number {
  return agreeingSentinels(view, node).length;
}

function notDetected(incidentContext: IncidentContext): Obstacle {
  const { evidence, incident } = incidentContext;
  const groups = undetectedGroups(evidence, incident);
  const steps = groups.map((group) => group.step);
  const loads = eventsIn(
    evidence,
    LOADING_EVENTS,
    incident.from,
    incident.until ?? evidence.document.durationMs,
  );
  const outageMs = (incident.until ?? Infinity) - incident.from;
  const isShort = groups.some(({ numbers }) => outageMs < (numbers.downAfterMs ?? 0));
  if (!isShort && loads.some(({ node }) => node === incident.host)) {
    return {
      summary: 'Sentinel treats a master that is loading its data as available',
      steps,
    };
  }
  const silent = groups.find(({ reason }) => reason === 'silent');
  if (silent !== undefined && incident.until === null) {
    const isAttemptPredicted = incidentContext.prediction?.moments.attempt != null;
    return {
      summary: isAttemptPredicted ? TOO_EARLY : 'the run ends before down-after-milliseconds expires',
      steps,
    };
  }
  return {
    summary: groups.map(({ summary }) => summary).join('; '),
    steps,
  };
}

const LOADING_EVENTS = new Set(['loading']);
