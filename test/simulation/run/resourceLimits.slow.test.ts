import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { resourceShortagesOf } from '../../../src/domain/scenario/resourceShortages.ts';
import { withAssumedData } from '../../../src/domain/scenario/runConditions.ts';
import { containersValue } from '../../../src/input/topology/topologyContainers.ts';
import { contextOfDeployment } from '../../../src/lint/repairs/repair.ts';
import { revertRepairs } from '../../../src/lint/repairs/reverts.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { runningRedis } from '../../../src/simulation/run/nodeRoles.ts';
import { Simulation } from '../../../src/simulation/run/simulation.ts';
import { runCli } from '../../support/cli.ts';
import { writeFiles } from '../../support/inputFiles.ts';
import { knownFailuresOf } from '../../support/judging.ts';

const MB = 2 ** 20;
const CACHE = ['maxmemory 512mb', 'maxmemory-policy allkeys-lru'];

function scenarioFile(lines, container, rest) {
  const topology = {
    redis: { a: lines, b: [...lines, 'replicaof a 6379'] },
    sentinels: {},
    containers: [{ nodes: ['a', 'b'], ...container }],
  };
  const scenario = {
    topology,
    duration: '70s',
    clients: [{ name: 'app', write: '1s', connect: 'a' }],
    ...rest,
  };
  return join(writeFiles({ 's.yaml': JSON.stringify(scenario, null, 1) }), 's.yaml');
}

function outcomeOf(prepared) {
  const simulation = new Simulation(prepared, 1);
  simulation.runTo();
  const events = simulation.recorder.announcements.map(({ event }) => event);
  return {
    seen: [...events, ...simulation.document().clients.flatMap(({ refused }) => Object.keys(refused))],
    keys: runningRedis(simulation.cluster).map(({ state }) => state.keyspace.populatedKeys),
  };
}

const messagesOf = ({ scenario }) =>
  resourceShortagesOf(scenario)
    .map(({ message }) => message)
    .join(' ');
const save = { timeline: [{ at: '0s', 'redis-cli': ['a', 'BGSAVE'] }] };
const resync = {
  timeline: [
    { at: '0s', 'redis-cli': ['b', 'REPLICAOF', 'NO', 'ONE'] },
    { at: '1s', 'redis-cli': ['b', 'REPLICAOF', 'a', '6379'] },
  ],
};
const pause = { timeline: [{ at: '0s', pause: 'b' }] };

describe('a run and the forecast agree on both sides of a limit', () => {
  test.each([
    ['data', 'memoryLimit', 150, 240, 'oom-killed', [], { data: '100mb' }],
    ['backlog', 'memoryLimit', 64, 160, 'oom-killed', ['repl-backlog-size 128mb'], { load: '2mb/s' }],
    ['copy-on-write', 'memoryLimit', 256, 460, 'oom-killed', [], { data: '100mb', load: '2mb/s', ...save }],
    [
      'second copy',
      'memoryLimit',
      256,
      460,
      'oom-killed',
      ['repl-diskless-load swapdb'],
      { data: '100mb', ...resync },
    ],
    ['output buffers', 'memoryLimit', 128, 300, 'oom-killed', [], { load: '5mb/s', ...pause }],
    ['temporary copy', 'diskLimit', 150, 250, 'MISCONF', ['save 10 1'], { data: '100mb' }],
    ['snapshot', 'diskLimit', 50, 250, 'full-resync-failed', [], { data: '100mb' }],
    ['AOF', 'diskLimit', 50, 80, 'MISCONF', ['appendonly yes'], { load: '2mb/s' }],
  ])('%s against %s', (part, key, tooSmall, enough, symptom, lines, rest) => {
    const [small, large] = [tooSmall, enough].map((size) =>
      prepare(scenarioFile(lines, { [key]: `${size}mb` }, rest)),
    );
    expect(outcomeOf(small).seen).toContain(symptom);
    expect(messagesOf(small)).toContain(part);
    expect(outcomeOf(large).seen).not.toContain(symptom);
    expect(messagesOf(large)).toBe('');
  });
});

