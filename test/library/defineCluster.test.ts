import { writeFileSync } from 'node:fs';
import { inspect } from 'node:util';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { defineCluster, parseScenario, simulate } from '../../src/index.ts';
import { withFaults } from '../../src/load/faultOptions.ts';
import { assertProperty } from '../../src/properties.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

const basic = defineCluster({ downAfter: '2s' });

function after(entry, duration = '30s', cluster = basic) {
  const run = cluster.start();
  run.inject(entry);
  run.advance(duration);
  return run;
}

test('a run has no fault and no end', () => {
  const run = basic.start();
  run.advance('3m');
  expect(run.nowMs).toBe(180_000);
  expect(run.summary()).toEqual({
    reached: [],
    failovers: 0,
    elections: 0,
    downtimeMs: 0,
    writesResumed: true,
    lostWrites: 0,
    splitBrainMs: 0,
  });
});

test('an outage that has not ended meets no limit', () => {
  const run = after({ crash: '@master' }, '1s');
  expect(run.summary()).toMatchObject({ downtimeMs: Infinity, writesResumed: false, lostWrites: Number.NaN });
  run.advance(30_000);
  expect(run.summary()).toMatchObject({ failovers: 1, elections: 1, writesResumed: true });
  expect(run.summary().downtimeMs).toBeGreaterThan(2000);
});

test('waitFor finds each event of one step, with node names', () => {
  const run = basic.start();
  const votes = [];
  run.on('+vote-for-leader', (vote) => votes.push(vote));
  run.inject({ crash: basic.master });
  const { node, ...odown } = run.waitFor('+odown');
  expect(odown).toMatchObject({ subject: basic.master, role: 'master', quorum: 2, atMs: run.nowMs });
  expect(run.waitFor('+try-failover')).toMatchObject({ node, epoch: 1 });
  const { subject } = run.waitFor('+promoted-slave');
  expect(run.waitFor('+switch-master')).toMatchObject({ from: basic.master, to: subject });
  expect(basic.replicas).toContain(subject);
  expect(votes[0]).toMatchObject({ node, candidate: node, master: 'mymaster', epoch: 1 });
  expect(() => run.waitFor('+tilt', { within: '1s' })).toThrow('no +tilt');
});

test.each([
  [{ crash: ['@master', 'sentinel-1', 'sentinel-2'] }, '+switch-master', {}, /No failover.*quorum/],
  [{ crash: ['@master', '@replicas'] }, '+promoted-slave', {}, /No failover.*replica/],
  [{ crash: '@master' }, '+sdown', { within: '1s' }, /No failover.*run ends/],
  [{ crash: '@master' }, '+sdown', { message: 'sentinel' }, /did not match/],
  [{ crash: 'redis-2' }, '+odown', {}, /master was never down/],
  [{ crash: '@master' }, '+odown', { within: 0 }, /No fault has begun/],
  [{ crash: ['@master', '@replicas'] }, '+tilt', {}, /s\.\nThe run so far/],
])('after %j, waitFor says only what kept %s from coming', (entry, event, options, reason) => {
  const run = basic.start();
  run.inject(entry);
  expect(() => run.waitFor(event, { within: '10s', ...options })).toThrow(reason);
});

test.each([fc.assert, assertProperty])('a failed waitFor prints its scenario once (%#)', (check) => {
  expect.assertions(1);
  const wait = () => void after({ pause: 'redis-2' }, '1s').waitFor('+tilt', { within: '1s' });
  try {
    check(fc.property(fc.constant(0), wait), { out: temporaryFolder() });
  } catch (error) {
    expect(inspect(error).match(/timeline:/g)).toHaveLength(1);
  }
});

test.each(['host-2', 'machine-2'])('%s names a host of the option hosts', (down) => {
  expect(after({ down }, 1, defineCluster({ hosts: 2 })).result().actions[0].args).toEqual([
    'redis-2',
    'sentinel-2',
  ]);
});

test.each(['host-1', 'app'])('a scenario with the client %s and machine-1 loads with hosts', (name) => {
  const from = `${temporaryFolder()}/scenario.yaml`;
  const network = { overrides: [{ between: [name, 'machine-1'], latency: '5ms' }] };
  writeFileSync(
    from,
    JSON.stringify({ deployment: 'example:basic', clients: [{ name, write: '1s' }], network }),
  );
  const { actions } = after({ isolate: [name, 'machine-2'] }, 1, defineCluster({ from, hosts: 2 })).result();
  expect(actions[0].args.flat()).toEqual([name, 'redis-2', 'sentinel-2']);
});

