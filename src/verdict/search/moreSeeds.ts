/** Decides whether a figure that meets its threshold varies enough to exceed it with another seed. */

import { limitOf, type Requirement } from '../../experiment/requirements/evaluateRequirement.ts';

/** A figure above this share of its threshold could exceed it with another seed. */
export const NEAR_LIMIT_SHARE = 2 / 3;
export const RUNS_PER_ROUND = 40;
/** So many runs miss a result that occurs in 1% of them about once in 400 tests. */
export const MAX_ADDED_RUNS = 600;

const TAIL_RUNS = 10;
const TAIL_FACTOR = 3;

/**
 * True if the worst of `figures` is near the threshold, and the gap is less than three times the spread of the worst ten.
 * That spread shrinks as runs are added, and is zero for a figure that does not vary.
 */
export function needsMoreSeeds(
  { expectation, percentile }: Requirement,
  figures: readonly number[],
): boolean {
  const limit = limitOf(expectation);
  if (limit === null || (percentile ?? 100) < 100) return false;
  const tail = figures.toSorted((a, b) => b - a).slice(0, TAIL_RUNS);
  const [worst = 0] = tail;
  if (worst > limit || worst <= NEAR_LIMIT_SHARE * limit) return false;
  return worst + TAIL_FACTOR * (worst - tail.at(-1)!) > limit;
}
