import { expect, test } from 'vitest';
import { shareOf } from './share.ts';

test('consecutive shares take every input once, and a scale enlarges them', () => {
  const taken = (env) => shareOf([...'abcde'], 3, env).join('');
  expect(['9', '10', '11', 'all'].map((SHARE) => taken({ SHARE }))).toEqual(['ad', 'be', 'c', 'abcde']);
  expect(taken({ SHARE: '10', SHARE_SCALE: '12' })).toBe('abcde');
  expect(taken({ UPDATE_GOLDEN: '1' })).toBe('abcde');
  expect(() => taken({ SHARE: 'most' })).toThrow('whole number');
});
