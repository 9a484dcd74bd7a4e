import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { describe, expect, test } from 'vitest';
import { prepare } from '../../../src/input/load/prepare.ts';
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

  test('client library options can be varied', () => {
    const { variants } = studyOf(EXAMPLE, {
      client: 'ioredis',
      vary: { failoverDetector: ['true', 'false'] },
    });
    expect(variants[0]!.scenario.clients[0]!.library).toEqual({
      like: 'ioredis',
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
    [{ replicas: [0] }, 'nobody can write, even before anything happens'],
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
      /drill\.yaml:2:21: error: now: there is no redis-sentinel-5/,
    );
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
    expect(inputErrorOf(() => studyOf(file))).toMatch(/study\.yaml:3:11: error: there is no fault stal/);
  });
});
