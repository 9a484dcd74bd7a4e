import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { describe, expect, test } from 'vitest';
import { adviceOf, cellOf } from '../../../src/commands/explore/shared/settingValues.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { studyOf } from '../../../src/study.ts';
import { InputError } from '../../../src/util/parsing/diagnostic.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';
import { EXAMPLE } from './exampleStudy.ts';

function inputErrorOf(action: () => unknown): string {
  try {
    action();
  } catch (error) {
    if (error instanceof InputError) return error.message;
    throw error;
  }
  return '';
}

function writeStudyFile(text: string): string {
  const folder = join(temporaryFolder(), 'studies');
  mkdirSync(folder);
  const file = join(folder, 'study.yaml');
  writeFileSync(file, text.replaceAll('EXAMPLE', relative(folder, EXAMPLE)));
  return file;
}

describe('study variants', () => {
  test('several varied settings form a grid, with the current configuration marked', () => {
    const { variants } = studyOf(EXAMPLE, {
      vary: { 'down-after-milliseconds': ['1s', 5000], sentinels: [3, 5] },
    });
    expect(variants.map(({ name }) => name)).toEqual([
      '1 s, 3 Sentinels',
      '1 s, 5 Sentinels',
      '5 s, 3 Sentinels',
      '5 s, 5 Sentinels',
    ]);
    expect(variants.filter(({ isCurrent }) => isCurrent).map(({ name }) => name)).toEqual([
      '5 s, 3 Sentinels',
    ]);
    expect(variants[3]!.scenario.deployment.sentinels).toHaveLength(5);
    expect([...variants[3]!.scenario.deployment.boxes.values()][4]).toEqual(['redis-sentinel-5']);
  });

  test('the current configuration is added if the grid lacks it, and nodes that differ show as mixed', () => {
    const { variants, varied, caveats } = studyOf(EXAMPLE, { vary: { 'min-replicas-to-write': [0, 1] } });
    expect(variants.map(({ name, isCurrent }) => [name, isCurrent])).toEqual([
      ['0', false],
      ['1', false],
      ['current', true],
    ]);
    expect(cellOf(variants[2]!, varied[0]!)).toBe('mixed');
    expect(caveats[0]).toContain('min-replicas-to-write (0 and 1)');
    expect(adviceOf(variants[0]!, variants[2]!)).toEqual([{ setting: varied[0], direction: 'lower' }]);
    expect(adviceOf(variants[1]!, variants[2]!)).toEqual([{ setting: varied[0], direction: 'raise' }]);
  });

  test('the current configuration gets the same data size and latency as the variants', () => {
    const { variants, varied, setup } = studyOf(EXAMPLE, {
      vary: { quorum: [1], data: ['10mb'], latency: ['5ms'] },
    });
    expect(variants.at(-1)).toMatchObject({ isCurrent: true, scenario: { network: { latencyUs: 5000 } } });
    expect(varied).toEqual(['quorum']);
    expect(setup.dataMegabytes).toEqual([10]);
  });

  test('of several deployments the first is current, and the data size of each is stated', () => {
    const file = writeStudyFile(
      'deployment: [EXAMPLE, { path: EXAMPLE, change: { maxmemory: 100mb } }]\nvary: { quorum: [1] }\n',
    );
    const { variants, assumptions, setup } = studyOf(file);
    expect(variants.filter(({ isCurrent }) => isCurrent).map(({ name }) => name)).toEqual(['redis-ha 1']);
    expect(setup.dataMegabytes).toEqual([52, 268]);
    expect(assumptions.join(' ')).toContain('52 MB (redis-ha 2) or 268 MB (redis-ha 1)');
  });

  test('a current configuration that accepts no writes is left out, with a caveat', () => {
    const file = writeStudyFile(
      'deployment: { path: EXAMPLE, change: { min-replicas-to-write: 3 } }\nvary: { min-replicas-to-write: [0, 1] }\n',
    );
    const { variants, caveats } = studyOf(file);
    expect(variants.map(({ name }) => name)).toEqual(['0', '1']);
    expect(caveats[0]).toContain('The current configuration is not compared');
  });

  test('hosts is another name for machines', () => {
    const [hosts, machines] = ['hosts', 'machines'].map((name) =>
      studyOf(EXAMPLE, { vary: { [name]: [2, 3] } }),
    );
    expect(hosts!.variants.map(({ scenario }) => scenario)).toEqual(
      machines!.variants.map(({ scenario }) => scenario),
    );
    expect(hosts!.variants[0]!.reading).toEqual(machines!.variants[0]!.reading);
    expect(machines!.varied).toEqual(['hosts']);
    expect(hosts!.setup).toMatchObject({ hosts: null, hostCounts: [2, 3] });
  });

  test.each([
    ['failover', 'needs an upper threshold'],
    ['failover within 10s a year', 'not a yearly figure'],
    ['false failovers atMost 2', 'counts false failovers per year'],
  ])('the requirement "%s" is rejected', (text, message) => {
    expect(inputErrorOf(() => studyOf(EXAMPLE, { vary: { quorum: [2] }, require: [text] }))).toContain(
      message,
    );
  });

  test('client library options can be varied', () => {
    const { variants } = studyOf(EXAMPLE, {
      client: 'ioredis',
      vary: { failoverDetector: ['true', 'false'] },
    });
    expect(variants[0]!.scenario.clients[0]!.library).toEqual({
      like: 'ioredis@6.2',
      options: { failoverDetector: true },
    });
  });

  test('values are suggested if nothing is varied', () => {
    const { variants, assumptions } = studyOf(EXAMPLE);
    expect(variants.length).toBeGreaterThan(2);
    expect(assumptions[0]).toContain('down-after-milliseconds');
  });

  test('a deployment can be loaded with changed settings', () => {
    const change = [{ name: 'down-after-milliseconds', value: '700' }];
    const { sentinels } = prepare(EXAMPLE, { change }).scenario.deployment;
    expect(sentinels.map(({ config }) => config.masters[0]!.downAfterMs)).toEqual([700, 700, 700]);
  });

  test.each([
    [{ 'down-after-millisecond': [1] }, 'did you mean down-after-milliseconds?'],
    [{ quorum: [0] }, "'Quorum must be 1 or greater.'"],
    [{ 'min-replicas-to-write': ['x'] }, 'an integer without a unit'],
    [{ replicas: [0] }, 'no write succeeds, even without a fault'],
  ])('%j is rejected with a helpful message', (vary, message) => {
    expect(inputErrorOf(() => studyOf(EXAMPLE, { vary }))).toContain(message);
  });
});

