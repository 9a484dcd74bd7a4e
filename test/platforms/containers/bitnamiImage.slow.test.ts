import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { StartResult } from '../../../src/platforms/containers/container.ts';
import { readFile } from '../../../src/platforms/containers/containerFiles.ts';
import { bitnamiImage } from '../../../src/platforms/containers/images/bitnami/bitnamiImage.ts';
import { buildImage } from '../../../src/platforms/containers/images/imageLayer.ts';
import { startContainers } from '../../../src/platforms/containers/start.ts';
import { type Files, writeFiles } from '../../support/inputFiles.ts';
import { STANDALONE_PLACEMENT } from './standalonePlacement.ts';

interface StartOptions {
  readonly environment?: Readonly<Record<string, string>>;
  readonly command?: readonly string[];
  readonly files?: Files;
  /** Maps a container path to a path in the folder of `files`; the suffix `:ro` makes the mount read-only. */
  readonly mounts?: Readonly<Record<string, string>>;
}

function start(
  name: string,
  { environment = {}, command, files = {}, mounts = {} }: StartOptions = {},
): StartResult {
  const image = bitnamiImage(name)!;
  const folder = writeFiles(files);
  const [started] = startContainers([
    {
      placement: STANDALONE_PLACEMENT,
      hostname: 'c0ffee',
      address: '172.18.0.5',
      fullName: 'lab-r2-1.default',
      hosts: new Map(),
      isAlpine: false,
      installed: '',
      files: {
        image: buildImage(image).layer,
        mounts: Object.entries(mounts).map(([target, source]) => ({
          target,
          source: join(folder, source.replace(/:ro$/, '')),
          content: null,
          readOnly: source.endsWith(':ro'),
          at: { file: 'compose.yaml', line: 1, column: 1 },
        })),
        written: new Map(),
        read: new Set(),
      },
      build: [],
      call: {
        words: [...image.entrypoint, ...(command ?? image.command)],
        environment: new Map([...image.environment, ...Object.entries(environment)]),
        folder: image.workingFolder,
        isRoot: false,
        input: '',
      },
    },
  ]);
  return started!;
}

/** The configuration lines that the server starts with, without comments. */
function configLines({ servers, failure }: StartResult): readonly string[] {
  expect(failure).toBe(null);
  const [{ words, files }] = servers as [StartResult['servers'][number]];
  return readFile(files, words[1]!)
    .text.split('\n')
    .filter((line) => line !== '' && !line.startsWith('#'));
}

function exitMessage({ failure }: StartResult): string {
  return failure?.why === 'ended' ? failure.message : '';
}

const NO_PASSWORD = { ALLOW_EMPTY_PASSWORD: 'yes' };
const MASTER = { REDIS_REPLICATION_MODE: 'master', REDIS_PASSWORD: 'pw' };
const REPLICA = { REDIS_REPLICATION_MODE: 'slave', REDIS_MASTER_HOST: 'redis', REDIS_PASSWORD: 'pw' };

describe('image names', () => {
  test.each([
    ['bitnami/redis', 'redis', []],
    ['bitnamilegacy/redis:7.2.4-debian-12-r3', 'redis', [7, 2, 4]],
    ['public.ecr.aws/bitnami/valkey:8.0', 'valkey', [8, 0]],
    ['registry:5000/mirror/bitnami/redis-sentinel:latest@sha256:0f', 'redis', []],
  ])('%s is recognised as a Bitnami image', (name, product, version) => {
    expect(bitnamiImage(name)?.server).toEqual({ product, version });
  });

  test.each(['redis:7', 'bitnami/redis-exporter', 'bitnami/redis-cluster', 'mybitnami/mongodb'])(
    '%s is not a Bitnami Redis image',
    (name) => expect(bitnamiImage(name)).toBe(null),
  );
});

