import { expect, test } from 'vitest';
import { shardOf, shareOf } from './share.ts';

test('consecutive shares take every input once, and a scale enlarges them', () => {
  const taken = (env) => shareOf([...'abcde'], 3, env).join('');
  expect(['9', '10', '11', 'all'].map((SHARE) => taken({ SHARE }))).toEqual(['ad', 'be', 'c', 'abcde']);
  expect(taken({ SHARE: '10', SHARE_SCALE: '12' })).toBe('abcde');
  expect(taken({ UPDATE_GOLDEN: '1' })).toBe('abcde');
  expect(() => taken({ SHARE: 'most' })).toThrow('whole number');
});

test('the shards take every input once', () => {
  const taken = (SHARD) => shardOf([...'abcde'], { SHARD }).join('');
  expect(['1/3', '2/3', '3/3', undefined].map(taken)).toEqual(['ad', 'be', 'c', 'abcde']);
  for (const wrong of ['0/3', '4/3', '2']) expect(() => taken(wrong)).toThrow('such as 2/5');
});
