import { describe, expect, test } from 'vitest';
import { loadDeployment } from '../../../src/load/loadDeployment.ts';
import { diagnosticsOf, type Files, writeFiles } from '../../support/inputFiles.ts';

const SENTINEL_CONF = 'sentinel resolve-hostnames yes\nsentinel monitor m r1 6379 1\n';

const SENTINEL = `  s1:
    image: redis
    command: redis-sentinel /conf/sentinel.conf
    volumes: ["./s1:/conf"]
`;

function load(services: string, files: Files = {}, rest = '') {
  return loadDeployment(
    writeFiles({
      'docker-compose.yml': `services:\n${services}${SENTINEL}${rest}`,
      's1/sentinel.conf': SENTINEL_CONF,
      ...files,
    }),
  );
}

describe('loadDeployment', () => {
  test('the fixed example loads as one master, two replicas and three Sentinels, with the expected warnings', () => {
    const deployment = loadDeployment('examples/redis-ha');
    expect(deployment.redis.map(({ name, configFile }) => [name, configFile])).toEqual([
      ['redis-master', 'read-only'],
      ['redis-replica-1', 'read-only'],
      ['redis-replica-2', 'read-only'],
    ]);
    expect(deployment.sentinels.map(({ configFile }) => configFile)).toEqual([
      'writable',
      'writable',
      'writable',
    ]);
    expect(deployment.redis[0]!.config).toMatchObject({ minReplicasToWrite: 1, maxmemoryBytes: 536_870_912 });
    expect(deployment.notes.map(({ rule }) => rule)).toEqual(['roles-not-kept', 'min-replicas-master-only']);
  });

  test('the unfixed example reports why it cannot start', () => {
    const messages = diagnosticsOf(() => loadDeployment('examples/redis-ha-as-written')).map(
      ({ message }) => message,
    );
    expect(messages.filter((message) => message.includes("can't open config file"))).toHaveLength(5);
    expect(messages.filter((message) => message.includes("Can't resolve instance hostname."))).toHaveLength(
      1,
    );
  });

  test('command-line options override the configuration file', () => {
    const { redis } = load(
      '  r1: { image: redis, command: ["redis-server", "/r.conf", "--port", "6379", "--save", ""], volumes: ["./r.conf:/r.conf"] }\n',
      { 'r.conf': 'port 7000\nrequirepass x\n' },
    );
    expect(redis[0]!.config).toMatchObject({ port: 6379, requirepass: 'x', save: [] });
    expect(redis[0]!.configFile).toBe('not-replaceable');
  });

  test('variables come from .env and support defaults', () => {
    const { redis } = load(
      '  r1: { image: redis, command: "redis-server --requirepass $\u007bPW} --hz $\u007bHZ:-50}" }\n',
      {
        '.env': 'PW="topsecret"\n',
      },
    );
    expect(redis[0]!.config).toMatchObject({ requirepass: 'topsecret', hz: 50 });
  });

  test('supports merge keys, extends, inline configs, aliases and static addresses', () => {
    const deployment = load(
      `  r1: &base
    image: redis
    command: redis-server
    stop_grace_period: 1m30s
    container_name: the-master
    networks: { default: { aliases: [db], ipv4_address: 10.0.0.5 } }
  r2:
    <<: *base
    container_name: the-replica
    command: redis-server /c.conf
    configs: [{ source: c, target: /c.conf }]
    networks: { default: { ipv4_address: 10.0.0.6 } }
  r3: { extends: { service: r2 }, container_name: third, networks: { default: { ipv4_address: 10.0.0.7 } } }
`,
      {},
      'networks: { default: { ipam: { config: [{ subnet: 10.0.0.0/24 }] } } }\nconfigs:\n  c:\n    content: |\n      replicaof db 6379\n',
    );
    expect(deployment.redis.map(({ config, stopGraceMs }) => [config.replicaof?.host, stopGraceMs])).toEqual([
      [undefined, 90_000],
      ['db', 90_000],
      ['db', 90_000],
    ]);
    expect(Object.fromEntries(deployment.aliases)).toMatchObject({
      'the-master': 'r1',
      db: 'r1',
      'the-replica': 'r2',
      third: 'r3',
    });
    expect(Object.fromEntries(deployment.addresses)).toEqual({
      r1: '10.0.0.5',
      r2: '10.0.0.6',
      r3: '10.0.0.7',
    });
  });

  test('a configuration file copied from a template at startup is writable', () => {
    const { sentinels } = load(
      `  r1: { image: redis }
  s2:
    image: redis
    command: sh -c "cp /tpl/sentinel.conf /data/sentinel.conf && exec redis-server /data/sentinel.conf --sentinel"
    volumes: ["./s1:/tpl:ro"]
`,
    );
    expect(sentinels.map(({ name, configFile }) => [name, configFile])).toEqual([
      ['s2', 'writable'],
      ['s1', 'writable'],
    ]);
  });

  test('Bitnami images are configured from environment variables', () => {
    const { redis, sentinels } = load(
      `  r1: { image: "bitnami/redis:7.0", environment: { REDIS_REPLICATION_MODE: master, REDIS_PASSWORD: pw } }
  r2: { image: "bitnami/redis:7.0", environment: [REDIS_REPLICATION_MODE=slave, REDIS_MASTER_HOST=r1, REDIS_MASTER_PASSWORD=pw, REDIS_PASSWORD=pw] }
  s2: { image: "bitnami/redis-sentinel:7.0", environment: { REDIS_MASTER_HOST: r1, REDIS_MASTER_SET: m, REDIS_MASTER_PASSWORD: pw } }
`,
    );
    expect(redis[1]!.config).toMatchObject({
      replicaof: { host: 'r1', port: 6379 },
      masterauth: 'pw',
      appendonly: true,
    });
    expect(redis[0]!.config.masterauth).toBe('pw');
    expect(sentinels[0]!.config.masters[0]).toMatchObject({
      name: 'm',
      quorum: 2,
      downAfterMs: 60_000,
      authPass: 'pw',
    });
  });

  test.each([
    [
      'passwords-differ',
      '  r1: { image: redis, command: redis-server --requirepass x --masterauth x }\n  r2: { image: redis, command: redis-server --replicaof r1 6379 }\n',
    ],
    [
      'passwords-differ',
      '  r1: { image: redis }\n  r2: { image: redis, command: redis-server --replicaof r1 6379 --requirepass x }\n',
    ],
    [
      'passwords-differ',
      '  r1: { image: redis }\n  r2: { image: redis, command: redis-server --replicaof r1 6379 --masterauth x }\n',
    ],
    ['missing-auth-pass', '  r1: { image: redis, command: redis-server --requirepass x }\n'],
    [
      'min-replicas-master-only',
      '  r1: { image: redis, command: redis-server --min-replicas-to-write 1 }\n  r2: { image: redis, command: redis-server --replicaof r1 6379 }\n',
    ],
    [
      'sentinel-config-shared',
      `  r1: { image: redis }\n  s2: { image: redis, command: redis-sentinel /c/sentinel.conf, volumes: ["./id:/c"] }\n  s3: { image: redis, command: redis-sentinel /c/sentinel.conf, volumes: ["./id:/c"] }\n`,
    ],
    [
      'sentinel-state-lost',
      `  r1: { image: redis }\n  s2: { image: redis, command: redis-sentinel /c.conf, volumes: ["./s1/sentinel.conf:/c.conf"] }\n`,
    ],
  ])('reports %s as a warning', (rule, services) => {
    const files = { 'id/sentinel.conf': `${SENTINEL_CONF}sentinel myid ${'b'.repeat(40)}\n` };
    const { notes } = load(services, files);
    expect(notes).toContainEqual(expect.objectContaining({ severity: 'warning', rule }));
  });
});

test('an image folder next to the compose folder is found only inside a repository', () => {
  const files = {
    'deploy/compose.yaml':
      'services:\n  r1: { image: "redis:7.2" }\n  watch: { image: "somebody/sentinel-of-r1:1" }\n',
    'sentinel-of-r1/Dockerfile':
      'FROM redis:7.2\nRUN echo "sentinel resolve-hostnames yes" > /s.conf && echo "sentinel monitor m r1 6379 1" >> /s.conf\nCMD ["redis-sentinel", "/s.conf"]\n',
  };
  const repository = writeFiles({ ...files, '.git/HEAD': '' });
  expect(loadDeployment(`${repository}/deploy`).sentinels.map(({ name }) => name)).toEqual(['watch']);
  const withoutRepository = writeFiles(files);
  expect(diagnosticsOf(() => loadDeployment(`${withoutRepository}/deploy`))[0]!.message).toContain(
    'the image of watch is unknown',
  );
});