describe('a study file', () => {
  test('can define named variants, override rates and add custom faults', () => {
    const { variants, faults, question } = studyOf(
      writeStudyFile(`question: Which one?
deployment: EXAMPLE
variants: { now: {}, fast: { down-after-milliseconds: 1000 } }
faults:
  preset: own-metal
  stall: 50
  crash: 0
  backup: { does: pause, perYear: 365, length: { median: 400ms, sigma: 0.8 } }
`),
    );
    expect(question).toBe('Which one?');
    expect(variants.map(({ name, isCurrent }) => [name, isCurrent])).toEqual([
      ['now', true],
      ['fast', false],
    ]);
    expect(faults.find(({ name }) => name === 'stall')).toMatchObject({ perYear: 50, basis: 'yours' });
    expect(faults.map(({ name }) => name)).not.toContain('crash');
    expect(faults.at(-1)).toMatchObject({ name: 'backup', per: 'master', length: { medianMs: 400 } });
  });

  test('accepts the standard terms for faults', () => {
    const faultsOf = (text: string) =>
      studyOf(writeStudyFile(`deployment: EXAMPLE\nvary: { quorum: [2] }\nfaults: ${text}\n`)).faults;
    expect(faultsOf('{ pause: 50, mine: { does: host-down, per: host, perYear: 1, length: 1s } }')).toEqual(
      faultsOf('{ stall: 50, mine: { does: power-off, per: machine, perYear: 1, length: 1s } }'),
    );
    const withCustomPause = faultsOf('{ pause: { does: pause, perYear: 1, length: 1s } }');
    expect(withCustomPause.map(({ name, label = name }) => label)).toEqual(
      expect.arrayContaining(['stall', 'pause']),
    );
  });

  test('never marks a variant with its own deployment as current', () => {
    const { variants } = studyOf(
      writeStudyFile('deployment: EXAMPLE\nvariants: { before: {}, after: { deployment: EXAMPLE } }\n'),
    );
    expect(variants.map(({ name, isCurrent }) => [name, isCurrent])).toEqual([
      ['before', true],
      ['after', false],
    ]);
  });

  test('can define drills, and reports an invalid drill with its variant and position', () => {
    const file = writeStudyFile(`deployment: EXAMPLE
variants: { five: { sentinels: 5 }, now: {} }
faults: { drill: { scenario: ./drill.yaml, perYear: 12 } }
`);
    const writeDrill = (target: string) =>
      writeFileSync(join(dirname(file), 'drill.yaml'), `timeline:\n  - { at: 1s, kill: "${target}" }\n`);
    expect(inputErrorOf(() => studyOf(file))).toMatch(/study\.yaml:3:30: error: cannot read the scenario/);
    writeDrill('redis-sentinel-5');
    expect(inputErrorOf(() => studyOf(file))).toMatch(
      /drill\.yaml:2:21: error: now: unknown target redis-sentinel-5/,
    );
    writeFileSync(
      join(dirname(file), 'drill.yaml'),
      'timeline: [{ at: 1s, kill: "@master", after: +odown }]',
    );
    expect(() => studyOf(file)).toThrow('cannot wait for an event');
    writeDrill('@master');
    expect(studyOf(file).faults.at(-1)).toMatchObject({ name: 'drill', perYear: 12, basis: 'yours' });
  });

  test.each([
    ['{ scenario: ./drill.yaml }', /3:18: error: perYear is missing/],
    ['{ does: pause, perYear: 3 }', /3:18: error: length is missing/],
    ['{ scenario: ./drill.yaml, perYear: 3, lenght: 3s }', /3:56: error: unknown key lenght/],
  ])('reports the missing or unknown key of the fault %s', (fault, message) => {
    const file = writeStudyFile(
      `deployment: EXAMPLE\nvary: { quorum: [1, 2] }\nfaults: { drill: ${fault} }\n`,
    );
    expect(inputErrorOf(() => studyOf(file))).toMatch(message);
  });

  test('reports an unknown fault with its position', () => {
    const file = writeStudyFile('deployment: EXAMPLE\nvary: { quorum: [1, 2] }\nfaults: { stal: 3 }\n');
    expect(inputErrorOf(() => studyOf(file))).toMatch(/study\.yaml:3:11: error: unknown fault stal/);
  });
});

test('a variant name with a space is refused with the allowed characters', () => {
  const file = writeStudyFile('deployment: EXAMPLE\nvariants: { low quorum: { quorum: 1 } }\n');
  expect(inputErrorOf(() => studyOf(file))).toContain('letters');
});
