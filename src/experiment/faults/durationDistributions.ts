/** Probability distributions of fault durations: quantiles, stratified sampling and formatting. */
import { formatExactMs } from '../../util/text/format.ts';

export type DurationDistribution =
  /** 5 % of the durations exceed median · e^(1.645 · sigma). */
  | { readonly kind: 'lognormal'; readonly medianMs: number; readonly sigma: number }
  /** The fraction of durations above t is (t / `leastMs`)^-slope. Durations are capped at `mostMs`. */
  | { readonly kind: 'pareto'; readonly leastMs: number; readonly slope: number; readonly mostMs: number }
  | { readonly kind: 'uniform'; readonly fromMs: number; readonly toMs: number };

/** Coefficients of Acklam's rational approximation of the normal quantile function, accurate to 1e-9. */
const A = [
  -3.969683028665376e1, 2.209460984245205e2, -2.759285104469687e2, 1.38357751867269e2, -3.066479806614716e1,
  2.506628277459239,
] as const;
const B = [
  -5.447609879822406e1, 1.615858368580409e2, -1.556989798598866e2, 6.680131188771972e1, -1.328068155288572e1,
  1,
] as const;
const C = [
  -7.784894002430293e-3, -3.223964580411365e-1, -2.400758277161838, -2.549732539343734, 4.374664141464968,
  2.938163982698783,
] as const;
const D = [7.784695709041462e-3, 3.224671290700398e-1, 2.445134137142996, 3.754408661907416, 1] as const;
const TAIL = 0.02425;

const polynomial = (coefficients: readonly number[], x: number) =>
  coefficients.reduce((sum, coefficient) => sum * x + coefficient, 0);

/** The standard normal quantile for the cumulative probability `p`. */
export function normalQuantile(p: number): number {
  if (p > 0.5) return -normalQuantile(1 - p);
  if (p < TAIL) {
    const x = Math.sqrt(-2 * Math.log(p));
    return polynomial(C, x) / polynomial(D, x);
  }
  const x = p - 0.5;
  return (x * polynomial(A, x * x)) / polynomial(B, x * x);
}

/** The duration, in whole ms, that is exceeded with probability `upperTail` (between 0 and 1). */
export function durationQuantileMs(distribution: DurationDistribution, upperTail: number): number {
  switch (distribution.kind) {
    case 'lognormal':
      return Math.round(distribution.medianMs * Math.exp(-distribution.sigma * normalQuantile(upperTail)));
    case 'pareto':
      return Math.round(
        Math.min(distribution.mostMs, distribution.leastMs * upperTail ** (-1 / distribution.slope)),
      );
    case 'uniform':
      return Math.round(distribution.toMs + (distribution.fromMs - distribution.toMs) * upperTail);
  }
}

const UNITS = [
  ['h', 3_600_000],
  ['min', 60_000],
] as const;

/** Formats a duration with two significant digits, e.g. `2.3 min`, `10 h`. */
function formatRounded(ms: number): string {
  const [unit, unitMs] = UNITS.find(([, each]) => ms >= each) ?? ['', 0];
  return unitMs === 0
    ? formatExactMs(Number(ms.toPrecision(2)))
    : `${Number((ms / unitMs).toPrecision(2))} ${unit}`;
}

/** Describes a distribution, e.g. `median 3 min, 1 in 20 over 9.5 min`. */
export function describeDistribution(distribution: DurationDistribution): string {
  if (distribution.kind === 'uniform')
    return distribution.fromMs === distribution.toMs
      ? formatExactMs(distribution.toMs)
      : `${formatExactMs(distribution.fromMs)} to ${formatExactMs(distribution.toMs)}`;
  return `median ${formatRounded(durationQuantileMs(distribution, 0.5))}, 1 in 20 over ${formatRounded(durationQuantileMs(distribution, 0.05))}`;
}

/**
 * Durations are sampled from ranges (strata) in turn, so that the rare long faults, which matter most, get
 * enough runs. Each boundary is the probability of a longer duration, from 1 down to 0.
 */
const STRATUM_EDGES: Readonly<Record<DurationDistribution['kind'], readonly number[]>> = {
  lognormal: [1, 0.5, 0.15, 0.03, 0],
  pareto: [1, 0.5, 0.25, 0.125, 0.0625, 0.03, 0.015, 0.005, 0],
  uniform: [1, 0.5, 0],
};

/** The probability of each stratum, shortest durations first. */
export function stratumWeights({ kind }: DurationDistribution): readonly number[] {
  const edges = STRATUM_EDGES[kind];
  return edges.slice(1).map((edge, index) => edges[index]! - edge);
}

/**
 * The duration for run number `run`. Runs cycle through the strata, and `random` (between 0 and 1) picks a
 * point within one.
 */
export function sampleDurationMs(distribution: DurationDistribution, run: number, random: number): number {
  const edges = STRATUM_EDGES[distribution.kind];
  const stratum = run % (edges.length - 1);
  return durationQuantileMs(
    distribution,
    edges[stratum + 1]! + (edges[stratum]! - edges[stratum + 1]!) * random,
  );
}
