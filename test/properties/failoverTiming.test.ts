import * as fc from 'fast-check';
import { assertProperty } from 'sentinelsim/properties';
import { expect, test } from 'vitest';
import {
  EVENTUALLY,
  expectBetween,
  PERIOD_MS,
  randomRuns,
  settings,
  start,
  TEST_TIMEOUT,
  TICK_MS,
} from './drawnClusters.ts';

/** Sentinel adds a random delay of up to this to the start of an attempt. */
const DESYNC_MS = 1000;

test(
  'SDOWN takes down-after plus at most a PING period, and a promotion at most an INFO period',
  TEST_TIMEOUT,
  () => {
    const property = fc.property(settings(), (drawn) => {
      const { downAfter } = drawn;
      const { run, master, startMs } = start(drawn);
      run.inject({ pause: master });
      const sdown = run.waitFor('+sdown');
      const elected = run.waitFor('+elected-leader', EVENTUALLY);
      const promoted = run.waitFor('+promoted-slave');

      expectBetween(sdown.atMs - startMs, downAfter - TICK_MS, downAfter + PERIOD_MS + 2 * TICK_MS);
      // The selection and REPLICAOF NO ONE each take a tick, which is at least 50 ms.
      expectBetween(promoted.atMs - elected.atMs, 2 * 50, PERIOD_MS + 4 * TICK_MS);
      expect(run.server(promoted.subject).role).toBe('master');
    });
    assertProperty(property, { mustReach: ['second-election'] });
  },
);

test(
  'a candidate gives up after min(failover-timeout, 10 s), and retries after 2 × failover-timeout',
  TEST_TIMEOUT,
  () => {
    const cases = settings(() => ({ quorum: fc.constant(1) })).filter(({ sentinels }) => sentinels > 1);
    const property = fc.property(cases, (drawn) => {
      const [electionMs, retryMs] = [Math.min(drawn.failoverTimeout, 10_000), 2 * drawn.failoverTimeout];
      const { run, master } = start(drawn);
      run.inject({ crash: [master, ...run.sentinels.slice(1)] });
      const first = run.waitFor('+try-failover');
      const aborted = run.waitFor('-failover-abort-not-elected');
      const second = run.waitFor('+try-failover');

      expectBetween(aborted.atMs - first.atMs, electionMs, electionMs + DESYNC_MS + TICK_MS);
      expectBetween(second.atMs - first.atMs, retryMs, retryMs + DESYNC_MS + TICK_MS);
      expect(second.epoch).toBe(first.epoch + 1);
    });
    assertProperty(property, { mustReach: ['aborted-failover'] });
  },
);

test('each step of a failover comes in time under crashes and pauses', TEST_TIMEOUT, () => {
  const properties = [
    'sdown-within',
    'failover-starts',
    'election-within',
    'promotion-within',
    'promoted-soon',
    'switch-within',
    'sentinel-keeps-periods',
    'role-change-has-cause',
  ];
  assertProperty(properties, randomRuns(['crash', 'pause']), { mustReach: ['failover'] });
});
