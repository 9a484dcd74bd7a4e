/** Study results for tests: any number of variants, with figures derived from their index. */

import { FIGURE_DESCRIPTIONS } from '../../../../src/analysis/study/buildStudyResult.ts';
import type {
  Answer,
  Estimate,
  VariantAnswer,
  YearFigures,
} from '../../../../src/analysis/study/studyResult.ts';
import type { YearFigure } from '../../../../src/experiment/runner/outcome.ts';

const estimateAround = (value: number): Estimate => ({ value, low: 0.9 * value, high: 1.1 * value });

const yearOf = (figures: Readonly<Record<YearFigure, number>>): YearFigures =>
  Object.fromEntries(
    Object.entries(figures).map(([name, value]) => [name, estimateAround(value)]),
  ) as YearFigures;

/** A higher index gives fewer false failovers. Variant 0 is recommended, and variant 1 is current. */
export function variantAt(index: number, outageMs: number): VariantAnswer {
  const year = yearOf({
    withoutWrites: 61_000 + outageMs,
    needless: 24 / (index + 1),
    lost: 100 + index,
    twoMasters: 8000,
    withoutReplicas: 5000,
  });
  const ms = Array.from({ length: 201 }, (_, rank) => outageMs * (0.9 + rank / 1000));
  return {
    name: `wait ${index}`,
    settings: [{ name: 'wait', value: String(index), text: `${index}` }],
    isCurrent: index === 1,
    isRecommended: index === 0,
    runs: 500,
    year,
    price: year.withoutWrites,
    difference:
      index === 0
        ? null
        : yearOf({
            withoutWrites: outageMs,
            needless: 24 / (index + 1) - 24,
            lost: index,
            twoMasters: 0,
            withoutReplicas: 0,
          }),
    shares: [{ fault: 'stall', runs: 500, year }],
    crash: { runs: 400, ms, median: estimateAround(ms[100]!), p99: estimateAround(ms[199]!) },
    requirements: [],
    worst: {
      file: `found/worst-${index}.yaml`,
      seed: 7 + index,
      command: `sentinelsim run found/worst-${index}.yaml --seed ${7 + index}`,
      fault: 'stall',
      happened: `redis-master hangs for ${index + 3} s`,
      cost: `no writes for ${index + 9} s`,
      figures: { withoutWrites: 9000, needless: 1, lost: 0, twoMasters: 0, withoutReplicas: 0 },
    },
    stuck: 0,
    emptied: { value: 0, low: 0, high: 0.01 },
  };
}

export function answerWith(variants: readonly VariantAnswer[], overrides: Partial<Answer> = {}): Answer {
  return {
    schema: 'sentinelsim/study/1',
    source: 'sentinelsim 0.1.0',
    question: 'How long to wait?',
    deployment: 'shop: 1 master, 2 replicas and 3 Sentinels',
    sentences: ['Set wait to 0.', 'In a year your application cannot write for 63 s.'],
    recommended: variants.find(({ isRecommended }) => isRecommended)?.name ?? null,
    reference: variants[0]!.name,
    decides: null,
    turns: null,
    end: 'firm',
    requirements: [],
    figures: FIGURE_DESCRIPTIONS,
    variants,
    faults: [
      {
        name: 'stall',
        about: 'the master answers nobody',
        perYear: 20,
        per: 'master',
        inAll: 20,
        length: 'median 1.6 s, 1 in 20 over 7.4 s',
        source: 'Burrows 2006',
        basis: 'derived',
        isApart: false,
      },
    ],
    application: { name: 'ioredis', writesPerSecond: 10 },
    assumptions: ['One server and one Sentinel share a machine.'],
    runs: 500 * variants.length,
    seed: 1,
    command: 'sentinelsim explore shop --vary wait=0,1',
    ...overrides,
  };
}
