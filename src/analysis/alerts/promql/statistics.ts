/** Figures of several numbers, as Prometheus computes them. */

export const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

export const average = (values: readonly number[]): number => sum(values) / values.length;

/** Of the whole population, value by value: a single infinite one does not vary. */
export function variance([first, ...rest]: readonly number[]): number {
  let mean = first!;
  let squares = 0;
  rest.forEach((value, place) => {
    const apart = value - mean;
    mean += apart / (place + 2);
    squares += apart * (value - mean);
  });
  return squares / (rest.length + 1);
}

/** Not-a-number counts only where there is nothing else. */
export function greatest(values: readonly number[]): number {
  return values.reduce((best, value) => (value > best || Number.isNaN(best) ? value : best));
}

export function least(values: readonly number[]): number {
  return values.reduce((best, value) => (value < best || Number.isNaN(best) ? value : best));
}

/** Between two neighbours in proportion. */
export function quantile(share: number, values: readonly number[]): number {
  if (values.length === 0 || Number.isNaN(share)) return Number.NaN;
  if (share < 0) return Number.NEGATIVE_INFINITY;
  if (share > 1) return Number.POSITIVE_INFINITY;
  const sorted = [...values].sort((one, other) => one - other);
  const rank = share * (sorted.length - 1);
  const low = Math.max(0, Math.floor(rank));
  const high = Math.min(sorted.length - 1, low + 1);
  const weight = rank - Math.floor(rank);
  return sorted[low]! * (1 - weight) + sorted[high]! * weight;
}
