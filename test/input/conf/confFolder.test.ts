import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { Deployment } from '../../../src/domain/deployment/deployment.ts';
import { readConfFolder } from '../../../src/input/conf/confFolder.ts';
import { loadDeployment } from '../../../src/load/loadDeployment.ts';
import { loadScenario } from '../../../src/load/loadScenario.ts';
import type { Problems } from '../../../src/util/parsing/problems.ts';
import { diagnosticsOf, type Files, writeFiles } from '../../support/inputFiles.ts';

const MONITOR = 'sentinel monitor m 10.0.0.1 6379 2\n';
const REPLICA = 'protected-mode no\nreplicaof 10.0.0.1 6379\n';
const BASE_FILES: Files = {
  'redis-1.conf': 'protected-mode no\n',
  'redis-2.conf': REPLICA,
  'redis-3.conf': REPLICA,
  'sentinel-1.conf': MONITOR,
  'sentinel-2.conf': MONITOR,
};

function load(files: Files, hosts: Readonly<Record<string, string>> = {}): Deployment {
  return loadDeployment(writeFiles(files), { hosts: new Map(Object.entries(hosts)) });
}

/** Each error as `message; hint`. */
function errorsOf(files: Files, hosts: Readonly<Record<string, string>> = {}): readonly string[] {
  return diagnosticsOf(() => load(files, hosts)).map(({ message, hint }) => `${message}; ${hint}`);
}

function notesOf({ notes }: Deployment): readonly string[] {
  return notes.filter(({ severity }) => severity === 'note').map(({ message }) => message);
}

