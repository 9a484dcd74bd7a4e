/** Compares the breakdowns of two outages. */

import { compareFigure } from '../../domain/metrics/pairedComparison.ts';
import type { DowntimePart } from './breakdown.ts';

/** The part of `after` that has grown most. Undefined if none has grown by more than runs vary. */
export function mostGrownPartOf<Part extends Pick<DowntimePart, 'condition' | 'ms'>>(
  before: readonly Part[],
  after: readonly Part[],
): { readonly part: Part; readonly beforeMs: number } | undefined {
  return after
    .map((part) => ({
      part,
      beforeMs: before.find(({ condition }) => condition === part.condition)?.ms ?? 0,
    }))
    .filter(({ part, beforeMs }) => compareFigure(beforeMs, part.ms, 'ms') === 'worse')
    .sort((a, b) => b.part.ms - b.beforeMs - (a.part.ms - a.beforeMs))[0];
}
