import { forAllFaults, withCluster } from 'sentinelsim/testing';
import { expect, test } from 'vitest';
import { fixedOrders, orders } from '../src/orders.js';
import { connect } from '../src/redis.js';
import { CLUSTER, ONE_FAULT, SEEDS } from './faults.js';

/** Customers pay twice a second for 20 s. Returns the confirmed orders, and those that Redis has lost since. */
async function pay(cluster, createOrders) {
  const { markPaid } = createOrders(cluster);
  const confirmed = [];
  for (let id = 0; id < 40; id++) {
    markPaid(id).then(
      () => confirmed.push(id),
      () => {}, // The customer sees an error.
    );
    await cluster.sleep('500ms');
  }
  await cluster.sleep('70s');
  const stored = await connect(cluster).keys('order:*');
  return { confirmed, lost: confirmed.filter((id) => !stored.includes(`order:${id}`)) };
}

const payDuring = (fault, seed, createOrders) =>
  withCluster(CLUSTER, { seed, timeline: [fault] }, (cluster) => pay(cluster, createOrders));
const PAUSE = { at: '750ms', pause: '@master', for: '40s' };

test.each(SEEDS)('finding: a paused master confirms orders and loses them (seed %i)', async (seed) => {
  const { confirmed, lost } = await payDuring(PAUSE, seed, orders);
  expect(confirmed).toHaveLength(40);
  expect(lost.length).toBeGreaterThan(30);
});

test.each(SEEDS)('fix: the new master takes the orders (seed %i)', async (seed) => {
  const { confirmed, lost } = await payDuring(PAUSE, seed, fixedOrders);
  expect(confirmed).toContain(39);
  expect(lost).toEqual([]);
});

test.each(SEEDS)('limit: a master that resumes mid-failover still has one replica (seed %i)', (seed) =>
  withCluster(CLUSTER, { seed }, async (cluster) => {
    cluster.inject({ at: '1s', pause: 'redis-1' });
    cluster.waitFor('+failover-state-wait-promotion').then(() => cluster.inject({ resume: 'redis-1' }));
    expect((await pay(cluster, fixedOrders)).lost).not.toEqual([]);
  }),
);

const waitingForBoth = (config) => fixedOrders(config, 2);

test('stricter fix: with both replicas, random faults of the master lose no confirmed order', () =>
  forAllFaults(CLUSTER, ONE_FAULT, async (cluster) => {
    expect((await pay(cluster, waitingForBoth)).lost).toEqual([]);
  }));

test.each(SEEDS)('its price: no order is confirmed while a server is away (seed %i)', async (seed) => {
  const { confirmed } = await payDuring(PAUSE, seed, waitingForBoth);
  expect(confirmed).toEqual([0, 1]);
});