describe('a folder of configuration files', () => {
  test.each([
    ['', [3, 2]],
    ['sentinel monitor b 127.0.0.1 7003 1', [5]],
  ])('several masters on loopback keep their replicas and Sentinels: %s', (line, sizes) => {
    const { wiring } = load({
      'redis-1.conf': 'port 7001',
      'redis-2.conf': 'port 7002\nreplicaof 127.0.0.1 7001',
      'redis-3.conf': 'port 7003',
      'redis-4.conf': 'port 7004\nreplicaof 127.0.0.1 7003',
      'sentinel.conf': `sentinel monitor a 127.0.0.1 7001 1\n${line}`,
    });
    expect([...wiring.shared.values()].map(({ length }) => length)).toEqual(sizes);
  });

  test('each file is a node, and the only master gets the address that the others refer to', () => {
    const deployment = load(BASE_FILES);
    expect(deployment.redis.map(({ name }) => name)).toEqual(['redis-1', 'redis-2', 'redis-3']);
    expect(deployment.sentinels.map(({ name }) => name)).toEqual(['sentinel-1', 'sentinel-2']);
    expect(deployment.addresses).toEqual(new Map([['redis-1', '10.0.0.1']]));
    expect(notesOf(deployment)).toEqual([
      'the hosts are inferred from the files: redis-1 on 10.0.0.1; redis-2, redis-3, sentinel-1, sentinel-2 on separate hosts',
    ]);
  });

  test('Sentinel addresses are taken from the known-sentinel lines of their peers', () => {
    const id = (digit: string) => digit.repeat(40);
    const known = (address: string, port: number, digit: string) =>
      `sentinel known-sentinel m ${address} ${port} ${id(digit)}\n`;
    const deployment = load({
      ...BASE_FILES,
      'sentinel-1.conf': `port 26379\nsentinel myid ${id('a')}\n${MONITOR}${known('10.0.0.1', 26380, 'b')}`,
      'sentinel-2.conf': `port 26380\nsentinel myid ${id('b')}\n${MONITOR}${known('10.0.0.9', 26379, 'a')}`,
    });
    expect(deployment.addresses).toEqual(
      new Map([
        ['redis-1', '10.0.0.1'],
        ['sentinel-1', '10.0.0.9'],
      ]),
    );
    expect(deployment.wiring.shared).toEqual(new Map([['10.0.0.1', ['redis-1', 'sentinel-2']]]));
  });

  test('hosts given explicitly are used without a note about guessing', () => {
    const hosts = { 'redis-1': '10.0.0.1', 'redis-2': '10.0.0.2', 'redis-3': '10.0.0.3' };
    const deployment = load(BASE_FILES, { ...hosts, 'sentinel-1': '10.0.0.1', 'sentinel-2': '10.0.0.2' });
    expect(deployment.wiring.shared).toEqual(
      new Map([
        ['10.0.0.1', ['redis-1', 'sentinel-1']],
        ['10.0.0.2', ['redis-2', 'sentinel-2']],
      ]),
    );
    expect(notesOf(deployment)).toEqual([]);
  });

  test('files in one subfolder share a machine, whose address comes from bind', () => {
    const files: Files = {
      'a/redis.conf': 'bind 127.0.0.1 10.0.0.1\nprotected-mode no\n',
      'a/sentinel.conf': MONITOR,
      'b/redis.conf': `bind 127.0.0.1 10.0.0.2\n${REPLICA}`,
      'b/sentinel.conf': MONITOR,
    };
    const { wiring, addresses } = load(files);
    expect(wiring.shared).toEqual(
      new Map([
        ['a', ['a-redis', 'a-sentinel']],
        ['b', ['b-redis', 'b-sentinel']],
      ]),
    );
    expect([...addresses.values()]).toEqual(['10.0.0.1', '10.0.0.2']);
  });

  test('nodes that refer to each other at 127.0.0.1 share one machine', () => {
    const problems: Problems = [];
    const folder = writeFiles({
      '6379.conf': 'port 6379\n',
      '6380.conf': 'port 6380\nreplicaof 127.0.0.1 6379\n',
      'sentinel.conf': 'sentinel monitor m localhost 6379 1\nsentinel resolve-hostnames yes\n',
    });
    const draft = readConfFolder(folder, new Map(), problems);
    expect(draft?.wiring.shared).toEqual(new Map([['machine', ['6379', '6380', 'sentinel']]]));
    expect(problems.map(({ message }) => message)).toEqual([
      'the hosts are inferred from the files: 6379, 6380, sentinel on one host',
    ]);
  });

  test('a scenario can set the hosts of its deployment', () => {
    const scenario = [
      'deployment: { path: ./conf, hosts: { redis-2: 10.0.0.2 } }',
      'timeline: [{ at: 0s, kill: redis-1 }]',
    ].join('\n');
    const files = Object.entries(BASE_FILES).map(([name, text]) => [`conf/${name}`, text] as const);
    const folder = writeFiles({ ...Object.fromEntries(files), 'kill.yaml': scenario });
    const { deployment } = loadScenario(join(folder, 'kill.yaml'));
    expect(Object.fromEntries(deployment.addresses)).toEqual({
      'redis-1': '10.0.0.1',
      'redis-2': '10.0.0.2',
    });
  });

  test('master aliases and known replicas are resolved; included and unrelated files are not nodes', () => {
    const deployment = load({
      '6379.conf': 'include /etc/redis/common.conf\n',
      '6380.conf': 'port 6380\nreplicaof db1 6379\ninclude /etc/redis/common.conf\n',
      'common.conf': 'protected-mode no\n',
      'sentinel.conf': `${MONITOR}sentinel known-replica m 10.0.0.2 6380\n`,
      'nginx.conf': 'worker_processes 4;\n',
    });
    expect(deployment.redis.map(({ name, config }) => [name, config.protectedMode])).toEqual([
      ['6379', false],
      ['6380', false],
    ]);
    expect(Object.fromEntries(deployment.aliases)).toEqual({ db1: '6379', '10.0.0.1': '6379' });
    expect(Object.fromEntries(deployment.addresses)).toEqual({ '6380': '10.0.0.2' });
  });
});

test('servers that refuse remote connections get a warning', () => {
  const files: Files = {
    'redis-1.conf': 'port 6379\n',
    'redis-2.conf': 'replicaof 10.0.0.1 6379\n',
    'redis-3.conf': `bind 127.0.0.1 -::1\n${REPLICA}`,
    'sentinel.conf': MONITOR,
  };
  const warnings = load(files).notes.filter(({ rule }) => rule === 'replica-unusable');
  expect(warnings.map(({ message }) => message)).toEqual([
    'redis-3 accepts only local connections (bind 127.0.0.1). Replicas and Sentinels at other addresses cannot reach it',
    'redis-1 and redis-2 accept only local connections (protected mode without a password). Replicas and Sentinels at other addresses cannot reach them',
  ]);
});

