/** `--fault` and `--require` mean the same in `run`, `test`, `explore` and `explain`. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { splitCommandLine } from '../../src/input/compose/parser/commandLine.ts';
import { runCli } from '../support/cli.ts';
import { runWithoutFix } from '../support/stages.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

const cwd = temporaryFolder();
const cli = (line) => runCli(splitCommandLine(line).words, { cwd });
const judged = (line) => runWithoutFix(splitCommandLine(line).words, { cwd });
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
    const result = await (status === 2 ? cli : judged)(`${command} ${question}`);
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
    expect(out).toMatch(/^WARN .*^Accept +--set allow=bad-end\/writes-stop/ms);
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
    /^✗ "downtime within 3s" is not met.*\n.*\n?.*down-after-milliseconds/,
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
  expect((await judged(`${question} "downtime within 3s"`)).out).toMatch(
    /^FAIL .* the host of redis-1 is down/,
  );
  expect((await judged(`${question} "downtime within 30s"`)).out).toMatch(/^PASS .*No other fault/);
});

test('test suggests check without the fault, which check does not take', async () => {
  const { err } = await cli('test example:redis-ha --fault "crash @master" --runs 1');
  expect(err).toContain('sentinelsim check example:redis-ha\n');
});

test.each([
  ['run example:basic --require "p99 downtime within 9s"', /percentile.*sentinelsim test/s],
  ['explain example:basic --require "survives restarts"', /sentinelsim test/],
  ['run example:basic --require "downtime within 9m a year"', /no year is simulated/],
  ['run example:basic --trace messages --require "downtime within 1s"', /--trace .* --require/],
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

const NO_LOSS = '--require "lostWrites atMost 0 when partition @master for 30s"';
const flat = ({ out }) => out.replace(/\s+/g, ' ');

test.each(['run', 'explain', 'test --runs 1'])(
  '%s measures the same for a threshold with its own fault, whatever else is asked',
  async (command) => {
    const figures = [];
    for (const more of ['', '--fault "crash sentinel-1 for 5s"', '--require "failovers atMost 9"']) {
      const { status, out } = await judged(`${command} example:basic ${NO_LOSS} ${more} --json`);
      expect(status, more).toBe(1);
      const { expectations, thresholds, laws } = JSON.parse(out);
      const own = (thresholds ?? expectations ?? laws).find((each) =>
        (each.text ?? each.expect ?? each.name).includes(' when '),
      );
      figures.push(own.observed ?? own.worst.value);
    }
    expect(figures[0]).toBeTruthy();
    expect(figures).toEqual([figures[0], figures[0], figures[0]]);
  },
);

test('random partitions beside a --fault lose the writes of a client beside the master', async () => {
  const question = '--fault "crash sentinel-1 for 1s" --faults partition --require "lostWrites atMost 5"';
  expect(flat(await cli(`test example:basic ${question} --runs 10`))).toMatch(
    /^FAIL .*writes of the master-side client/,
  );
});

test('test names the faults that its thresholds add to --fault', async () => {
  const thresholds = '--require "survives restarts" --require "no failover when pause @master for 1s"';
  const text = flat(await judged(`test ${CRASH} ${thresholds} --runs 2`));
  expect(text).toMatch(/in 2 runs in which .* Separate runs tested "pause @master for 1s" and restarts\./);
  expect(text).not.toContain('No other fault');
});

test('the thresholds of the project hold under test --fault, and a scenario says that they do not', async () => {
  const folder = join(cwd, 'project');
  cpSync(new URL('../../examples/recommended', import.meta.url), folder, { recursive: true });
  const compose = parse(readFileSync(join(folder, 'compose.yaml'), 'utf8'), { merge: true });
  compose['x-sentinelsim'].require = ['downtime within 1s'];
  writeFileSync(join(folder, 'compose.yaml'), stringify(compose));
  writeFileSync(join(cwd, 'own.yaml'), 'deployment: project\ntimeline: [{ at: 0s, crash: "@master" }]\n');
  const limited = await judged('test project --fault "crash @master" --runs 1');
  expect(flat(limited)).toMatch(/^FAIL .*downtime within 1s/);
  expect(flat(await cli('test own.yaml --runs 1'))).toContain('x-sentinelsim.require were not applied');
  const study = 'explore project --fault "crash @master" --vary quorum=1,2 --runs 1';
  expect((await cli(`${study} --require "downtime within 1m"`)).status).toBe(0);
});

test('test shows the outage that fails the check, and its cause', async () => {
  const faults = '--fault "crash @master for 30s" --fault "crash redis-1,redis-2,redis-3 at 70s"';
  const text = flat(await cli(`test example:basic ${faults} --fault "crash @sentinels at 60s" --runs 1`));
  expect(text).toMatch(/effect No failover .* Between 70\.0+ s and the end of the run/);
  expect(text).toContain('Cause redis-3 is down (crash at 70.0 s). No Sentinel runs');
});

test('run gives the figure of a threshold that has a separate run', async () => {
  const threshold = '--require "downtime within 9s when pause @master for 2s"';
  expect(flat(await cli(`run ${CRASH} ${threshold}`))).toMatch(/A separate run measured [12]\.\d+ s/);
  expect(flat(await cli(`run example:basic ${threshold}`))).not.toContain('separate run');
});

test('a look-up says that it judges no threshold', async () => {
  for (const line of ['explain --glossary odown', 'test --about --property no-lost-write'])
    expect((await cli(`${line} --require "no failover"`)).err).toContain('--require have no effect');
});
