import { expect, test } from 'vitest';
import { readServerCall } from '../../../src/input/docker/serverCall.ts';
import { startOf } from '../../../src/util/parsing/problems.ts';

function optionsOf(words: string, version: number): readonly string[] {
  const server = { product: 'redis', version: [version] } as const;
  return readServerCall(words.split(' '), startOf(''), server).options.map(({ text }) => text);
}

test('an option without a value takes the next one for it, from Redis 7.0 on', () => {
  const words = 'redis-server --requirepass --masterauth --port 6380 --save --appendonly yes';
  expect(optionsOf(words, 7)).toEqual(['requirepass --masterauth', 'port 6380', 'save', 'appendonly yes']);
  expect(optionsOf(words, 6)).toEqual(['requirepass', 'masterauth', 'port 6380', 'save', 'appendonly yes']);
});
