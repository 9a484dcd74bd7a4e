import * as fc from 'fast-check';
import { assertProperty } from 'sentinelsim/properties';
import { expect, test } from 'vitest';
import {
  around,
  expectBetween,
  PERIOD_MS,
  randomRuns,
  record,
  settings,
  start,
  TEST_TIMEOUT,
  TICK_MS,
} from './drawnClusters.ts';

test('ODOWN ⇔ Sentinels cut off from the master ≥ quorum', TEST_TIMEOUT, () => {
  const cases = settings(({ quorum, sentinels }) => ({ cutOff: around(quorum, sentinels) }));
  const property = fc.property(cases, (drawn) => {
    const { cutOff, quorum, downAfter } = drawn;
    const { run, master, startMs } = start(drawn);
    const odowns = record(run, '+odown');
    // A Sentinel waits for its next PING, for down-after, and for its next question to the peers.
    const latestMs = downAfter + 2 * PERIOD_MS + 4 * TICK_MS;
    for (const sentinel of run.sentinels.slice(0, cutOff)) run.inject({ partition: master, from: sentinel });
    run.advance(latestMs + PERIOD_MS);

    expect(odowns.length > 0).toBe(cutOff >= quorum);
    if (cutOff < quorum) return;
    expectBetween(odowns[0].reports, quorum, cutOff);
    expectBetween(odowns[0].atMs - startMs, downAfter - TICK_MS, latestMs);
  });
  assertProperty(property, { mustReach: ['odown'] });
});

test('ODOWN follows the reports under crashes, partitions and SENTINEL SET', TEST_TIMEOUT, () => {
  const properties = [
    'odown-needs-quorum',
    'odown-follows-reports',
    'odown-within',
    'asks-while-down',
    'truthful-replies',
    'no-failover-without-odown',
  ];
  assertProperty(properties, randomRuns(['crash', 'partition', 'set']), { mustReach: ['odown'] });
});
