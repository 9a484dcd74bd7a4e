import { withCluster } from 'sentinelsim/testing';
import { expect, test } from 'vitest';
import { fixedSell, sell } from '../src/stock.js';
import { sellTheLastOne } from './customers.js';
import { CLUSTER, SEEDS } from './faults.js';

const duringCrash = (seed, code) =>
  withCluster(CLUSTER, { seed }, (cluster) =>
    sellTheLastOne(cluster, code, () => cluster.inject({ crash: '@master' })),
  );

test('without a fault, WATCH prevents the second sale', async () => {
  expect(await withCluster(CLUSTER, (cluster) => sellTheLastOne(cluster, sell, () => {}))).toEqual({
    sold: 1,
  });
});

test.each(SEEDS)('finding: ioredis forgets WATCH when it reconnects (seed %i)', async (seed) => {
  expect(await duringCrash(seed, sell)).toEqual({ sold: 2 });
});

test.each(SEEDS)('fix: a script compares and sets (seed %i)', async (seed) => {
  expect(await duringCrash(seed, fixedSell)).toEqual({ sold: 1 });
});