test.each([
  [20, (20 * MB - 1e6) / 187],
  [40, 0],
])('a backlog of %i MB evicts keys on both servers', (size, left) => {
  const lines = ['maxmemory 40mb', 'maxmemory-policy allkeys-lru', `repl-backlog-size ${size}mb`];
  const { keys } = outcomeOf(prepare(scenarioFile(lines, {}, { data: '20mb', load: '1mb/s' })));
  expect(keys[1]).toBe(keys[0]);
  expect(Math.abs(keys[0]! - left)).toBeLessThanOrEqual(0.01 * left);
});

test('an assumed size reaches no limit', () => {
  const lines = ['maxmemory 100mb', 'repl-backlog-size 40mb'];
  const prepared = prepare(
    scenarioFile(lines, { memoryLimit: '64mb', diskLimit: '20mb' }, { load: '1mb/s' }),
  );
  const { seen, keys } = outcomeOf({ ...prepared, scenario: withAssumedData(prepared.scenario, 1e9) });
  expect(keys[1]).toBeGreaterThan(100_000);
  expect(seen.join()).not.toMatch(/oom|MISCONF/i);
});

test.each([
  ['tmpfs', 0],
  ['memory', 1000],
])('after a restart, a %s folder has %i keys', (dataFolder, keys) => {
  const timeline = [
    { at: '0s', kill: 'a' },
    { at: '1s', start: 'a' },
  ];
  const file = scenarioFile(['appendonly yes'], { dataFolder }, { data: '100k', timeline });
  expect(outcomeOf(prepare(file)).keys).toEqual([keys, keys]);
});

test('run names a refusal, with its figures and place', async () => {
  const { out } = await runCli(['run', scenarioFile(['maxmemory 50mb'], {}, { data: '100mb' })]);
  expect(out.replaceAll(/\s+/g, ' ')).toMatch(
    /a refuses writes with OOM: it needs 189 MB .* maxmemory is 50 MB \(.*s.yaml:\d+\)/,
  );
  // No failover would end this outage.
  expect(out).not.toContain('Sentinel');
});

test.each([
  ['repl-backlog-size=512mb', /^WARN.*OOM once repl-backlog-size is filled/s],
  ['auto-aof-rewrite-percentage=0', /^WARN.*never rewritten/s],
  ['repl-backlog-size=64mb', /^PASS/],
])('what takes hours reaches the verdict: %s', async (change, expected) => {
  const { out } = await runCli(['run', 'example:basic', '--change', change]);
  expect(out.replaceAll(/\s+/g, ' ')).toMatch(expected);
});

describe('limits are read, and saved with a scenario', () => {
  const savedOf = (name, content) =>
    containersValue(
      prepare(join(writeFiles({ [name]: JSON.stringify(content) }), name)).scenario.deployment,
    )![0];

  test.each([
    [{ mem_limit: '1g', tmpfs: ['/data:size=64m'] }],
    [
      {
        deploy: { resources: { limits: { memory: '1g' } } },
        volumes: [{ type: 'tmpfs', target: '/data', tmpfs: { size: 64 * MB } }],
      },
    ],
  ])('Compose: %j', (keys) => {
    const script =
      'echo sentinel resolve-hostnames yes >s; echo sentinel monitor m a 6379 1 >>s; exec redis-sentinel s';
    const saved = savedOf('compose.yaml', {
      services: {
        s: { image: 'redis:7.0.15', command: ['sh', '-c', script] },
        a: { image: 'redis:7.0.15', ...keys },
      },
    });
    expect(saved).toMatchObject({ memoryLimit: 1024 * MB, diskLimit: 64 * MB, dataFolder: 'tmpfs' });
  });

  test.each([
    [{}, { memoryLimit: 192 * MB, diskLimit: 8192 * MB }],
    [
      { resourcesPreset: 'small', persistence: { enabled: false } },
      { memoryLimit: 768 * MB, ephemeralLimit: 2048 * MB },
    ],
    [
      {
        resources: { limits: { memory: '1G' } },
        persistence: { enabled: false, medium: 'Memory', sizeLimit: '90Mi' },
      },
      { memoryLimit: 1e9, diskLimit: 90 * MB, dataFolder: 'memory' },
    ],
  ])('Bitnami: %j', (replica, expected) => {
    const values = {
      architecture: 'replication',
      sentinel: { enabled: true },
      replica: { replicaCount: 3, ...replica },
    };
    expect(savedOf('values.yaml', values)).toMatchObject(expected);
  });
});

