/** A short run of the whole catalogue. The slow tier has thousands of runs, and requires witnesses. */

import { expect, test } from 'vitest';
import { shortRunOf } from '../support/shortRuns.ts';
import { countWitnesses } from './countWitnesses.ts';

test('the example deployment violates no property in 60 runs with random faults', () => {
  const counts = [...countWitnesses(shortRunOf('examples/redis-ha'), 60).values()];
  expect(counts.filter((count) => count > 0).length).toBeGreaterThan(counts.length / 2);
});
