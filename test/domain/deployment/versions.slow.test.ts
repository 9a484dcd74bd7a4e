import { describe, expect, test } from 'vitest';
import { defaultRedisConfig } from '../../../models/redis/config/config.ts';
import { parseLines } from '../../../src/domain/deployment/config/confFile.ts';
import { applyRedisLines } from '../../../src/domain/deployment/config/redisConf.ts';
import { readSentinelLines } from '../../../src/domain/deployment/config/sentinelConf.ts';
import { FLAT_NETWORK } from '../../../src/domain/deployment/deployment.ts';
import type { DeploymentDraft } from '../../../src/domain/deployment/deploymentDraft.ts';
import type { ServerVersion } from '../../../src/domain/deployment/versions/serverVersion.ts';
import { addVersionNotes } from '../../../src/domain/deployment/versions/versionNote.ts';
import type { Diagnostic } from '../../../src/util/parsing/diagnostic.ts';
import { fileStart } from '../../../src/util/parsing/problems.ts';

const EMPTY = {
  file: 'compose.yml',
  sentinels: [],
  aliases: new Map(),
  addresses: new Map(),
  wiring: FLAT_NETWORK,
};

/** Parses `redis 6.2` or `valkey`; without a number, the version is the latest. */
function versionOf(text: string): ServerVersion {
  const [product, number = ''] = text.split(' ');
  const version = number.split('.').filter(Boolean).map(Number);
  return { product: product as ServerVersion['product'], version };
}

function parseRedisConf(version: string, ...lines: string[]) {
  const problems: Diagnostic[] = [];
  const config = defaultRedisConfig();
  applyRedisLines(config, parseLines(lines.join('\n'), 'redis.conf', problems), problems, versionOf(version));
  return { config, problems };
}

function parseSentinelConf(version: string, ...lines: string[]) {
  const problems: Diagnostic[] = [];
  const parsed = parseLines(lines.join('\n'), 'sentinel.conf', problems);
  return { ...readSentinelLines(parsed, problems, versionOf(version)), problems };
}

const REFUSED = "Redis refuses the line: 'Bad directive or wrong number of arguments'";

