/** Evaluates a requirement on one run. */

import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import type { Expectation, Scenario } from '../../domain/scenario/scenario.ts';
import { isThresholdName } from '../../domain/scenario/thresholdTable.ts';
import type { PropertyVerdict } from '../../domain/verdict/propertyVerdict.ts';
import { judgeExpectation } from '../../simulation/run/evaluateExpectations.ts';
import { canBreakLater, unfinishedPartOf } from '../../simulation/run/unfinishedTimeline.ts';

export interface Requirement {
  /** The requirement as the user wrote it. */
  readonly text: string;
  /** The equivalent entry of a scenario's `expect` list, in YAML. */
  readonly yaml: string;
  readonly expectation: Expectation;
  /** Null if every run must meet the requirement. */
  readonly percentile: number | null;
  /** True if it limits the sum over a year of faults. */
  readonly isYearly?: boolean;
  /** True if the user has chosen the faults, so that it applies to every run, as it does in `run`. */
  readonly appliesToEveryRun?: boolean;
  /** The faults after `when`, as for `--fault`. It then applies only to runs of its own. */
  readonly faults?: readonly string[];
}

/** The upper limit of a requirement, in ms or as a count. Null if it has none. */
export function limitOf(expectation: Expectation): number | null {
  if (!isThresholdName(expectation.kind)) return null;
  if ('atMost' in expectation) return expectation.atMost;
  const rangeUs = 'atMostUs' in expectation ? expectation.atMostUs : null;
  const limitUs = 'withinUs' in expectation ? expectation.withinUs : rangeUs;
  return limitUs === null ? null : limitUs / 1000;
}

/** A generated fault need not call for a failover, and may take a client down with its host. */
export function evaluateRequirement(
  { expectation, percentile, appliesToEveryRun, faults }: Requirement,
  run: RunDocument,
  scenario: Scenario,
): PropertyVerdict {
  if (faults !== undefined) return { violation: null, witnessed: false };
  const {
    held,
    observed,
    needs,
    value = Number.POSITIVE_INFINITY,
    isOpen,
    isInapplicable,
    unmeasuredMaster,
  } = judgeExpectation(expectation, run, scenario);
  const isCutShort = held && canBreakLater(expectation) && unfinishedPartOf(run, scenario) !== null;
  const lacksEvidence =
    needs !== undefined && (appliesToEveryRun || !held || expectation.kind === 'fullResyncs');
  if (isCutShort || lacksEvidence || (isInapplicable && !appliesToEveryRun))
    return { violation: null, witnessed: false };
  return {
    violation: held || percentile !== null ? null : `observed ${observed}`,
    witnessed: true,
    ...(unmeasuredMaster && { unmeasuredMaster }),
    ...(limitOf(expectation) !== null && { value, ...(isOpen && { isOpen }) }),
  };
}
