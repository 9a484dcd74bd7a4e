import fc from 'fast-check';
import { expect, test } from 'vitest';
import { defineCluster } from '../../../src/index.ts';
import { assertProperty } from '../../../src/properties.ts';

const numbers = fc.noBias(fc.nat(1000));

function messageOf(property, options) {
  try {
    assertProperty(property, options);
  } catch (error) {
    return error.message;
  }
}

test('further runs continue the sequence of the seed, and end once the situation is reached', () => {
  const drawn = [];
  const property = fc.property(numbers, (number) => {
    fc.pre(drawn.push(number) % 2 === 0);
    if (drawn.length < 12) return;
    const run = defineCluster().start();
    run.inject({ crash: '@master' });
    run.waitFor('+odown');
  });
  expect(assertProperty(property, { numRuns: 2, mustReach: ['odown'] })).toMatchObject({
    runs: 6,
    reached: { odown: 1 },
  });
  expect(drawn).toEqual(fc.sample(numbers, 12));
});

test('further runs have a limit', () => {
  const idle = fc.property(numbers, () => true);
  expect(messageOf(idle, { numRuns: 2, mustReach: ['odown'] })).toMatch('INCONCLUSIVE after 202 runs');
  expect(messageOf(idle, { numRuns: 2, maxRuns: 5, mustReach: ['odown'] })).toMatch(
    'INCONCLUSIVE after 5 runs',
  );
});

test('the printed options replay a failure, also that of a further run', () => {
  const drawn = [];
  const property = fc.property(numbers, (number) => drawn.push(number) < 4 || number < 500);
  const [, seed, path] = /seed: (\S+), path: "(.*)"/.exec(
    messageOf(property, { numRuns: 1, mustReach: ['odown'] }),
  );
  const before = drawn.length;
  expect(messageOf(property, { seed: Number(seed), path, endOnFailure: true, verbose: true })).toMatch(
    'Encountered failures',
  );
  expect(drawn.slice(before)).toEqual([500]);
});
