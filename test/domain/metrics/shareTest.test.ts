import fc from 'fast-check';
import { expect, test } from 'vitest';
import { casesNeeded, compareShare, shareIntervalOf } from '../../../src/domain/metrics/shareTest.ts';

/** The exact probability of each verdict within `maxCases`, if the test is applied after every case. */
function verdictProbabilities(trueShare, required, maxCases) {
  const ended = { above: 0, below: 0 };
  let open = new Map([[0, 1]]);
  for (let cases = 1; cases <= maxCases; cases++) {
    const next = new Map();
    for (const [held, probability] of open) {
      next.set(held, (next.get(held) ?? 0) + probability * (1 - trueShare));
      next.set(held + 1, (next.get(held + 1) ?? 0) + probability * trueShare);
    }
    for (const [held, probability] of next) {
      const verdict = compareShare({ held, cases }, required);
      if (verdict === null) continue;
      ended[verdict] += probability;
      next.delete(held);
    }
    open = next;
  }
  return ended;
}

test.each([
  [0.5, 600],
  [0.9, 1000],
  [0.99, 5000],
])(
  'at the required share of %d itself, each verdict has a probability of at most 2.5 %%',
  (share, maxCases) => {
    const { above, below } = verdictProbabilities(share, share, maxCases);
    expect(Math.max(above, below)).toBeLessThanOrEqual(0.025);
    expect(Math.min(above, below)).toBeGreaterThan(0.005);
  },
);

test('5,000 cases mostly tell half or twice the allowed failures from a share of 0.99', () => {
  expect(verdictProbabilities(0.995, 0.99, 5000).above).toBeGreaterThan(0.75);
  expect(verdictProbabilities(0.98, 0.99, 5000).below).toBeGreaterThan(0.95);
});

test('a sample decides exactly for the shares outside its interval', () => {
  const shares = fc.integer({ min: 1, max: 999 }).map((each) => each / 1000 + 1e-7);
  fc.assert(
    fc.property(fc.nat(3000), fc.nat(3000), shares, (held, failed, required) => {
      const sample = { held, cases: held + failed };
      const { low, high } = shareIntervalOf(sample);
      expect(compareShare(sample, required) === 'above').toBe(required < low);
      expect(compareShare(sample, required) === 'below').toBe(required > high);
    }),
  );
});

test('the predicted number of cases decides, and there is none for the required share itself', () => {
  const cases = casesNeeded({ held: 100, cases: 100 }, 0.99);
  expect(compareShare({ held: cases, cases }, 0.99)).toBe('above');
  const fewer = Math.floor(0.97 * cases);
  expect(compareShare({ held: fewer, cases: fewer }, 0.99)).toBe(null);
  expect(casesNeeded({ held: 99, cases: 100 }, 0.99)).toBe(null);
});
