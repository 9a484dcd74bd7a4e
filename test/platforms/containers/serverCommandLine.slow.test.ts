import { expect, test } from 'vitest';
import { parseServerCommandLine } from '../../../src/platforms/containers/serverCommandLine.ts';
import { fileStart } from '../../../src/util/parsing/problems.ts';

function optionsOf(commandLine: string, version: number): readonly string[] {
  const server = { product: 'redis', version: [version] } as const;
  return parseServerCommandLine(commandLine.split(' '), fileStart(''), server).options.map(
    ({ text }) => text,
  );
}

test('from Redis 7.0, an option without a value takes the next option as its value', () => {
  const commandLine = 'redis-server --requirepass --masterauth --port 6380 --save --appendonly yes';
  expect(optionsOf(commandLine, 7)).toEqual([
    'requirepass --masterauth',
    'port 6380',
    'save',
    'appendonly yes',
  ]);
  expect(optionsOf(commandLine, 6)).toEqual([
    'requirepass',
    'masterauth',
    'port 6380',
    'save',
    'appendonly yes',
  ]);
});

test('a password in --user is not taken for a redirection', () => {
  const words = 'valkey-server --user w on >secret +ping >/dev/null --port 1 >log'.split(' ');
  const { options } = parseServerCommandLine(words, fileStart('compose.yaml'));
  expect(options.map(({ text }) => text)).toEqual(['user w on >secret +ping', 'port 1']);
});
