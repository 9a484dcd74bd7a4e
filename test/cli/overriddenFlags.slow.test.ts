import { afterEach, expect, test } from 'vitest';
import { parseArguments } from '../../src/main.ts';
import { onIgnoredFlags } from '../../src/util/parsing/ignoredFlags.ts';

afterEach(() => onIgnoredFlags(null));

test.each([
  ['run . --trace messages --out a.json', ['--out has no effect with --trace']],
  ['explore . --json --csv --md', ['--csv and --md have no effect with --json']],
  ['explore . --shard 1/2 --html a.html', ['--html has no effect with --shard 1/2']],
  ['explore . --shard 1/1 --html a.html', []],
  ['explore . --lab-site file:///lab.html', ['without --html']],
  ['explain --glossary --seed 2 --no-color', ['--seed has no effect with --glossary']],
  ['test . --faults crash --faults pause', ['only the last value counts']],
  ['run . --change tcp-keepalive=5', ['--change tcp-keepalive has no effect']],
  ['run . -f a -f b --hosts a=b --hosts c=d --verbose', []],
])('%s warns of %j', (line, expected) => {
  const warnings = [];
  onIgnoredFlags((warning) => warnings.push(warning));
  parseArguments(line.split(' '));
  expect(warnings).toEqual(expected.map((text) => expect.stringContaining(text)));
});
