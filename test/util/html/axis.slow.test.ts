import { describe, expect, test } from 'vitest';
import { axisOf } from '../../../src/util/html/axis.ts';

const SECOND = 1000;
const HOUR = 3_600_000;

const tickLabels = (values: readonly number[], maxTicks = 10) =>
  axisOf(values, 'ms', maxTicks).ticks.map(({ text }) => text);

describe('chart axes', () => {
  test('values of similar size get a linear axis, with the unit on the last tick', () => {
    expect(tickLabels([2 * SECOND, 6 * SECOND, 11 * SECOND])).toEqual([
      '0',
      '2',
      '4',
      '6',
      '8',
      '10',
      '12 s',
    ]);
  });

  test('seconds and hours get a logarithmic axis that keeps both readable', () => {
    const axis = axisOf([2 * SECOND, 3 * SECOND, 5 * HOUR], 'ms', 8);
    expect(axis.at(0)).toBe(0);
    expect(axis.at(5 * HOUR)).toBe(1);
    expect(axis.at(3 * SECOND) - axis.at(2 * SECOND)).toBeGreaterThan(0.02);
    expect(axis.ticks.map(({ text }) => text)).toEqual(expect.arrayContaining(['0', '1 min', '1 h']));
  });

  test('ticks ascend and keep the requested minimum spacing', () => {
    for (const values of [[1], [0], [0.03, 0.2], [7, 900, 40_000], [SECOND, 90 * SECOND, 30 * HOUR]])
      for (const unit of ['ms', 'count'] as const) {
        const { at, ticks } = axisOf(values, unit, 5);
        const positions = ticks.map(({ value }) => at(value));
        expect(positions.length).toBeGreaterThan(1);
        for (const [index, position] of positions.slice(1).entries())
          expect(position - positions[index]!).toBeGreaterThan(0.16);
      }
  });
});
