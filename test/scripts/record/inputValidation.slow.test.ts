import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parseRecordArguments } from '../../../scripts/record/arguments.ts';
import { parseVersion, versionMismatch } from '../../../scripts/record/redisBinaries.ts';
import { assertRecordable } from '../../../scripts/record/unrecordable.ts';
import { UsageError } from '../../../src/cli/usageError.ts';
import { loadScenario, parseScenario } from '../../../src/load/loadScenario.ts';
import { formatDiagnostic } from '../../../src/util/parsing/diagnostic.ts';
import { diagnosticsOf, writeFiles } from '../../support/inputFiles.ts';

const TOPOLOGY = `topology:
  redis: { r1: [], r2: [replicaof r1 6379] }
  sentinels: { s1: [sentinel resolve-hostnames yes, sentinel monitor m r1 6379 1] }
`;

function validate(text: string, hasNamespaces: boolean): void {
  const path = join(writeFiles({ 's.yaml': TOPOLOGY + text }), 's.yaml');
  assertRecordable(path, loadScenario(path), hasNamespaces);
}

function errorsOf(text: string, hasNamespaces: boolean): string[] {
  return diagnosticsOf(() => validate(text, hasNamespaces)).map(
    (diagnostic) =>
      `${diagnostic.at.line}:${diagnostic.at.column} ${formatDiagnostic(diagnostic).split(': error: ')[1]}`,
  );
}

describe('unrecordable scenario features are rejected with their position', () => {
  test.each([
    ['clock: { node: r1, by: 5s }', 'clock'],
    ['restore: r1', 'restore'],
    ['disk: { node: r1, full: true }', 'disk'],
    ['network: { latency: 5ms }', 'network'],
  ])('%s is always rejected', (entry, action) => {
    const [first, ...more] = errorsOf(`timeline:\n  - { at: 0s, ${entry} }\n`, true);
    expect(more).toEqual([]);
    expect(first).toMatch(new RegExp(`^5:15 ${action} cannot be recorded: `));
    expect(first).toContain('simulate it: sentinelsim run');
  });

  test.each([
    'isolate: r1',
    'rejoin: r1',
    'cut: [[r1], [r2]]',
    'cut-one-way: [[r1], [r2]]',
    'heal: all',
    'names: { unresolvable: [r1] }',
  ])('%s is rejected only without namespaces', (entry) => {
    const text = `timeline:\n  - { at: 0s, ${entry} }\n`;
    expect(() => validate(text, true)).not.toThrow();
    expect(errorsOf(text, false)).toEqual([expect.stringMatching(/^5:15 .* needs a network namespace/)]);
  });

  test('process actions and commands need no namespaces', () => {
    const actions = ['kill: r1', 'stop: r1', 'start: r1', 'pause: r1', 'resume: r1', 'command: [r1, PING]'];
    const text = `timeline:\n${actions.map((action) => `  - { at: 0s, ${action} }\n`).join('')}`;
    expect(() => validate(text, false)).not.toThrow();
  });

  test("a latency close to the machine's own is accepted; higher latency, jitter and loss are rejected", () => {
    expect(() => validate('network: { latency: 50us }\n', true)).not.toThrow();
    for (const conditions of ['latency: 5ms', 'jitter: 1ms', 'loss: 0.01'])
      expect(errorsOf(`network: { ${conditions} }\n`, true)).toEqual([
        expect.stringMatching(/^4:10 these conditions cannot be recorded/),
      ]);
  });

  test('all errors in a file are reported together', () => {
    expect(
      errorsOf('timeline:\n  - { at: 0s, power-off: r1 }\n  - { at: 1s, isolate: r1 }\n', false),
    ).toHaveLength(2);
  });
});

describe('the arguments of npm run record', () => {
  test('by default, a scenario is recorded once to standard output', () => {
    expect(parseRecordArguments(['s.yaml'])).toEqual({
      path: 's.yaml',
      properties: null,
      out: null,
      runs: 1,
      seed: 1,
      parallel: 1,
      quiet: false,
      server: 'redis-server',
      sentinel: 'redis-sentinel',
    });
  });

  test('--parallel is limited to the number of runs', () => {
    expect(parseRecordArguments(['s.yaml', '--runs', '3', '--parallel', '8'])).toMatchObject({ parallel: 3 });
  });

  test.each([[[]], [['s.yaml', '--runs', '0']], [['s.yaml', '--rums', '1']], [['a', 'b']]])(
    '%j is a usage error',
    (args) => {
      expect(() => parseRecordArguments(args)).toThrow(UsageError);
    },
  );

  test('--help lists the requirements', () => {
    expect(parseRecordArguments(['--help'])).toMatch(/iproute2/);
  });
});

test("the source of a run result is parsed from the server's version output", () => {
  expect(parseVersion('Redis server v=7.0.15 sha=00000000:0 malloc=jemalloc-5.3.0 bits=64')).toBe(
    'redis 7.0.15',
  );
  expect(parseVersion('Valkey server v=8.0.1 sha=0')).toBe('valkey 8.0.1');
  expect(parseVersion('something else')).toBe('redis of unknown version');
});

test('a scenario that names another series than the recorded program gets a warning', () => {
  const warning = (server: string | undefined, version: string) => {
    const text = JSON.stringify({
      name: 'x',
      topology: { server, redis: { r1: [] }, sentinels: {} },
      timeline: [],
      duration: '1s',
    });
    return versionMismatch(parseScenario(text, 'x.yaml').deployment, { server: '', sentinel: '', version });
  };
  expect(warning('valkey:9.1', 'redis 7.0.15')).toContain(
    'r1 runs Valkey 9.1 in the scenario, but Redis 7.0.15 is recorded',
  );
  expect(warning('redis:8.6', 'redis 8.8.0')).not.toBeNull();
  expect(warning('redis:8', 'redis 8.8.0')).toBeNull();
  expect(warning(undefined, 'redis 8.8.0')).toBeNull();
});
