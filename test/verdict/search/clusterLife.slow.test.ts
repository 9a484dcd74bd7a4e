/** Tests that `test` and `propertiesOf` find what breaks only later in the life of a cluster, and that it replays. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { stringify } from 'yaml';
import { withTestClients } from '../../../src/experiment/faults/testClients.ts';
import { singleFaultCases, singleFaultRun } from '../../../src/experiment/runner/singleFaults.ts';
import { propertiesOf } from '../../../src/library/properties/propertiesOf.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { currentMaster } from '../../../src/simulation/run/nodeRoles.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { Simulation } from '../../../src/simulation/run/simulation.ts';
import { judgeSingleFault } from '../../../src/verdict/search/judgeRun.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const folder = temporaryFolder();
let fileCount = 0;

function write(text) {
  const path = join(folder, `${++fileCount}.yaml`);
  writeFileSync(path, text);
  return path;
}

/** A sound topology without clients, unless the arguments spoil it. */
function cluster({ r1 = [], r3 = [], quorum = 2, ...rest } = {}) {
  const server = (lines) => ['appendonly yes', ...lines];
  const sentinel = () => [
    'sentinel resolve-hostnames yes',
    `sentinel monitor m r1 6379 ${quorum}`,
    'sentinel down-after-milliseconds m 2000',
    'sentinel failover-timeout m 10000',
  ];
  const redis = {
    r1: server(r1),
    r2: server(['replicaof r1 6379']),
    r3: server(['replicaof r1 6379', ...r3]),
  };
  return write(
    stringify({
      topology: { redis, sentinels: { s1: sentinel(), s2: sentinel(), s3: sentinel() }, ...rest },
    }),
  );
}

function check(path, name, thresholds = [], numRuns = 12) {
  const { property } = propertiesOf(path, thresholds).find((each) => each.name.startsWith(name));
  return fc.check(property, { numRuns });
}

it.each([
  [100, ['r1', 'r2', 'r3']],
  [200, ['r1', 'r2', 'r3']],
  [0, ['r1', 'r2']],
])('with priority %i on r3, the masters at time zero are %j', (priority, masters) => {
  const base = withTestClients(prepare(cluster({ r3: [`replica-priority ${priority}`] })));
  const crashes = singleFaultCases(base, 1).cases.filter(
    ({ kind, name, master, round }) => kind === 'crash' && name === master && round === 0,
  );
  const observed = crashes.map((each, index) => {
    const { prepared, seed } = singleFaultRun(base, each, index, false);
    const simulation = new Simulation(prepared, seed);
    simulation.runTo(-1);
    return currentMaster(simulation.cluster);
  });
  expect([...new Set(observed)].sort()).toEqual(masters);
});

it.each([
  ['keeps-data', { r3: ['appendonly no', 'replica-priority 200'] }],
  ['writes-go-on', { r3: ['min-replicas-to-write 3'] }],
  ['takes-over', { hosts: { a: ['r1', 's1'], b: ['r2'], c: ['r3', 's2', 's3'] } }],
  ['comes-back', { r1: ['masterauth wrong'] }],
])('%s fails with %j, and so does the printed scenario', (name, defect) => {
  const [run] = check(cluster(defect), name).counterexample;
  const [expectation] = simulate(prepare(write(fc.stringify(run))), run.seed).document.expectations;
  expect(expectation.held).toBe(false);
  expect(expectation.needs).toBeUndefined();
});

it('says how to allow the loss of data, and then does not check it', () => {
  const cache = { r1: ['appendonly no'] };
  expect(check(cluster(cache), 'keeps-data').errorInstance.message).toContain(
    'allow: [data-loss-on-restart]',
  );
  const allowed = propertiesOf(cluster({ ...cache, allow: ['data-loss-on-restart'] }));
  expect(allowed.map(({ name }) => name)).toEqual([
    'takes-over',
    'writes-go-on',
    'comes-back',
    'no-known-failure',
  ]);
});

it('measures a threshold although the file has no client', () => {
  expect(check(cluster(), 'downtime', ['downtime within 1s'], 1).errorInstance.message).toContain('observed');
  expect(check(cluster(), 'downtime', ['downtime within 60s'], 1).failed).toBe(false);
});

const LONE_SERVER = `
topology:
  redis: { r1: [protected-mode no, min-replicas-to-write 1] }
  sentinels:
    s1: [sentinel resolve-hostnames yes, sentinel monitor m r1 6379 2, sentinel down-after-milliseconds m 1000, sentinel failover-timeout m 1000]
`;

it.each([
  ['lostWrites atMost 0', 'INCONCLUSIVE'],
  ['p90 downtime within 1s', 'observed'],
])('"%s" does not pass if no write succeeds', (threshold, message) => {
  expect(check(write(LONE_SERVER), threshold, [threshold], 1).errorInstance.message).toContain(message);
});

it('does not blame a cluster for a start that comes before the end of a shutdown', () => {
  const base = withTestClients(prepare(cluster()));
  const shutdown = singleFaultCases(base, 1).cases.find(({ kind }) => kind === 'shutdown');
  const { run, violation } = judgeSingleFault(base, { ...shutdown, shortMs: 0 }, 1);
  expect(simulate(run.prepared, run.seed).document.final).toContainEqual({ node: 'r1', down: true });
  expect(violation).toBeNull();
});
