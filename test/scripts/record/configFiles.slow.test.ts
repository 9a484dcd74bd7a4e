import { describe, expect, test } from 'vitest';
import { defaultRedisConfig } from '../../../models/redis/config/config.ts';
import {
  filterSupportedLines,
  redisConfLines,
  sentinelConfLines,
} from '../../../scripts/record/configFiles.ts';
import { toServerVersion } from '../../../scripts/record/redisBinaries.ts';
import { type ConfLine, parseLine } from '../../../src/domain/deployment/config/confFile.ts';
import { applyRedisLines } from '../../../src/domain/deployment/config/redisConf.ts';
import { readSentinelLines } from '../../../src/domain/deployment/config/sentinelConf.ts';
import { parseScenario } from '../../../src/load/loadScenario.ts';
import type { Problems } from '../../../src/util/parsing/problems.ts';

const LOCATION = { socketPath: '/tmp/x/s', folder: '/tmp/x', bind: null };
const resolve = (host: string) => (host === 'r1' ? '10.77.0.2' : host);

function readBack(lines: readonly string[]): { read: ConfLine[]; problems: Problems } {
  const problems: Problems = [];
  const read = lines.flatMap((text, index) => {
    const line = parseLine(text, { file: 'conf', line: index + 1, column: 1 }, problems);
    return line === null ? [] : [line];
  });
  return { read, problems };
}

function deploymentOf(redis: readonly string[], sentinel: readonly string[]) {
  const topology = { redis: { r1: [], r2: redis }, sentinels: { s1: sentinel } };
  return parseScenario(JSON.stringify({ topology }), 's.yaml').deployment;
}

const SENTINEL = [
  'requirepass "s p"',
  'sentinel resolve-hostnames yes',
  'sentinel monitor m r1 6379 1',
  'sentinel down-after-milliseconds m 4321',
  'sentinel failover-timeout m 9876',
  'sentinel parallel-syncs m 2',
  'sentinel auth-pass m "p\\"w"',
  'sentinel auth-user m u',
  'sentinel master-reboot-down-after-period m 700',
  'sentinel rename-command m CONFIG C0NF',
];

describe('the configuration files of a recording', () => {
  test("redis.conf round-trips the scenario's settings, with the master's hostname resolved", () => {
    const { redis } = deploymentOf(
      [
        'replicaof r1 6379',
        'requirepass "p \\"w"',
        'masterauth pw',
        'save 900 1',
        'save 300 10',
        'appendonly yes',
        'min-replicas-to-write 1',
        'maxmemory 512mb',
        'client-output-buffer-limit replica 1mb 512kb 10',
        'shutdown-on-sigterm nosave now',
        'rename-command FLUSHALL ""',
        'key-load-delay 5',
      ],
      ['sentinel resolve-hostnames yes', 'sentinel monitor m r1 6379 1'],
    );
    const { config } = redis[1]!;
    const { read, problems } = readBack(redisConfLines(config, LOCATION, resolve));
    const reparsed = defaultRedisConfig();
    applyRedisLines(reparsed, read, problems);
    expect(problems.filter(({ severity }) => severity === 'error')).toEqual([]);
    const { dir, unixsocket, 'enable-debug-command': debug, ...unmodelled } = reparsed.unmodelled;
    expect([dir, unixsocket, debug]).toEqual(['/tmp/x', '/tmp/x/s', 'yes']);
    expect({ ...reparsed, unmodelled }).toEqual({ ...config, replicaof: { host: '10.77.0.2', port: 6379 } });
  });

  test('an empty save directive is preserved', () => {
    const { redis } = deploymentOf(
      ['replicaof r1 6379', 'save ""'],
      ['sentinel resolve-hostnames yes', 'sentinel monitor m r1 6379 1'],
    );
    expect(redisConfLines(redis[1]!.config, LOCATION, resolve)).toContain('save ""');
  });

  test("a value that is Redis 7.0's default is written for a version with another default", () => {
    const config = { ...defaultRedisConfig(), dualChannelReplicationEnabled: true };
    expect(redisConfLines(config, LOCATION, resolve, { product: 'valkey', version: [9, 1] })).toEqual(
      expect.arrayContaining(['repl-backlog-size "1048576"', 'dual-channel-replication-enabled "yes"']),
    );
  });

  test('without namespaces, a node listens on and connects from its own address', () => {
    const lines = redisConfLines(defaultRedisConfig(), { ...LOCATION, bind: '127.77.0.1' }, resolve);
    expect(lines).toContain('bind 127.77.0.1');
    expect(lines).toContain('bind-source-addr 127.77.0.1');
  });

  test("sentinel.conf round-trips the scenario's settings, with the master's hostname resolved", () => {
    const { sentinels } = deploymentOf(['replicaof r1 6379'], SENTINEL);
    const { config } = sentinels[0]!;
    const { read, problems } = readBack(sentinelConfLines(config, LOCATION, resolve));
    const reparsed = readSentinelLines(read, problems).config;
    expect(problems.filter(({ severity }) => severity === 'error')).toEqual([]);
    const masters = config.masters.map((master) => ({ ...master, host: '10.77.0.2' }));
    expect(reparsed).toEqual({ ...config, masters });
  });
});

test('directives introduced in 7.0 are dropped for a 6.2 server', () => {
  const lines = ['port 6379', 'enable-debug-command yes', 'sentinel resolve-hostnames no'];
  expect(filterSupportedLines(toServerVersion('redis 6.2.6'), lines)).toEqual([lines[0], lines[2]]);
  expect(filterSupportedLines(toServerVersion('valkey 9.1.0'), lines)).toEqual(lines);
});
