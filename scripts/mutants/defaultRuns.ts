/** The runs on which the properties are checked for every mutant. */

import fc from 'fast-check';
import { type ArbitraryRun, clusterOf } from '../../src/properties.ts';

/** Runs as a user draws them. Each is drawn when it is needed, because that simulates the mutant too. */
export function defaultRuns(count = 500): (() => ArbitraryRun)[] {
  const runs = clusterOf();
  return Array.from(
    { length: count },
    (_, index) => () => fc.sample(runs, { numRuns: 1, seed: index, unbiased: true })[0]!,
  );
}
