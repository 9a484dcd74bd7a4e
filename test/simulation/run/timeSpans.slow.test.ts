import { expect, test } from 'vitest';
import { failoverTimeMs, promotionsOf } from '../../../src/domain/metrics/runMetrics.ts';
import { prepareScenario } from '../../../src/domain/scenario/preparedRun.ts';
import { simulate } from '../../../src/library/simulation.ts';
import { parseScenario } from '../../../src/load/loadScenario.ts';

const run = (fields) =>
  simulate(
    prepareScenario(parseScenario(JSON.stringify({ deployment: 'example:basic', ...fields }), 'spans.yaml')),
    1,
  );
const crashAt = (at) => ({ at, crash: 'redis-1' });
const NO_FAILOVER = [{ failover: false }];

test.each([
  [0, { pause: 'redis-1' }],
  [0, { pause: 'redis-1', for: '4s' }],
  [0, { partition: 'redis-1', from: '@sentinels' }],
  [0, { command: ['redis-1', 'SHUTDOWN', 'NOSAVE'] }],
  [4000, { pause: 'redis-1', for: '1s' }],
  [4000, { partition: 'redis-1', from: 'redis-2' }],
  [4000, { partition: 'redis-1', from: 'sentinel-3' }],
])('a failover counts from %i ms if %j precedes a crash at 4 s', (startMs, fault) => {
  const { document } = run({ timeline: [{ at: '0s', ...fault }, crashAt('4s')] });
  const [failover] = promotionsOf(document);
  expect(failoverTimeMs(failover, document)).toBe(failover.promotedAt - startMs);
});

test.each([
  ['INCONCLUSIVE', [{ at: '0s', crash: 'redis-2' }, crashAt('30s')], NO_FAILOVER],
  ['INCONCLUSIVE', [crashAt('18s')], NO_FAILOVER],
  ['INCONCLUSIVE', [{ at: '19800ms', failover: true }], NO_FAILOVER],
  ['PASS', [{ at: '18s', crash: 'redis-2' }], NO_FAILOVER],
  ['PASS', [{ ...crashAt('0s'), for: '1m' }], [{ failover: true }]],
  ['INCONCLUSIVE', [{ ...crashAt('0s'), for: '1m' }], [{ fullResyncs: { atMost: 5 } }]],
])('%s after 20 s of %j, expecting %j', (verdict, timeline, expectations) => {
  expect(run({ duration: '20s', timeline, expect: expectations }).verdict).toBe(verdict);
});

test('the default end follows down-after and the data', () => {
  const deployment = { path: 'example:basic', change: { 'down-after-milliseconds': 90_000 } };
  expect(run({ deployment, timeline: [crashAt('0s')], expect: NO_FAILOVER }).verdict).toBe('FAIL');
  const { document } = run({
    deployment: { path: 'example:basic', change: { maxmemory: 0 } },
    data: '8gb',
    timeline: [{ ...crashAt('0s'), for: '20s' }],
    expect: [{ inSync: { within: '1h' } }],
  });
  expect(document.expectations[0].held).toBe(true);
});

test('a run lasts until a rolling update has reached the master, or is inconclusive', () => {
  const update = {
    deployment: 'example:kubernetes',
    timeline: [{ at: '0s', rollout: '@master' }],
    expect: [{ failovers: { atMost: 9 } }],
  };
  const { document } = run(update);
  expect(promotionsOf(document)).not.toEqual([]);
  expect(document.expectations[0].needs).toBeUndefined();
  expect(run({ ...update, duration: '10s' }).document.expectations[0].needs).toContain(
    'pods are still being replaced',
  );
});