describe('redis.conf', () => {
  test('before 7.0, save with a single argument is ignored', () => {
    expect(parseRedisConf('redis 6.0', 'save 0')).toEqual(parseRedisConf('redis 6.0'));
    expect(parseRedisConf('redis 7.0', 'save 0').problems).toMatchObject([{ severity: 'error' }]);
  });

  test('before 7.0, bind turns protected mode off', () => {
    const lines = ['protected-mode yes', 'bind 0.0.0.0'];
    expect(parseRedisConf('redis 6.2', ...lines).config.protectedMode).toBe(false);
    expect(parseRedisConf('redis 6.2', lines[0]!).config.protectedMode).toBe(true);
    expect(parseRedisConf('redis 7.0', ...lines).config.protectedMode).toBe(true);
    expect(parseSentinelConf('redis 6.2', ...lines).config.protectedMode).toBe(false);
  });

  test.each([
    ['replicaof r1 6379', 'redis 4.0', 'redis 5'],
    ['min-replicas-to-write 1', 'redis 4.0.14', 'redis 5.0'],
    ['user app on >pw', 'redis 5.0.14', 'redis 6.0'],
    ['masteruser app', 'redis 5', 'redis 6'],
    ['replica-announced no', 'redis 6.0', 'redis 6'],
    ['shutdown-timeout 10', 'redis 6', 'redis 7'],
    ['set-max-listpack-entries 128', 'redis 7.0.15', 'redis 7.2'],
    ['set-max-listpack-entries 128', 'redis 7.0', 'valkey 7.2'],
    ['hide-user-data-from-log yes', 'redis 7.2.5', 'redis 7'],
    ['dual-channel-replication-enabled yes', 'redis 7', 'valkey 8'],
    ['gopher-enabled no', 'redis 7.0', 'redis 6.2'],
    ['lookahead 16', 'valkey 9.1', 'redis 8.4'],
    ['commandlog-reply-larger-than 1', 'valkey 8.0.1', 'valkey'],
    ['search-threads 4', 'valkey 9.1', 'redis 8.0'],
  ])('%s: rejected by %s, accepted by %s', (line, older, newer) => {
    expect(parseRedisConf(older, line).problems.map(({ message }) => message)).toEqual([REFUSED]);
    expect(parseRedisConf(newer, line).problems).toEqual([]);
  });

  test.each([
    ['loglevel nothing', 'redis 7.0', 'redis 7.2'],
    ['maxmemory-policy allkeys-lrm', 'redis 7.4', 'redis 8.6'],
    ['notify-keyspace-events KEAoc', 'valkey 9', 'redis 8.6'],
    ['repl-diskless-load flush-before-load', 'redis 8.8', 'valkey 9'],
    ['shutdown-on-sigterm failover', 'redis 8.8', 'valkey 9'],
    ['user a on +msetex', 'redis 7.4', 'valkey 9.1'],
    ['user a on -hotkeys|start', 'redis 7.4', 'redis 8.6'],
  ])('the value in %s: rejected by %s, accepted by %s', (line, rejectingVersion, acceptingVersion) => {
    expect(parseRedisConf(rejectingVersion, line).problems).toMatchObject([{ severity: 'error' }]);
    expect(parseRedisConf(acceptingVersion, line).problems).toEqual([]);
  });

  test('Redis 8 defers an unknown directive to modules and exits if none claims it', () => {
    const [problem] = parseRedisConf('redis 8.8', 'apendonly yes').problems;
    expect(problem!.message).toMatch(
      /^Redis refuses the unknown directive apendonly and exits: 'Module Configuration/,
    );
    expect(parseRedisConf('redis 8.8', 'apendonly').problems.map(({ message }) => message)).toEqual([
      REFUSED,
    ]);
    expect(parseRedisConf('redis 7.4', 'apendonly yes').problems.map(({ message }) => message)).toEqual([
      REFUSED,
    ]);
  });

  test('a directive with a dot is accepted only if a module is loaded', () => {
    const errors = (...lines: string[]) =>
      parseRedisConf('redis 7.0', ...lines).problems.filter(({ severity }) => severity === 'error');
    expect(errors('own.threads 2', 'loadmodule /own.so')).toEqual([]);
    expect(errors('own.threads 2')).toHaveLength(1);
  });

  test('save without arguments equals save ""', () => {
    expect(parseRedisConf('redis 7.0', 'save')).toEqual(parseRedisConf('redis 7.0', 'save ""'));
  });

  test.each([
    ['bind 0.0.0.0 # all', '#'],
    ['bind 127.0.0.1,10.0.0.1', '127.0.0.1,10.0.0.1'],
    ['bind 0.0.0.0:6379', '0.0.0.0:6379'],
    ['bind 10.0.0.0/24', '10.0.0.0/24'],
  ])('%s prevents the server from starting', (line, word) => {
    expect(parseRedisConf('redis 7.0', line).problems).toMatchObject([
      { severity: 'error', message: `Redis does not start: it cannot bind to '${word}'` },
    ]);
  });

  test('bind accepts IPv4, IPv6, hostnames and wildcards', () => {
    expect(parseRedisConf('redis 7.0', 'bind * -::* :: ::1 fe80::1%eth0 redis-1 10.0.0.1').problems).toEqual(
      [],
    );
  });

  test('ACL rules accept only commands and subcommands that exist on that kind of server', () => {
    expect(
      parseRedisConf('redis 7.0', 'user a on +@all -acl|setuser -module|load -cluster|help').problems,
    ).toEqual([]);
    expect(parseRedisConf('redis 7.0', 'user a on +acl|setusers').problems).toHaveLength(1);
    expect(parseRedisConf('redis 7.0', 'user a on +sentinel').problems).toHaveLength(1);
    expect(parseSentinelConf('redis 7.0', 'user a on +sentinel|masters +client|id +@admin').problems).toEqual(
      [],
    );
    expect(parseSentinelConf('redis 7.0', 'user a on +config|rewrite').problems).toHaveLength(1);
  });

  test('the hint for a newer directive gives its version and its older name', () => {
    const [problem] = parseRedisConf('redis 4.0', 'min-replicas-to-write 1').problems;
    expect(problem!.hint).toBe(
      'use min-slaves-to-write, or use a newer image (min-replicas-to-write requires Redis 5.0)',
    );
  });

  test.each([
    [parseRedisConf, 'apendonly yes', 'apendonly'],
    [parseRedisConf, 'maxmemory-policy allkeys-new', 'maxmemory-policy'],
    [parseRedisConf, 'user a on +newcommand', 'user'],
    [parseSentinelConf, 'sentinel new-option yes', 'unknown-directive'],
  ])(
    'an unknown name is an error only on a version whose directives are known (%#)',
    (parse, line, notChecked) => {
      for (const version of ['redis 7', 'redis 8.8', 'valkey 9.1'])
        expect(parse(version, line).problems).toMatchObject([{ severity: 'error' }]);
      for (const version of [
        'redis',
        'redis 8',
        'redis 8.2',
        'redis 8.14',
        'valkey 9',
        'valkey 9.4',
        'valkey 10.0',
      ])
        expect(parse(version, line).problems).toMatchObject([{ severity: 'note', notChecked }]);
    },
  );

  test('defaults depend on the version', () => {
    expect(parseRedisConf('redis 6.2').config).toMatchObject({
      replDisklessSync: false,
      shutdownTimeoutSec: 0,
    });
    expect(parseRedisConf('redis 7.2').config).toMatchObject({
      replDisklessSync: true,
      shutdownTimeoutSec: 10,
    });
    expect(parseRedisConf('valkey 8.0').config.replBacklogSizeBytes).toBe(10_485_760);
    expect(parseRedisConf('valkey 7.2').config.replBacklogSizeBytes).toBe(1_048_576);
  });

  test('users get all channels before 7.0, and none from 7.0 unless acl-pubsub-default allows them', () => {
    const channels = (version: string, ...lines: string[]) =>
      parseRedisConf(version, 'user a on', ...lines).config.users[0]!.permissions[0]!.channels;
    expect(channels('redis 6.2')).toEqual(['*']);
    expect(channels('redis 7.0')).toEqual([]);
    expect(channels('redis 7.0', 'acl-pubsub-default allchannels')).toEqual(['*']);
  });

  test('ACL rules accept commands newer than 7.0.15 on versions that have them', () => {
    const line = 'user a on +waitaof +@search +ft.search';
    expect(parseRedisConf('redis 7.0', line).problems).toHaveLength(1);
    expect(parseRedisConf('redis 8.0', line).problems).toEqual([]);
  });

  test('the primary directives of Valkey are aliases of the master directives', () => {
    const { config } = parseRedisConf('valkey 8.0', 'primaryauth pw', 'primaryuser copy');
    expect(config).toMatchObject({ masterauth: 'pw', masteruser: 'copy' });
    expect(parseRedisConf('redis', 'primaryauth pw').problems).toHaveLength(1);
  });
});