describe('bitnami/redis', () => {
  test('a master announces its address and sets masterauth in case it is demoted', () => {
    const started = start('bitnami/redis:7.4', { environment: MASTER });
    expect(started.servers[0]!.words).toEqual([
      'redis-server',
      '/opt/bitnami/redis/etc/redis.conf',
      '--daemonize',
      'no',
    ]);
    expect(configLines(started)).toEqual([
      'bind 0.0.0.0 ::',
      'protected-mode yes',
      'port 6379',
      'appendonly yes',
      'save ""',
      'requirepass pw',
      'masteruser default',
      'masterauth pw',
      'replica-announce-ip 172.18.0.5',
      'replica-announce-port 6379',
    ]);
  });

  test('before 5.0, a replica announces nothing and uses the slave directive names', () => {
    const environment = { ...REPLICA, REDIS_MASTER_PASSWORD: 'pw' };
    const lines = configLines(start('bitnami/redis:4.0', { environment }));
    expect(lines).toContain('slaveof redis 6379');
    expect(lines.join('\n')).not.toMatch(/replica|announce/);
  });

  test('a replica on a different port announces the port of its master', () => {
    const environment = { ...REPLICA, REDIS_PORT_NUMBER: '6380', REDIS_REPLICA_IP: '10.0.0.9' };
    const lines = configLines(start('bitnami/redis', { environment }));
    expect(lines).toEqual(expect.arrayContaining(['port 6380', 'replicaof redis 6379', 'masterauth pw']));
    expect(lines).toContain('replica-announce-ip 10.0.0.9');
    expect(lines).toContain('replica-announce-port 6379');
  });

  test('before 7.2, REDIS_PASSWORD is not the default for the master password', () => {
    expect(exitMessage(start('bitnami/redis:6.0', { environment: REPLICA }))).toMatch(
      /^The REDIS_MASTER_PASSWORD environment variable is empty or not set/,
    );
  });

  test('the container exits without a password unless ALLOW_EMPTY_PASSWORD is set', () => {
    expect(exitMessage(start('bitnami/redis'))).toMatch(
      /^The REDIS_PASSWORD environment variable is empty or not set/,
    );
    expect(configLines(start('bitnami/redis', { environment: NO_PASSWORD }))).toContain('protected-mode no');
  });

  test('the container exits for an invalid replication mode or a replica without a master', () => {
    const primary = { ...NO_PASSWORD, REDIS_REPLICATION_MODE: 'primary' };
    expect(exitMessage(start('bitnami/redis', { environment: primary }))).toBe(
      "Invalid replication mode. Available options are 'master/replica'",
    );
    const withoutMaster = { ...NO_PASSWORD, REDIS_REPLICATION_MODE: 'replica' };
    expect(exitMessage(start('bitnami/redis', { environment: withoutMaster }))).toContain(
      'REDIS_MASTER_HOST is not set',
    );
  });

  test('applies a password file, disabled commands, save points and extra flags', () => {
    const started = start('bitnami/redis', {
      environment: {
        REDIS_PASSWORD_FILE: '/run/secrets/pw',
        REDIS_DISABLE_COMMANDS: 'FLUSHDB,FLUSHALL',
        REDIS_RDB_POLICY: '900#1 600#5',
        REDIS_EXTRA_FLAGS: '--maxmemory 1gb',
      },
      command: ['/opt/bitnami/scripts/redis/run.sh', '--hz', '50'],
      files: { pw: 'secret\n' },
      mounts: { '/run/secrets/pw': 'pw:ro' },
    });
    expect(configLines(started)).toEqual(
      expect.arrayContaining([
        'requirepass secret',
        'rename-command FLUSHALL ""',
        'save 900 1',
        'save 600 5',
      ]),
    );
    expect(started.servers[0]!.words.slice(4)).toEqual(['--maxmemory', '1gb', '--hz', '50']);
  });

  test('a redis.conf in mounted-etc replaces all variables; overrides.conf is included last', () => {
    const files = { 'etc/redis.conf': 'port 7000\n' };
    const mounts = { '/opt/bitnami/redis/mounted-etc': 'etc' };
    const options = { environment: REPLICA, files, mounts };
    expect(configLines(start('bitnami/redis', options))).toEqual(['port 7000']);
    const overrides = { ...options, files: { 'etc/overrides.conf': 'hz 50\n' } };
    expect(configLines(start('bitnami/redis', overrides)).at(-1)).toBe(
      'include /opt/bitnami/redis/mounted-etc/overrides.conf',
    );
  });

  test('in a file mounted over the default one, only existing lines are changed', () => {
    const files = { 'redis.conf': '# port 1\nrequirepass old\nmaxmemory 1gb\n' };
    const path = '/opt/bitnami/redis/etc/redis.conf';
    const options = { environment: { ...REPLICA, ...NO_PASSWORD, REDIS_PASSWORD: '' }, files };
    expect(configLines(start('bitnami/redis', { ...options, mounts: { [path]: 'redis.conf' } }))).toEqual([
      'port 6379',
      'maxmemory 1gb',
    ]);
    expect(
      exitMessage(start('bitnami/redis', { ...options, mounts: { [path]: 'redis.conf:ro' } })),
    ).toContain('read-only file system');
  });

  test('a command without run.sh ignores the variables, so protected mode is on', () => {
    const command = ['redis-server', '--appendonly', 'yes'];
    expect(start('bitnami/redis', { environment: MASTER, command }).servers[0]!.words).toEqual(command);
    const own = { command: ['redis-server', '/opt/bitnami/redis/etc/redis.conf'], environment: MASTER };
    expect(configLines(start('bitnami/redis', own))).toContain('protected-mode yes');
  });

  test('a custom script can call the entry point and run.sh', () => {
    const script = 'export REDIS_PORT_NUMBER=6390; exec /entrypoint.sh /run.sh --hz 20';
    const started = start('bitnami/redis', { environment: MASTER, command: ['sh', '-c', script] });
    expect(configLines(started)).toContain('port 6390');
    expect(started.servers[0]!.words.slice(-2)).toEqual(['--hz', '20']);
  });
});

