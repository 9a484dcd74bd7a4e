import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { describe, expect, test } from 'vitest';
import { prepare } from '../../../src/input/load/prepare.ts';
import { studyOf } from '../../../src/study.ts';
import { InputError } from '../../../src/util/parsing/diagnostic.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';
import { EXAMPLE } from './asking.ts';

function complaintOf(act: () => unknown): string {
  try {
    act();
  } catch (error) {
    if (error instanceof InputError) return error.message;
    throw error;
  }
  return '';
}

function studyFile(text: string): string {
  const folder = join(temporaryFolder(), 'studies');
  mkdirSync(folder);
  const file = join(folder, 'study.yaml');
  writeFileSync(file, text.replaceAll('EXAMPLE', relative(folder, EXAMPLE)));
  return file;
}

describe('what is tried', () => {
  test('several things make a grid, in which the deployment as it is has its place', () => {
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

  test('options of the client library can be varied, too', () => {
    const { variants } = studyOf(EXAMPLE, {
      client: 'ioredis',
      vary: { failoverDetector: ['true', 'false'] },
    });
    expect(variants[0]!.scenario.clients[0]!.library).toEqual({
      like: 'ioredis',
      options: { failoverDetector: true },
    });
  });

  test('a deployment about which nothing is said has values worth trying', () => {
    const { variants, assumptions } = studyOf(EXAMPLE);
    expect(variants.length).toBeGreaterThan(2);
    expect(assumptions[0]).toContain('down-after-milliseconds');
  });

  test('a scenario can have a deployment with changes', () => {
    const change = [{ name: 'down-after-milliseconds', value: '700' }];
    const { sentinels } = prepare(EXAMPLE, { change }).scenario.deployment;
    expect(sentinels.map(({ config }) => config.masters[0]!.downAfterMs)).toEqual([700, 700, 700]);
  });

  test.each([
    [{ 'down-after-millisecond': [1] }, 'did you mean down-after-milliseconds?'],
    [{ quorum: [0] }, "'Quorum must be 1 or greater.'"],
    [{ 'min-replicas-to-write': ['x'] }, 'an integer without a unit'],
    [{ replicas: [0] }, 'nobody can write, even before anything happens'],
  ])('%j is refused, with a way out', (vary, complaint) => {
    expect(complaintOf(() => studyOf(EXAMPLE, { vary }))).toContain(complaint);
  });
});

describe('a study file', () => {
  test('has variants of its own, other rates and faults of its own', () => {
    const { variants, faults, question } = studyOf(
      studyFile(`question: Which one?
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

  test('other files are never what the deployment has now', () => {
    const { variants } = studyOf(
      studyFile('deployment: EXAMPLE\nvariants: { before: {}, after: { deployment: EXAMPLE } }\n'),
    );
    expect(variants.map(({ name, isCurrent }) => [name, isCurrent])).toEqual([
      ['before', true],
      ['after', false],
    ]);
  });

  test('has drills: a scenario file that is told wrong on a variant, where it is wrong', () => {
    const file = studyFile(`deployment: EXAMPLE
variants: { five: { sentinels: 5 }, now: {} }
faults: { drill: { scenario: ./drill.yaml, perYear: 12 } }
`);
    const drill = (target: string) =>
      writeFileSync(join(dirname(file), 'drill.yaml'), `timeline:\n  - { at: 1s, kill: "${target}" }\n`);
    expect(complaintOf(() => studyOf(file))).toMatch(/study\.yaml:3:30: error: cannot read the scenario/);
    drill('redis-sentinel-5');
    expect(complaintOf(() => studyOf(file))).toMatch(
      /drill\.yaml:2:21: error: now: there is no redis-sentinel-5/,
    );
    drill('@master');
    expect(studyOf(file).faults.at(-1)).toMatchObject({ name: 'drill', perYear: 12, basis: 'yours' });
  });

  test.each([
    ['{ scenario: ./drill.yaml }', /3:18: error: perYear is missing/],
    ['{ does: pause, perYear: 3 }', /3:18: error: length is missing/],
    ['{ scenario: ./drill.yaml, perYear: 3, lenght: 3s }', /3:56: error: unknown key lenght/],
  ])('a fault %s is told what it lacks', (fault, complaint) => {
    const file = studyFile(`deployment: EXAMPLE\nvary: { quorum: [1, 2] }\nfaults: { drill: ${fault} }\n`);
    expect(complaintOf(() => studyOf(file))).toMatch(complaint);
  });

  test('says where something is wrong in it', () => {
    const file = studyFile('deployment: EXAMPLE\nvary: { quorum: [1, 2] }\nfaults: { stal: 3 }\n');
    expect(complaintOf(() => studyOf(file))).toMatch(/study\.yaml:3:11: error: there is no fault stal/);
  });
});
