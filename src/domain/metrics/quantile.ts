/** Quantiles by the nearest-rank method, the only definition used in this project. */

/** Absorbs floating-point error in the rank, since many percentages have no exact binary value. */
const EPSILON = 1e-9;

/**
 * Returns the smallest value that `percent` % of the sorted values do not exceed. Undefined if there are no
 * values.
 */
export function quantile<Value>(ascending: readonly Value[], percent: number): Value | undefined {
  return ascending[Math.max(1, Math.ceil((percent * ascending.length) / 100 - EPSILON)) - 1];
}

/** Returns the median of unsorted values. `values` must not be empty. */
export function median(values: readonly number[]): number {
  return quantile(
    [...values].sort((a, b) => a - b),
    50,
  )!;
}

/** Yields the binomial probabilities of 0, 1, 2, … successes, each computed from the previous one. */
function* binomial(trials: number, successProbability: number): Generator<number> {
  let log = trials * Math.log(1 - successProbability);
  for (let successes = 0; successes <= trials; successes++) {
    yield Math.exp(log);
    log +=
      Math.log((trials - successes) / (successes + 1)) +
      Math.log(successProbability / (1 - successProbability));
  }
}

/**
 * Returns a distribution-free confidence interval for a quantile, from the ranks of the sorted sample. A
 * bound is null if the sample is too small.
 * @param alpha The probability that the interval misses the true quantile.
 */
export function quantileBounds<Value>(
  ascending: readonly Value[],
  percent: number,
  alpha: number,
): { readonly low: Value | null; readonly high: Value | null } {
  const count = ascending.length;
  let cumulative = 0;
  let low = 0;
  let high = 0;
  for (const probability of binomial(count, percent / 100)) {
    cumulative += probability;
    if (cumulative <= alpha / 2) low++;
    if (cumulative < 1 - alpha / 2) high++;
  }
  return { low: ascending[low - 1] ?? null, high: ascending[high] ?? null };
}
