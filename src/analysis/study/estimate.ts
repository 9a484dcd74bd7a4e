/** What few runs tell about a year: means of rounds, weighed by rates, with honest intervals. */

import { normalQuantile } from '../../experiment/faults/lengths.ts';
import type { Estimate } from './answer.ts';

/** Independent measurements of the same thing, each already worth its share of a year. */
export type Rounds = readonly number[];

export interface Sampled {
  readonly rounds: Rounds;
  /** Variance of their mean that so few of them may not show. */
  readonly hidden?: number;
}

interface Moments {
  readonly mean: number;
  /** Of the mean. */
  readonly variance: number;
  readonly count: number;
  /** Of the mean: its third central moment, divided by its variance. */
  readonly skew: number;
}

export function momentsOf(rounds: Rounds): Moments {
  const count = rounds.length;
  const mean = rounds.reduce((sum, each) => sum + each, 0) / Math.max(1, count);
  const squares = rounds.reduce((sum, each) => sum + (each - mean) ** 2, 0);
  const cubes = rounds.reduce((sum, each) => sum + (each - mean) ** 3, 0);
  const skew = squares === 0 ? 0 : cubes / squares / count;
  return { mean, variance: count < 2 ? 0 : squares / (count - 1) / count, count, skew };
}

/** The share `above` of Student's distribution lies above this: the expansion of Fisher and Cornish in the normal quantile. */
export function studentQuantile(above: number, freedom: number): number {
  const z = -normalQuantile(above);
  const terms = [
    z,
    (z ** 3 + z) / 4,
    (5 * z ** 5 + 16 * z ** 3 + 3 * z) / 96,
    (3 * z ** 7 + 19 * z ** 5 + 17 * z ** 3 - 15 * z) / 384,
  ];
  return terms.reduce((sum, term, power) => sum + term / freedom ** power, 0);
}

const sum = (values: readonly number[]) => values.reduce((total, each) => total + each, 0);

/**
 * How far the mean of something that cannot be negative may be off, downwards and upwards. Few rounds hide most of what is rare, and
 * its variance grows with its mean: the upper bound is that of a score test. Where something frequent hides how skewed the rest is, as
 * short stalls do with long ones, the rounds' own skewness moves it further (the expansion of Hall 1992).
 */
function reachesOf({ mean, variance, count, skew }: Moments, doubt: number): readonly [number, number] {
  if (variance === 0) return [0, 0];
  const quantile = studentQuantile(doubt / 2, count - 1);
  const reach = quantile * Math.sqrt(variance);
  const shift = Math.max(reach ** 2 / mean / 2, (skew * (1 + 2 * quantile ** 2)) / 6);
  return [Math.min(mean, reach), shift + Math.hypot(reach, shift)];
}

/**
 * The sum of independent means that cannot be negative. Each has an interval of its own first (Zou and Donner 2008): a fault with three
 * rounds would otherwise borrow the certainty, and the symmetry, of those with many.
 */
export function sumOf(parts: readonly Sampled[], doubt = 0.05): Estimate {
  const moments = parts
    .filter(({ rounds }) => rounds.length > 0)
    .map(({ rounds, hidden = 0 }) => {
      const shown = momentsOf(rounds);
      return { ...shown, variance: shown.variance + hidden };
    });
  const value = sum(moments.map(({ mean }) => mean));
  const reaches = moments.map((each) => reachesOf(each, doubt));
  return {
    value,
    low: value - Math.hypot(...reaches.map(([down]) => down)),
    high: value + Math.hypot(...reaches.map(([, up]) => up)),
  };
}

/** The sum of independent mean differences: Welch's interval, which `doubt` of all such intervals miss. */
export function differenceOf(parts: readonly Rounds[], doubt = 0.05): Estimate {
  const moments = parts.filter((rounds) => rounds.length > 0).map(momentsOf);
  const value = sum(moments.map(({ mean }) => mean));
  const variance = sum(moments.map((each) => each.variance));
  if (variance === 0) return { value, low: value, high: value };
  const spread = sum(moments.map((each) => each.variance ** 2 / Math.max(1, each.count - 1)));
  const reach = studentQuantile(doubt / 2, variance ** 2 / spread) * Math.sqrt(variance);
  return { value, low: value - reach, high: value + reach };
}

/**
 * So often at most something happens that `runs` rounds never showed. The longer a fault, the more it does: whatever happened in a
 * part of its lengths would happen in the longer ones too. `weights` are those of the parts, the shortest first.
 */
export function unseenBound(weights: readonly number[], rounds: number, doubt = 0.05): number {
  const bounds = weights.map((_, first) => {
    const longer = weights.slice(first);
    const share = longer.reduce((sum, weight) => sum + weight, 0);
    return share * (1 - (doubt / 2) ** (1 / (rounds * longer.length)));
  });
  return Math.max(...bounds);
}
