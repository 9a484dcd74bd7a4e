import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parseDimension } from '../../src/commands/explore/shared/dimensions.ts';
import { unitWarningsOf } from '../../src/commands/explore/shared/unitWarnings.ts';
import { parseRate, rateText } from '../../src/domain/scenario/byteRates.ts';
import { effectiveWorkloadOf } from '../../src/domain/scenario/snapshotCosts.ts';
import { counterexampleText } from '../../src/input/scenarioWriter/counterexampleFile.ts';
import { defineCluster } from '../../src/library/defineCluster.ts';
import { parseScenario } from '../../src/load/loadScenario.ts';
import { prepare } from '../../src/load/prepare.ts';
import { loadLintContext } from '../../src/verdict/check/loadLintContext.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

function scenarioWith(extension, keys, change = []) {
  const folder = temporaryFolder();
  writeFileSync(
    join(folder, 'compose.yaml'),
    `services: { db: { image: 'redis:7.0' } }\nx-sentinelsim: { ${extension} }\n`,
  );
  writeFileSync(join(folder, 'run.yaml'), `{ deployment: compose.yaml, ${keys} }`);
  return prepare(join(folder, 'run.yaml'), { change }).scenario;
}

test.each([
  ['0', 0],
  ['1.5mb/s', 1_572_864],
  ['5 MB/s', 5_242_880],
  ['7k/s', 7000],
  ['5MiB/s', 5_242_880],
  ['5MBps', 5_242_880],
  ['40Mbit/s', 5e6],
  ['100 mbps', 12.5e6],
  ['1Gbps', 125e6],
  ['100Mb/s', 104_857_600],
])('reads and writes the rate %s', (text, bytes) => {
  expect([parseRate(text), parseRate(rateText(bytes))]).toEqual([bytes, bytes]);
});

test.each([
  'load: 5mb',
  'load: 5000/s',
  'load: -1mb/s',
  'load: 8MBPS',
  'data: 8mbit',
  'data: 17tb',
  'keysExpire: 101%',
  'load: 99gb/s',
  'load: [1]',
  'savingSpeed: 0',
  'compression: 0.5',
])('refuses %s, with its position', (text) => {
  expect(() => scenarioWith(text, '')).toThrow(/compose.yaml:2:\d+/);
  expect(() => scenarioWith('', text)).toThrow(/run.yaml:1:\d+/);
});

test('--change overrides the scenario, which overrides x-sentinelsim', () => {
  const scenario = scenarioWith(
    'data: 1g, load: 1k/s, compression: 4, savingSpeed: 1m/s, bandwidth: 1m/s',
    'dataset: { keys: 2 }, load: 2k/s, savingSpeed: 2m/s, network: { bandwidth: 2m/s }',
    [{ name: 'load', value: '3k/s' }],
  );
  expect(effectiveWorkloadOf(scenario)).toMatchObject({
    compressionRatio: 4,
    dataBytes: 200,
    savingBytesPerSecond: 2e6,
    bandwidthBytesPerSecond: 2e6,
    loadBytesPerSecond: 3000,
  });
});

test('a saved scenario keeps the settings of defineCluster', () => {
  const { scenario } = defineCluster({
    data: '1m',
    load: '5k/s',
    settings: { bandwidth: '9m/s', compression: 2.5 },
  }).prepared;
  const text = counterexampleText(scenario, { kind: 'arbitrary' }, '.', {
    name: 'saved',
    about: '',
    expect: [],
    head: [],
  });
  expect(effectiveWorkloadOf(parseScenario(text, 'saved.yaml'))).toMatchObject({
    dataBytes: 1e6,
    loadBytesPerSecond: 5000,
    bandwidthBytesPerSecond: 9e6,
    compressionRatio: 2.5,
  });
});

test.each(['deployment: example:basic', 'topology: { redis: { db: [] } }'])(
  'rules and repairs know the data and load of a scenario with %s',
  (cluster) => {
    const file = join(temporaryFolder(), 'run.yaml');
    writeFileSync(file, `${cluster}\ndataset: { keys: 5, valueBytes: 20 }\nload: 2k/s\ncompression: 2\n`);
    expect(loadLintContext(file, { change: [{ name: 'compression', value: '3' }] }).draft.conditions).toEqual(
      { dataBytes: 100, valueBytes: 20, loadBytesPerSecond: 2000, compressionRatio: 3 },
    );
  },
);

test.each([
  ['2Gi', 2 ** 31],
  ['1.5 GiB', 1.5 * 2 ** 30],
  ['1tb', 2 ** 40],
  ['1T', 1e12],
])('reads the size %s, also for a directive', (value, bytes) => {
  const { deployment } = scenarioWith('', `data: ${value}`, [{ name: 'maxmemory', value }]);
  expect([deployment.conditions.dataBytes, deployment.redis[0].config.maxmemoryBytes]).toEqual([
    bytes,
    bytes,
  ]);
});

test.each([
  ['100Mb/s', 4],
  ['100mb/s', 0],
  ['100MB/s', 0],
])('%s in four places gets %i warnings about bits', (value, count) => {
  const keys = `load: ${value}, timeline: [{ at: 0s, network: { bandwidth: ${value} } }]`;
  const { notes } = scenarioWith(`bandwidth: ${value}`, keys, [{ name: 'saving-speed', value }]).deployment;
  expect(notes.filter(({ message }) => message.includes('100Mbit/s'))).toHaveLength(count);
});

test.each([
  ['repl-backlog-size=1,16,64mb', /1 has no unit/],
  ['data=1,2', /1 has no unit/],
  ['bandwidth=10mb/s..1Gb/s', /1Gbit/],
  ['maxmemory=0,1gb', /^$/],
  ['value-size=100,1000', /^$/],
  ['quorum=1,2', /^$/],
])('the warnings of --vary %s', (text, expected) => {
  expect(unitWarningsOf([parseDimension(text, [])]).join()).toMatch(expected);
});

test('a range with a hyphen gets a hint', () => {
  expect(() => scenarioWith('', 'settle: 1s-30s')).toThrow('1s..30s');
  expect(() => scenarioWith('', '', [{ name: 'failover-timeout', value: '1s-30s' }])).toThrow('1s..30s');
});

test('another value-size discards only an earlier key-memory', () => {
  const measuredAfter = (...names) =>
    scenarioWith(
      'keyMemory: 150',
      '',
      names.map((name) => ({ name, value: '900' })),
    ).workload.keyMemoryBytes;
  expect([measuredAfter(), measuredAfter('value-size'), measuredAfter('key-memory', 'value-size')]).toEqual([
    150,
    undefined,
    900,
  ]);
});
