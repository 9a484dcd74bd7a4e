import { describe, expect, it } from 'vitest';
import { defineCommands, type TextRequest } from '../../src/cli/parseArguments.ts';
import { speedText, wantsColour } from '../../src/cli/printing.ts';
import { COMMANDS, parseArguments } from '../../src/main.ts';

const run = {
  command: 'run',
  target: 'x.yaml',
  seed: 1,
  runs: 1,
  color: true,
};

describe('argument parsing', () => {
  it('applies the defaults of run', () => {
    expect(parseArguments(['run', 'x.yaml'])).toEqual(run);
  });

  it('parses every option of run', () => {
    const args = 'run x.yaml --seed 7 --runs 20 --json --out y.jsonl --quiet --no-color'.split(' ');
    const expected = {
      ...run,
      seed: 7,
      hasSeed: true,
      runs: 20,
      json: true,
      out: 'y.jsonl',
      quiet: true,
      color: false,
    };
    expect(parseArguments(args)).toEqual(expected);
  });

  it('merges comma-separated and repeated --hosts values', () => {
    const args = 'run conf --hosts a=10.0.0.1,b=10.0.0.2 --hosts c=db3'.split(' ');
    const hosts = new Map([
      ['a', '10.0.0.1'],
      ['b', '10.0.0.2'],
      ['c', 'db3'],
    ]);
    expect(parseArguments(args)).toEqual({ ...run, target: 'conf', hosts });
  });

  it.each([[[]], [['--help']], [['run', '--help']]])('returns the help for %j', (args) => {
    const request = parseArguments(args);
    expect(request).toMatchObject({ command: 'text', text: expect.stringContaining('Examples:') });
  });

  it('groups every command in a help text that fits one screen', () => {
    const lines = (parseArguments(['--help']) as TextRequest).text.trimEnd().split('\n');
    const listed = lines.flatMap((line) => /^ {2}([a-z]+) {2}/.exec(line)?.[1] ?? []);
    const { commands } = defineCommands(COMMANDS).program;
    expect(listed.slice(0, 6)).toEqual(['run', 'check', 'test', 'explore', 'explain', 'lab']);
    expect(listed.sort()).toEqual(commands.map((command) => command.name()).sort());
    expect(lines.length).toBeLessThanOrEqual(30);
    expect(lines.filter((line) => line.length > 100)).toEqual([]);
  });

  it('check --help lists the alias --json last', () => {
    const { text } = parseArguments(['check', '--help']) as TextRequest;
    const options = text.split('Options:')[1]!.split('\n\n')[0]!;
    expect(options.split('\n').at(-1)).toContain('  --json ');
  });

  it('returns the version for --version', () => {
    expect(parseArguments(['--version'])).toMatchObject({ text: expect.stringMatching(/^\d+\.\d+\.\d+\n$/) });
  });

  it.each([
    ['run', /missing required argument 'target'/],
    ['run x --seed -1', /Expected a whole number from 0 to 9007199254740991/],
    ['run x --seed 1e3', /Expected a whole number/],
    ['run x --seed 9007199254740992', /Expected a whole number/],
    ['run x --seed 9007199254740991 --runs 2', /is too large for 2 consecutive seeds/],
    ['run x --hosts 10.0.0.1', /Expected a=10.0.0.1,b=10.0.0.2/],
    ['run x --runs 0', /Expected a whole number from 1 to 1000000/],
    ['run x --sed 3', /Did you mean one of --seed/],
    [
      'check x --require y',
      /this command has no --require option; it belongs to run, test, explore and explain/,
    ],
    ['run x --faults y', /it belongs to test and explore\nDid you mean --fault\?/],
    ['lab x -v', /this command has no -v option; it belongs to run, check, test/],
    ['rum x', /Did you mean run\?/],
    ['run x y', /too many arguments/],
  ])('rejects %s', (line, message) => {
    expect(() => parseArguments(line.split(' '))).toThrow(message);
  });
});

const stream = (isTTY: boolean) => ({ isTTY, write: () => true, once: () => {} });

it.each([
  [true, true, {}, true],
  [false, true, {}, false],
  [true, false, {}, false],
  [true, true, { NO_COLOR: '1' }, false],
  [true, true, { TERM: 'dumb' }, false],
  [false, true, { FORCE_COLOR: '1' }, true],
  [false, false, { FORCE_COLOR: '1' }, false],
])(
  'colour output: terminal %s, allowed %s, environment %j → %s',
  (isTTY, isAllowed, environment, expected) => {
    expect(wantsColour(stream(isTTY), isAllowed, environment)).toBe(expected);
  },
);

it('speedText rounds the speed-up to two significant digits', () => {
  expect(speedText(60_000, 2.13)).toBe('60 s simulated in 2.1 ms, 28,000 × real time');
});
