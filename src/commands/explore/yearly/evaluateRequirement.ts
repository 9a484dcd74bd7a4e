/** Decides from the runs so far whether a variant meets a requirement. */

import { quantile, quantileBounds } from '../../../domain/metrics/quantile.ts';
import { thresholdNamed } from '../../../domain/scenario/thresholdTable.ts';
import { limitOf } from '../../../experiment/requirements/evaluateRequirement.ts';
import { MANUAL_RECOVERY_MS } from '../../../experiment/runner/faultMeasurement.ts';
import type { ParsedStudyRequirement } from '../shared/studyDefinition.ts';
import type { Estimate, RequirementVerdict } from '../shared/studyResult.ts';
import type { Metric, Sample } from './sample.ts';

export interface RequirementResult {
  readonly verdict: RequirementVerdict;
  readonly observed: Estimate | null;
}

const ALPHA = 0.05;
/**
 * A requirement without a percentile limits every master crash. It counts as met after this many runs without
 * a violation.
 */
const MIN_PASSING_RUNS = 100;

function compareToLimit({ low, high }: Estimate, limit: number): RequirementVerdict {
  if (high !== null && high <= limit) return 'met';
  return low > limit ? 'missed' : 'open';
}

/**
 * The value that the requirement limits, for each simulated master crash. A failover that never happened,
 * or an outage that only manual recovery ends, takes `Number.MAX_VALUE` ms.
 */
function valuesOf({ expectation }: ParsedStudyRequirement, sample: Sample): readonly number[] {
  switch (thresholdNamed(expectation.kind)!.study.perCrash!) {
    case 'downtime':
      return sample.downtimes.map((ms) => (ms < MANUAL_RECOVERY_MS ? ms : Number.MAX_VALUE));
    case 'lostWrites':
      return sample.lostWrites;
    case 'failover':
      return sample.failovers.map((ms) => ms ?? Number.MAX_VALUE);
  }
}

/**
 * A quantile with its confidence bounds. If there are too few values, the lower bound is the minimum and the
 * upper bound is null. Returns null if there are no values.
 */
export function quantileEstimate(values: readonly number[], percent: number): Estimate | null {
  const ascending = [...values].sort((a, b) => a - b);
  const value = quantile(ascending, percent);
  if (value === undefined) return null;
  const { low, high } = quantileBounds(ascending, percent, ALPHA);
  return { value, low: low ?? ascending[0]!, high };
}

/**
 * @param crashSample the runs with a permanent master crash
 * @param yearly estimates a yearly figure of the variant
 */
export function evaluateStudyRequirement(
  requirement: ParsedStudyRequirement,
  crashSample: Sample | null,
  yearly: (metric: Metric) => Estimate,
): RequirementResult {
  const { expectation, percentile, isYearly } = requirement;
  const limit = limitOf(expectation)!;
  if (isYearly) {
    const observed = yearly(thresholdNamed(expectation.kind)!.study.perYear!);
    return { observed, verdict: compareToLimit(observed, limit) };
  }
  const values = crashSample === null ? [] : valuesOf(requirement, crashSample);
  const observed = quantileEstimate(values, percentile ?? 100);
  if (observed === null) return { verdict: 'open', observed };
  if (percentile !== null) return { verdict: compareToLimit(observed, limit), observed };
  const isWithinLimit = observed.value <= limit;
  return {
    verdict: isWithinLimit ? (values.length < MIN_PASSING_RUNS ? 'open' : 'met') : 'missed',
    observed,
  };
}
