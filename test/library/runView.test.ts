import { expect, test } from 'vitest';
import { defineCluster, parseScenario } from '../../src/index.ts';
import { checkRun, defineProperty } from '../../src/properties.ts';

test('server and sentinel show the state of running, paused and crashed nodes', () => {
  const run = defineCluster({ downAfter: '1s' }).start();
  const { offset, replId } = run.server('redis-1');
  expect(run.sentinel('sentinel-1').currentEpoch).toBe(0);
  run.inject({ crash: 'redis-1' });
  run.inject({ pause: 'sentinel-3' });
  const { to, node } = run.waitFor('+switch-master');
  expect(run.server(to)).toMatchObject({ status: 'running', role: 'master', replId2: replId });
  expect(run.server(to).offset).toBeGreaterThan(offset);
  expect(run.server('redis-1')).toMatchObject({ status: 'down', role: null, offset: NaN });
  expect(run.sentinel(node)).toMatchObject({ currentEpoch: 1, configEpoch: 1, master: to });
  expect(run.sentinel('sentinel-3')).toMatchObject({ status: 'paused', currentEpoch: 0, master: 'redis-1' });
  expect(() => run.server('sentinel-1')).toThrow('Unknown server sentinel-1');
  expect(() => run.sentinel(node, 'other')).toThrow('Unknown master other');
});

test('a property sees at its intervals what a test sees', () => {
  const run = defineCluster().start();
  const expected = [0, 1, 2].map(() => {
    const view = [run.nowMs, run.server('redis-2')];
    run.advance('250ms');
    return view;
  });
  const seen: unknown[] = [];
  const everyOf = (interval) =>
    defineProperty({
      name: 'views',
      check: ({ run: view, every }) => every(interval, () => seen.push([view.nowMs, view.server('redis-2')])),
    });
  const scenario = parseScenario(run.toScenario());
  checkRun(scenario, run.seed, [everyOf('250ms')]);
  expect(seen.slice(0, 3)).toEqual(expected);
  expect(() => checkRun(scenario, 1, [everyOf(0)])).toThrow('at least 1 ms');
});

test.each([
  ['redis-2', 'redis-3'],
  ['redis-3', 'redis-2'],
])('with a priority of 0 on %s alone, %s is promoted', (barred, other) => {
  const run = defineCluster({
    nodes: { [barred]: { 'replica-priority': 0 }, 'sentinel-2': { 'down-after-milliseconds': '1s' } },
  }).start();
  run.inject({ crash: '@master' });
  expect(run.waitFor('+sdown', { within: '3s' }).node).toBe('sentinel-2');
  expect(run.waitFor('+switch-master').to).toBe(other);
  const { redis } = parseScenario(run.toScenario()).deployment;
  expect(redis.flatMap(({ name, config }) => (config.replicaPriority === 0 ? name : []))).toEqual([barred]);
});

test.each([
  [{ 'redis-9': { hz: 1 } }, /redis-9/],
  [{ 'redis-2': { quorum: 1 } }, /quorum: not a setting of one server/],
  [{ 'sentinel-1': { appendonly: true } }, /not a setting of one Sentinel/],
  [{ 'redis-2': { 'replica-priorty': 0 } }, /did you mean replica-priority/],
  [{ 'redis-2': { 'replica-priority': -1 } }, /Redis refuses/],
])('nodes rejects %j', (nodes, message) => {
  expect(() => defineCluster({ nodes })).toThrow(message);
});
