import { join } from 'node:path';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { defineCluster } from '../../../src/index.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { nextCrashOfRun } from '../../../src/simulation/run/simulation.ts';
import { writeFiles } from '../../support/inputFiles.ts';

const QUORUM_4 = 'command @sentinels SENTINEL SET mymaster quorum 4';
const after = (...fault) => nextCrashOfRun(prepare('example:basic', { fault }), 1);
const afterScenario = (scenario) =>
  nextCrashOfRun(prepare(join(writeFiles({ 's.yaml': stringify(scenario) }), 's.yaml')), 1);
const command = (at, target, text) => ({ at, command: [target, ...text.split(' ')] });

test('a fault that has ended leaves the cluster as it was', () => {
  expect(after('crash @master for 30s')).toMatchObject({
    masters: ['redis-3'],
    replicasInSync: ['redis-1', 'redis-2'],
    survives: true,
    isSpoilt: false,
  });
});

test.each([
  ['crash sentinel-1,sentinel-2', { down: ['sentinel-1', 'sentinel-2'] }],
  ['pause sentinel-1,sentinel-2', { down: ['sentinel-1', 'sentinel-2'] }],
  ['command sentinel-1,sentinel-2 SHUTDOWN', { down: ['sentinel-1', 'sentinel-2'] }],
  ['partition sentinel-1 from sentinel-2,sentinel-3', { hasPartition: true, survives: true }],
])('what "%s" leaves open is told, and spoils nothing', (fault, told) => {
  expect(after(fault, 'command redis-2 PING')).toMatchObject({ survives: false, isSpoilt: false, ...told });
});

test('a harmful command counts beside a node that is left down', () => {
  expect(after('crash sentinel-1', 'command @sentinels SENTINEL SET mymaster quorum 3').isSpoilt).toBe(true);
  // Writes would not resume anyway, but a replica would be promoted.
  expect(after('crash redis-2', QUORUM_4).isSpoilt).toBe(true);
});

test.each(['redis-2', 'redis-3'])('either replica may be promoted, so a wrong login on %s counts', (node) => {
  expect(after(`command ${node} CONFIG SET masterauth other`)).toMatchObject({
    survives: false,
    harm: 'writes-stop',
    trial: { promoted: node === 'redis-2' ? 'redis-3' : 'redis-2' },
  });
});

test.each(['redis-2', 'redis-3'])('the untouched deployment has its worst replica too, here %s', (node) => {
  const change = [{ name: `${node}.min-replicas-to-write`, value: '2' }];
  const next = nextCrashOfRun(prepare('example:basic', { fault: ['command redis-1 PING'], change }), 1);
  expect(next).toMatchObject({ survives: false, isSpoilt: false, trial: { promoted: node } });
});

test('a crash that loses more is spoilt, although it is survived', () => {
  const emptied = ['CONFIG SET replica-read-only no', 'FLUSHALL at 30s'].map(
    (each) => `command redis-2 ${each}`,
  );
  expect(after(...emptied)).toMatchObject({
    survives: true,
    harm: 'lost-writes',
    reference: { lostWrites: 0 },
  });

  const fault = ['command @replicas CONFIG SET maxmemory 30mb maxmemory-policy allkeys-random'];
  const evicting = nextCrashOfRun(
    prepare('example:basic', { fault, change: [{ name: 'data', value: '20mb' }] }),
    1,
  );
  expect(evicting).toMatchObject({ survives: true, harm: 'lost-keys' });
});

test('a defect of the files is not charged to the run', () => {
  const prepared = prepare('example:basic', {
    fault: [QUORUM_4],
    change: [{ name: 'replica-priority', value: '0' }],
  });
  expect(nextCrashOfRun(prepared, 1)).toMatchObject({ survives: false, isSpoilt: false });
});

test('the timers of the deployment decide what is much later', () => {
  const withDownAfter = (ms) =>
    after(`command @sentinels SENTINEL SET mymaster down-after-milliseconds ${ms}`);
  expect(withDownAfter(20_000)).toMatchObject({ survives: true, isSpoilt: false });
  expect(withDownAfter(40_000)).toMatchObject({ survives: true, isSpoilt: true });
  expect(withDownAfter(900_000)).toMatchObject({ survives: false, trial: { isUndetected: true } });
});

