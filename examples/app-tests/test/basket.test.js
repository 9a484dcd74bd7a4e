import { withCluster } from 'sentinelsim/testing';
import request from 'supertest';
import { expect, test } from 'vitest';
import { basketService, FAIL_FAST } from '../src/basket.js';
import { shop } from './customers.js';
import { CLUSTER, SEEDS } from './faults.js';

test.each(SEEDS)('finding: a request hangs for as long as the master is paused (seed %i)', (seed) =>
  withCluster(CLUSTER, { seed }, async (cluster) => {
    const app = basketService(cluster);
    await request(app).post('/baskets/7/items').send({ item: 'tea' }).expect(201);
    cluster.inject({ pause: '@master', for: '40s' });
    await request(app).post('/baskets/7/items').send({ item: 'tea' }).expect(201);
    expect(cluster.nowMs).toBeGreaterThan(40_000);
  }),
);

test.each(['crash', 'pause'])('fix: 503 during a %s of the master, until the failover', (fault) =>
  withCluster(CLUSTER, async (cluster) => {
    const hitMaster = () => cluster.inject({ [fault]: '@master', for: '40s' });
    const { statuses, outageMs } = await shop(basketService(cluster, FAIL_FAST), hitMaster);
    expect(statuses).toEqual([201, 503, 201]);
    expect(outageMs).toBeLessThan(10_000);
  }),
);

test('limit: an item that got 503 can still be added', () =>
  withCluster(CLUSTER, async (cluster) => {
    const app = basketService(cluster, FAIL_FAST);
    const add = () => request(app).post('/baskets/7/items').send({ item: 'tea' });
    await add().expect(201, { count: 1 });
    cluster.inject({ pause: '@master', for: '3s' });
    await add().expect(503);
    await add().expect(201, { count: 3 });
  }));