test('options, settings and faults read durations alike', () => {
  const read = (time) => {
    const { scenario } = defineCluster({ downAfter: time, settings: { 'repl-timeout': time } }).prepared;
    const faults = [`crash @master at ${time} for ${time}`, `pause: redis-2, for: ${time}`];
    const { redis, sentinels } = scenario.deployment;
    return [
      redis[0].config.replTimeoutSec,
      sentinels[0].config.masters[0].downAfterMs,
      withFaults(scenario, faults).timeline,
    ];
  };
  expect(read('1 minute 5 s')).toEqual([65, 65_000, read('65s')[2]]);
});

test('a run that has not advanced starts again without the nodes that it adds', () => {
  const run = defineCluster({ replicas: 3 }).start({ seed: 7 });
  const found = new Set();
  run.on('+slave', ({ subject }) => found.add(subject));
  run.inject({ crash: 'redis-2', at: '1s' });
  run.inject({ 'add-node': 'redis-4', at: '5s' });
  run.inject({ 'add-node': 'sentinel-3', at: '40s' });
  expect(run.sentinel('sentinel-1')).toMatchObject({ replicas: 2, sentinels: 1 });
  run.advance('30s');
  expect([run.nowMs, ...found]).toEqual([30_000, 'redis-4']);
  expect(run.server('redis-2').status).toBe('down');
  const { events, clients } = simulate(parseScenario(run.toScenario()), 7).document;
  expect(run.result()).toMatchObject({ events, clients });
  expect(() => run.inject({ 'add-node': 'redis-3' })).toThrow('has started with redis-3');
});

test('heal ends a partition, whose writes are then lost', () => {
  const run = after({ partition: '@master' }, '20s', defineCluster({ minReplicasToWrite: 0 }));
  run.inject({ heal: 'all' });
  run.advance('30s');
  expect(run.summary().lostWrites).toBeGreaterThan(100);
  expect(run.summary().splitBrainMs).toBeGreaterThan(10_000);
});

test('down takes the whole host of a role', () => {
  expect(after({ down: '@master' }, 1).result().actions[0].args).toEqual(['redis-1', 'sentinel-1']);
});

test.each([
  [
    { crash: '@master', for: 9000 },
    { sentinels: 5, minReplicasMaxLag: '5s', settings: { latency: '9ms' } },
  ],
  [
    { partition: '@master', from: '@sentinels', at: '1s' },
    { from: basic, quorum: 3 },
  ],
  [{ down: 'site-1' }, { sites: 3, server: 'valkey:9.0', settings: { appendonly: false, save: '' } }],
  [{ failover: true }, { from: 'example:partition' }],
])('the scenario of a run with %j replays it', (entry, options) => {
  const run = defineCluster(options).start({ seed: 7 });
  run.on('+promoted-slave', ({ node }) => run.inject({ pause: node, for: '1s' }));
  run.inject(entry);
  run.advance('20s');
  const { events, clients } = simulate(parseScenario(run.toScenario()), 7).document;
  expect(events.length).toBeGreaterThan(0);
  expect(run.result()).toMatchObject({ events, clients });
});

test.each([
  [() => defineCluster({ quorom: 2 }), 'quorom: did you mean quorum?'],
  [() => defineCluster({ sentinels: '5' }), 'sentinels must be a whole number'],
  [() => defineCluster({ minReplicasMaxLag: 3000 }), 'whole seconds'],
  [() => defineCluster({ settings: { latncy: '1ms' } }), 'did you mean latency?'],
  [() => basic.start(3), 'cluster.start'],
  [() => after({ crash: 42 }), 'crash'],
  [() => after({ paws: '@master' }), 'paws'],
  [() => after({ crash: 'redis-2' }, '5ms').inject({ crash: 'redis-3', at: 0 }), 'has passed'],
  [() => basic.start().on('+swich-master', () => {}), 'did you mean +switch-master?'],
  [() => basic.start().advance('30 ticks'), 'is not a duration'],
  [() => after({ down: 'host-4' }), 'host-1, host-2, host-3'],
  [() => basic.start().advance('300d'), 'limit'],
])('mistake %# is named', (act, text) => expect(act).toThrow(text));
