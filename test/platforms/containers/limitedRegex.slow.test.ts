import { expect, test } from 'vitest';
import { globRegex, posixRegex } from '../../../src/platforms/containers/shell/common/patterns.ts';

const TEXT = 'a'.repeat(80);

test.each([posixRegex(['(a|A)+\\1b'], 'extended', true), globRegex(`${'*a'.repeat(12)}b`)])(
  '%s stops at the work limit',
  (regex) => {
    expect(() => TEXT.search(regex)).toThrow('a pattern that takes more than');
  },
);

test('nested repetitions and long texts match if they take few steps', () => {
  expect('at node-1.cache.local'.search(posixRegex(['\\<([a-z0-9-]+\\.){2,}local$'], 'extended'))).toBe(3);
  expect(globRegex('*role:master*').test(`role:master${TEXT.repeat(500)}`)).toBe(true);
  expect(globRegex('*role:master*').test(TEXT.repeat(500))).toBe(false);
});
