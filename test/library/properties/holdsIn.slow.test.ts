import { readdirSync } from 'node:fs';
import fc from 'fast-check';
import { afterEach, describe, expect, test } from 'vitest';
import { defineCluster } from '../../../src/index.ts';
import { assertAsyncProperty, assertProperty, defineProperty, runOf } from '../../../src/properties.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const numbers = fc.integer({ min: 0, max: 9999 });
/** The failing values are at one end of the range, which fast-check prefers. */
const coin = (share) => fc.property(numbers, (number) => number >= Math.round(10_000 * (1 - share)));

function messageOf(check) {
  try {
    check();
  } catch (error) {
    return error.message;
  }
  return 'PASS';
}

describe.each([
  [0.5, 0.005],
  [0.9, 0.002],
  [0.99, 0.0005],
])('of 200 coins near the required share of %d, at most 2.5 %% get the wrong verdict', (holdsIn, offset) => {
  const count = (share, verdict) =>
    Array.from({ length: 200 }, (_, seed) =>
      messageOf(() => assertProperty(coin(share), { holdsIn, seed, endOnFailure: true })),
    ).filter((message) => message.startsWith(verdict)).length;

  test('just below it', () => expect(count(holdsIn - offset, 'PASS')).toBeLessThanOrEqual(5));
  test('just above it', () => expect(count(holdsIn + offset, 'The share is below')).toBeLessThanOrEqual(5));
});

test('a pass gives the share, whose cases are drawn without bias', () => {
  const { runs, share } = assertProperty(coin(0.98), { holdsIn: 0.95, seed: 1 });
  const drawn = fc.sample(numbers, { seed: 1, numRuns: runs, unbiased: true });
  expect(share).toMatchObject({ cases: runs, measured: drawn.filter((each) => each >= 200).length / runs });
  expect(share.low).toBeGreaterThanOrEqual(0.95);
});

test('neither skipped cases nor shrinking count, and the printed options replay the failure', () => {
  const property = fc.property(numbers, (number) => {
    fc.pre(number % 2 === 0);
    return number < 5000;
  });
  const message = messageOf(() => assertProperty(property, { holdsIn: 0.9, seed: 3 }));
  const counted = fc
    .sample(numbers, { seed: 3, numRuns: 400, unbiased: true })
    .filter((each) => each % 2 === 0)
    .slice(0, 100);
  expect(message).toContain(`holds in ${counted.filter((each) => each < 5000).length} of 100 cases`);
  const [, path] = /path: "(.*)"/.exec(message);
  const [counterexample] = /Counterexample: .*/.exec(message);
  expect(() => assertProperty(property, { holdsIn: 0.9, seed: 3, path, endOnFailure: true })).toThrow(
    counterexample,
  );
});

test('too few cases are inconclusive, and the number that the error gives decides', () => {
  const message = messageOf(() => assertProperty(coin(1), { holdsIn: 0.99, maxRuns: 150 }));
  expect(message).toMatch(/^INCONCLUSIVE.*150 of 150 cases/);
  const maxRuns = Number(/about (\d+) runs/.exec(message)[1]);
  expect(assertProperty(coin(1), { holdsIn: 0.99, maxRuns }).share.measured).toBe(1);
});

test('a property that skips all cases does not pass', () => {
  const property = fc.property(numbers, () => fc.pre(false));
  expect(() => assertProperty(property, { holdsIn: 0.99 })).toThrow(/INCONCLUSIVE.*maxSkipsPerRun/s);
});

test('a low share fails even if its failing case holds when it is repeated', () => {
  let calls = 0;
  const property = fc.property(numbers, () => ++calls > 50);
  expect(() => assertProperty(property, { holdsIn: 0.9 })).toThrow(/^The share is below.*50 of 100/);
});

