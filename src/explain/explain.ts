/** Explains a run: failovers, missing failovers, client waits, refused writes and lost writes. */

import type { Deployment } from '../domain/deployment/deployment.ts';
import { isNeverServed } from '../domain/metrics/writeOutage.ts';
import { FAILOVER_OUTCOMES } from '../domain/runResult/outcomeTexts.ts';
import type { RunFailover } from '../domain/runResult/runDocument.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import { hasUnknownRoles } from '../domain/verdict/notChecked.ts';
import type { ExplainableRun } from '../input/runResults/explainableRun.ts';
import { addRightsText } from '../lint/failoverRights.ts';
import type { LintContext } from '../lint/lintContext.ts';
import { waitFindings } from './clientWaitFinding.ts';
import { evidenceOfDocument, evidenceOfRun, monitoredMasterNames, type RunEvidence } from './evidence.ts';
import type { Explanation, Finding, NoFailover } from './explanation.ts';
import { attemptSteps, failoverFinding } from './failoverFinding.ts';
import { isAttemptInProgress } from './failoverObstacle.ts';
import { notSimulated } from './fixText.ts';
import { deniedRightsOf } from './handoverSteps.ts';
import { type Incident, incidentsOf } from './incidents.ts';
import { lockoutFindings } from './lockoutFindings.ts';
import { lostWritesFindings } from './lostWritesFinding.ts';
import { noFailoverFinding } from './noFailoverFinding.ts';
import { noSentinelFindings } from './noSentinelFinding.ts';
import { podFindings } from './podFindings.ts';
import { predictFailover } from './predictions.ts';
import { refusedWritesFindings } from './refusedWritesFinding.ts';
import { sentinelLoginFinding } from './sentinelLoginFinding.ts';
import { serverFindingsOf } from './serverFindings.ts';

/** Simulates the run and explains it from the internal state of its Sentinels. */
export function explainRun(
  prepared: PreparedRun,
  seed: number,
  loadFiles?: (prepared: PreparedRun) => LintContext | null,
): Explanation {
  return explanationOf({ ...evidenceOfRun(prepared, seed), loadFiles: () => loadFiles?.(prepared) ?? null });
}

/** Explains a run from its run result alone, and lists the questions that the result cannot answer. */
export function explainDocument(document: ExplainableRun, deployment?: Deployment): Explanation {
  return explanationOf(evidenceOfDocument(document, deployment));
}

/**
 * Returns the reason for each incident or attempt without a promotion. Of a master that had a successful
 * failover, only an incident that lasts to the end counts.
 */
export function whyNoFailover({ findings }: Explanation): NoFailover[] {
  const replaced = new Set(findings.flatMap(({ kind, subject }) => (kind === 'failover' ? [subject] : [])));
  const missed = findings.filter(({ kind, subject, until }) =>
    replaced.has(subject)
      ? kind === 'no-failover' && until === null
      : kind === 'no-failover' || kind === 'attempt',
  );
  if (missed.length === 0 && replaced.size === 0) {
    const text = 'No failover: the master was never down.';
    return [{ master: '', text, because: '', lasting: null }];
  }
  return missed.map(({ subject, title, ahead, obstacle, lasting = null }) => ({
    master: subject,
    text: `${title}${ahead === null ? '' : ` (${ahead.text})`}.`,
    because: obstacle ?? title,
    ...(obstacle === undefined && { isTitle: true }),
    lasting,
  }));
}

