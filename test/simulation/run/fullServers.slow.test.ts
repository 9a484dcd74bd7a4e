import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { missingKeysText } from '../../../src/domain/metrics/lostDataset.ts';
import { keysAtTimeZeroOf } from '../../../src/domain/scenario/runConditions.ts';
import { containersValue } from '../../../src/input/topology/topologyContainers.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { runCli } from '../../support/cli.ts';
import { writeFiles } from '../../support/inputFiles.ts';

function scenarioFile(lines, { container = {}, server = 'redis:7.0', ...rest } = {}) {
  const own = ['appendonly yes', 'repl-backlog-size 1mb', ...lines];
  const topology = {
    server,
    allow: ['single-sentinel'],
    redis: { a: own, b: [...own, 'replicaof a 6379'] },
    sentinels: {
      s: [
        'sentinel resolve-hostnames yes',
        'sentinel monitor m a 6379 1',
        'sentinel down-after-milliseconds m 3000',
      ],
    },
    containers: [{ nodes: ['a', 'b'], ...container }],
  };
  const scenario = {
    topology,
    data: '100mb',
    duration: '5s',
    clients: [{ name: 'app', write: '200ms' }],
    expect: [{ downtime: { atMost: '1s' } }],
    ...rest,
  };
  return join(writeFiles({ 's.yaml': JSON.stringify(scenario, null, 1) }), 's.yaml');
}

const reportOf = async (...args) =>
  (await runCli(['run', scenarioFile(...args)])).out.replaceAll(/\s+/g, ' ');
const documentOf = (file) => simulate(prepare(file), 1).document;

test.each([
  ['redis:7.2', 2],
  ['redis:7.4', 1],
  ['valkey:9.1', 1],
])('a full master of %s that was paused leaves %i masters', (server, masters) => {
  const timeline = [{ at: '0s', pause: 'a', for: '15s' }];
  const { final } = documentOf(scenarioFile(['maxmemory 16mb'], { server, timeline, duration: '1m' }));
  expect(final.filter(({ role }) => role === 'master')).toHaveLength(masters);
});

test.each([
  [160, { server: 'valkey:9.1' }, /^PASS/],
  [160, {}, /^FAIL/],
  [185, {}, /^WARN.*may refuse writes.*189 MB \(181 MB to 197 MB\).*185 MB/],
  [193, {}, /^WARN.*may refuse writes.*189 MB.*193 MB/],
  [200, {}, /^PASS/],
  [185, { keyMemory: 187 }, /^FAIL/],
  [160, { keyMemory: 155 }, /^PASS/],
  [200, { keysExpire: true }, /^FAIL/],
])('maxmemory of %i MB with %j', async (size, settings, expected) => {
  expect(await reportOf([`maxmemory ${size}mb`], settings)).toMatch(expected);
});

test.each([
  [160, /^FAIL/],
  [185, /^WARN.*may be OOM-killed.*195 MB.*185 MB/],
  [215, /^WARN.*may be OOM-killed.*195 MB.*215 MB/],
  [240, /^PASS/],
])('a container of %i MB', async (size, expected) => {
  expect(await reportOf([], { container: { memoryLimit: `${size}mb` } })).toMatch(expected);
});

const lowered = { timeline: [{ at: '0s', 'redis-cli': ['a', 'CONFIG', 'SET', 'maxmemory', '99mb'] }] };
test.each([
  [120, {}, /^WARN.*Not checked.*keys-expire/],
  [400, {}, /^PASS/],
  [210, {}, /^WARN.*Not checked.*may evict keys if they expire/],
  [210, { keysExpire: 'no' }, /^PASS/],
  [210, { keyMemory: 187 }, /^PASS/],
  [0, { container: { memoryLimit: '240mb' } }, /^WARN.*Not checked.*keys-expire.*OOM-killed/],
  [0, { container: { memoryLimit: '240mb' }, keysExpire: 'no' }, /^PASS/],
  [0, { container: { memoryLimit: '160mb' } }, /^FAIL/],
  [400, lowered, /^WARN.*Not checked.*keys-expire/],
  [400, { ...lowered, keysExpire: '10%' }, /^FAIL/],
  [120, { keysExpire: 'no' }, /^FAIL.*OOM/],
  [120, { keysExpire: '20%' }, /^FAIL.*OOM/],
  [120, { keysExpire: '80%' }, /^WARN.*evicts 47%/],
  [225, { keysExpire: 'yes' }, /^PASS/],
])('volatile-ttl at %i MB with %j', async (size, settings, expected) => {
  expect(await reportOf([`maxmemory ${size}mb`, 'maxmemory-policy volatile-ttl'], settings)).toMatch(
    expected,
  );
});

