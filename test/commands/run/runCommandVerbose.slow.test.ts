/** The default screen of `run`, and what `--verbose` adds. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { runCli } from '../../support/cli.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';
import { expectOneScreen, outcomeOf } from './runCommandOutcome.ts';

const folder = temporaryFolder();
const oneLine = (text: string) => text.replaceAll(/\s+/g, ' ');

/** Writes a scenario with one master, and returns its path. */
function writeScenario(name: string, replicas: number, sentinels: number, rest: object): string {
  const nodes = (prefix: string, from: number, count: number, config: readonly string[]) =>
    Object.fromEntries(Array.from({ length: count }, (_, index) => [`${prefix}${from + index}`, config]));
  const monitor = [
    'sentinel resolve-hostnames yes',
    'sentinel monitor m r1 6379 2',
    'sentinel down-after-milliseconds m 2000',
  ];
  const topology = {
    redis: { r1: [], ...nodes('r', 2, replicas, ['replicaof r1 6379']) },
    sentinels: nodes('s', 1, sentinels, monitor),
  };
  const path = join(folder, `${name}.yaml`);
  writeFileSync(
    path,
    stringify({ name, topology, duration: '60s', ...rest }, { aliasDuplicateObjects: false }),
  );
  return path;
}

describe('examples/redis-ha', () => {
  test('the default screen names only the project’s library, and counts the lint warnings in one line', async () => {
    const outcome = await outcomeOf(
      'examples/redis-ha --set allow=roles-not-kept,saved-addresses,name-vanishes',
    );
    expectOneScreen(outcome);
    expect(outcome.out).toMatch(
      /^PASS {2}Failover in 6\.2 s: writes stopped for 6\.3 s, and none was lost\.\n/,
    );
    expect(outcome.out).not.toContain('ioredis');
    expect(outcome.out).toContain('redis-py 5.2 (ai-service)');
    expect(oneLine(outcome.out)).toMatch(/The files have \d more warnings?/);
    expect(outcome.err).toBe('');
  });

  test('the client table claims nothing beyond its one run per fault', async () => {
    const { out } = await outcomeOf('examples/redis-ha --client ioredis --seed 3');
    expect(out).toContain('(one run per fault, seed 3; varies by seed)');
    expect(oneLine(out)).toMatch(/\(the longest downtime was then \d+\.\d s; tested with the real library\)/);
  });

  test('--client adds a row with the version, in place of the warning', async () => {
    const outcome = await outcomeOf('examples/redis-ha --client ioredis');
    expectOneScreen(outcome);
    expect(outcome.out).toMatch(/\nioredis 6\.2 .*> 15 min +failoverDetector/);
    expect(outcome.out).toMatch(/writes\s+stop\s+for\s+over\s+15\s+min/);
    expect(outcome.out).not.toContain('--client NAME');
  });

  test('if host down leaves no quorum, the table blames no library', async () => {
    const { out } = await outcomeOf('examples/redis-ha --change quorum=3 --client jedis');
    expect(out).toMatch(/\njedis .* no failover +no change is needed/);
  });

  test('--verbose has the grid, the steps, all libraries, rule ids and the speed', async () => {
    const { out } = await outcomeOf('examples/redis-ha --verbose');
    for (const text of ['SDOWN', 'Phases', ' 8 one master', 'ioredis', 'jedis', 'S-ELECT-2', 'real time'])
      expect(out).toContain(text);
  });
});

test('without a failover, the verdict has the reason and the fix, and --client says that it was skipped', {
  tags: 'long',
}, async () => {
  const command = 'test/deployments/one-sentinel --client ioredis';
  const outcome = await outcomeOf(command);
  expectOneScreen(outcome);
  // The Fix leaves the quorum as it is.
  expect(oneLine(outcome.out)).not.toContain('false failovers');
  expect(outcome.out).toMatch(/^FAIL {2}No failover is possible.*\nCause .*sentinel\.conf:3\)\..*\nFix /s);
  expect((await outcomeOf(`${command} --verbose`)).out).toContain('--client was not simulated');
});

test('two masters: what is not simulated stays on stderr', { tags: 'long' }, async () => {
  // The search for a fix awaits many failovers that never come, each for a multiple of these timers.
  const timers = '--change down-after-milliseconds=2s --change failover-timeout=5s';
  const outcome = await outcomeOf(`test/deployments/two-masters ${timers}`);
  expectOneScreen(outcome);
  expect(oneLine(outcome.err)).toContain('not simulated');
});

test.each(['', ' --runs 2'])(
  'many nodes, faults, clients and failed expectations fit%s',
  { tags: 'long' },
  async (flags) => {
    const path = writeScenario('crowded', 7, 7, {
      clients: Array.from({ length: 6 }, (_, index) => ({
        name: `app${index}`,
        discover: 'sentinel',
        write: '200ms',
      })),
      timeline: Array.from({ length: 8 }, (_, index) => ({
        at: `${6 * index}s`,
        pause: `r${index + 1}`,
        for: '5s',
      })),
      expect: Array.from({ length: 40 }, (_, index) => ({ failover: { within: `${index + 1}ms` } })),
    });
    const outcome = await outcomeOf(path + flags);
    expectOneScreen(outcome);
    expect(outcome.out).toMatch(/… \d+ more failed checks \(--verbose\)/);
  },
);

test('a scenario without clients or expectations says so', async () => {
  const outcome = await outcomeOf(writeScenario('bare', 1, 3, { timeline: [{ at: '0s', kill: 'r1' }] }));
  expectOneScreen(outcome, false);
  expect(outcome.out).toMatch(/^Failover in .* r2 is promoted/s);
  expect(outcome.out).toContain('not measured: no client writes');
});

test.each([
  ['', /^[1-9]\d* acknowledged writes were lost, and writes stopped for \d/],
  [' --runs 2', /^2 runs of .* The largest loss was \d+ writes\. The longest write downtime was \d/],
])('a scenario without expectations opens with its cost, not with PASS%s', async (flags, headline) => {
  const path = writeScenario('lossy', 1, 3, {
    duration: '30s',
    clients: [{ name: 'app', discover: 'sentinel', write: '100ms' }],
    timeline: [
      { at: '0s', isolate: 'r2' },
      { at: '2s', kill: 'r1' },
      { at: '2s', rejoin: 'r2' },
    ],
  });
  const outcome = await outcomeOf(path + flags);
  expectOneScreen(outcome, false);
  expect(outcome.out).toMatch(headline);
});

test.each(['', ' --runs 2'])('a deployment without Sentinels fails and says why%s', async (flags) => {
  const path = join(folder, 'compose.yaml');
  writeFileSync(path, stringify({ services: { cache: { image: 'redis:7.0' } } }));
  const outcome = await outcomeOf(path + flags);
  expectOneScreen(outcome);
  expect(outcome.out).toContain('No failover is possible when cache crashes: there is no Sentinel.');
  expect(outcome.out).not.toContain('sentinelsim explain');
});

test('redis-py 8.1 needs the advised options when a Sentinel goes down with the master', async () => {
  const { out } = await runCli(['run', 'examples/redis-ha', '--client', 'redis-py@8.1']);
  expect(out).toMatch(/^redis-py 8\.1 .* > \d+ s .*/m);
  expect(out).toContain('NoBackoff');
});
