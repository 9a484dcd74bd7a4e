import { expect, test } from 'vitest';
import { compareFigure, comparePaired } from '../../../src/domain/metrics/pairedComparison.ts';

const times = (count, figure) => Array(count).fill(figure);

test('a pair differs only by more than the variation of its unit', () => {
  expect(compareFigure(5000, 5900, 'ms')).toBe('undecided');
  expect(compareFigure(5000, 6000, 'ms')).toBe('worse');
  expect(compareFigure(100_000, 98_000, 'ms')).toBe('undecided');
  expect(compareFigure(1, 0)).toBe('better');
  expect(compareFigure(Infinity, 7)).toBe('better');
  expect(compareFigure(Infinity, Infinity)).toBe('undecided');
});

test('four pairs that agree decide, and three do not', () => {
  expect(comparePaired(times(4, 448), times(4, 0))).toBe('better');
  expect(comparePaired(times(4, 0), times(4, 1))).toBe('worse');
  expect(comparePaired(times(3, 0), times(3, 1))).toBe('undecided');
  expect(comparePaired(times(9, 0), times(9, 1), 'count', 10)).toBe('undecided');
  expect(comparePaired(times(10, 0), times(10, 1), 'count', 10)).toBe('worse');
});

test('equal pairs do not count, and opposite pairs weigh against each other', () => {
  expect(comparePaired([...times(4, 0), ...times(50, 1)], times(54, 1))).toBe('worse');
  expect(comparePaired([0, 0, 0, 0, 1], [1, 1, 1, 1, 0])).toBe('undecided');
});