/** Variables and files that enable TLS. */
function tlsOptions(prefix: string): StartOptions {
  const names = ['CERT', 'KEY', 'CA'];
  return {
    environment: {
      ...NO_PASSWORD,
      [`${prefix}_TLS_ENABLED`]: 'yes',
      ...Object.fromEntries(names.map((name) => [`${prefix}_TLS_${name}_FILE`, `/tls/${name}`])),
    },
    files: Object.fromEntries(names.map((name) => [`tls/${name}`, 'pem'])),
    mounts: { '/tls': 'tls' },
  };
}

describe('TLS', () => {
  test.each([
    ['bitnami/redis:7.4', 'REDIS', '6379'],
    ['bitnami/redis-sentinel:7.4', 'REDIS_SENTINEL', '26379'],
    ['bitnami/valkey-sentinel:8.0', 'VALKEY_SENTINEL', '26379'],
  ])('%s is TLS-only on its default port', (name, prefix, port) => {
    const options = tlsOptions(prefix);
    const environment = { ...options.environment, REDIS_REPLICATION_MODE: 'master' };
    expect(configLines(start(name, { ...options, environment }))).toEqual(
      expect.arrayContaining([
        'port 0',
        `tls-port ${port}`,
        'tls-cert-file /tls/CERT',
        'tls-replication yes',
      ]),
    );
  });

  test('different plaintext and TLS ports are both opened; equal ports are an error', () => {
    const options = tlsOptions('REDIS_SENTINEL');
    const withPort = (port: string) => ({ ...options.environment, REDIS_SENTINEL_PORT_NUMBER: port });
    const lines = configLines(
      start('bitnami/redis-sentinel:7.4', { ...options, environment: withPort('5000') }),
    );
    expect(lines).toEqual(expect.arrayContaining(['port 5000', 'tls-port 26379']));
    const samePort = { ...withPort('5000'), REDIS_SENTINEL_TLS_PORT_NUMBER: '5000' };
    expect(exitMessage(start('bitnami/redis-sentinel:7.4', { ...options, environment: samePort }))).toMatch(
      /point to the same port number \(5000\)/,
    );
  });

  test('the container exits if its certificate is missing', () => {
    const options = { ...tlsOptions('REDIS_SENTINEL'), mounts: {} };
    expect(exitMessage(start('bitnami/redis-sentinel:7.4', options))).toMatch(
      /^The X\.509 certificate file in the specified path \/tls\/CERT does not exist; The private key/,
    );
  });
});

