import { describe, expect, test } from 'vitest';
import { axisOf } from '../../../src/util/html/axis.ts';

const SECOND = 1000;
const HOUR = 3_600_000;

const textsOf = (values: readonly number[], most = 10) =>
  axisOf(values, 'ms', most).ticks.map(({ text }) => text);

describe('axes', () => {
  test('seconds alone share a linear axis, whose last tick has the unit', () => {
    expect(textsOf([2 * SECOND, 6 * SECOND, 11 * SECOND])).toEqual(['0', '2', '4', '6', '8', '10', '12 s']);
  });

  test('seconds and hours share a stretched one, on which both have room', () => {
    const axis = axisOf([2 * SECOND, 3 * SECOND, 5 * HOUR], 'ms', 8);
    expect(axis.at(0)).toBe(0);
    expect(axis.at(5 * HOUR)).toBe(1);
    expect(axis.at(3 * SECOND) - axis.at(2 * SECOND)).toBeGreaterThan(0.02);
    expect(axis.ticks.map(({ text }) => text)).toEqual(expect.arrayContaining(['0', '1 min', '1 h']));
  });

  test('ticks ascend, and keep the distance that was asked for', () => {
    for (const values of [[1], [0], [0.03, 0.2], [7, 900, 40_000], [SECOND, 90 * SECOND, 30 * HOUR]])
      for (const unit of ['ms', 'count'] as const) {
        const { at, ticks } = axisOf(values, unit, 5);
        const places = ticks.map(({ value }) => at(value));
        expect(places.length).toBeGreaterThan(1);
        for (const [rank, place] of places.slice(1).entries())
          expect(place - places[rank]!).toBeGreaterThan(0.16);
      }
  });
});
