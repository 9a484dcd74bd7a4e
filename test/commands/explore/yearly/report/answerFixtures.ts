/** Study results for tests: any number of variants, with figures derived from their index. */

import type {
  Answer,
  Estimate,
  VariantAnswer,
  YearFigures,
} from '../../../../../src/commands/explore/shared/studyResult.ts';
import { FIGURE_DESCRIPTIONS } from '../../../../../src/commands/explore/yearly/buildStudyResult.ts';
import type { YearFigure } from '../../../../../src/experiment/runner/outcome.ts';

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
    title: `wait ${index}`,
    label: null,
    values: [String(index)],
    versusCurrent: index === 1 ? null : { standing: index === 0 ? 'better' : 'similar', changes: [] },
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
      happened: `redis-master pauses for ${index + 3} s`,
      cost: `${index + 9} s of write downtime`,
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
    sentences: ['Set wait to 0.', 'It has 63 s of write downtime per year.'],
    recommended: variants.find(({ isRecommended }) => isRecommended)?.name ?? null,
    reference: variants[0]!.name,
    decision: 'change',
    advice: [],
    goal: null,
    varied: ['wait'],
    caveats: [],
    setup: {
      servers: [],
      clients: [{ library: 'ioredis 6.2', hasOptions: false, timeoutMs: null, writesPerSecond: 10 }],
      hosts: { count: 3, isAssumed: true },
      hostCounts: [3],
      dataMegabytes: [268],
      faultPreset: 'cloud-vm',
      unusedLibrary: null,
    },
    decides: null,
    turns: null,
    end: 'firm',
    requirements: [],
    figures: FIGURE_DESCRIPTIONS,
    variants,
    faults: [
      {
        name: 'stall',
        label: 'pause',
        about: 'the master stops responding',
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
    assumptions: ['One server and one Sentinel share a host.'],
    runs: 500 * variants.length,
    seed: 1,
    command: 'sentinelsim explore shop --vary wait=0,1',
    ...overrides,
  };
}

export const GRID_SETTINGS = [
  'down-after-milliseconds',
  'failover-timeout',
  'min-replicas-to-write',
  'min-replicas-max-lag',
];

/** A study of 24 variants that differ in each of these settings. */
export function gridAnswer(varied: readonly string[] = GRID_SETTINGS): Answer {
  const variants = Array.from({ length: 24 }, (_, index) => {
    const values = varied.map((_, column) => `${100 * (column + 1) + index} s`);
    const title = varied.map((name, column) => `${name} ${values[column]}`).join(', ');
    return { ...variantAt(index, 2000 + 500 * index), name: values.join(', '), title, values };
  });
  return answerWith(variants, { varied });
}
