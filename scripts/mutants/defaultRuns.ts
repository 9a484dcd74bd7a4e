/** The runs on which the properties are checked for every mutant. */

import fc from 'fast-check';
import { bitsOf } from '../../models/random.ts';
import { type ArbitraryRun, clusterOf } from '../../properties/index.ts';

const SEED = 20_261_124;

/** Runs as a user draws them. Each is drawn when it is needed, because that simulates the mutant too. */
export function defaultRuns(count = 1000): (() => ArbitraryRun)[] {
  const runs = clusterOf();
  return Array.from(
    { length: count },
    (_, index) => () => fc.sample(runs, { numRuns: 1, seed: bitsOf(SEED, `run/${index}`) })[0]!,
  );
}
