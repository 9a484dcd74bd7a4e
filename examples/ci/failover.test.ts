import * as fc from 'fast-check';
import { defineCluster } from 'sentinelsim';
import { assertProperty, defineProperty, propertiesOf, runOf } from 'sentinelsim/properties';
import { expect, test, vi } from 'vitest';

vi.setConfig({ testTimeout: 300_000 });
const options = { seed: Number(process.env.SEED ?? 1), numRuns: 20 };
const cluster = defineCluster({ from: 'docker-compose.yml' });

test.each(propertiesOf(cluster, ['downtime within 20s']))('$title', ({ property }) => {
  assertProperty(property, options);
});

test('a master crash causes one failover, and less than a minute of write downtime', () => {
  const property = fc.property(fc.nat(), (seed) => {
    const run = cluster.start({ seed });
    run.inject({ crash: '@master' });
    run.advance('2m');
    expect(run.summary().failovers).toBe(1);
    expect(run.summary().downtimeMs).toBeLessThan(60_000);
  });
  assertProperty(property, options);
});

const agreementFirst = defineProperty({
  name: 'agreement-first',
  statement: 'No Sentinel declares the master down on its own.',
  check({ on, assert }) {
    on('+odown', ({ node, reports }) => assert(reports >= 2, `${node} had only its own report`));
  },
});

test(agreementFirst.statement, () => {
  const runs = runOf(cluster, { kinds: ['crash', 'partition'], minFaults: 1, maxFaults: 2 });
  assertProperty(agreementFirst, runs, { ...options, mustReach: ['failover'] });
});
