/** The one definition of quantiles: nearest rank. */

/** Guards products of percentages that no binary number is equal to. */
const ERROR = 1e-9;

/** Of ascending values the least that `percent` of them do not exceed; undefined without any. */
export function quantile<Value>(ascending: readonly Value[], percent: number): Value | undefined {
  return ascending[Math.max(1, Math.ceil((percent * ascending.length) / 100 - ERROR)) - 1];
}

/** Of values in any order; there must be one. */
export function median(values: readonly number[]): number {
  return quantile(
    [...values].sort((a, b) => a - b),
    50,
  )!;
}

/** Of as many binomial draws, the probabilities of 0, 1, 2, … hits; each follows from the one before. */
function* binomial(draws: number, share: number): Generator<number> {
  let log = draws * Math.log(1 - share);
  for (let hits = 0; hits <= draws; hits++) {
    yield Math.exp(log);
    log += Math.log((draws - hits) / (hits + 1)) + Math.log(share / (1 - share));
  }
}

/**
 * Two of the ascending values between which the quantile of all that might have been measured lies, but for the share `doubt` of such
 * intervals: by their ranks alone, whatever the distribution. Null: there are too few values for such a bound.
 */
export function quantileBounds<Value>(
  ascending: readonly Value[],
  percent: number,
  doubt: number,
): { readonly low: Value | null; readonly high: Value | null } {
  const count = ascending.length;
  let below = 0;
  let low = 0;
  let high = 0;
  for (const probability of binomial(count, percent / 100)) {
    below += probability;
    if (below <= doubt / 2) low++;
    if (below < 1 - doubt / 2) high++;
  }
  return { low: ascending[low - 1] ?? null, high: ascending[high] ?? null };
}
