import { describe, expect, test } from 'vitest';
import type { Answer } from '../../../src/commands/explore/shared/studyResult.ts';
import { AdaptiveSampler } from '../../../src/commands/explore/yearly/adaptiveSampler.ts';
import { buildStudyResult } from '../../../src/commands/explore/yearly/buildStudyResult.ts';
import { studyText } from '../../../src/commands/explore/yearly/report/text.ts';
import { measureSingleFaults } from '../../../src/commands/explore/yearly/singleFaultFigures.ts';
import { PRESETS, type YearlyFault } from '../../../src/experiment/faults/yearlyRates.ts';
import type { Outcome } from '../../../src/experiment/runner/outcome.ts';
import { createPaint } from '../../../src/util/text/terminalColours.ts';
import { exampleStudy } from './exampleStudy.ts';

const BASE: Outcome = {
  withoutWrites: 10_000,
  lost: 10,
  needless: 0.5,
  twoMasters: 0,
  withoutReplicas: 0,
  downtime: 6000,
  failover: 6000,
  isStuck: false,
  isEmptied: false,
};

const PAUSES = PRESETS['cloud-vm']!.filter(({ name }) => name === 'stall');

let singleFaults: ReturnType<typeof measureSingleFaults>[];

type Figures = (run: number) => Partial<Outcome>;

/**
 * Compares down-after-milliseconds 1 s with the current 5 s under 20 pauses a year. The runs have given
 * outcomes, so that each test decides how the variant differs.
 */
function samplerFor(
  variant: Figures,
  require: readonly string[],
  faults: readonly YearlyFault[] = PAUSES,
): AdaptiveSampler {
  const study = exampleStudy(['down-after-milliseconds=1s'], { faults, require });
  const sampler = new AdaptiveSampler(study);
  for (let planned = sampler.next(); planned.length > 0; planned = sampler.next()) {
    const results = planned.map(({ job: { key, cluster, first, count } }) => {
      const figures = cluster.includes('"downAfterMs":1000') ? variant : () => ({});
      const outcomes = Array.from({ length: count }, (_, index) => ({ ...BASE, ...figures(first + index) }));
      return [key, { key, outcomes }] as const;
    });
    sampler.addResults(planned, new Map(results));
  }
  return sampler;
}

function answerFor(variant: Figures, require: readonly string[] = []): Answer {
  const sampler = samplerFor(variant, require);
  const { study } = sampler;
  singleFaults ??= study.variants.map(({ scenario }) => measureSingleFaults(scenario, study.seed));
  for (const [index, candidate] of sampler.candidates.entries()) candidate.singleFaults = singleFaults[index];
  return buildStudyResult(sampler, { end: sampler.isConclusive ? 'firm' : 'budget', worstRunOf: () => null });
}

const tradeOff: Figures = () => ({ withoutWrites: 1000, lost: 20 });
/** Alternates between rounds of eight runs. */
const noisy = (run: number, low: number, high: number) => (Math.floor(run / 8) % 2 === 0 ? low : high);

describe('without a requirement', () => {
  test('recommends a variant that is better in one figure and equal in the others', () => {
    expect(answerFor(() => ({ lost: 5 }))).toMatchObject({
      decision: 'change',
      recommended: '1 s',
      end: 'firm',
      advice: [{ setting: 'down-after-milliseconds', direction: 'lower' }],
      sentences: [
        'Set down-after-milliseconds to 1 s.',
        'The change gives 100 fewer lost writes per year.',
        expect.stringMatching(/^What gets worse: a pause starts a failover after 1\.\d s instead of 5\.\d s/),
        expect.anything(),
      ],
    });
  });

  test.each<[string, Figures]>([
    ['lost writes', tradeOff],
    ['false failovers', () => ({ withoutWrites: 1000, needless: 0.51 })],
    ['write downtime', () => ({ withoutWrites: 10_100, lost: 0 })],
    ['total data losses', () => ({ withoutWrites: 1000, isEmptied: true })],
  ])('a gain that costs more %s is a trade-off', (_, figures) => {
    expect(answerFor(figures)).toMatchObject({
      decision: 'trade-off',
      recommended: 'current',
      advice: [],
    });
  });

  test.each<[string, Figures]>([
    ['equal', () => ({})],
    ['negligibly better', () => ({ lost: 9.9 })],
    ['worse', () => ({ lost: 20 })],
  ])('keeps the current configuration if the variant is %s', (_, figures) => {
    expect(answerFor(figures)).toMatchObject({ decision: 'keep', recommended: 'current', end: 'firm' });
  });

  test('a gain within sampling error is not recommended, and the first sentence says inconclusive', () => {
    const { recommended, sentences } = answerFor((run) => ({ lost: noisy(run, 0, 18) }));
    expect(recommended).toBe('current');
    expect(sentences[0]).toMatch(/^Inconclusive after \d+ runs; try --runs \d+ \(per variant\)\.$/);
  });
});

describe('with a requirement', () => {
  test('the goal suggested for a trade-off selects one variant', () => {
    const { goal } = answerFor(tradeOff);
    expect(goal).toBe('lostWrites atMost 300 a year');
    expect(answerFor(tradeOff, [goal!])).toMatchObject({
      decision: 'requirement',
      recommended: 'current',
    });
  });

  test('says if the selected variant is worse than the current configuration', () => {
    const { recommended, sentences } = answerFor(tradeOff, ['downtime within 1m a year']);
    expect(recommended).toBe('1 s');
    expect(sentences[1]).toBe('The cost is more lost writes than today.');
    expect(sentences[2]).toMatch(/the current configuration.*200 more lost writes per year/);
  });

  test('an undecided requirement is never reported as met by all', () => {
    const answer = answerFor((run) => ({ lost: noisy(run, 0, 24) }), ['lostWrites atMost 240 a year']);
    expect(studyText(answer, createPaint(false))).toContain(
      'is met by 1 and undecided for 1 of the 2 variants',
    );
  });
});

test('a result that rests on assumed rates says nothing about single faults that were not measured', () => {
  const sampler = samplerFor(() => ({ lost: 1 }), ['lostWrites atMost 150 a year'], PRESETS['cloud-vm']);
  const { dependsOnRates, sentences } = buildStudyResult(sampler, { end: 'firm', worstRunOf: () => null });
  expect(dependsOnRates).toBe(true);
  expect(sentences[0]).toMatch(/^At the assumed fault rates/);
});