export function explanationOf(evidence: RunEvidence): Explanation {
  const { clients } = evidence.document;
  const findings = [
    ...monitoredMasterNames(evidence).flatMap((master) => masterFindings(evidence, master)),
    ...noSentinelFindings(evidence),
    ...podFindings(evidence),
    ...clients.flatMap(
      (client) =>
        (isNeverServed(client) ? sentinelLoginFinding(evidence, client) : null) ?? [
          ...waitFindings(evidence, client),
          ...(lockoutFindings(evidence, client) ?? refusedWritesFindings(evidence, client)),
          ...lostWritesFindings(evidence, client),
        ],
    ),
    ...serverFindingsOf(evidence),
  ];
  const { deployment } = evidence.context;
  if (deployment === undefined || !hasUnknownRoles(deployment)) return explanationWith(evidence, findings);
  const withoutAdvice = findings.map(({ lasting: _, ...finding }) => ({ ...finding, toChange: [] }));
  return explanationWith(evidence, withoutAdvice);
}

export function explanationWith(evidence: RunEvidence, findings: readonly Finding[]): Explanation {
  const { scenario, about, seed, source, durationMs } = evidence.document;
  return {
    schema: 'sentinelsim/explanation/1',
    scenario,
    about,
    seed,
    source,
    durationMs,
    basis: evidence.run === null ? 'document' : 'simulation',
    findings,
  };
}

function masterFindings(evidence: RunEvidence, master: string): Finding[] {
  const failovers = evidence.document.failovers.filter((failover) => failover.master === master);
  // A master that Sentinel also lists as its own replica can be promoted to replace itself, which is no
  // success.
  const succeeded = failovers.filter(({ promotedAt, from, to }) => promotedAt !== null && to !== from);
  const unresolved = incidentsOf(evidence, master).filter(
    (incident) =>
      !succeeded.some((failover) => belongsTo(failover, incident) || overlaps(failover, incident)),
  );
  const incidentOf = (failover: RunFailover) => unresolved.find((incident) => belongsTo(failover, incident));
  const others = failovers.filter((failover) => !succeeded.includes(failover));
  return [
    ...succeeded.map((failover, index) =>
      failoverFinding(evidence, failover, succeeded[index + 1]?.tryAt ?? evidence.document.durationMs),
    ),
    ...unresolved.map((incident) =>
      noFailoverFinding(
        evidence,
        incident,
        others.filter((failover) => incidentOf(failover) === incident),
      ),
    ),
    ...others
      .filter((failover) => incidentOf(failover) === undefined)
      .map((failover) => attemptFinding(evidence, failover)),
  ].sort((a, b) => a.at - b.at);
}

/** True if the failover attempt was triggered by the incident. A forced failover belongs to no incident. */
function belongsTo(failover: RunFailover, { host, from, until }: Incident): boolean {
  if (failover.from !== host || failover.odownAt === null) return false;
  return failover.tryAt >= from && failover.tryAt <= (until ?? Number.POSITIVE_INFINITY) + 1000;
}

/** True if the failover replaced the master during the incident, although it was forced or had begun earlier. */
function overlaps(failover: RunFailover, { host, from, until }: Incident): boolean {
  const { promotedAt, switchAt, everySentinelAt } = failover;
  const endAt = Math.max(promotedAt!, switchAt ?? 0, everySentinelAt ?? 0);
  return failover.from === host && endAt >= from && promotedAt! <= (until ?? Number.POSITIVE_INFINITY);
}

function attemptFinding(evidence: RunEvidence, failover: RunFailover): Finding {
  const { master, leader, epoch, outcome, tryAt, abortedAt } = failover;
  const isInProgress = isAttemptInProgress(evidence, failover);
  const end = isInProgress ? 'still in progress at the end of the run' : FAILOVER_OUTCOMES[outcome].ended;
  const denied = deniedRightsOf(evidence.context, failover);
  return {
    kind: 'attempt',
    subject: master,
    title: `Failover attempt for ${master} by ${leader} (epoch ${epoch}): ${end}`,
    at: tryAt,
    until: abortedAt,
    steps: attemptSteps(evidence, failover),
    ahead: isInProgress ? predictFailover(evidence, master, true) : null,
    toChange: denied === null ? [] : [notSimulated(addRightsText(denied))],
    unknown: [],
  };
}
