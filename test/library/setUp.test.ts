import { expect, test } from 'vitest';
import { defineCluster } from '../../src/index.ts';
import { endSetUp } from '../../src/library/clusterRun.ts';

test('the summary counts from the end of the set-up', () => {
  const run = defineCluster({ downAfter: '1s' }).start();
  run.inject({ partition: '@master', for: '6s' });
  run.advance('40s');
  expect(run.summary().reached).toEqual(expect.arrayContaining(['failover', 'two-masters', 'lost-writes']));
  endSetUp(run);
  run.advance('1s');
  expect(run.summary()).toEqual({
    failovers: 0,
    elections: 0,
    downtimeMs: 0,
    writesResumed: true,
    lostWrites: 0,
    splitBrainMs: 0,
    reached: [],
  });
  expect(run.summary().breakdown).toBeNull();
  expect(run.result().failovers).not.toEqual([]);
});

test('a write of the set-up counts if it is lost later', () => {
  const run = defineCluster({ downAfter: '1s' }).start();
  run.inject({ partition: '@master', from: '@replicas' });
  run.advance('2s');
  endSetUp(run);
  run.inject({ crash: '@master' });
  run.waitFor('+switch-master');
  // Two seconds at ten writes a second.
  expect(run.summary().lostWrites).within(19, 21);
});

test('a set-up can end within a failover', () => {
  const run = defineCluster({ downAfter: '1s' }).start();
  run.inject({ crash: '@master' });
  run.waitFor('+elected-leader');
  endSetUp(run);
  run.advance('5s');
  expect(run.summary()).toMatchObject({ elections: 0, failovers: 1 });
});

test('the breakdown is that of the instant of the summary', () => {
  const run = defineCluster().start();
  run.inject({ crash: '@master' });
  run.advance('10s');
  const summary = run.summary();
  run.inject({ crash: '@master' });
  run.advance('10s');
  expect(summary.breakdown).toMatchObject({ ms: summary.downtimeMs, isOpen: false });
  expect(summary.breakdown.parts[0].condition).toBe('detection');
});

test('the writes that a replaced master acknowledged in the set-up do not count', () => {
  const run = defineCluster({ downAfter: '1s', minReplicasToWrite: 0 }).start();
  run.inject({ partition: 'redis-1' });
  run.advance('10s');
  endSetUp(run);
  expect(run.summary()).toMatchObject({ lostWrites: NaN, writesResumed: true });
  run.advance('1s');
  run.inject({ crash: 'redis-1' });
  run.advance('1s');
  // The client beside it writes every 100 ms.
  expect(run.summary().lostWrites).within(9, 11);
});
