import { expect, it } from 'vitest';
import { median, quantile } from '../../../src/domain/metrics/quantile.ts';

const upTo = (max: number) => Array.from({ length: max }, (_, index) => index + 1);

it('uses the nearest rank: p95 of 200 values is the 190th', () => {
  expect([0, 50, 95, 99.5, 100].map((percent) => quantile(upTo(200), percent))).toEqual([
    1, 100, 190, 199, 200,
  ]);
  expect(quantile(upTo(100), 7)).toBe(7);
  expect(quantile([], 50)).toBeUndefined();
});

it('returns a median that is one of the values', () => {
  expect([median([3, 1, 2]), median([4, 1, 2, 3])]).toEqual([2, 2]);
});
