/** Retry delays written as the JavaScript functions that client libraries accept. */
import { describe, expect, test } from 'vitest';
import { delay, delayUs } from '../../../models/client/libraries/delayFunction.ts';

const half = () => 0.5;

describe('a delay function', () => {
  test.each([
    ['250', 3, 250],
    ['(times) => Math.min(times * 50, 2000)', 3, 150],
    ['times => Math.min(2 ** (times - 1) * 50, 5000) + Math.floor(Math.random() * 200)', 3, 300],
    ['retries => retries > 10 ? false : 100', 10, 100],
    ['retries => retries > 10 ? false : 100', 11, null],
    ['() => 60_000', 1, 60_000],
    ['function (times) { return times * 10; }', 2, 20],
    ['(n) => { if (n >= 5) return null; const ms = n * 100; return ms + 1; }', 2, 201],
    ['(n) => { if (n >= 5) { return null; } return 7 }', 5, null],
    ['(n) => { if (n > 2) { return new Error("no more (3)"); } else { return n * 100; } }', 2, 200],
    ['(n) => { if (n > 2) { return new Error("no more (3)"); } else { return n * 100; } }', 3, null],
    ['(n) => { if (n > 2) return; return 7; }', 3, null],
    ['n => 100 - 2 * 3 % 4 / 2', 1, 99],
  ])('%s gives for attempt %i a delay of %s ms', (text, attempt, expected) => {
    expect(delayUs(text, attempt, half)).toBe(expected === null ? null : expected * 1000);
  });

  test.each([
    'times => later(times)',
    '(times) => process.exit()',
    'times =>',
    '1 2',
    'times => `100`',
    '((',
  ])('%s is rejected', (text) => {
    expect(delay('100').read(text)).toBeNull();
  });

  test('null and false mean no further attempt', () => {
    expect([delay('100').read(null), delay('100').read(false)]).toEqual([{ value: null }, { value: null }]);
  });
});
