/** Formats the measured values and percentiles of requirements. */

import type { Expectation } from '../domain/scenario/scenario.ts';
import { isTimeThreshold } from '../domain/scenario/thresholdTable.ts';
import { limitOf } from '../experiment/requirements/evaluateRequirement.ts';
import { asLowerBound, formatDowntime, formatExactMs, formatMs, formatNumber } from '../util/text/format.ts';
import type { SearchFinding } from './search/search.ts';

/** Like `formatDowntime`, except that a value that fails a threshold of 0 s is not rounded to 0.0 s. */
export function durationCell(ms: number): string {
  if (ms === 0) return '0 s';
  return ms < 100 ? formatMs(ms) : formatDowntime(ms);
}

/** Formats a measured value in the unit of its requirement. */
export function measuredText(expectation: Expectation, value: number): string {
  if (!Number.isFinite(value)) return 'never';
  if (!isTimeThreshold(expectation.kind)) return formatNumber(value);
  return durationCell(value);
}

/** For an expectation with an upper limit. */
export function limitText(expectation: Expectation): string {
  const limit = limitOf(expectation)!;
  return isTimeThreshold(expectation.kind) ? formatExactMs(limit) : formatNumber(limit);
}

/** Formats the value at a requirement's percentile, with the limit. Empty for other checks. */
export function percentileText({ check, atPercentile }: SearchFinding): string {
  if (atPercentile === null || check.requirement === null) return '';
  const { expectation, percentile } = check.requirement;
  return `p${percentile} is ${asLowerBound(measuredText(expectation, atPercentile.value), atPercentile.isOpen)}, threshold ${limitText(expectation)}`;
}
