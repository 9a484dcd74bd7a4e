import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { Deployment } from '../../../src/domain/deployment/deployment.ts';
import { loadDeployment } from '../../../src/load/loadDeployment.ts';
import { loadScenarioOrDeployment } from '../../../src/load/loadScenario.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { runCli } from '../../support/cli.ts';
import { diagnosticsOf, writeFiles } from '../../support/inputFiles.ts';

const HOST = 'redis-headless.default.svc.cluster.local';

function load(values: string): Deployment {
  return loadDeployment(join(writeFiles({ 'values.yaml': values }), 'values.yaml'));
}

function messagesOf({ notes }: Deployment, severity: string): readonly string[] {
  return notes
    .filter((note) => note.severity === severity)
    .map(({ at, message }) => `${at.line}: ${message}`);
}

describe('bitnami/redis chart values with Sentinel enabled', () => {
  test('the defaults give three pods, each with a server and a Sentinel, addressed by hostname', () => {
    const { redis, sentinels, wiring, aliases } = load('sentinel:\n  enabled: true\n');
    expect(redis.map(({ name }) => name)).toEqual(['redis-node-0', 'redis-node-1', 'redis-node-2']);
    expect(redis[1]!.config).toMatchObject({
      replicaof: { host: `redis-node-0.${HOST}`, port: 6379 },
      replicaAnnounceIp: `redis-node-1.${HOST}`,
      appendonly: true,
      save: [],
    });
    expect(sentinels[2]!.config).toMatchObject({
      port: 26_379,
      resolveHostnames: true,
      announceHostnames: true,
      announceIp: `redis-node-2.${HOST}`,
      masters: [{ name: 'mymaster', quorum: 2, downAfterMs: 60_000, failoverTimeoutMs: 180_000 }],
    });
    expect(sentinels[0]!.config.requirepass).toBe(redis[0]!.config.requirepass);
    expect(wiring.shared.get('redis-node-1')).toEqual(['redis-node-1', 'redis-node-1-sentinel']);
    expect(aliases.get(`redis-node-2.${HOST}`)).toBe('redis-node-2');
  });

  test('chart values are applied to the server and Sentinel configurations', () => {
    const { redis, sentinels, addresses } = load(`
fullnameOverride: cache
useHostnames: false
auth: { enabled: false }
commonConfiguration: |-
  maxmemory 1gb
replica:
  replicaCount: 2
  configuration: min-replicas-to-write 1
  disableCommands: [KEYS]
  extraFlags: ["--hz 50"]
  containerPorts: { redis: 6400 }
master: { containerPorts: { redis: 6400 } }
sentinel:
  enabled: true
  masterSet: cache
  quorum: 1
  downAfterMilliseconds: 5000
  configuration: sentinel announce-hostnames no
`);
    expect([...addresses].filter(([name]) => !name.endsWith('sentinel'))).toEqual([
      ['cache-node-0', '10.244.0.10'],
      ['cache-node-1', '10.244.0.11'],
    ]);
    expect(redis[1]!.config).toMatchObject({
      port: 6400,
      replicaof: { host: '10.244.0.10', port: 6400 },
      requirepass: '',
      protectedMode: false,
      maxmemoryBytes: 2 ** 30,
      minReplicasToWrite: 1,
      hz: 50,
      appendonly: false,
      renamedCommands: [['KEYS', '']],
    });
    expect(sentinels[0]!.config).toMatchObject({
      announceHostnames: false,
      requirepass: '',
      masters: [{ name: 'cache', quorum: 1, downAfterMs: 5_000, port: 6400 }],
    });
  });

  test('subchart values nested in a parent chart are recognised', () => {
    const path = join(
      writeFiles({ 'production.yaml': 'replicas: 2\nredis:\n  sentinel: { enabled: true }\n' }),
      'production.yaml',
    );
    const loaded = loadScenarioOrDeployment(path);
    expect(loaded).toMatchObject({ kind: 'deployment', deployment: { redis: { length: 3 } } });
  });

  test('unsupported values are reported at their position', () => {
    const deployment = load(`sentinel:
  enabled: true
  externalAccess: { enabled: true }
replica:
  persistence: { enabled: false }
  configuration: |-
    maxmemory 1gb
    maxmemory-policy {{ .Values.policy }}
`);
    const notes = messagesOf(deployment, 'note');
    expect(notes).toContain('1: the values are read as for bitnami/redis 23.1.1, whose version is a guess');
    expect(notes).toContain(
      '3: sentinel.externalAccess.enabled: the simulated nodes announce their hostnames within the cluster',
    );
    expect(notes).toContain('8: this line is ignored, because Helm templates are not rendered');
  });

  test.each([
    ['sentinel: { enabled: false }', 'the chart installs no Sentinel, so no failover is possible'],
    ['architecture: standalone\nsentinel: { enabled: true }', 'the chart installs no Sentinel'],
    [
      'replica: { replicaCount: many }\nsentinel: { enabled: true }',
      'replica.replicaCount is not a valid number of nodes',
    ],
    ['sentinel: { enabled: true, quorum: 0 }', 'Quorum must be 1 or greater.'],
  ])('%j is rejected', (values, message) => {
    const errors = diagnosticsOf(() => load(values));
    expect(errors.filter(({ severity }) => severity === 'error').map((error) => error.message)).toEqual([
      expect.stringContaining(message),
    ]);
  });
});

