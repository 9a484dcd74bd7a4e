/** Summary statistics, computed as Prometheus computes them. */
import { sum } from 'es-toolkit';

export const average = (values: readonly number[]): number => sum(values) / values.length;

/**
 * Population variance, computed incrementally (Welford). As a result, a list of one value has variance 0 even
 * if that value is infinite.
 */
export function variance([first, ...rest]: readonly number[]): number {
  let mean = first!;
  let squares = 0;
  rest.forEach((value, index) => {
    const delta = value - mean;
    mean += delta / (index + 2);
    squares += delta * (value - mean);
  });
  return squares / (rest.length + 1);
}

/** Returns the maximum. The result is NaN only if all values are NaN. */
export function maximum(values: readonly number[]): number {
  return values.reduce((best, value) => (value > best || Number.isNaN(best) ? value : best));
}

export function minimum(values: readonly number[]): number {
  return values.reduce((best, value) => (value < best || Number.isNaN(best) ? value : best));
}

/** Returns a quantile, interpolating linearly between the two nearest values. */
export function quantile(fraction: number, values: readonly number[]): number {
  if (values.length === 0 || Number.isNaN(fraction)) return Number.NaN;
  if (fraction < 0) return Number.NEGATIVE_INFINITY;
  if (fraction > 1) return Number.POSITIVE_INFINITY;
  const sorted = [...values].sort((one, other) => one - other);
  const rank = fraction * (sorted.length - 1);
  const low = Math.max(0, Math.floor(rank));
  const high = Math.min(sorted.length - 1, low + 1);
  const weight = rank - Math.floor(rank);
  return sorted[low]! * (1 - weight) + sorted[high]! * weight;
}
