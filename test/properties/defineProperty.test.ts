import { expect, test } from 'vitest';
import { prepare } from '../../src/index.ts';
import { defineProperty, evaluateRun } from '../../src/properties.ts';

const partition = prepare('example:basic', { fault: ['partition @master at 1s for 20s'] });
const verdictOf = (check, fields = {}) =>
  evaluateRun(partition, 1, [defineProperty({ name: 'p', check, ...fields })]).judgements[0].verdict;

test('only an assertion that ran exercises the property', () => {
  const failOn =
    (event) =>
    ({ on, assert }) =>
      on(event, ({ from }) => assert(false, () => `${from} was replaced`));
  expect(verdictOf(failOn('+switch-master'))).toEqual({
    violatedAtMs: expect.any(Number),
    violation: 'redis-1 was replaced',
    witnessed: true,
  });
  expect(verdictOf(failOn('+tilt'))).toEqual({ violation: null, witnessed: false });
  expect(verdictOf(failOn('+switch-master'), { precondition: 'calm' }).witnessed).toBe(false);
});

test('handlers run at their times', () => {
  const seen = [];
  verdictOf(({ at, afterAction, atEnd, nowMs }) => {
    at(500, () => seen.push(nowMs()));
    afterAction(() => seen.push(Math.floor(nowMs() / 1000)));
    atEnd(({ summary }) => seen.push(summary.writesResumed));
  });
  expect(seen).toEqual([500, 1, 21, true]);
});

test('the closest value says whether its limit is a lower bound', () => {
  expect(verdictOf(({ assertAtMost }) => assertAtMost(4, 5, 'late')).observed).toEqual({
    bound: 5,
    tightest: 4,
  });
  expect(verdictOf(({ assertAtLeast }) => assertAtLeast(6, 5, 'early')).observed.isMinimum).toBe(true);
});

test.each([Infinity, Number.NaN])('%d meets no upper limit', (value) => {
  expect(verdictOf(({ assertAtMost }) => assertAtMost(value, 5, 'too long')).violation).toContain('too long');
});

test.each([
  [undefined, 'check must be a function'],
  [() => false, 'call assert'],
  [({ atEnd }) => atEnd(({ summary }) => summary.failovers === 0), 'atEnd must call assert'],
  [({ on }) => on('+sdown', async () => {}), 'must be synchronous'],
  [({ at }) => at(1, async () => {}), 'must be synchronous'],
  [({ everySecond }) => everySecond(async () => {}), 'must be synchronous'],
  [({ on }) => on('+odwn', () => {}), 'did you mean +odown?'],
  [({ assert }) => assert(() => false), 'not a function'],
])('mistake %# is named', (check, text) => expect(() => verdictOf(check)).toThrow(text));