describe('whose values they are', () => {
  test.each([
    ['replicaCount: 2\nsentinel: { enabled: true }', {}],
    ['sentinel: { enabled: true, masterName: cache }', {}],
    ['replicas: 3\nsentinel: { quorum: 2 }\nhaproxy: { enabled: true }', {}],
    ['haMode: { enabled: true }', {}],
    ['slave: { port: 6379 }\nmaster: {}\nsentinel: { enabled: true }', {}],
    ['sentinel: { enabled: true }', { 'Chart.yaml': 'name: redis\nhome: https://charts.example' }],
  ])('%j with %j belongs to another chart', (values, others) => {
    const file = join(writeFiles({ 'values.yaml': values, ...others }), 'values.yaml');
    expect(() => prepare(file)).toThrow(
      /cannot be read without their chart[\s\S]*helm template redis .* \| sentinelsim check -/,
    );
  });

  test('values that fit several charts get a warning', () => {
    expect(messagesOf(load('sentinel: { enabled: true }'), 'warning')).toContain(
      '1: the values name no chart, so bitnami/redis 23.1.1 is assumed',
    );
  });

  test('a key that the chart ignores gets a warning', () => {
    const deployment = load('replica: {}\npersistence: { enabled: false }\nsentinel: { enabled: true }');
    expect(messagesOf(deployment, 'warning')).toContain(
      '2: bitnami/redis 23.1.1 ignores the value persistence',
    );
  });

  test('bitnami/valkey has its own keys, names and server', () => {
    const { redis, sentinels } = load('primary: {}\nsentinel: { enabled: true, primarySet: carts }');
    expect(redis[0]).toMatchObject({
      name: 'redis-valkey-node-0',
      server: { product: 'valkey', version: [8, 1, 3] },
    });
    expect(sentinels[0].config.masters[0].name).toBe('carts');
  });
});