describe('the note on differences from 7.0.15', () => {
  function notes(version: string, ...lines: string[]) {
    const { config, problems } = parseRedisConf(version, ...lines);
    const server = versionOf(version);
    const draft = ['r1', 'r2'].map((name) => ({
      node: { kind: 'redis', name, config, server, configFile: 'none', stopGraceMs: 0, at: fileStart(name) },
      places: new Map(),
    }));
    addVersionNotes({ ...EMPTY, redis: draft as DeploymentDraft['redis'], problems });
    return problems.map(({ message }) => message);
  }

  test('is added once, and only if a difference applies', () => {
    expect(notes('redis 3.2.12')).toEqual([
      'in Redis 3.2.12, every replica needs a full resync after a failover',
    ]);
    expect(notes('valkey', 'dual-channel-replication-enabled yes')).toHaveLength(1);
    expect(notes('valkey')).toEqual([]);
    expect(notes('redis 5')).toEqual([]);
  });
});

describe('sentinel.conf', () => {
  const MONITOR = 'sentinel monitor m r1 6379 2';

  test.each([
    ['redis 3.2', 'known-slave m 10.0.0.2 6379', 'Wrong hostname or port for slave.'],
    ['redis 6.0', 'known-replica m 10.0.0.2 6379', 'Wrong hostname or port for replica.'],
    ['redis 7.2', 'known-replica m 10.0.0.2 6379', 'Duplicate hostname and port for replica.'],
    ['redis 5.0', 'known-sentinel m 10.0.0.2 26379 abc', 'Wrong hostname or port for sentinel.'],
    ['redis 6.0', 'monitor m 10.0.0.1 6379 2', 'Duplicated master name.'],
    ['redis 6.2', 'monitor m 10.0.0.1 6379 2', 'Duplicate master name.'],
  ])('%s rejects a duplicate %s with its own error message', (version, line, message) => {
    const { problems } = parseSentinelConf(
      version,
      'sentinel monitor m 10.0.0.1 6379 2',
      ...(line.startsWith('monitor') ? [] : [`sentinel ${line}`]),
      `sentinel ${line}`,
    );
    expect(problems.map(({ message }) => message)).toEqual([`Sentinel refuses the line: '${message}'`]);
  });

  test('a hostname needs resolve-hostnames from 6.2; earlier versions reject that directive', () => {
    expect(parseSentinelConf('redis 6.2', MONITOR).problems[0]!.message).toContain(
      "Can't resolve instance hostname.",
    );
    expect(parseSentinelConf('redis 6', 'sentinel resolve-hostnames yes', MONITOR).problems).toEqual([]);
    const old = parseSentinelConf('redis 6.0', MONITOR, 'sentinel known-sentinel m s2 26379 abc');
    expect(old.problems).toEqual([]);
    expect(old.config).toMatchObject({ resolveHostnames: false, masters: [{ host: 'r1' }] });
    const [refused] = parseSentinelConf('redis 6.0', 'sentinel resolve-hostnames yes', MONITOR).problems;
    expect(refused).toMatchObject({
      message: "Sentinel refuses the line: 'Unrecognized sentinel configuration statement.'",
      at: { line: 1, column: 10 },
      hint: 'remove the line, or use a newer image',
    });
  });

  test('a Redis 8 Sentinel ignores a line that lacks the sentinel prefix, and starts', () => {
    const lines = ['sentinel monitor m 10.0.0.1 6379 2', 'down-after-milliseconds m 5000'];
    const { config, problems } = parseSentinelConf('redis 8.0', ...lines);
    expect(config.masters[0]!.downAfterMs).toBe(30_000);
    expect(problems).toMatchObject([
      { severity: 'warning', hint: 'add the prefix: sentinel down-after-milliseconds' },
    ]);
    for (const version of ['redis 7.4', 'valkey 9'])
      expect(parseSentinelConf(version, ...lines).problems).toMatchObject([{ severity: 'error' }]);
  });

  test('primary-reboot-down-after-period is accepted by Valkey only', () => {
    const lines = ['sentinel monitor m 10.0.0.1 6379 2', 'sentinel primary-reboot-down-after-period m 3000'];
    expect(parseSentinelConf('valkey 8.0', ...lines).config.masters[0]!.masterRebootDownAfterMs).toBe(3000);
    expect(parseSentinelConf('redis 7.4', ...lines).problems).toHaveLength(1);
  });
});
