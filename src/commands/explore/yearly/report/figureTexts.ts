/** Formats the figures of a study for all its reports. */

import { formatWithMargin, formatYearlyValue } from '../../../../util/text/formatEstimates.ts';
import type {
  Answer,
  Estimate,
  JudgedRequirement,
  StudyRequirement,
  YearFigureDescription,
} from '../../shared/studyResult.ts';
import { downtimeText } from '../changeTexts.ts';

export const VERDICT_MARKS = { met: '✓', missed: '✗', open: '?' } as const;

/** Formats an estimate without its margin. An event that was never observed shows only its upper bound. */
export function valueText({ value, high }: Estimate, unit: 'ms' | 'count'): string {
  if (value > 0) return formatYearlyValue(value, unit);
  if (high === null) return '?';
  return high > 0 ? `< ${formatYearlyValue(high, unit)}` : '0';
}

/** Formats an estimate with its margin, e.g. `5.1 ±0.3 min`. */
export function estimateText(estimate: Estimate, unit: 'ms' | 'count'): string {
  const { value, low, high } = estimate;
  const margin = high === null ? value - low : (high - low) / 2;
  return value === 0 || margin < value / 100
    ? valueText(estimate, unit)
    : formatWithMargin(value, margin, unit);
}

/** The value that a requirement limits. */
export function observedText({ observed }: JudgedRequirement, { unit, isYearly }: StudyRequirement): string {
  if (observed === null) return 'not measured';
  if (observed.value === Number.MAX_VALUE) return 'never';
  return unit === 'ms' && !isYearly ? downtimeText(observed.value) : formatYearlyValue(observed.value, unit);
}

const FIGURE_ORDER = ['withoutWrites', 'lost', 'needless', 'withoutReplicas', 'twoMasters'];

export function orderedFigures({ figures }: Answer): YearFigureDescription[] {
  return figures.toSorted((a, b) => FIGURE_ORDER.indexOf(a.name) - FIGURE_ORDER.indexOf(b.name));
}
