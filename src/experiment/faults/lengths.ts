/** How long faults last: distributions by their quantiles, as a study file has them and as people read them. */
import { setting } from '../../util/text/numbers.ts';

export type Length =
  /** Half of them last longer than the median; 5 % over median · e^(1.645 · sigma). */
  | { readonly kind: 'lognormal'; readonly medianMs: number; readonly sigma: number }
  /** The share that lasts longer than t is (t / least)^-slope; none lasts longer than `mostMs`. */
  | { readonly kind: 'pareto'; readonly leastMs: number; readonly slope: number; readonly mostMs: number }
  | { readonly kind: 'uniform'; readonly fromMs: number; readonly toMs: number };

/** Acklam's rational approximation of the normal distribution's quantiles, to 1e-9. */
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

const polynomial = (factors: readonly number[], x: number) =>
  factors.reduce((sum, factor) => sum * x + factor, 0);

/** So many standard deviations above the mean lies the share `below` of a normal distribution. */
export function normalQuantile(below: number): number {
  if (below > 0.5) return -normalQuantile(1 - below);
  if (below < TAIL) {
    const x = Math.sqrt(-2 * Math.log(below));
    return polynomial(C, x) / polynomial(D, x);
  }
  const x = below - 0.5;
  return (x * polynomial(A, x * x)) / polynomial(B, x * x);
}

/** The length that the share `above` of them exceeds, in whole milliseconds; `above` lies between 0 and 1. */
export function lengthMs(length: Length, above: number): number {
  switch (length.kind) {
    case 'lognormal':
      return Math.round(length.medianMs * Math.exp(-length.sigma * normalQuantile(above)));
    case 'pareto':
      return Math.round(Math.min(length.mostMs, length.leastMs * above ** (-1 / length.slope)));
    case 'uniform':
      return Math.round(length.toMs + (length.fromMs - length.toMs) * above);
  }
}

const UNITS = [
  ['h', 3_600_000],
  ['min', 60_000],
] as const;

/** Two digits: `2.3 min`, `10 h`. */
function rounded(ms: number): string {
  const [unit, length] = UNITS.find(([, each]) => ms >= each) ?? ['', 0];
  return length === 0
    ? setting(Number(ms.toPrecision(2)))
    : `${Number((ms / length).toPrecision(2))} ${unit}`;
}

/** `median 3 min, 1 in 20 over 9.5 min`. */
export function lengthText(length: Length): string {
  if (length.kind === 'uniform')
    return length.fromMs === length.toMs
      ? setting(length.toMs)
      : `${setting(length.fromMs)} to ${setting(length.toMs)}`;
  return `median ${rounded(lengthMs(length, 0.5))}, 1 in 20 over ${rounded(lengthMs(length, 0.05))}`;
}

/**
 * Runs are drawn from parts of a distribution, as rare long faults decide more than the many short ones. Each part is told by the
 * share that lasts longer, from all to none.
 */
const EDGES: Readonly<Record<Length['kind'], readonly number[]>> = {
  lognormal: [1, 0.5, 0.15, 0.03, 0],
  pareto: [1, 0.5, 0.25, 0.125, 0.0625, 0.03, 0.015, 0.005, 0],
  uniform: [1, 0.5, 0],
};

/** What share of all faults each part stands for. */
export function weightsOf({ kind }: Length): readonly number[] {
  const edges = EDGES[kind];
  return edges.slice(1).map((edge, place) => edges[place]! - edge);
}

/** The length of run number `run`, one part after the other; `luck` lies between 0 and 1. */
export function drawnMs(length: Length, run: number, luck: number): number {
  const edges = EDGES[length.kind];
  const part = run % (edges.length - 1);
  return lengthMs(length, edges[part + 1]! + (edges[part]! - edges[part + 1]!) * luck);
}
