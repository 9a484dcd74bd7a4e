/** Confidence intervals for yearly figures, estimated from small samples that are weighted by fault rates. */

import { sum } from 'es-toolkit';
import { normalQuantile } from '../../../experiment/faults/durationDistributions.ts';
import type { Estimate } from '../shared/studyResult.ts';

/**
 * Independent measurements of one quantity, one per sampling round, already weighted by the yearly fault
 * rate.
 */
export type Rounds = readonly number[];

export interface WeightedSample {
  readonly rounds: Rounds;
  /** Added to the variance of the mean, to cover variation that a small sample may miss. */
  readonly extraVariance?: number;
}

interface Moments {
  readonly mean: number;
  /** Variance of the mean. */
  readonly variance: number;
  readonly count: number;
  /** Third central moment of the mean, divided by the variance of the mean. */
  readonly skew: number;
}

export function momentsOf(rounds: Rounds): Moments {
  const count = rounds.length;
  const mean = sum(rounds) / Math.max(1, count);
  const squares = rounds.reduce((sum, each) => sum + (each - mean) ** 2, 0);
  const cubes = rounds.reduce((sum, each) => sum + (each - mean) ** 3, 0);
  const skew = squares === 0 ? 0 : cubes / squares / count;
  return { mean, variance: count < 2 ? 0 : squares / (count - 1) / count, count, skew };
}

/**
 * The value that Student's t-distribution exceeds with probability `upperTail`. Uses the Cornish-Fisher
 * expansion in the normal quantile.
 */
export function studentQuantile(upperTail: number, degreesOfFreedom: number): number {
  const z = -normalQuantile(upperTail);
  const terms = [
    z,
    (z ** 3 + z) / 4,
    (5 * z ** 5 + 16 * z ** 3 + 3 * z) / 96,
    (3 * z ** 7 + 19 * z ** 5 + 17 * z ** 3 - 15 * z) / 384,
  ];
  return terms.reduce((sum, term, power) => sum + term / degreesOfFreedom ** power, 0);
}

/**
 * The lower and upper error margin of the mean of a non-negative quantity. A small sample tends to miss rare
 * events and so underestimates both mean and variance; the upper bound is therefore that of a score test. If
 * the sample is skewed (many short pauses, a few long ones), the bound is raised further by the expansion of
 * Hall 1992.
 */
function errorMargins({ mean, variance, count, skew }: Moments, alpha: number): readonly [number, number] {
  if (variance === 0) return [0, 0];
  const quantile = studentQuantile(alpha / 2, count - 1);
  const margin = quantile * Math.sqrt(variance);
  const shift = Math.max(margin ** 2 / mean / 2, (skew * (1 + 2 * quantile ** 2)) / 6);
  return [Math.min(mean, margin), shift + Math.hypot(margin, shift)];
}

/**
 * Estimates the sum of independent non-negative means. Each mean gets its own interval first (Zou and Donner
 * 2008). Otherwise a fault with three rounds would inherit the precision and symmetry of faults with many
 * rounds.
 */
export function estimateSum(parts: readonly WeightedSample[], alpha = 0.05): Estimate {
  const moments = parts
    .filter(({ rounds }) => rounds.length > 0)
    .map(({ rounds, extraVariance = 0 }) => {
      const observed = momentsOf(rounds);
      return { ...observed, variance: observed.variance + extraVariance };
    });
  const value = sum(moments.map(({ mean }) => mean));
  const margins = moments.map((each) => errorMargins(each, alpha));
  return {
    value,
    low: value - Math.hypot(...margins.map(([down]) => down)),
    high: value + Math.hypot(...margins.map(([, up]) => up)),
  };
}

/** Estimates the sum of independent mean differences, with Welch's interval at significance level `alpha`. */
export function estimateDifference(parts: readonly Rounds[], alpha = 0.05): Estimate {
  const moments = parts.filter((rounds) => rounds.length > 0).map(momentsOf);
  const value = sum(moments.map(({ mean }) => mean));
  const variance = sum(moments.map((each) => each.variance));
  if (variance === 0) return { value, low: value, high: value };
  const welchDenominator = sum(moments.map((each) => each.variance ** 2 / Math.max(1, each.count - 1)));
  const margin = studentQuantile(alpha / 2, variance ** 2 / welchDenominator) * Math.sqrt(variance);
  return { value, low: value - margin, high: value + margin };
}

/**
 * Upper bound on the probability of an event that was never observed in `rounds` rounds. Fault durations are
 * split into ranges (strata), whose probabilities are `weights`, shortest first. Assumes that longer faults
 * do more harm: an event that occurs in one stratum also occurs in all longer ones.
 */
export function unobservedEventBound(weights: readonly number[], rounds: number, alpha = 0.05): number {
  const bounds = weights.map((_, first) => {
    const longer = weights.slice(first);
    const share = sum(longer);
    return share * (1 - (alpha / 2) ** (1 / (rounds * longer.length)));
  });
  return Math.max(...bounds);
}
