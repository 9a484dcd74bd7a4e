/** Formats the measured values and percentiles of requirements. */
import type { Finding } from '../../../analysis/search/search.ts';
import type { Expectation } from '../../../domain/scenario/scenario.ts';
import { limitOf } from '../../../experiment/requirements/requirements.ts';
import { formatExactMs, formatMs, formatNumber } from '../../../util/text/format.ts';

function isTime({ kind }: Expectation): boolean {
  return kind === 'downtime' || kind === 'failover';
}

/** Formats a measured value in the unit of its requirement. */
export function measuredText(expectation: Expectation, value: number): string {
  if (!Number.isFinite(value)) return 'none in time';
  if (!isTime(expectation)) return formatNumber(value);
  return value === 0 ? '0 s' : formatMs(value);
}

/** Formats the value at a requirement's percentile, with the limit. Empty for other checks. */
export function percentileText({ check, atPercentile }: Finding): string {
  if (atPercentile === null || check.requirement === null) return '';
  const { expectation, percentile } = check.requirement;
  const limit = limitOf(expectation)!;
  const limitText = isTime(expectation) ? formatExactMs(limit) : formatNumber(limit);
  return `p${percentile} ${measuredText(expectation, atPercentile.value)}, limit ${limitText}`;
}