test('a limit that a server exceeds only at its maxmemory is named', () => {
  const under = (memoryLimit) => messagesOf(prepare(scenarioFile(['maxmemory 1gb'], { memoryLimit }, {})));
  expect(under('1gb')).toMatch(/^At maxmemory, a is OOM-killed/);
  expect(under('1500mb')).toBe('');
});

test('no repair removes maxmemory or bind', () => {
  const { deployment } = prepare(
    join(
      writeFiles({
        's.yaml': JSON.stringify({
          duration: '1s',
          topology: {
            redis: { a: ['maxmemory 5mb', 'bind 127.0.0.1', 'timeout 9'] },
            sentinels: { s: ['sentinel resolve-hostnames yes', 'sentinel monitor m a 6379 1'] },
          },
        }),
      }),
      's.yaml',
    ),
  ).scenario;
  const keys = revertRepairs(contextOfDeployment(deployment))
    .map(({ key }) => key)
    .join();
  expect(keys).toContain('timeout');
  expect(keys).not.toMatch(/maxmemory|bind/);
});

test.each([
  ['memory-limit', 'mem_limit: 64m', 'memory-limit'],
  ['not-checked/tmpfs', 'tmpfs: /data', 'disk-limit'],
])('a comment allows %s', (id, line, code) => {
  const codesWith = (comment) => {
    const compose = `services:
  s:
    image: redis:7.0.15
    command: sh -c "echo sentinel resolve-hostnames yes >s; echo sentinel monitor m a 6379 1 >>s; exec redis-sentinel s"
  a:
    image: redis:7.0.15
    command: redis-server --appendonly yes --maxmemory 1gb
    ${line} ${comment}`;
    return knownFailuresOf(prepare(writeFiles({ 'compose.yaml': compose }))).map((each) => each.code);
  };
  expect(codesWith('')).toContain(code);
  expect(codesWith(`# sentinelsim: allow ${id}`)).not.toContain(code);
});

test.each([
  ['likely', { load: '5mb/s' }],
  ['possible', {}],
])('the kill of a full cache during a fork is %s with %j', (certainty, load) => {
  const { scenario } = prepare(scenarioFile(CACHE, { memoryLimit: '530mb' }, { data: '100mb', ...load }));
  expect(resourceShortagesOf(scenario)[0]).toMatchObject({ effect: 'kill', certainty });
});

test('a cache starts with only the data that fits its maxmemory', () => {
  const { seen, keys } = outcomeOf(prepare(scenarioFile(CACHE, { memoryLimit: '1500mb' }, { data: '1gb' })));
  expect(seen.join()).not.toMatch(/oom/i);
  expect((keys[1]! * 187) / (512 * MB)).toBeCloseTo(1, 1);
});

test('the advised maxmemory is a minimum, since another server may have more', () => {
  const { scenario } = prepare(scenarioFile(['maxmemory 64mb'], {}, { data: '100mb' }));
  expect(resourceShortagesOf(scenario)[0].fix).toMatch(/^Raise maxmemory to at least \d+ MB/);
});
