/** `--fault` and `--require` mean the same in `run`, `test`, `explore` and `explain`. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { splitCommandLine } from '../../src/input/compose/parser/commandLine.ts';
import { runCli } from '../support/cli.ts';

const cwd = mkdtempSync(join(tmpdir(), 'fault-and-require-'));
const cli = (line) => runCli(splitCommandLine(line).words, { cwd });
const CRASH = 'example:basic --fault "crash @master"';
const COMMANDS = ['run', 'run --runs 2', 'explain', 'test --runs 2', 'explore --runs 2 --vary quorum=1,2'];
writeFileSync(
  join(cwd, 'idle.yaml'),
  'deployment: example:basic\ntimeline: [{ at: 0s, crash: sentinel-1 }]\n',
);

test.each([
  [`${CRASH} --require "downtime within 10s" --require "failovers atMost 1"`, 0],
  [`${CRASH} --require "downtime within 10s" --require "no failover"`, 1],
  [`${CRASH} --change down-after-milliseconds=20s --require "downtime within 10s"`, 1],
  [`${CRASH} --require "in sync within 1m"`, 1],
  [`${CRASH} --require "downtime within 10s" --require "no failover when pause @master for 2s"`, 0],
  [`${CRASH} --require "downtime within 10s" --require "no failover when pause @master for 20s"`, 1],
  ['idle.yaml --fault "crash @master at 5s" --require "downtime within 10s"', 0],
  ['idle.yaml --fault "crash @master at 5s" --require "downtime within 3s"', 1],
  [`${CRASH} --require "uptime within 3s"`, 2],
])('every command answers %s with status %i', async (question, status) => {
  for (const command of COMMANDS) {
    const result = await cli(`${command} ${question}`);
    expect(result.status, `${command}\n${result.out}${result.err}`).toBe(status);
  }
});

test('without a fault, run judges the built-in failover test, and for pods also their restarts', async () => {
  expect((await cli('run example:basic --require "downtime within 10s"')).status).toBe(0);
  expect((await cli('run example:basic --require "downtime within 3s"')).status).toBe(1);
  const pods = await cli('run example:kubernetes --quiet --require "downtime within 7s"');
  expect(pods.status).toBe(1);
  expect(pods.out).toContain('a container crash of redis-0 misses "downtime within 7s"');
});

test.each(['', '--runs 2'])(
  'run %s warns if its thresholds are met although writes never resume',
  async (runs) => {
    const { out } = await cli(`run ${CRASH} --fault "crash @sentinels" --require "no failover" ${runs}`);
    expect(out).toMatch(/^WARN .*No threshold covers the outage/s);
  },
);

test('run shows the fault that its only threshold names', async () => {
  const { out } = await cli('run example:basic --json --require "no failover when pause @master for 2s"');
  const { failovers, expectations } = JSON.parse(out);
  expect(failovers).toEqual([]);
  expect(expectations).toMatchObject([{ expect: 'no failover when pause @master for 2s', held: true }]);
});

test('explain says where a figure comes from', async () => {
  const question = `explain ${CRASH} --require "lostWrites atMost 0" --require "downtime within 3s"`;
  expect((await cli(question)).out).toMatch(
    /^✗ "downtime within 3s" is not met.*\n.*down-after-milliseconds/,
  );
  expect(JSON.parse((await cli(`${question} --json`)).out).thresholds).toMatchObject([
    { text: 'lostWrites atMost 0', status: 'passed', observed: '0' },
    { text: 'downtime within 3s', status: 'failed' },
  ]);
});

test.each(['run', 'test --runs 2'])(
  'the commands that %s suggests miss the threshold too',
  async (command) => {
    const { out } = await cli(`${command} ${CRASH} --require "downtime within 3s"`);
    const suggested = out.match(/(?<=sentinelsim )(run|explain) example:[^·\n]*/g);
    expect(suggested.length).toBeGreaterThan(0);
    for (const line of suggested) expect((await cli(line)).status, line).toBe(1);
  },
);

test('test reports the named fault as it is, and says that it tested no other', async () => {
  const question = 'test example:basic --fault "down host-1" --runs 2 --require';
  expect((await cli(`${question} "downtime within 3s"`)).out).toMatch(/^FAIL .* the host of redis-1 is down/);
  expect((await cli(`${question} "downtime within 30s"`)).out).toMatch(/^PASS .*No other fault/);
});

test('test suggests check without the fault, which check does not take', async () => {
  const { err } = await cli('test example:redis-ha --fault "crash @master" --runs 1');
  expect(err).toContain('sentinelsim check example:redis-ha\n');
});

test.each([
  ['run example:basic --require "p99 downtime within 9s"', /percentile.*sentinelsim test/s],
  ['explain example:basic --require "survives restarts"', /sentinelsim test/],
  ['run example:basic --require "downtime within 9m a year"', /no year is simulated/],
  ['run example:basic --client ioredis --require "downtime within 9s"', /Add --fault/],
  ['test example:basic --faults "crash @master"', /--fault "crash @master"/],
  ['explain sentinel.log --fault "crash @master"', /--fault does not apply to logs.*Name the deployment/s],
  ['explain stored.json --require "no failover"', /--require does not apply to a stored run result/],
])('%s is refused, with the way to ask it', async (line, message) => {
  writeFileSync(join(cwd, 'sentinel.log'), '1:X 01 Jan 2025 10:00:00.000 # +sdown master m 10.0.0.1 6379\n');
  if (line.includes('stored.json')) await cli(`run ${CRASH} --out stored.json`);
  const { status, err } = await cli(line);
  expect(status).toBe(2);
  expect(err).toMatch(message);
});
