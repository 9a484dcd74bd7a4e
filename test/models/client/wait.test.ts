import { expect, test } from 'vitest';
import { defineCluster } from '../../../src/index.ts';

function summaryOf(wait, fault) {
  const run = defineCluster({ wait, minReplicasToWrite: 0 }).start();
  run.inject(fault);
  run.advance('90s');
  return run.summary();
}

test('a master that reaches no replica confirms no write, so none is lost (R-WAIT-4)', () => {
  const fault = { partition: ['@master', 'app'], for: '30s' };
  expect(summaryOf(0, fault).lostWrites).toBeGreaterThan(200);
  expect(summaryOf(1, fault)).toMatchObject({ failovers: 1, lostWrites: 0 });
});

test('waiting for both replicas turns the pause of one into write downtime (R-WAIT-3)', () => {
  const fault = { pause: 'redis-2', for: '20s' };
  expect(summaryOf(1, fault).downtimeMs).toBe(0);
  expect(summaryOf(2, fault).downtimeMs).toBeCloseTo(20_000, -3);
});

test('a confirmed write is lost if the other replica is promoted (R-WAIT-5)', () => {
  const fault = { partition: ['redis-1', 'redis-2', 'app'], for: '30s' };
  expect(summaryOf(1, fault).lostWrites).toBeGreaterThan(200);
});
