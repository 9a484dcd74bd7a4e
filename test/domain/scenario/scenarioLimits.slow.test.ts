import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { studyOf } from '../../../src/commands/explore/defineStudy.ts';
import { workloadOf } from '../../../src/domain/scenario/workload.ts';
import { recordTrace } from '../../../src/explain/trace/recordTrace.ts';
import { parseScenario } from '../../../src/load/loadScenario.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { loadLintContext } from '../../../src/verdict/check/loadLintContext.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const range = (count) => Array.from({ length: count }, (_, index) => index);

/** `rest` is the first line of the file. */
function scenario(rest, { masters = 1, replicas = 1, sentinels = 3 } = {}) {
  const redis = range(masters).flatMap((m) => [
    `m${m}: []`,
    ...range(replicas).map((r) => `r${m}-${r}: [replicaof m${m} 6379]`),
  ]);
  const lines = [
    'sentinel resolve-hostnames yes',
    ...range(masters).map((m) => `sentinel monitor g${m} m${m} 6379 2`),
  ];
  const watchers = range(sentinels).map((s) => `s${s}: [${lines.join(', ')}]`);
  return parseScenario(
    `${rest}\ntopology: {redis: {${redis.join(', ')}}, sentinels: {${watchers.join(', ')}}}`,
    's.yaml',
  );
}
const prepared = (loaded) => ({ scenario: loaded, isDeployment: false, path: 's.yaml' });

test.each([
  ['duration: 745h', /s.yaml:1:11: .*31.1 simulated days\n.*at most 31 days/],
  ['settle: 1s..800h', /s.yaml:1:9: .*settling/],
  ['timeline: [{at: -800h, pause: m0}]', /s.yaml:1:11: .*settling/],
  ['timeline: [{at: 0s, pause: m0, for: 800h}]', /s.yaml:1:11: .*simulated days/],
  ['clients: [{name: a, write: 1ms}]\nduration: 24h', /s.yaml:1:28: .*86,402,000 writes to one master/],
  ['clients: [{name: a, write: 10ms}, {name: b, write: 10ms}]\nduration: 24h', /s.yaml:1:52: .*one master/],
  ['clients: [{name: a, reads: 1ms, connections: 100}]\nduration: 1h', /s.yaml:1:10: .*writes and reads/],
  [`clients: [${range(101).map((n) => `{name: c${n}, connections: 100}`)}]`, /10,100 connections/],
])('a scenario past a limit is refused at the value to change (%#)', (text, message) => {
  expect(() => scenario(text)).toThrow(message);
});

test.each([
  'duration: 744h',
  'clients: [{name: a, write: 6ms}]\nduration: 24h',
  'clients: [{name: a, write: 1ms, connections: 4}]\nduration: 1h',
  'clients: [{name: a, write: 1us, connections: 50}]',
  'clients: [{name: a, write: 10ms}, {name: b, write: 10ms, master: g1}]\nduration: 24h',
  'timeline: [{at: 0s, pause: m0, for: 8760h}]\nduration: 1m',
])('a large scenario within the limits loads (%#)', (text) => {
  expect(() => scenario(text, { masters: 2 })).not.toThrow();
});

test('a deployment with too many nodes is refused, and one with 100 masters is not', () => {
  expect(scenario('', { masters: 100 }).deployment.redis).toHaveLength(200);
  expect(() => scenario('', { sentinels: 201 })).toThrow('it has 201 Sentinels');
  expect(() => scenario('', { masters: 501, replicas: 0, sentinels: 1 })).toThrow('501 monitored masters');
  expect(() => scenario('', { replicas: 1997 })).toThrow('2,001 nodes');
});

test('for check, too many Compose replicas are bad input and no finding', () => {
  const file = join(temporaryFolder(), 'compose.yaml');
  writeFileSync(
    file,
    `services:\n${range(3)
      .map((n) => `  r${n}: {image: redis, deploy: {replicas: 1000}}\n`)
      .join('')}`,
  );
  expect(() => loadLintContext(file, {})).toThrow(/compose.yaml:2:3: .*3,000 Redis and Sentinel containers/);
});

test('the library and the lab refuse a scenario that was changed after loading', () => {
  const lasting = (hours) => prepared({ ...scenario(''), durationUs: hours * 3_600_000_000 });
  expect(() => simulate(lasting(8760), 1)).toThrow('365 simulated days');
  expect(() => recordTrace(lasting(240), 1)).toThrow('too large for the lab');
});

test('a study is refused before its variants are built', () => {
  const vary = (...counts) => Object.fromEntries(counts.map((count, index) => [`x${index}`, range(count)]));
  expect(() => studyOf('examples/redis-ha', { vary: vary(1000, 1000, 1000) })).toThrow(
    '1,000,000,000 variants',
  );
  expect(() => studyOf('examples/redis-ha', { vary: vary(101), runs: 1_000_000 })).toThrow(
    '101,000,000 runs',
  );
});

test.each([{}, { masters: 5, replicas: 2 }, { sentinels: 12 }, { replicas: 12 }])(
  'the estimated number of events is within a factor of two: %o',
  (size) => {
    const loaded = scenario('clients: [{name: a, write: 50ms}]', size);
    const ratio = workloadOf(loaded).events / simulate(prepared(loaded), 1).handledEvents;
    expect(Math.abs(Math.log2(ratio))).toBeLessThan(1);
  },
);
