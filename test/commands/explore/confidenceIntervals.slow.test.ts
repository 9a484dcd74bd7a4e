import { expect, test } from 'vitest';
import { createStream, drawUint32 } from '../../../models/random.ts';
import {
  estimateSum,
  studentQuantile,
  unobservedEventBound,
} from '../../../src/commands/explore/yearly/confidenceIntervals.ts';
import { quantileBounds } from '../../../src/domain/metrics/quantile.ts';
import {
  durationQuantileMs,
  normalQuantile,
  stratumWeights,
} from '../../../src/experiment/faults/durationDistributions.ts';

test('normal and Student’s t quantiles match published tables', () => {
  expect(normalQuantile(0.975)).toBeCloseTo(1.959964, 5);
  expect(normalQuantile(0.001)).toBeCloseTo(-3.090232, 5);
  expect(studentQuantile(0.025, 10)).toBeCloseTo(2.228, 2);
  expect(studentQuantile(0.025, 30)).toBeCloseTo(2.042, 3);
});

test('an upper bound for the 99th percentile needs 368 values', () => {
  const values = (count: number) => Array.from({ length: count }, (_, index) => index + 1);
  expect(quantileBounds(values(367), 99, 0.05).high).toBeNull();
  expect(quantileBounds(values(368), 99, 0.05).high).toBe(368);
  expect(quantileBounds(values(10), 50, 0.05)).toEqual({ low: 2, high: 9 });
});

test('95 % intervals of a sum of skewed means cover the true value in 92 to 98 % of cases', () => {
  const rng = createStream(1, 'estimate');
  const sample = (scale: number) =>
    Array.from({ length: 20 }, () => -scale * Math.log((drawUint32(rng) + 0.5) / 2 ** 32));
  let covered = 0;
  for (let study = 0; study < 1000; study++) {
    const { low, high } = estimateSum([1, 3, 0.5].map((scale) => ({ rounds: sample(scale) })));
    if (low <= 4.5 && high! >= 4.5) covered++;
  }
  expect(covered).toBeGreaterThan(920);
  expect(covered).toBeLessThan(980);
});

test('95 % intervals cover a sum of constant terms and rare events with few rounds', () => {
  const rng = createStream(2, 'estimate');
  const uniform = () => (drawUint32(rng) + 0.5) / 2 ** 32;
  const rare = () => Array.from({ length: 12 }, () => (uniform() < 0.4 ? 20 * uniform() : 0));
  const few = () => Array.from({ length: 3 }, () => 10 + uniform());
  let covered = 0;
  for (let study = 0; study < 1000; study++) {
    const { low, high } = estimateSum([rare(), few(), [60, 60, 60]].map((rounds) => ({ rounds })));
    if (low <= 74.5 && high! >= 74.5) covered++;
  }
  expect(covered).toBeGreaterThan(920);
  expect(covered).toBeLessThan(980);
});

test('95 % intervals cover the mean of a long-tailed distribution', () => {
  const rng = createStream(3, 'estimate');
  const sample = () => 10 - Math.log((drawUint32(rng) + 0.5) / 2 ** 32);
  let covered = 0;
  for (let study = 0; study < 4000; study++) {
    const { low, high } = estimateSum([{ rounds: Array.from({ length: 12 }, sample) }]);
    if (low <= 11 && high! >= 11) covered++;
  }
  expect(covered / 4000).toBeGreaterThan(0.92);
  expect(covered / 4000).toBeLessThan(0.98);
});

test('an unobserved event has an upper bound that falls with more runs', () => {
  expect(unobservedEventBound([1], 100)).toBeCloseTo(0.0362, 3);
  expect(unobservedEventBound([0.5, 0.5], 400)).toBeLessThan(unobservedEventBound([0.5, 0.5], 100));
});

test('stratum weights sum to 1, and durations have the configured median and tail', () => {
  const pause = { kind: 'pareto', leastMs: 1000, slope: 1.5, mostMs: 120_000 } as const;
  expect(stratumWeights(pause).reduce((sum, weight) => sum + weight)).toBeCloseTo(1, 12);
  expect(durationQuantileMs(pause, 0.5)).toBe(1587);
  expect(durationQuantileMs({ kind: 'lognormal', medianMs: 1000, sigma: 1 }, 0.05)).toBe(5180);
});
