import * as fc from 'fast-check';
import { assertProperty } from 'sentinelsim/properties';
import { expect, test } from 'vitest';
import {
  acceptsWrites,
  around,
  between,
  EVENTUALLY,
  expectBetween,
  PERIOD_MS,
  randomRuns,
  record,
  settings,
  start,
  TEST_TIMEOUT,
  TICK_MS,
} from './drawnClusters.ts';

/** The last ACK is up to a period old. Redis rounds the lag to seconds, and counts its replicas once a period. */
const refusalRangeMs = ({ maxLagSec }) => [
  1000 * maxLagSec - PERIOD_MS - TICK_MS,
  1000 * maxLagSec + 2 * PERIOD_MS + TICK_MS,
];

test(
  'writes are accepted ⇔ replicas within min-replicas-max-lag ≥ min-replicas-to-write',
  TEST_TIMEOUT,
  () => {
    const cases = settings(({ minReplicas, replicas }) => ({ good: around(minReplicas, replicas) }));
    const property = fc.property(cases, (drawn) => {
      const { good, minReplicas } = drawn;
      const [earliestMs, latestMs] = refusalRangeMs(drawn);
      const { run, master, replicas, startMs } = start(drawn);
      const refusals = record(run, 'writes-refused');
      run.inject({ pause: replicas.slice(good) });
      run.advance(latestMs);

      expect(acceptsWrites(run, master)).toBe(good >= minReplicas);
      expect(refusals.length > 0).toBe(good < minReplicas);
      if (good >= minReplicas) return;
      expectBetween(refusals[0].atMs - startMs, earliestMs, latestMs);
      run.inject({ resume: replicas.slice(good, minReplicas) });
      run.advance(2 * (PERIOD_MS + TICK_MS));
      expect(acceptsWrites(run, master)).toBe(true);
    });
    assertProperty(property, { mustReach: ['writes-refused'] });
  },
);

test('a partitioned master loses the writes of min-replicas-max-lag', TEST_TIMEOUT, () => {
  const cases = settings(({ replicas }) => ({ minReplicas: between(1, replicas) }));
  const property = fc.property(cases, (drawn) => {
    const [earliestMs, latestMs] = refusalRangeMs(drawn);
    const { run, master } = start(drawn);
    const lostBefore = run.summary().lostWrites;
    run.inject({ partition: master });
    run.waitFor('+switch-master', EVENTUALLY);
    run.advance(latestMs);
    run.inject({ crash: master });
    run.advance('1s');

    // The client beside the master writes every 100 ms. Each of the two clients may have a write under way.
    expectBetween(run.summary().lostWrites - lostBefore, earliestMs / 100 - 2, latestMs / 100 + 2);
  });
  assertProperty(property, { mustReach: ['lost-writes'] });
});

test('a master refuses writes exactly while it lacks good replicas', TEST_TIMEOUT, () => {
  const properties = ['acknowledged-with-good-replicas', 'fenced-in-time', 'refused-for-a-reason'];
  assertProperty(properties, randomRuns(['partition', 'pause', 'config-set']), {
    mustReach: ['writes-refused'],
  });
});
