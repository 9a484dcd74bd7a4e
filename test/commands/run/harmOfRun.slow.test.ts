/** A run with harm has a verdict, and a harmless run has none. */
import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { simulate } from '../../../src/index.ts';
import { parseOutput, runCli } from '../../support/cli.ts';
import { writeFiles } from '../../support/inputFiles.ts';

const faultArgs = (faults) => faults.flatMap((fault) => ['--fault', fault]);
const idsOf = ({ knownFailures }) => knownFailures.map(({ allow }) => allow);

test.each([
  ['basic', ['pause @master for 1s'], null, []],
  ['basic', ['crash @master'], null, []],
  ['basic', ['pause @master'], null, []],
  ['basic', ['partition @master'], null, []],
  ['basic', ['partition redis-2', 'crash redis-1 at 20s for 30s'], null, []],
  // `check` has an error for these files, which this fault does not meet.
  ['defaults', ['crash @master'], null, []],
  ['defaults', ['crash @master for 0.5s'], 'FAIL', ['data-loss-on-restart']],
  ['defaults', ['pause redis-2 for 1s', 'crash @master at 60s for 0.5s'], 'FAIL', ['data-loss-on-restart']],
  ['basic', ['crash @replicas'], 'WARN', ['bad-end/writes-stop']],
  [
    'basic',
    ['command @sentinels SENTINEL SET mymaster quorum 4'],
    'WARN',
    ['survives-next-crash/writes-stop,survives-next-crash/no-master'],
  ],
  ['basic', ['command redis-2 CONFIG SET maxmemory banana'], 'WARN', ['wrong-command/config-set-maxmemory']],
  ['basic', ['command redis-2 MODULE LOAD own.so'], 'WARN', ['not-checked/module-load']],
])('example:%s with %j', async (example, faults, verdict, ids) => {
  const args = ['run', `example:${example}`, ...faultArgs(faults)];
  const result = parseOutput(await runCli([...args, '--json']));
  expect(result).toMatchObject({ verdict, status: verdict === null ? 0 : 1 });
  expect(idsOf(result)).toEqual(expect.arrayContaining(ids));
  const quiet = await runCli([...args, '--quiet']);
  expect([quiet.status, quiet.out === '']).toEqual([result.status, verdict === null]);
  const batch = parseOutput(await runCli([...args, '--runs', '2', '--json']));
  expect(batch.verdict).toBe(verdict);
});

test('keys that an action makes the master evict are lost data', async () => {
  const faults = ['maxmemory-policy allkeys-lru', 'maxmemory 70mb at 1s'].map(
    (each) => `command @master CONFIG SET ${each}`,
  );
  const { status, out } = await runCli([
    'run',
    'example:basic',
    '--change',
    'data=100mb',
    ...faultArgs(faults),
  ]);
  expect([status, out.slice(0, 4)]).toEqual([1, 'FAIL']);
  expect(out).not.toContain('noeviction');
});

const SENTINEL = [
  'sentinel resolve-hostnames yes',
  'sentinel monitor m r1 6379 2',
  'sentinel down-after-milliseconds m 5000',
];

function scenarioWith(timeline, expectations) {
  const scenario = {
    topology: {
      redis: { r1: [], r2: ['replicaof r1 6379'], r3: ['replicaof r1 6379'] },
      sentinels: { s1: SENTINEL, s2: SENTINEL, s3: SENTINEL },
    },
    duration: '60s',
    clients: [{ name: 'app', write: '100ms', from: '-5s' }],
    timeline,
    expect: expectations,
  };
  return join(writeFiles({ 'scenario.yaml': JSON.stringify(scenario) }), 'scenario.yaml');
}

const QUICK_RESTART = [{ at: '0s', crash: '@master', for: '0.5s' }];
const NO_MAJORITY = [{ at: '0s', crash: ['s1', 's2', 'r1'] }];
const OPEN_PARTITION = [{ at: '0s', partition: 'r1' }];