test.each([
  [['crash redis-1,redis-2,redis-3'], 'no-single-master'],
  [['partition @master'], 'no-single-master'],
  [['crash @replicas'], 'writes-stopped'],
])('after %j there is no trial', (fault, noTrial) => {
  expect(after(...fault)).toMatchObject({ trial: null, noTrial, survives: false });
});

test('TILT at the end of the run is a passing state', () => {
  const timeline = [{ at: '0s', pause: '@sentinels', for: '3s' }];
  const next = afterScenario({ deployment: 'example:basic', duration: '5s', timeline });
  expect(next.survives).toBe(true);
  expect(next.downtimeMs).toBeLessThan(10_000);
});

test('a client that fails on its own hides nothing, and gets a stand-in', () => {
  const scenario = {
    deployment: 'example:basic',
    clients: [{ name: 'old', connect: 'redis-1', write: '100ms' }],
  };
  const harmless = afterScenario({ ...scenario, timeline: [command('0s', 'redis-2', 'PING')] });
  expect(harmless).toMatchObject({ survives: false, isSpoilt: false });
  expect(harmless.trial.clients).toMatchObject([
    { name: 'old', downtimeMs: null },
    { isStandIn: true, downtimeMs: expect.any(Number) },
  ]);
  const timeline = [command('0s', '@replicas', 'CONFIG SET min-replicas-to-write 2')];
  expect(afterScenario({ ...scenario, timeline }).isSpoilt).toBe(true);
});

test('a client that never starts gets a stand-in, and one that cannot write does not survive', () => {
  const next = afterScenario({
    deployment: 'example:basic',
    duration: '20s',
    clients: [{ name: 'app', write: '100ms', from: '1h' }],
    timeline: [{ at: '0s', crash: '@sentinels' }],
  });
  expect(next).toMatchObject({ survives: false, downtimeMs: null });
});

test('open connections do not hide that the Sentinels lack the new password', () => {
  const rotation = ['@replicas', '@master'].map((target) =>
    command('0s', target, 'CONFIG SET masterauth new-one requirepass new-one'),
  );
  const scenario = {
    deployment: { path: 'example:basic', change: { 'min-replicas-to-write': '0' } },
    clients: [{ name: 'app', write: '100ms', password: 'new-one', from: '2s' }],
  };
  const crash = { at: '30s', crash: '@master' };
  expect(afterScenario({ ...scenario, timeline: [...rotation, crash] }).isSpoilt).toBe(true);
  const authPass = command('1s', '@sentinels', 'SENTINEL SET mymaster auth-pass new-one');
  expect(afterScenario({ ...scenario, timeline: [...rotation, authPass, crash] }).survives).toBe(true);
});

test('of several masters, the spoilt one is reported', () => {
  const sentinel = ['a', 'b'].flatMap((name) => [
    `sentinel monitor ${name} ${name}1 6379 2`,
    `sentinel down-after-milliseconds ${name} 2000`,
    `sentinel failover-timeout ${name} 5000`,
  ]);
  sentinel.unshift('sentinel resolve-hostnames yes');
  const topology = {
    redis: { a1: [], a2: ['replicaof a1 6379'], b1: [], b2: ['replicaof b1 6379'] },
    sentinels: { s1: sentinel, s2: sentinel, s3: sentinel },
  };
  const timeline = [command('0s', '@sentinels', 'SENTINEL SET b quorum 4')];
  expect(afterScenario({ topology, timeline })).toMatchObject({ masterName: 'b', isSpoilt: true });
});

test('run.nextCrash leaves the run and its observers as they were', () => {
  const start = () => {
    const run = defineCluster().start({ seed: 3 });
    const events = [];
    run.on(['+sdown', '+switch-master'], (event) => events.push(event));
    run.inject({ crash: '@master', for: '20s' });
    run.advance('2s');
    return { run, events };
  };
  const [tried, plain] = [start(), start()];
  expect(tried.run.nextCrash()).toMatchObject({ survives: true, down: [] });
  for (const { run } of [tried, plain]) run.advance('1m');
  expect(tried.run.result()).toEqual(plain.run.result());
  expect(tried.events).toEqual(plain.events);
  expect(() => tried.run.nextCrash('other')).toThrow('mymaster');
});