describe('bitnami/redis-sentinel', () => {
  test('from 8.10, requires a Sentinel password or ALLOW_EMPTY_PASSWORD', () => {
    expect(exitMessage(start('bitnami/redis-sentinel:8.10'))).toMatch(
      /^The REDIS_SENTINEL_PASSWORD environment/,
    );
    for (const environment of [NO_PASSWORD, { REDIS_SENTINEL_PASSWORD: 'pw' }])
      expect(start('bitnami/redis-sentinel:8.10', { environment }).failure).toBe(null);
  });

  test('sets auth-user and auth-pass for the master', () => {
    const environment = { REDIS_MASTER_USER: 'watcher', REDIS_MASTER_PASSWORD: 'pw' };
    expect(configLines(start('bitnami/redis-sentinel:7.4', { environment }))).toEqual(
      expect.arrayContaining(['sentinel auth-user mymaster watcher', 'sentinel auth-pass mymaster pw']),
    );
  });

  test('by default monitors the host redis as mymaster', () => {
    const started = start('bitnami/redis-sentinel:7.2');
    expect(started.servers[0]!.words.slice(0, 2)).toEqual([
      'redis-sentinel',
      '/opt/bitnami/redis-sentinel/etc/sentinel.conf',
    ]);
    expect(configLines(started)).toEqual([
      'protected-mode no',
      'port 26379',
      'bind 0.0.0.0 ::',
      'sentinel monitor mymaster redis 6379 2',
      'sentinel down-after-milliseconds mymaster 60000',
      'sentinel parallel-syncs mymaster 1',
      'sentinel failover-timeout mymaster 180000',
      'sentinel resolve-hostnames yes',
      'sentinel announce-hostnames no',
      'sentinel master-reboot-down-after-period mymaster 0',
    ]);
  });

  test('applies its variables and omits directives that older versions lack', () => {
    const environment = {
      REDIS_MASTER_SET: 'm',
      REDIS_MASTER_HOST: '10.0.0.1',
      REDIS_MASTER_PASSWORD: 'pw',
      REDIS_SENTINEL_QUORUM: '3',
      REDIS_SENTINEL_ANNOUNCE_IP: '10.0.0.2',
    };
    const lines = configLines(start('bitnami/redis-sentinel:6.0', { environment }));
    expect(lines).toEqual(
      expect.arrayContaining([
        'sentinel monitor m 10.0.0.1 6379 3',
        'sentinel auth-pass m pw',
        'sentinel announce-ip 10.0.0.2',
      ]),
    );
    expect(lines.join('\n')).not.toMatch(/hostnames|reboot/);
  });

  test('a file in the volume takes precedence over the variables', () => {
    const files = { 'conf/sentinel.conf': 'sentinel monitor kept 10.0.0.7 6379 2\n' };
    const mounts = { '/bitnami/redis-sentinel': '.' };
    expect(configLines(start('bitnami/redis-sentinel', { files, mounts }))).toEqual([
      'sentinel monitor kept 10.0.0.7 6379 2',
    ]);
  });

  test('fails to start if a file is mounted over its sentinel.conf', () => {
    const path = '/opt/bitnami/redis-sentinel/etc/sentinel.conf';
    const options = { files: { 's.conf': 'port 1\n' }, mounts: { [path]: 's.conf' } };
    expect(exitMessage(start('bitnami/redis-sentinel', options))).toBe(
      `rm: cannot remove '${path}': Device or resource busy`,
    );
  });

  test('rejects a non-numeric quorum', () => {
    const environment = { REDIS_SENTINEL_QUORUM: 'two' };
    expect(exitMessage(start('bitnami/redis-sentinel', { environment }))).toBe(
      'Invalid quorum value (only positive integers allowed)',
    );
  });
});

describe('bitnami/valkey', () => {
  test('a replica needs the password of its primary', () => {
    const environment = {
      VALKEY_REPLICATION_MODE: 'replica',
      VALKEY_PRIMARY_HOST: 'valkey',
      VALKEY_PASSWORD: 'pw',
    };
    expect(exitMessage(start('bitnami/valkey', { environment }))).toMatch(/^The VALKEY_PRIMARY_PASSWORD/);
    const started = start('bitnami/valkey', {
      environment: { ...environment, VALKEY_PRIMARY_PASSWORD: 'pw' },
    });
    expect(started.servers[0]!.words.slice(0, 2)).toEqual([
      'valkey-server',
      '/opt/bitnami/valkey/etc/valkey.conf',
    ]);
    expect(configLines(started)).toContain('replicaof valkey 6379');
  });

  test('the Sentinel image monitors the host valkey as myprimary by default', () => {
    const lines = configLines(start('bitnami/valkey-sentinel'));
    expect(lines).toContain('sentinel monitor myprimary valkey 6379 2');
    expect(lines.join('\n')).not.toContain('mymaster');
  });
});
