import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { defineCluster } from '../../../src/index.ts';
import { assertProperty, checkRun, defineProperty, runOf, violationOf } from '../../../src/properties.ts';

const folder = mkdtempSync(join(tmpdir(), 'check-errors-'));
afterAll(() => rmSync(folder, { recursive: true }));
const runs = runOf(defineCluster(), { kinds: ['pause'], minFaults: 1, maxFaults: 1, durationMs: 2000 });
const [run] = fc.sample(runs, { seed: 1, numRuns: 1 });

function typo() {
  return undefined.length;
}

test.each([
  ['check', typo],
  ['at', ({ at }) => at(10, typo)],
  ['every', ({ every }) => every('1s', typo)],
  ['everySecond', ({ everySecond }) => everySecond(typo)],
  ['afterAction', ({ afterAction }) => afterAction(typo)],
  ['on', ({ on }) => on('+sentinel', typo)],
  ['atEnd', ({ atEnd }) => atEnd(typo)],
])('an exception in %s is an error of the check, and is neither shrunk nor saved', (_, body) => {
  let calls = 0;
  const broken = defineProperty({
    name: 'broken',
    check(scope) {
      calls++;
      body(scope);
    },
  });
  const options = { seed: 1, out: join(folder, 'none') };
  const error = {
    message: expect.stringMatching(/^The check of broken threw/),
    stack: expect.stringContaining('typo'),
  };
  for (const call of [
    () => assertProperty(broken, runs, options),
    () =>
      assertProperty(
        fc.property(runs, (each) => violationOf(broken, each) === null),
        options,
      ),
    () => checkRun(run.prepared, run.seed, [broken]),
  ])
    expect(call).toThrow(expect.objectContaining(error));
  expect(calls).toBe(3);
  expect(existsSync(options.out)).toBe(false);
});

test('a failed expect in a check is a violation', () => {
  const strict = defineProperty({
    name: 'strict',
    check: ({ atEnd }) => atEnd(({ result }) => void expect(result.actions).toHaveLength(0)),
  });
  expect(() => assertProperty(strict, runs, { seed: 1, out: folder })).toThrow(
    /^strict is violated after 1 run.*\nIt needs each of its faults, and fails again with 20 of 20 other seeds/,
  );
  expect(existsSync(join(folder, 'counterexample-strict.yaml'))).toBe(true);
  expect(() => checkRun(run.prepared, run.seed, [strict])).toThrow('to have a length of');
});

// The CommonJS build is a second copy of fast-check, as a user's own is.
const { pre } = createRequire(import.meta.url)('fast-check');

test.each([
  ['drawn runs', (property, options) => assertProperty(property, runs, options)],
  [
    'a predicate',
    (property, options) =>
      assertProperty(
        fc.property(runs, (each) => violationOf(property, each) === null),
        options,
      ),
  ],
])('`fc.pre` in a check skips the run, with %s', (_, check) => {
  let calls = 0;
  const skipping = (name, applies, holds) =>
    defineProperty({
      name,
      check: ({ atEnd, assert }) =>
        atEnd(({ result }) => {
          pre(applies(result));
          assert(holds);
        }),
    });
  const options = { seed: 1, numRuns: 3, out: join(folder, 'skipped') };
  expect(
    check(
      skipping('every-other', () => ++calls % 2 === 0, true),
      options,
    ).runs,
  ).toBe(3);
  expect(calls).toBe(6);
  // Shrinking tries the run without its fault, which is skipped.
  expect(() =>
    check(
      skipping('with-fault', ({ actions }) => actions.length > 0, false),
      options,
    ),
  ).toThrow(/skipped.*\.yaml/);
});
