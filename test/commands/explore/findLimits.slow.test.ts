import fc from 'fast-check';
import { expect, test } from 'vitest';
import { gridOf, intervalsOf, nextProbe } from '../../../src/commands/explore/faults/findLimits.ts';
import { parseDimension } from '../../../src/commands/explore/shared/dimensions.ts';
import { argumentOf, isRange, parseRange } from '../../../src/commands/explore/shared/valueRange.ts';
import { runCli } from '../../support/cli.ts';

const settingOf = (text) => parseDimension(text, [])[0];

function limitsFor(text, unmetAt, behaviourAt = (_) => '') {
  const range = parseRange(settingOf(text), []);
  const grid = gridOf(range).map((value) => ({ value, isConfirming: false }));
  let points = [];
  for (let probe = grid.shift(); probe; probe = grid.shift() ?? nextProbe(range, points)) {
    expect(range.parse(argumentOf(range, probe.value))).toBeCloseTo(probe.value, 9);
    points = [
      ...points.filter(({ value }) => value !== probe.value),
      { ...probe, unmet: unmetAt(probe), behaviour: behaviourAt(probe) },
    ];
    points.sort((a, b) => a.value - b.value);
  }
  return intervalsOf(points).map(({ first, last }) => [first.value, last.value]);
}

test.each([
  ['down-after-milliseconds=500..1m', 500, 60_000],
  ['repl-backlog-size=1mb..1gb', 2 ** 20, 2 ** 30],
  ['load=0..2mb/s', 0, 2 ** 21],
  ['latency=0..200ms', 0, 200],
  ['repl-timeout=10s..2m', 10, 120],
  ['loss=0%..20%', 0, 20],
  ['sentinels=3..9', 3, 9],
])('any limit in %s is found to within 5 percent, on the side that passes', (text, min, max) => {
  fc.assert(
    fc.property(fc.integer({ min, max }), (limit) => {
      const [[first, last]] = limitsFor(text, ({ value }) => (value > limit ? ['high'] : []));
      return first === min && last <= limit && 1.05 * last >= limit;
    }),
  );
});

test('a narrow interval between two different failures is found, and so are two intervals', () => {
  expect(limitsFor('hz=1..500', ({ value }) => (value < 17 ? ['low'] : value > 18 ? ['high'] : []))).toEqual([
    [17, 18],
  ]);
  expect(limitsFor('hz=1..500', ({ value }) => (value > 3 && value < 20 ? ['middle'] : []))).toEqual([
    [1, 3],
    [20, 500],
  ]);
});

test('a race between two ways to pass is found', () => {
  const limits = limitsFor(
    'hz=1..500',
    ({ value }) => (value === 17 ? ['race'] : []),
    ({ value }) => (value <= 17 ? 'failover' : ''),
  );
  expect(limits).toEqual([
    [1, 16],
    [18, 500],
  ]);
});

test('a limit moves if more seeds break it', () => {
  expect(
    limitsFor('hz=1..500', ({ value, isConfirming }) => (value < (isConfirming ? 24 : 8) ? ['low'] : [])),
  ).toEqual([[24, 500]]);
});

test.each(['pod-start=1s..5s', 'dns-cache=0s..30s', 'dir=../data', 'requirepass=1..2'])(
  '%s is one value',
  (text) => {
    expect(isRange(settingOf(text))).toBe(false);
  },
);

test.each([
  ['quorum=3..1', 'from a lower to a higher'],
  ['quorum=1..', 'invalid range'],
  ['quorum=1.5..3', 'whole numbers'],
  ['quorum=0..3', 'Quorum must be 1'],
  ['quorum=1..2,3', 'one range'],
  ['quorom=1..3', 'did you mean quorum'],
  ['down-after-milliseconds=1..30s', 'need a unit'],
  ['appendonly=no..yes', 'not a number'],
])('--vary %s is refused', async (text, message) => {
  const { status, err } = await runCli(['explore', 'example:basic', '--vary', text]);
  expect(status).toBe(2);
  expect(err).toContain(message);
  expect(err).toMatch(/^--vary[ :]/);
});