describe('with a global configuration of fast-check', () => {
  afterEach(() => fc.resetConfigureGlobal());

  test.each([
    { ignoreEqualValues: true },
    { skipEqualValues: true },
    { examples: Array(200).fill([1]) },
    { plugins: [fc.ignoreEqualValues()] },
    { plugins: [fc.skipEqualValues()] },
    { plugins: [fc.unbiased(), fc.beforeEach(() => {})] },
    { path: '7' },
  ])('the share is that of independent draws (%#)', (configuration) => {
    const property = fc.property(fc.oneof(fc.constant(-1), fc.nat()), (number) => number >= 0);
    const check = () => assertProperty(property, { holdsIn: 0.9, seed: 1 });
    const [expected] = messageOf(check).split('\n');
    fc.configureGlobal(configuration);
    expect(check).toThrow(expected);
  });

  test.each(
    Object.entries({
      skips: { decorateRun: (run) => (values) => (/-1/.test(fc.stringify(values)) ? null : run(values)) },
      repeats: { decorateRun: (run) => (values) => run(values) ?? run(values) },
      replaces: { decorateGenerate: () => () => new fc.Value([1], undefined) },
    }),
  )('no share is measured if a plug-in %s cases', (_, plugin) => {
    fc.configureGlobal({ plugins: [() => plugin] });
    const property = fc.property(fc.oneof(fc.constant(-1), fc.nat()), (number) => number >= 0);
    expect(() => assertProperty(property, { holdsIn: 0.9, seed: 1 })).toThrow(/^holdsIn cannot measure/);
  });

  test('a case that times out fails the test, although the share is high enough', async () => {
    fc.configureGlobal({ timeout: 1000 });
    let calls = 0;
    const property = fc.asyncProperty(numbers, async () => {
      if (++calls === 90) await new Promise(() => {});
    });
    await expect(assertAsyncProperty(property, { holdsIn: 0.9, seed: 1 })).rejects.toThrow(
      /^Error: Property timeout/,
    );
  });
});

test('a situation may be reached in any run that the share needs', () => {
  let calls = 0;
  const property = fc.property(numbers, () => {
    if (++calls !== 400) return;
    const run = defineCluster({ downAfter: '1s' }).start();
    run.inject('crash @master');
    run.waitFor('+odown');
  });
  expect(assertProperty(property, { holdsIn: 0.99, mustReach: ['odown'] }).reached.odown).toBe(1);
});

test.each([0, 1, 99, '99%', Number.NaN])('holdsIn %s is refused', (holdsIn) => {
  expect(() => assertProperty(coin(1), { holdsIn })).toThrow(TypeError);
});

test('an asynchronous property gets the same verdicts', async () => {
  const asyncCoin = fc.asyncProperty(numbers, async (number) => number >= 500);
  const options = { holdsIn: 0.9, seed: 1 };
  expect(await assertAsyncProperty(asyncCoin, options)).toEqual(assertProperty(coin(0.95), options));
  await expect(assertAsyncProperty(asyncCoin, { holdsIn: 0.99, seed: 1 })).rejects.toThrow(
    messageOf(() => assertProperty(coin(0.95), { holdsIn: 0.99, seed: 1 })).split('\n')[0],
  );
});

test('a failure has the interval, and one saved run with its cause', () => {
  const out = temporaryFolder();
  const property = fc.property(fc.nat(), (seed) => {
    const run = defineCluster({ downAfter: '1s' }).start({ seed });
    run.inject('crash @master');
    run.advance('6s');
    return run.summary().downtimeMs < 1000;
  });
  expect(() => assertProperty(property, { holdsIn: 0.9, numRuns: 10, seed: 1, out })).toThrow(
    /0 of 10 cases.*95 % interval: 0 to .*\nCause: .*Watch it/s,
  );
  expect(readdirSync(out).filter((name) => name.endsWith('.yaml'))).toHaveLength(1);
});

test('a drawn run that does not exercise the property is no case', () => {
  const inFailovers = (holds) =>
    defineProperty({
      name: 'in-failovers',
      statement: 'A claim about failovers.',
      check: ({ on, assert }) => on('+promoted-slave', () => assert(holds)),
    });
  const runs = runOf(defineCluster({ downAfter: '1s', failoverTimeout: '3s' }), {
    kinds: ['crash'],
    maxFaults: 1,
  });
  const options = { holdsIn: 0.3, numRuns: 20, seed: 1, out: temporaryFolder(), endOnFailure: true };
  const evidence = assertProperty(inFailovers(true), runs, options);
  expect(evidence.share.cases).toBe(evidence.exercised['in-failovers']);
  expect(evidence.share.cases).toBeLessThan(evidence.runs);
  expect(() => assertProperty(inFailovers(false), runs, options)).toThrow(
    /holds in 0 of .*is violated.*Watch it/s,
  );
});