describe('the pods of the chart', () => {
  function runsOn(values: string, action: object) {
    const scenario = {
      deployment: './values.yaml',
      kubernetes: { dnsCache: '0s', podStart: '5s' },
      duration: '90s',
      clients: [{ name: 'app', write: '100ms' }],
      timeline: [{ at: '1s', ...action }],
    };
    const folder = writeFiles({ 'values.yaml': values, 'scenario.yaml': JSON.stringify(scenario) });
    const prepared = prepare(join(folder, 'scenario.yaml'));
    return [1, 2, 3, 4, 5].map((seed) => simulate(prepared, seed).document);
  }

  test('they run the version of the chart, or of image.tag', () => {
    const values = 'sentinel: { enabled: true }\ncommonConfiguration: hide-user-data-from-log yes\n';
    expect(load(values).redis[0].server.version).toEqual([8, 2, 1]);
    expect(() => load(`${values}image: { tag: 7.0.15 }`)).toThrow('values.yaml:2:');
  });

  test('a number from a million on reaches Sentinel as its first digit, unless it is quoted', () => {
    const timeoutOf = (text) =>
      load(`sentinel: { enabled: true, failoverTimeout: ${text} }`).sentinels[0].config.masters[0]
        .failoverTimeoutMs;
    expect(['999999', '1800000', '"1800000"'].map(timeoutOf)).toEqual([999_999, 1, 1_800_000]);
  });

  test('a crashed master is back with its data before a failover', () => {
    const runs = runsOn('sentinel: { enabled: true }', { 'crash-container': 'redis-node-0' });
    expect(runs.flatMap(({ failovers }) => failovers)).toEqual([]);
    expect(runs.map(({ clients }) => clients[0].lost.count)).toEqual([0, 0, 0, 0, 0]);
  });

  test('a deleted master hands over, and mostly returns as a replica without a lost write', () => {
    const runs = runsOn('sentinel: { enabled: true }', { 'delete-pod': 'redis-node-0' });
    for (const { failovers } of runs) expect(failovers[0].promotedAt).toBeLessThan(5000);
    // The leading Sentinel can exit before its next hello, and then the others never learn of the failover.
    const clean = runs.filter(
      ({ clients, final }) => clients[0].lost?.count === 0 && final[0].role === 'replica',
    );
    expect(clean.length).toBeGreaterThan(runs.length / 2);
  });

  test('the hook follows the grace period', () => {
    const { containerSetup, kubernetes } = load(
      'sentinel: { enabled: true, terminationGracePeriodSeconds: 15 }',
    );
    expect(kubernetes.workloads[0].terminationGraceMs).toBe(15_000);
    expect(containerSetup.containers[0].environment.HOOK_WAIT_S).toBe('5');
  });

  test('a value that replaces a script asks for the rendered manifests', () => {
    const { notes } = load('sentinel: { enabled: true, externalMaster: { enabled: true } }');
    expect(notes.find(({ message }) => message.includes('externalMaster')).message).toContain(
      'helm template',
    );
  });
});

test('values without a Sentinel value are not taken for a Compose file', () => {
  expect(() => load('app:\n  image: { repository: shop }\n')).toThrow(/without their chart/);
});

test('check names the values that it does not simulate', async () => {
  const values =
    'sentinel: { enabled: true, externalMaster: { enabled: true }, masterService: { enabled: true } }';
  const { out } = await runCli(['check', '-v', join(writeFiles({ 'values.yaml': values }), 'values.yaml')]);
  expect(out).toContain('sentinel.externalMaster.enabled');
  expect(out).toContain('sentinel.masterService.enabled');
  expect(out.match(/generic client/g)).toHaveLength(1);
});

test('null deletes a default, unless the chart needs it', () => {
  const { redis } = load('sentinel: { enabled: yes }\ncommonConfiguration:\nauth: { enabled: ~ }');
  expect(redis[0].config).toMatchObject({ appendonly: false, requirepass: '' });
  expect(load('sentinel: { enabled: true }\nauth:\n').redis[0].config.requirepass).not.toBe('');
});

test("a parent chart's values.yaml lies below the given file", () => {
  const folder = writeFiles({
    'Chart.yaml': 'name: shop\ndependencies: [{ name: redis, repository: "@bitnami" }]',
    'values.yaml': 'redis: { sentinel: { enabled: true } }',
    'values-prod.yaml': 'redis: { replica: { replicaCount: 2 } }',
  });
  expect(loadDeployment(join(folder, 'values-prod.yaml')).redis).toHaveLength(2);
});

test.each([
  'podAffinityPreset: hard',
  'nodeSelector: { kubernetes.io/hostname: big }',
  'nodeAffinityPreset: { type: hard, key: kubernetes.io/hostname, values: [big] }',
])('%s puts all pods on one node', (value) => {
  const { pods } = load(`sentinel: { enabled: true }\nreplica: { ${value} }`).kubernetes.workloads[0];
  expect(new Set(pods.map(({ host }) => host)).size).toBe(1);
});

test('the defaults are all checked, but not a tiny memory limit', () => {
  const items = (text) =>
    load(`sentinel: { enabled: true }\n${text}`).notes.flatMap(({ notChecked }) => notChecked ?? []);
  expect(items('')).toEqual([]);
  expect(items('replica: { resources: { limits: { memory: 8Mi } } }')).toContain('limits');
});

test('the chart of an application does not claim the values of Redis beside it', () => {
  const folder = writeFiles({
    'Chart.yaml': 'name: shop',
    'values.yaml': 'replica: { replicaCount: 2 }',
    'redis-values.yaml': 'sentinel: { enabled: true }',
  });
  expect(loadDeployment(folder).redis).toHaveLength(3);
});
