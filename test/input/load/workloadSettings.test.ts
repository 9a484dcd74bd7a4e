import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadLintContext } from '../../../src/analysis/check/loadLintContext.ts';
import { parseRate, rateText } from '../../../src/domain/scenario/byteRates.ts';
import { effectiveWorkloadOf } from '../../../src/domain/scenario/snapshotCosts.ts';
import { parseScenario } from '../../../src/input/load/loadScenario.ts';
import { prepare } from '../../../src/input/load/prepare.ts';
import { counterexampleText } from '../../../src/input/scenarioWriter/counterexampleFile.ts';
import { defineCluster } from '../../../src/library/defineCluster.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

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
])('reads and writes the rate %s', (text, bytes) => {
  expect([parseRate(text), parseRate(rateText(bytes))]).toEqual([bytes, bytes]);
});

test.each([
  'load: 5mb',
  'load: 5000/s',
  'load: -1mb/s',
  'load: 8mbit/s',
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