describe('an incomplete or ambiguous configuration folder', () => {
  test('a master without a file is an error', () => {
    expect(errorsOf({ 'redis-2.conf': REPLICA, 'sentinel.conf': MONITOR })).toEqual([
      'no config file matches the master 10.0.0.1:6379. The folder has redis-2 (port 6379), sentinel (port 26379); add the files of the master to the folder, or name its host with --hosts NAME=10.0.0.1',
    ]);
  });

  test('a master address that matches two files is an error', () => {
    const files = { 'a.conf': 'port 6379\n', 'b.conf': 'port 6379\n', 'sentinel.conf': MONITOR };
    expect(errorsOf(files)).toEqual([
      'the master 10.0.0.1:6379 could be any of a (port 6379), b (port 6379); select one with --hosts a=10.0.0.1',
    ]);
  });

  test('Sentinels that monitor 127.0.0.1 and listen on the same port are an error', () => {
    const monitorLocal = 'sentinel monitor m 127.0.0.1 6379 2\n';
    expect(
      errorsOf({ 'redis.conf': 'port 6379\n', 's1.conf': monitorLocal, 's2.conf': monitorLocal }),
    ).toEqual([
      's1 and s2 appear to run on the same host, and both listen on port 26379; specify their hosts with --hosts s1=ADDRESS,s2=ADDRESS',
    ]);
  });

  test('--hosts with a compose file is an error', () => {
    const files = {
      'compose.yaml':
        'services: { r1: { image: redis }, s1: { image: bitnami/redis-sentinel, environment: [REDIS_MASTER_HOST=r1] } }\n',
    };
    expect(errorsOf(files, { a: '10.0.0.1' })).toEqual([
      '--hosts does not apply to a Compose file; remove --hosts',
    ]);
  });

  test('--hosts with an unknown node name is an error', () => {
    expect(errorsOf(BASE_FILES, { 'redis-11': '10.0.0.1' })).toEqual([
      '--hosts refers to redis-11, but no config file has that name; did you mean redis-1?',
    ]);
  });
});

test("a node that announces another node's address runs where it binds", () => {
  const { addresses } = load({
    ...BASE_FILES,
    'redis-2.conf': `${REPLICA}bind 10.0.0.2\n`,
    'redis-3.conf': `${REPLICA}bind 10.0.0.3\nreplica-announce-ip 10.0.0.2\n`,
  });
  expect(addresses.get('redis-3')).toBe('10.0.0.3');
});

test.each([
  ['10.0.0.1', false],
  ['127.0.0.1', false],
  ['203.0.113.7', true],
  ['cache.example', true],
])('a replica that announces %s runs where it binds', (announced, reachesIt) => {
  const { addresses, aliases } = load({
    ...BASE_FILES,
    'redis-2.conf': `${REPLICA}bind 10.0.0.2\nreplica-announce-ip ${announced}\n`,
  });
  expect(addresses.get('redis-2')).toBe('10.0.0.2');
  expect(aliases.get(announced) === 'redis-2').toBe(reachesIt);
});

describe('the ACL rules on databases of Valkey 9.1', () => {
  const withRule = (rule) =>
    load({ ...BASE_FILES, 'sentinel-1.conf': `${MONITOR}user default on nopass ~* &* ${rule} +@all\n` });
  const uncheckedOf = ({ notes }) => notes.flatMap(({ notChecked }) => notChecked ?? []);

  test.each(['alldbs', '(+ping ~a:* alldbs)'])('%s tells the version, and restricts nothing', (rule) => {
    const deployment = withRule(rule);
    expect(deployment.redis[0].server).toEqual({ product: 'valkey', version: [9, 1], isGuess: true });
    expect(uncheckedOf(deployment)).toEqual([]);
  });

  test('a restriction is not checked', () => {
    expect(uncheckedOf(withRule('resetdbs db=1'))).toContain('user');
  });
});

test.each([
  ['*.conf', 'aof.conf', true],
  ['*.conf', '.aof.conf', false],
  ['?aof.conf', '.aof.conf', false],
  ['[.]aof.conf', '.aof.conf', false],
  ['.*.conf', '.aof.conf', true],
  ['*', 'folder/aof.txt', false],
])('as in glob(3), whether the include %s reads %s is %s', (pattern, name, isRead) => {
  const { redis } = load({
    ...BASE_FILES,
    'redis-1.conf': `protected-mode no\ninclude /etc/redis/conf.d/${pattern}\n`,
    [`conf.d/${name}`]: 'appendonly yes\n',
  });
  expect(redis.map(({ config }) => config.appendonly)).toEqual([isRead, false, false]);
});
