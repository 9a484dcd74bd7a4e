/** Evaluates a requirement on one run. */

import { countResyncs } from '../../domain/metrics/resyncs.ts';
import { failoverTimeMs, lostWritesOf, promotionsOf } from '../../domain/metrics/runMetrics.ts';
import { downtimeMs, hasOpenOutage } from '../../domain/metrics/writeOutage.ts';
import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import type { Expectation, Scenario } from '../../domain/scenario/scenario.ts';
import type { PropertyVerdict } from '../../domain/verdict/propertyVerdict.ts';
import { timeToSyncOf } from '../../simulation/run/builtInChecks.ts';
import { canBreakLater, unfinishedPartOf } from '../../simulation/run/unfinishedTimeline.ts';

export interface Requirement {
  /** The requirement as the user wrote it. */
  readonly text: string;
  /** The equivalent entry of a scenario's `expect` list, in YAML. */
  readonly yaml: string;
  readonly expectation: Expectation;
  /** Null if every run must meet the requirement. */
  readonly percentile: number | null;
}

/**
 * The upper limit of a requirement, in the unit of {@link measure}: ms or a count. Null if there is no upper
 * limit.
 */
export function limitOf(expectation: Expectation): number | null {
  switch (expectation.kind) {
    case 'failover':
    case 'inSync':
      return expectation.withinUs === null ? null : expectation.withinUs / 1000;
    case 'downtime':
      return expectation.atMostUs === null ? null : expectation.atMostUs / 1000;
    case 'lostWrites':
    case 'failovers':
    case 'fullResyncs':
      return expectation.atMost;
    default:
      return null;
  }
}

/**
 * False if the run cannot decide the requirement: no failover was due, or no master is left to count lost
 * writes on.
 */
function isDecidable(expectation: Expectation, run: RunDocument): boolean {
  if (expectation.kind === 'failover' && expectation.happens) {
    return run.failovers.length > 0 || run.events.some(({ event }) => event === '+odown');
  }
  if (expectation.kind === 'lostWrites')
    return clientsOf(run, expectation.client).every(({ lost }) => lost !== null);
  return true;
}

function clientsOf(run: RunDocument, client: string | null) {
  return run.clients.filter(({ name }) => client === null || name === client);
}

/**
 * The value that a requirement limits, in ms or as a count. A failover that did not succeed takes infinite
 * time.
 */
function measure(expectation: Expectation, run: RunDocument, scenario: Scenario): number {
  switch (expectation.kind) {
    case 'downtime':
      return downtimeMs(clientsOf(run, expectation.client));
    case 'lostWrites':
      return lostWritesOf(clientsOf(run, expectation.client)) ?? 0;
    case 'failovers':
      return promotionsOf(run).length;
    case 'fullResyncs':
      return countResyncs(run).full;
    case 'inSync':
      return timeToSyncOf(run, scenario)!.ms;
    default: {
      const [completed] = promotionsOf(run);
      return completed === undefined ? Number.POSITIVE_INFINITY : failoverTimeMs(completed, run);
    }
  }
}

/**
 * Evaluates a requirement on one run. The scenario's `expect` list must hold exactly the requirements, with
 * this one at `index`.
 */
export function evaluateRequirement(
  requirement: Requirement,
  run: RunDocument,
  index: number,
  scenario: Scenario,
): PropertyVerdict {
  const { expectation, percentile } = requirement;
  const { held, observed, needs } = run.expectations[index]!;
  const isCutShort = held && canBreakLater(expectation) && unfinishedPartOf(run, scenario) !== null;
  const lacksEvidence = needs !== undefined && (!held || expectation.kind === 'fullResyncs');
  if (isCutShort || lacksEvidence || !isDecidable(expectation, run))
    return { violation: null, witnessed: false };
  const isOpen =
    expectation.kind === 'inSync'
      ? timeToSyncOf(run, scenario)!.isOpen
      : expectation.kind === 'downtime' && hasOpenOutage(clientsOf(run, expectation.client));
  const value =
    limitOf(expectation) === null
      ? {}
      : { value: measure(expectation, run, scenario), ...(isOpen && { isOpen }) };
  if (percentile !== null) return { violation: null, witnessed: true, ...value };
  return { violation: held ? null : `observed ${observed}`, witnessed: true, ...value };
}
