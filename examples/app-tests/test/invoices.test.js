import { forAllFaults, withCluster } from 'sentinelsim/testing';
import { expect, test } from 'vitest';
import { fixedInvoices, invoices } from '../src/invoices.js';
import { CLUSTER, RUNS, SEEDS } from './faults.js';

const ORDERS = Array.from({ length: 12 }, (_, index) => `order-${index}`);

/** An order arrives each second, and a charge takes two, so jobs queue up. */
async function bill(cluster, createInvoices) {
  const [calls, charges] = [[], []];
  const payments = {
    async charge(order, { idempotencyKey } = {}) {
      if (!calls.includes(idempotencyKey)) charges.push(order);
      calls.push(order);
      await cluster.sleep('2s');
    },
  };
  // The Set stands for a table in your database.
  const app = createInvoices(cluster, { payments, outbox: new Set() });
  const accepted = [];
  for (const order of ORDERS) {
    app.bill(order).then(
      () => accepted.push(order),
      () => {},
    );
    await cluster.sleep('1s');
  }
  await cluster.sleep('3m');
  const repeated = (list) => list.filter((order, index) => list.indexOf(order) < index);
  return {
    accepted,
    neverCharged: accepted.filter((order) => !charges.includes(order)),
    chargedTwice: repeated(charges),
    handledTwice: repeated(calls),
  };
}

/** The application still reaches the old master, but its replicas and the Sentinels do not. */
const PARTITION = { at: '4500ms', partition: ['@master', ['@replicas', '@sentinels']], for: '25s' };
const billDuringPartition = (seed, createInvoices) =>
  withCluster(CLUSTER, { seed, timeline: [PARTITION] }, (cluster) => bill(cluster, createInvoices));
const EACH_ONCE = { accepted: ORDERS, neverCharged: [], chargedTwice: [] };

test.each(SEEDS)('finding: a failover loses some jobs and repeats others (seed %i)', async (seed) => {
  const { neverCharged, chargedTwice } = await billDuringPartition(seed, invoices);
  expect(neverCharged).not.toEqual([]);
  expect(chargedTwice).not.toEqual([]);
});

test.each(SEEDS)(
  'fix and limit: each order is charged once, but jobs still repeat (seed %i)',
  async (seed) => {
    const outcome = await billDuringPartition(seed, fixedInvoices);
    expect(outcome).toMatchObject(EACH_ONCE);
    expect(outcome.handledTwice).not.toEqual([]);
  },
);

test('fix: each order is charged once under up to three random faults of any node', () =>
  forAllFaults(CLUSTER, { numRuns: 2 * RUNS, until: '25s' }, async (cluster) => {
    expect(await bill(cluster, fixedInvoices)).toMatchObject(EACH_ONCE);
  }));
