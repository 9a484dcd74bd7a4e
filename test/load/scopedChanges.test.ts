import { expect, test } from 'vitest';
import { sourcedSettingOf } from '../../src/domain/deployment/config/settingOrigin.ts';
import { loadOptionsToScenarioKeys } from '../../src/domain/deployment/loadOptions.ts';
import { withFurtherChanges } from '../../src/load/furtherChanges.ts';
import { prepare } from '../../src/load/prepare.ts';
import { settingValuesOf } from '../../src/simulation/run/settingValues.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';
import { runCli } from '../support/cli.ts';

const changesOf = (text) =>
  text.split(' ').map((each) => ({ name: each.split('=')[0], value: each.split('=')[1] }));
const scenarioOf = (change) => prepare('example:basic', { change }).scenario;
const valuesOf = (change, name) => settingValuesOf(scenarioOf(change), name).join(' ');

test.each([
  ['redis-3.replica-priority=0', 'replica-priority', '100 100 0'],
  ['redis-3.replica-priority=0 replicas=3', 'replica-priority', '100 100 0 100'],
  ['redis-4.replica-priority=0 replicas=3', '@replicas.replica-priority', '100 100 0'],
  ['@replicas.appendonly=no', 'appendonly', 'yes no no'],
  ['maxmemory=0 @master.maxmemory=1Gi', 'maxmemory', '1073741824 0 0'],
  ['sentinel-1,sentinel-3.down-after-milliseconds=2s', 'down-after-milliseconds', '2000 5000 2000'],
  ['@sentinels.quorum=3', 'quorum', '3 3 3'],
])('--change %s', (text, name, values) => {
  expect(valuesOf(changesOf(text), name)).toBe(values);
});

test.each([
  ['redis-3', 'redis-2'],
  ['redis-2', 'redis-3'],
])('with priority 0 on %s, %s is promoted', (node, promoted) => {
  const prepared = prepare('example:basic', {
    change: changesOf(`${node}.replica-priority=0`),
    fault: ['crash @master'],
  });
  expect(simulate(prepared, 1).document.failovers.map(({ to }) => to)).toEqual([promoted]);
});

test('only the named nodes have their value from the change', () => {
  const change = changesOf('@replicas.min-slaves-to-write=2');
  const { deployment } = scenarioOf(change);
  const settings = deployment.redis.map((node) =>
    sourcedSettingOf(deployment, node, 'min-replicas-to-write'),
  );
  expect(settings.map(({ origin }) => origin)).toEqual(['line', 'change', 'change']);
});

test('a further change means the same in a replay, on the command line and in a saved scenario', () => {
  const [change, added] = [changesOf('quorum=1 sentinel-2.quorum=3'), changesOf('quorum=2')];
  const typed = [...change, ...added];
  const saved = Object.entries(loadOptionsToScenarioKeys({ change: typed }, String).change).map(
    ([name, value]) => ({ name, value }),
  );
  for (const each of [typed, saved, withFurtherChanges({ change }, added).change])
    expect(valuesOf(each, 'quorum')).toBe('2 2 2');
  expect(scenarioOf(typed).deployment.notes[0].message).toContain('overrides this one');
});

test.each([
  ['redis3.replica-priority=0', 'redis-3.replica-priority'],
  ['redis-3:priority=0', 'redis-3.replica-priority'],
  ['replica-priority@redis-3=0', 'redis-3.replica-priority'],
  ['replicas.appendonly=no', '@replicas.appendonly'],
  ['sentinel-1.down-after=2s', 'sentinel-1.down-after-milliseconds'],
  ['redis-3.latency=5ms', 'latency'],
])('--change %s suggests %s, which works', (text, name) => {
  const [change] = changesOf(text);
  expect(() => scenarioOf([change])).toThrow(`did you mean ${name}?`);
  expect(() => scenarioOf([{ ...change, name }])).not.toThrow();
});

test.each(['redis-1.quorum=1', '@sentinels.appendonly=no', '@master.replicas=3'])(
  '--change %s is refused',
  (text) => {
    expect(() => scenarioOf(changesOf(text))).toThrow('is not a setting of');
  },
);

test.each(['redis-3.masterauth', 'redis-9.masterauth', 'redis-1.auth-pass'])(
  'check names %s, and not its value',
  async (name) => {
    const { out, err } = await runCli(['check', 'example:basic', '--change', `${name}=tulip`]);
    expect(out + err).toContain(name);
    expect(out + err).not.toContain('tulip');
  },
);

test('example:defaults sets only what connects its nodes', () => {
  const { redis, sentinels } = prepare('example:defaults').scenario.deployment;
  const names = new Set([...redis, ...sentinels].flatMap(({ lines }) => [...lines.keys()]));
  expect([redis.length, sentinels.length]).toEqual([3, 3]);
  expect([...names].sort()).toEqual(['bind', 'dir', 'mymaster', 'protected-mode', 'replicaof']);
});
