/** Continues a passing check of fast-check, run by run, while it lacks evidence such as a situation of `mustReach`. */

import type fc from 'fast-check';
import { pluralize } from '../util/text/format.ts';

/** A situation that one run in twenty reaches is then missed with one seed in 28,000. */
export const MAX_FURTHER_RUNS = 200;

/** The defaults of fast-check. */
export const DEFAULT_RUNS = 100;
export const DEFAULT_SKIPS_PER_RUN = 100;

/**
 * The parameters that draw the run which a higher `numRuns` would have drawn next, so that the seed and path of a
 * failure replay it. Null after a failure, in a replay, and at the limit.
 */
export function nextRunOf<Values>(
  { failed, interrupted, seed, numRuns, numSkips, runConfiguration }: fc.RunDetails<Values>,
  maxRuns?: number,
): fc.Parameters<Values> | null {
  const {
    numRuns: requested = DEFAULT_RUNS,
    maxSkipsPerRun = DEFAULT_SKIPS_PER_RUN,
    path,
  } = runConfiguration;
  if (failed || interrupted || path || numRuns >= (maxRuns ?? requested + MAX_FURTHER_RUNS)) return null;
  return { seed, path: String(numRuns + numSkips), numRuns: 1, maxSkipsPerRun: maxSkipsPerRun * requested };
}

/** The outcome of `next`, with the counts of both. */
export function withNextRun<Values>(
  { numRuns, numSkips, runConfiguration }: fc.RunDetails<Values>,
  next: fc.RunDetails<Values>,
): fc.RunDetails<Values> {
  return { ...next, numRuns: numRuns + next.numRuns, numSkips: numSkips + next.numSkips, runConfiguration };
}

export const sampleText = ({ numRuns, seed }: { numRuns: number; seed: number }): string =>
  `${pluralize(numRuns, 'run')} from seed ${seed}`;
