import { expect, test } from 'vitest';
import type { TextRequest } from '../../src/cli/parseArguments.ts';
import { parseArguments } from '../../src/main.ts';
import { LISTED_FLAGS } from './listedFlags.ts';

test.each(LISTED_FLAGS)('$command accepts $flag, which changes the request', ({ plain, args }) => {
  expect(parseArguments(args)).not.toEqual(parseArguments(plain));
});

test.each([...new Set(LISTED_FLAGS.map(({ command }) => command))])(
  '%s --help fits 100 columns',
  (command) => {
    const { text } = parseArguments([command, '--help']) as TextRequest;
    expect(text.split('\n').filter((line) => line.length > 100)).toEqual([]);
  },
);
