import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { fisherExact, ksExact, ksStatistic } from '../../../src/addons/compare/exactTests.ts';

describe("Fisher's exact test", () => {
  test('matches the tea-tasting example of the R documentation: 3 of 4 against 1 of 4', () => {
    expect(fisherExact(3, 4, 1, 4)).toBeCloseTo(0.4857142857, 9);
  });

  test('matches the twin convictions example of the R documentation: 2 of 17 against 10 of 13', () => {
    expect(fisherExact(2, 17, 10, 13)).toBeCloseTo(0.0005367241, 9);
  });

  test('gives p = 1 for equal proportions and almost 0 for opposite ones', () => {
    expect(fisherExact(5, 5, 200, 200)).toBe(1);
    expect(fisherExact(0, 5, 200, 200)).toBeLessThan(1e-8);
  });

  test('is symmetric in its two samples', () => {
    fc.assert(
      fc.property(fc.nat(12), fc.nat(12), fc.nat(12), fc.nat(12), (a, b, c, d) => {
        expect(fisherExact(a, a + b, c, c + d)).toBeCloseTo(fisherExact(c, c + d, a, a + b), 9);
      }),
    );
  });
});

/** Returns all splits of `values` into two samples, the first with `size` values. */
function allSplits(values: readonly number[], size: number): [number[], number[]][] {
  if (size === 0) return [[[], [...values]]];
  if (size === values.length) return [[[...values], []]];
  const [head, ...rest] = values;
  return [
    ...allSplits(rest, size - 1).map(([a, b]): [number[], number[]] => [[head!, ...a], b]),
    ...allSplits(rest, size).map(([a, b]): [number[], number[]] => [a, [head!, ...b]]),
  ];
}

/** Brute-force p-value: the share of all splits whose statistic is at least the observed one. */
function ksByEnumeration(a: readonly number[], b: readonly number[]): number {
  const pooled = [...a, ...b].sort((x, y) => x - y);
  const observed = ksStatistic(a, b);
  const all = allSplits(pooled, a.length);
  return all.filter(([x, y]) => ksStatistic(x, y) >= observed - 1e-9).length / all.length;
}

const ascending = (values: readonly number[]) => [...values].sort((x, y) => x - y);

describe('two-sample Kolmogorov-Smirnov test', () => {
  test('matches the tables for two samples of five at distances 1, 0.8 and 0.6', () => {
    expect(ksExact([1, 2, 3, 4, 5], [6, 7, 8, 9, 10])).toBeCloseTo(2 / 252, 12);
    expect(ksExact([1, 2, 3, 4, 6], [5, 7, 8, 9, 10])).toBeCloseTo(20 / 252, 12);
    expect(ksExact([1, 2, 3, 5, 6], [4, 7, 8, 9, 10])).toBeCloseTo(20 / 252, 12);
    expect(ksExact([1, 2, 3, 6, 7], [4, 5, 8, 9, 10])).toBeCloseTo(90 / 252, 12);
  });

  test('counts only 2 splits when 5 recordings lie above all 200 seeds', () => {
    const seeds = Array.from({ length: 200 }, (_, index) => index);
    const splitCount = (205 * 204 * 203 * 202 * 201) / 120;
    expect(ksExact([500, 501, 502, 503, 504], seeds)).toBeCloseTo(2 / splitCount, 15);
  });

  test('equals brute-force enumeration, with and without ties', () => {
    const values = (max: number) => fc.array(fc.nat(max), { minLength: 1, maxLength: 6 }).map(ascending);
    for (const max of [2, 5, 1000]) {
      fc.assert(
        fc.property(values(max), values(max), (a, b) => {
          expect(ksExact(a, b)).toBeCloseTo(ksByEnumeration(a, b), 9);
        }),
      );
    }
  });
});