test.each([
  [QUICK_RESTART, [{ failover: false }], 'FAIL'],
  [QUICK_RESTART, [{ lostWrites: { atLeast: 1 } }], 'PASS'],
  [NO_MAJORITY, [{ lostWrites: { atLeast: 0, atMost: 9 } }], 'FAIL'],
  [NO_MAJORITY, [{ event: '+sdown' }], 'WARN'],
  [NO_MAJORITY, [{ downtime: { atLeast: '30s' } }], 'PASS'],
  [NO_MAJORITY, [{ failover: false }], 'PASS'],
  [OPEN_PARTITION, [], null],
  // The run ends during the failover.
  [[{ at: '57s', crash: 'r1' }], [], null],
  [OPEN_PARTITION, [{ failover: true }], 'WARN'],
])('%j, which expects %j, gives %s', async (timeline, expectations, verdict) => {
  const path = scenarioWith(timeline, expectations);
  expect(parseOutput(await runCli(['run', path, '--json'])).verdict).toBe(verdict);
  expect(simulate(path, 1).verdict).toBe(verdict);
});

test.each([
  ['FLUSHALL', ['data-loss-on-restart']],
  ['CONFIG SET hz 20', []],
])('a runbook that sends %s', async (command, ids) => {
  const cwd = writeFiles({ 'run.sh': `redis-cli -h 10.0.0.1 ${command}\n` });
  const result = parseOutput(await runCli(['rehearse', 'run.sh', 'example:basic', '--json'], { cwd }));
  expect([result.status, idsOf(result)]).toEqual([ids.length, ids]);
});

test.each([
  ['sentinel-2 sentinel-3', ['survives-next-crash/no-master']],
  ['sentinel-2', []],
])('a runbook that leaves %s paused', async (names, ids) => {
  const cwd = writeFiles({ 'run.sh': `docker compose pause ${names}\n` });
  const result = parseOutput(await runCli(['rehearse', 'run.sh', 'example:recommended', '--json'], { cwd }));
  expect([result.status, idsOf(result)]).toEqual([ids.length, ids]);
});

test('a threshold of no failover does not ask for an outage', async () => {
  const args = ['run', scenarioWith(NO_MAJORITY, []), '--require', 'no failover', '--json'];
  expect(idsOf(parseOutput(await runCli(args)))).toContain('bad-end/writes-stop');
});

test.each([false, true])('found/ gets no .gitignore if it exists already: %s', async (exists) => {
  const cwd = writeFiles({});
  if (exists) mkdirSync(join(cwd, 'found'));
  await runCli(['test', 'example:basic', '--fault', 'crash @master for 9s', '--runs', '1'], { cwd });
  expect(existsSync(join(cwd, 'found', '.gitignore'))).toBe(!exists);
});

test('writes that a flush has deleted are lost for that reason', async () => {
  const { out } = await runCli([
    'run',
    'example:basic',
    '--fault',
    'command @master FLUSHALL at 10s',
    '--json',
  ]);
  const [{ lost }] = JSON.parse(out).clients;
  expect(lost.reasons).toEqual({ deleted: lost.count });
});

test('a headline says once that the cluster can no longer fail over', async () => {
  const faults = ['command @replicas CONFIG SET masterauth wrong', 'crash @master at 30s'];
  const { out } = await runCli([
    'run',
    'example:recommended',
    '--change',
    'min-replicas-to-write=0',
    ...faultArgs(faults),
  ]);
  expect(out.replace(/\s+/g, ' ').match(/can no longer fail over/g)).toHaveLength(1);
});

test('a Fix that adds Sentinels to pods says that it adds servers too', async () => {
  const faults = ['drain redis-2 for 100s', 'down redis-0 at 30s for 60s'];
  const { out } = await runCli(['run', 'example:kubernetes', ...faultArgs(faults)]);
  expect(out.replace(/\s+/g, ' ')).toMatch(/Fix [^:]*4 replicas and 5 Sentinels/);
});
