/**
 * A sequential test of whether a share exceeds a required one: Robbins' mixture of likelihood ratios, with a uniform
 * weight on the shares beyond it. By Ville's inequality its error bound holds however often the test is applied to a
 * growing sample, and however close the true share is.
 */

/** Of the interval. Each of its two sides is wrong in at most half of the rest. */
export const SHARE_CONFIDENCE = 0.95;

const DECISIVE_RATIO = 2 / (1 - SHARE_CONFIDENCE);
const NEGLIGIBLE = 1e-12;
const BISECTIONS = 40;
const MAX_PREDICTED_CASES = 10_000_000;

export interface ShareSample {
  readonly held: number;
  readonly cases: number;
}

/** The mixture is a binomial tail, which this sums from its last term. */
function provesMoreThan(share: number, { held, cases }: ShareSample): boolean {
  let term = 1 / (cases - held + 1);
  let ratio = term;
  for (let count = held; count > 0 && ratio < DECISIVE_RATIO && term > NEGLIGIBLE * ratio; count--) {
    term *= (count * (1 - share)) / ((cases + 2 - count) * share);
    ratio += term;
  }
  return ratio >= DECISIVE_RATIO;
}

const complementOf = ({ held, cases }: ShareSample): ShareSample => ({ held: cases - held, cases });

/** Where the true share lies. Null while the sample does not tell. */
export function compareShare(sample: ShareSample, required: number): 'above' | 'below' | null {
  if (provesMoreThan(required, sample)) return 'above';
  return provesMoreThan(1 - required, complementOf(sample)) ? 'below' : null;
}

function lowerBoundOf(sample: ShareSample): number {
  let [low, high] = [0, 1];
  for (let step = 0; step < BISECTIONS; step++) {
    const middle = (low + high) / 2;
    if (provesMoreThan(middle, sample)) low = middle;
    else high = middle;
  }
  return low;
}

/** The shares for which `compareShare` is null. */
export function shareIntervalOf(sample: ShareSample): { readonly low: number; readonly high: number } {
  return { low: lowerBoundOf(sample), high: 1 - lowerBoundOf(complementOf(sample)) };
}

/** About how many cases decide, if the share stays as measured. Null if that is too close to the required one. */
export function casesNeeded({ held, cases }: ShareSample, required: number): number | null {
  for (let size = cases + 1; size <= MAX_PREDICTED_CASES; size = Math.ceil(1.02 * size)) {
    if (compareShare({ held: Math.round((size * held) / cases), cases: size }, required) !== null)
      return size;
  }
  return null;
}
