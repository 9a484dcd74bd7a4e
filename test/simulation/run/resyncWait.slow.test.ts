import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { prepareScenario } from '../../../src/domain/scenario/preparedRun.ts';
import { parseScenario } from '../../../src/load/loadScenario.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { writeFiles } from '../../support/inputFiles.ts';
import { eventsNamed } from '../../support/simulateTimeline.ts';

function run(fields) {
  const deployment = { path: 'example:basic', change: { maxmemory: 0 } };
  const timeline = [{ at: '0s', crash: '@master', for: '20s' }];
  const scenario = parseScenario(
    JSON.stringify({ deployment, data: '4gb', timeline, ...fields }),
    'wait.yaml',
  );
  return { ...simulate(prepareScenario(scenario), 1).document, limitMs: scenario.durationUs / 1000 };
}

test('the wait ends 30 s after the last resync, unless the duration is stated', () => {
  const result = run({});
  expect(
    Math.abs(result.durationMs - eventsNamed(result, 'full-resync-done').at(-1).t - 30_000),
  ).toBeLessThan(2000);
  expect(run({ duration: `${result.limitMs}ms` }).durationMs).toBe(result.limitMs);
});

test('the wait ends if a server stays down', () => {
  const { durationMs, limitMs } = run({ timeline: [{ at: '0s', crash: '@master' }] });
  expect(durationMs).toBeLessThan(limitMs / 2);
});

test('the wait ends in a loop of resyncs', () => {
  const { fullResyncs, durationMs } = run({ load: '20mb/s' });
  expect(fullResyncs).toHaveLength(4);
  expect(durationMs - fullResyncs[3].t).toBeLessThanOrEqual(1000);
});

test('the wait ends if a liveness probe keeps killing a loading server', () => {
  const manifest = readFileSync('examples/kubernetes/redis.yaml', 'utf8')
    .replace(/storage: \w+/, 'storage: 100Gi')
    .replace(
      /( +)readinessProbe:/,
      '$1livenessProbe: { exec: { command: [sh, -c, "redis-cli ping | grep PONG"] } }\n$&',
    );
  const result = run({ deployment: writeFiles({ 'redis.yaml': manifest }) });
  expect(eventsNamed(result, 'loading')).toHaveLength(4);
  expect(eventsNamed(result, 'loaded')).toEqual([]);
});