test('an unknown expiry is accepted by its own id', async () => {
  const changes = ['data=100mb', 'maxmemory=200mb', 'maxmemory-policy=volatile-lru'];
  const { out } = await runCli(['run', 'example:basic', ...changes.flatMap((each) => ['--change', each])]);
  expect(out).toContain('allow=not-checked/keys-expire');
  expect(out).not.toContain('memory-limit');
});

describe('a cache with several times more data than maxmemory', () => {
  const lines = ['maxmemory 32mb', 'maxmemory-policy allkeys-lru', 'repl-backlog-size 8mb'];
  const shrink = { at: '0s', 'redis-cli': ['a', 'CONFIG', 'SET', 'maxmemory', '12mb'] };
  const run = (timeline) => scenarioFile(lines, { load: '100kb/s', duration: '20s', timeline });
  const lossIn = (file) => missingKeysText(documentOf(file), keysAtTimeZeroOf(prepare(file).scenario));

  test('starts with the keys that fit beside the backlog', async () => {
    const [{ keys }] = documentOf(run([])).final;
    expect(keys / keysAtTimeZeroOf(prepare(run([])).scenario)).toBeCloseTo(1, 2);
    expect((await runCli(['run', run([])])).out).toMatch(/^WARN(?!.*ends\s+with)/s);
  });

  test.each([
    ['a failover', { kill: 'a' }],
    ['a restart', { kill: 'a', for: '1s' }],
  ])('has lost no data set after evictions and %s', (_, fault) => {
    const file = run([shrink, { at: '5s', ...fault }]);
    const master = documentOf(file).final.find(({ role }) => role === 'master');
    expect(master.evictedKeys).toBeGreaterThan(master.keys);
    expect(lossIn(file)).toBeNull();
  });

  test('has lost it after evictions and a flush', () => {
    expect(lossIn(run([shrink, { at: '5s', 'redis-cli': ['a', 'FLUSHALL'] }]))).toMatch(/ends with/);
  });
});

describe.each([
  ['a command', 'redis-server --repl-backlog-size 1gb', false],
  ['a start script', 'sh -c "redis-cli -h s -p 26379 ping; exec redis-server --repl-backlog-size 1gb"', true],
])('after an OOM kill, Compose with %s', (_, command, isScripted) => {
  function composeFile(restart, timeline = []) {
    const sentinel =
      'echo sentinel resolve-hostnames yes >s; echo sentinel monitor m a 6379 1 >>s; exec redis-sentinel s';
    const services = {
      a: { image: 'redis:7.0.15', command, mem_limit: '64m', restart },
      b: { image: 'redis:7.0.15', command: 'redis-server --replicaof a 6379' },
      s: { image: 'redis:7.0.15', command: ['sh', '-c', sentinel] },
    };
    const scenario = { deployment: 'compose.yaml', load: '4mb/s', duration: '50s', timeline };
    return join(
      writeFiles({ 'compose.yaml': JSON.stringify({ services }), 's.yaml': JSON.stringify(scenario) }),
      's.yaml',
    );
  }
  const timesOf = (file, name) =>
    documentOf(file)
      .events.filter(({ t, node, event }) => t > 0 && node === 'a' && event === name)
      .map(({ t }) => t);

  test.each([
    ['no', 0],
    // The backlog is full from the start, so the first kill and retry come before time zero.
    ['on-failure:2', 1],
    ['unless-stopped', 3],
  ])('and the policy %s restarts %i times', (restart, count) => {
    const file = composeFile(restart);
    const { deployment } = prepare(file).scenario;
    expect(deployment.containerSetup?.containers.some(({ name }) => name === 'a') ?? false).toBe(isScripted);
    expect(containersValue(deployment)[0].restart ?? 'no').toBe(restart);
    expect(timesOf(file, 'ready')).toHaveLength(count);
  });

  test('restarts a server at once that the timeline has started', () => {
    const file = composeFile('always', [{ at: '1s', kill: 'a', for: '1s' }]);
    const [killedMs] = timesOf(file, 'oom-killed');
    expect(timesOf(file, 'ready').find((t) => t > killedMs) - killedMs).toBeLessThan(2000);
  });

  test('leaves a server down that the timeline has stopped', () => {
    const [killedMs] = timesOf(composeFile('always'), 'oom-killed');
    for (const atMs of [1000, Math.round(killedMs) + 50])
      expect(timesOf(composeFile('always', [{ at: `${atMs}ms`, kill: 'a' }]), 'ready')).toEqual([]);
  });
});

test('the delay doubles while a server is killed at each load', () => {
  const container = { memoryLimit: '100mb', restart: 'always' };
  const { events } = documentOf(scenarioFile([], { container, duration: '5m', clients: [], expect: [] }));
  const kills = events.filter(({ node, event }) => node === 'a' && event === 'oom-killed');
  expect((kills.at(-1).t - kills.at(-2).t) / 60_000).toBeCloseTo(1, 1);
});
