import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { bitnamiImage } from '../../../src/input/docker/bitnami.ts';
import type { Start } from '../../../src/input/docker/container.ts';
import { readFile } from '../../../src/input/docker/files.ts';
import { buildImage } from '../../../src/input/docker/imageLayer.ts';
import { startContainers } from '../../../src/input/docker/start.ts';
import { type Files, writeFiles } from '../../support/workspace.ts';
import { ALONE } from './site.ts';

interface Given {
  readonly environment?: Readonly<Record<string, string>>;
  readonly command?: readonly string[];
  readonly files?: Files;
  /** Path in the container → path in the folder of the files; `:ro` makes it read-only. */
  readonly mounts?: Readonly<Record<string, string>>;
}

function start(name: string, { environment = {}, command, files = {}, mounts = {} }: Given = {}): Start {
  const image = bitnamiImage(name)!;
  const folder = writeFiles(files);
  const [started] = startContainers([
    {
      site: ALONE,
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

/** The lines of the configuration that the server starts with. */
function configuration({ servers, failure }: Start): readonly string[] {
  expect(failure).toBe(null);
  const [{ words, files }] = servers as [Start['servers'][number]];
  return readFile(files, words[1]!)
    .text.split('\n')
    .filter((line) => line !== '' && !line.startsWith('#'));
}

function lastWords({ failure }: Start): string {
  return failure?.why === 'ended' ? failure.message : '';
}

const OPEN = { ALLOW_EMPTY_PASSWORD: 'yes' };
const MASTER = { REDIS_REPLICATION_MODE: 'master', REDIS_PASSWORD: 'pw' };
const REPLICA = { REDIS_REPLICATION_MODE: 'slave', REDIS_MASTER_HOST: 'redis', REDIS_PASSWORD: 'pw' };

describe('names of images', () => {
  test.each([
    ['bitnami/redis', 'redis', []],
    ['bitnamilegacy/redis:7.2.4-debian-12-r3', 'redis', [7, 2, 4]],
    ['public.ecr.aws/bitnami/valkey:8.0', 'valkey', [8, 0]],
    ['registry:5000/mirror/bitnami/redis-sentinel:latest@sha256:0f', 'redis', []],
  ])('%s is one of them', (name, product, version) => {
    expect(bitnamiImage(name)?.server).toEqual({ product, version });
  });

  test.each(['redis:7', 'bitnami/redis-exporter', 'bitnami/redis-cluster', 'mybitnami/mongodb'])(
    '%s is none',
    (name) => expect(bitnamiImage(name)).toBe(null),
  );
});

describe('bitnami/redis', () => {
  test('a master announces its address, and has the password for the day when it is no master', () => {
    const started = start('bitnami/redis:7.4', { environment: MASTER });
    expect(started.servers[0]!.words).toEqual([
      'redis-server',
      '/opt/bitnami/redis/etc/redis.conf',
      '--daemonize',
      'no',
    ]);
    expect(configuration(started)).toEqual([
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

  test('before 5.0 a replica announces nothing, and its directives have the old names', () => {
    const environment = { ...REPLICA, REDIS_MASTER_PASSWORD: 'pw' };
    const lines = configuration(start('bitnami/redis:4.0', { environment }));
    expect(lines).toContain('slaveof redis 6379');
    expect(lines.join('\n')).not.toMatch(/replica|announce/);
  });

  test("a replica on another port announces its master's port", () => {
    const environment = { ...REPLICA, REDIS_PORT_NUMBER: '6380', REDIS_REPLICA_IP: '10.0.0.9' };
    const lines = configuration(start('bitnami/redis', { environment }));
    expect(lines).toEqual(expect.arrayContaining(['port 6380', 'replicaof redis 6379', 'masterauth pw']));
    expect(lines).toContain('replica-announce-ip 10.0.0.9');
    expect(lines).toContain('replica-announce-port 6379');
  });

  test("before 7.2 a replica's own password is not its master's", () => {
    expect(lastWords(start('bitnami/redis:6.0', { environment: REPLICA }))).toMatch(
      /^The REDIS_MASTER_PASSWORD environment variable is empty or not set/,
    );
  });

  test('without a password and without leave to have none, the container ends', () => {
    expect(lastWords(start('bitnami/redis'))).toMatch(
      /^The REDIS_PASSWORD environment variable is empty or not set/,
    );
    expect(configuration(start('bitnami/redis', { environment: OPEN }))).toContain('protected-mode no');
  });

  test('other modes than master and replica, and a replica without a master, end it too', () => {
    const primary = { ...OPEN, REDIS_REPLICATION_MODE: 'primary' };
    expect(lastWords(start('bitnami/redis', { environment: primary }))).toBe(
      "Invalid replication mode. Available options are 'master/replica'",
    );
    const lost = { ...OPEN, REDIS_REPLICATION_MODE: 'replica' };
    expect(lastWords(start('bitnami/redis', { environment: lost }))).toContain(
      'REDIS_MASTER_HOST is not set',
    );
  });

  test('a password in a file, disabled commands, points of saving, extra flags', () => {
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
    expect(configuration(started)).toEqual(
      expect.arrayContaining([
        'requirepass secret',
        'rename-command FLUSHALL ""',
        'save 900 1',
        'save 600 5',
      ]),
    );
    expect(started.servers[0]!.words.slice(4)).toEqual(['--maxmemory', '1gb', '--hz', '50']);
  });

  test('a file in mounted-etc stands for all variables, overrides are included at the end', () => {
    const files = { 'etc/redis.conf': 'port 7000\n' };
    const mounts = { '/opt/bitnami/redis/mounted-etc': 'etc' };
    const given = { environment: REPLICA, files, mounts };
    expect(configuration(start('bitnami/redis', given))).toEqual(['port 7000']);
    const overrides = { ...given, files: { 'etc/overrides.conf': 'hz 50\n' } };
    expect(configuration(start('bitnami/redis', overrides)).at(-1)).toBe(
      'include /opt/bitnami/redis/mounted-etc/overrides.conf',
    );
  });

  test('in a file that is mounted in place of its own, only lines that are there are changed', () => {
    const files = { 'redis.conf': '# port 1\nrequirepass old\nmaxmemory 1gb\n' };
    const path = '/opt/bitnami/redis/etc/redis.conf';
    const given = { environment: { ...REPLICA, ...OPEN, REDIS_PASSWORD: '' }, files };
    expect(configuration(start('bitnami/redis', { ...given, mounts: { [path]: 'redis.conf' } }))).toEqual([
      'port 6379',
      'maxmemory 1gb',
    ]);
    expect(lastWords(start('bitnami/redis', { ...given, mounts: { [path]: 'redis.conf:ro' } }))).toContain(
      'read-only file system',
    );
  });

  test('a command without run.sh skips the variables: protected mode is on', () => {
    const command = ['redis-server', '--appendonly', 'yes'];
    expect(start('bitnami/redis', { environment: MASTER, command }).servers[0]!.words).toEqual(command);
    const own = { command: ['redis-server', '/opt/bitnami/redis/etc/redis.conf'], environment: MASTER };
    expect(configuration(start('bitnami/redis', own))).toContain('protected-mode yes');
  });

  test('a script may call what the image would have called', () => {
    const script = 'export REDIS_PORT_NUMBER=6390; exec /entrypoint.sh /run.sh --hz 20';
    const started = start('bitnami/redis', { environment: MASTER, command: ['sh', '-c', script] });
    expect(configuration(started)).toContain('port 6390');
    expect(started.servers[0]!.words.slice(-2)).toEqual(['--hz', '20']);
  });
});

/** Variables and files of an image that speaks TLS. */
function encrypted(prefix: string): Given {
  const names = ['CERT', 'KEY', 'CA'];
  return {
    environment: {
      ...OPEN,
      [`${prefix}_TLS_ENABLED`]: 'yes',
      ...Object.fromEntries(names.map((name) => [`${prefix}_TLS_${name}_FILE`, `/tls/${name}`])),
    },
    files: Object.fromEntries(names.map((name) => [`tls/${name}`, 'pem'])),
    mounts: { '/tls': 'tls' },
  };
}

describe('encryption', () => {
  test.each([
    ['bitnami/redis:7.4', 'REDIS', '6379'],
    ['bitnami/redis-sentinel:7.4', 'REDIS_SENTINEL', '26379'],
    ['bitnami/valkey-sentinel:8.0', 'VALKEY_SENTINEL', '26379'],
  ])('%s speaks nothing but TLS on its usual port', (name, prefix, port) => {
    const given = encrypted(prefix);
    const environment = { ...given.environment, REDIS_REPLICATION_MODE: 'master' };
    expect(configuration(start(name, { ...given, environment }))).toEqual(
      expect.arrayContaining([
        'port 0',
        `tls-port ${port}`,
        'tls-cert-file /tls/CERT',
        'tls-replication yes',
      ]),
    );
  });

  test('with two ports both are open, unless they are one', () => {
    const given = encrypted('REDIS_SENTINEL');
    const at = (port: string) => ({ ...given.environment, REDIS_SENTINEL_PORT_NUMBER: port });
    const lines = configuration(start('bitnami/redis-sentinel:7.4', { ...given, environment: at('5000') }));
    expect(lines).toEqual(expect.arrayContaining(['port 5000', 'tls-port 26379']));
    const one = { ...at('5000'), REDIS_SENTINEL_TLS_PORT_NUMBER: '5000' };
    expect(lastWords(start('bitnami/redis-sentinel:7.4', { ...given, environment: one }))).toMatch(
      /point to the same port number \(5000\)/,
    );
  });

  test('without its certificate the container ends', () => {
    const given = { ...encrypted('REDIS_SENTINEL'), mounts: {} };
    expect(lastWords(start('bitnami/redis-sentinel:7.4', given))).toMatch(
      /^The X\.509 certificate file in the specified path \/tls\/CERT does not exist; The private key/,
    );
  });
});

describe('bitnami/redis-sentinel', () => {
  test('from 8.10 on it wants a password of its own, or leave to have none', () => {
    expect(lastWords(start('bitnami/redis-sentinel:8.10'))).toMatch(
      /^The REDIS_SENTINEL_PASSWORD environment/,
    );
    for (const environment of [OPEN, { REDIS_SENTINEL_PASSWORD: 'pw' }])
      expect(start('bitnami/redis-sentinel:8.10', { environment }).failure).toBe(null);
  });

  test('knows the user of its master', () => {
    const environment = { REDIS_MASTER_USER: 'watcher', REDIS_MASTER_PASSWORD: 'pw' };
    expect(configuration(start('bitnami/redis-sentinel:7.4', { environment }))).toEqual(
      expect.arrayContaining(['sentinel auth-user mymaster watcher', 'sentinel auth-pass mymaster pw']),
    );
  });

  test('without variables it watches redis as mymaster', () => {
    const started = start('bitnami/redis-sentinel:7.2');
    expect(started.servers[0]!.words.slice(0, 2)).toEqual([
      'redis-sentinel',
      '/opt/bitnami/redis-sentinel/etc/sentinel.conf',
    ]);
    expect(configuration(started)).toEqual([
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

  test('its variables, and what older images do not know', () => {
    const environment = {
      REDIS_MASTER_SET: 'm',
      REDIS_MASTER_HOST: '10.0.0.1',
      REDIS_MASTER_PASSWORD: 'pw',
      REDIS_SENTINEL_QUORUM: '3',
      REDIS_SENTINEL_ANNOUNCE_IP: '10.0.0.2',
    };
    const lines = configuration(start('bitnami/redis-sentinel:6.0', { environment }));
    expect(lines).toEqual(
      expect.arrayContaining([
        'sentinel monitor m 10.0.0.1 6379 3',
        'sentinel auth-pass m pw',
        'sentinel announce-ip 10.0.0.2',
      ]),
    );
    expect(lines.join('\n')).not.toMatch(/hostnames|reboot/);
  });

  test('what is in its volume goes before the variables', () => {
    const files = { 'conf/sentinel.conf': 'sentinel monitor kept 10.0.0.7 6379 2\n' };
    const mounts = { '/bitnami/redis-sentinel': '.' };
    expect(configuration(start('bitnami/redis-sentinel', { files, mounts }))).toEqual([
      'sentinel monitor kept 10.0.0.7 6379 2',
    ]);
  });

  test('a file that is mounted in place of its own keeps it from starting', () => {
    const path = '/opt/bitnami/redis-sentinel/etc/sentinel.conf';
    const given = { files: { 's.conf': 'port 1\n' }, mounts: { [path]: 's.conf' } };
    expect(lastWords(start('bitnami/redis-sentinel', given))).toBe(
      `rm: cannot remove '${path}': Device or resource busy`,
    );
  });

  test('a quorum that is no number', () => {
    const environment = { REDIS_SENTINEL_QUORUM: 'two' };
    expect(lastWords(start('bitnami/redis-sentinel', { environment }))).toBe(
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
    expect(lastWords(start('bitnami/valkey', { environment }))).toMatch(/^The VALKEY_PRIMARY_PASSWORD/);
    const started = start('bitnami/valkey', {
      environment: { ...environment, VALKEY_PRIMARY_PASSWORD: 'pw' },
    });
    expect(started.servers[0]!.words.slice(0, 2)).toEqual([
      'valkey-server',
      '/opt/bitnami/valkey/etc/valkey.conf',
    ]);
    expect(configuration(started)).toContain('replicaof valkey 6379');
  });

  test('its sentinel watches valkey as myprimary', () => {
    const lines = configuration(start('bitnami/valkey-sentinel'));
    expect(lines).toContain('sentinel monitor myprimary valkey 6379 2');
    expect(lines.join('\n')).not.toContain('mymaster');
  });
});
