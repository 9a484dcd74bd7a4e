import { describe, expect, test } from 'vitest';
import { defaultRedisConfig } from '../../../models/redis/config.ts';
import { parseLines } from '../../../src/domain/deployment/confFile.ts';
import { FLAT } from '../../../src/domain/deployment/deployment.ts';
import type { DeploymentDraft } from '../../../src/domain/deployment/draft.ts';
import { applyRedisLines } from '../../../src/domain/deployment/redisConf.ts';
import { readSentinelLines } from '../../../src/domain/deployment/sentinelConf.ts';
import type { ServerVersion } from '../../../src/domain/deployment/serverVersion.ts';
import { noteVersion } from '../../../src/domain/deployment/versionNote.ts';
import type { Diagnostic } from '../../../src/util/parsing/diagnostic.ts';
import { startOf } from '../../../src/util/parsing/problems.ts';

const EMPTY = { file: 'compose.yml', sentinels: [], aliases: new Map(), addresses: new Map(), wiring: FLAT };

/** `redis 6.2`, `valkey`: without a number the latest. */
function versionOf(text: string): ServerVersion {
  const [product, number = ''] = text.split(' ');
  const version = number.split('.').filter(Boolean).map(Number);
  return { product: product as ServerVersion['product'], version };
}

function redis(version: string, ...lines: string[]) {
  const problems: Diagnostic[] = [];
  const config = defaultRedisConfig();
  applyRedisLines(config, parseLines(lines.join('\n'), 'redis.conf', problems), problems, versionOf(version));
  return { config, problems };
}

function sentinel(version: string, ...lines: string[]) {
  const problems: Diagnostic[] = [];
  const parsed = parseLines(lines.join('\n'), 'sentinel.conf', problems);
  return { ...readSentinelLines(parsed, problems, versionOf(version)), problems };
}

const REFUSED = "Redis refuses the line: 'Bad directive or wrong number of arguments'";

describe('redis.conf', () => {
  test('before 7.0 a save that is no pair changes nothing', () => {
    expect(redis('redis 6.0', 'save 0')).toEqual(redis('redis 6.0'));
    expect(redis('redis 7.0', 'save 0').problems).toMatchObject([{ severity: 'error' }]);
  });

  test('before 7.0 a server that is told where to listen is not in protected mode', () => {
    const lines = ['protected-mode yes', 'bind 0.0.0.0'];
    expect(redis('redis 6.2', ...lines).config.protectedMode).toBe(false);
    expect(redis('redis 6.2', lines[0]!).config.protectedMode).toBe(true);
    expect(redis('redis 7.0', ...lines).config.protectedMode).toBe(true);
    expect(sentinel('redis 6.2', ...lines).config.protectedMode).toBe(false);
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
    ['lookahead 16', 'valkey', 'redis 8.4'],
    ['commandlog-reply-larger-than 1', 'valkey 8.0.1', 'valkey'],
    ['search-threads 4', 'valkey', 'redis 8.0'],
  ])('%s: refused by %s, taken by %s', (line, older, newer) => {
    expect(redis(older, line).problems.map(({ message }) => message)).toEqual([REFUSED]);
    expect(redis(newer, line).problems).toEqual([]);
  });

  test.each([
    ['loglevel nothing', 'redis 7.0', 'redis 7.2'],
    ['maxmemory-policy allkeys-lrm', 'redis 7.4', 'redis 8.6'],
    ['notify-keyspace-events KEAoc', 'valkey 9', 'redis 8.6'],
    ['repl-diskless-load flush-before-load', 'redis 8.8', 'valkey 9'],
    ['shutdown-on-sigterm failover', 'redis 8.8', 'valkey 9'],
    ['user a on +msetex', 'redis 7.4', 'valkey 9.1'],
    ['user a on -hotkeys|start', 'redis 7.4', 'redis 8.6'],
  ])('the value of %s: refused by %s, taken by %s', (line, refusing, taking) => {
    expect(redis(refusing, line).problems).toMatchObject([{ severity: 'error' }]);
    expect(redis(taking, line).problems).toEqual([]);
  });

  test('Redis 8 waits for a module to take what it does not know, and ends without one', () => {
    const [problem] = redis('redis 8.0', 'apendonly yes').problems;
    expect(problem!.message).toMatch(/^Redis knows no directive apendonly, and ends: 'Module Configuration/);
    expect(redis('redis 8.0', 'apendonly').problems.map(({ message }) => message)).toEqual([REFUSED]);
    expect(redis('redis 7.4', 'apendonly yes').problems.map(({ message }) => message)).toEqual([REFUSED]);
  });

  test('a directive with a dot is for a module that is loaded', () => {
    const errors = (...lines: string[]) =>
      redis('redis 7.0', ...lines).problems.filter(({ severity }) => severity === 'error');
    expect(errors('own.threads 2', 'loadmodule /own.so')).toEqual([]);
    expect(errors('own.threads 2')).toHaveLength(1);
  });

  test('save alone saves nothing', () => {
    expect(redis('redis 7.0', 'save')).toEqual(redis('redis 7.0', 'save ""'));
  });

  test.each([
    ['bind 0.0.0.0 # all', '#'],
    ['bind 127.0.0.1,10.0.0.1', '127.0.0.1,10.0.0.1'],
    ['bind 0.0.0.0:6379', '0.0.0.0:6379'],
    ['bind 10.0.0.0/24', '10.0.0.0/24'],
  ])('with %s a server does not start', (line, word) => {
    expect(redis('redis 7.0', line).problems).toMatchObject([
      { severity: 'error', message: `Redis does not start: it cannot listen at '${word}'` },
    ]);
  });

  test('it listens at addresses of both kinds, at names and everywhere', () => {
    expect(redis('redis 7.0', 'bind * -::* :: ::1 fe80::1%eth0 redis-1 10.0.0.1').problems).toEqual([]);
  });

  test('users may be denied any subcommand, and be given only what their kind of server has', () => {
    expect(redis('redis 7.0', 'user a on +@all -acl|setuser -module|load -cluster|help').problems).toEqual(
      [],
    );
    expect(redis('redis 7.0', 'user a on +acl|setusers').problems).toHaveLength(1);
    expect(redis('redis 7.0', 'user a on +sentinel').problems).toHaveLength(1);
    expect(sentinel('redis 7.0', 'user a on +sentinel|masters +client|id +@admin').problems).toEqual([]);
    expect(sentinel('redis 7.0', 'user a on +config|rewrite').problems).toHaveLength(1);
  });

  test('what came later is told with its version and its older name', () => {
    const [problem] = redis('redis 4.0', 'min-replicas-to-write 1').problems;
    expect(problem!.hint).toBe(
      'min-replicas-to-write came with Redis 5.0: write min-slaves-to-write, or take a later image',
    );
  });

  test('a misspelt directive is refused by the latest versions too', () => {
    expect(redis('redis', 'apendonly yes').problems[0]!.hint).toBe('did you mean appendonly?');
    expect(redis('valkey', 'apendonly yes').problems).toHaveLength(1);
  });

  test('defaults are those of the version', () => {
    expect(redis('redis 6.2').config).toMatchObject({ replDisklessSync: false, shutdownTimeoutSec: 0 });
    expect(redis('redis 7.2').config).toMatchObject({ replDisklessSync: true, shutdownTimeoutSec: 10 });
    expect(redis('valkey 8.0').config.replBacklogSizeBytes).toBe(10_485_760);
    expect(redis('valkey 7.2').config.replBacklogSizeBytes).toBe(1_048_576);
  });

  test('users may use all channels before 7.0, and none after, unless they are told so', () => {
    const channels = (version: string, ...lines: string[]) =>
      redis(version, 'user a on', ...lines).config.users[0]!.permissions[0]!.channels;
    expect(channels('redis 6.2')).toEqual(['*']);
    expect(channels('redis 7.0')).toEqual([]);
    expect(channels('redis 7.0', 'acl-pubsub-default allchannels')).toEqual(['*']);
  });

  test('users may be given commands that 7.0.15 has not', () => {
    const line = 'user a on +waitaof +@search +ft.search';
    expect(redis('redis 7.0', line).problems).toHaveLength(1);
    expect(redis('redis 8.0', line).problems).toEqual([]);
  });

  test("Valkey's names are those of the same directives", () => {
    const { config } = redis('valkey 8.0', 'primaryauth pw', 'primaryuser copy');
    expect(config).toMatchObject({ masterauth: 'pw', masteruser: 'copy' });
    expect(redis('redis', 'primaryauth pw').problems).toHaveLength(1);
  });
});

describe('what runs otherwise than 7.0.15', () => {
  function notes(version: string, ...lines: string[]) {
    const { config, problems } = redis(version, ...lines);
    const server = versionOf(version);
    const draft = ['r1', 'r2'].map((name) => ({
      node: { kind: 'redis', name, config, server, configFile: 'none', stopGraceMs: 0, at: startOf(name) },
      places: new Map(),
    }));
    noteVersion({ ...EMPTY, redis: draft as DeploymentDraft['redis'], problems });
    return problems.map(({ message }) => message);
  }

  test('is told once, where it matters', () => {
    expect(notes('redis 3.2.12')).toEqual([
      'simulated as Redis 7.0.15; in Redis 3.2.12 after a failover all replicas copy all data anew',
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
  ])('%s refuses a second %s in its own words', (version, line, words) => {
    const { problems } = sentinel(
      version,
      'sentinel monitor m 10.0.0.1 6379 2',
      ...(line.startsWith('monitor') ? [] : [`sentinel ${line}`]),
      `sentinel ${line}`,
    );
    expect(problems.map(({ message }) => message)).toEqual([`Sentinel refuses the line: '${words}'`]);
  });

  test('a host name needs resolve-hostnames from 6.2 on; before, it is unknown', () => {
    expect(sentinel('redis 6.2', MONITOR).problems[0]!.message).toContain("Can't resolve instance hostname.");
    expect(sentinel('redis 6', 'sentinel resolve-hostnames yes', MONITOR).problems).toEqual([]);
    const old = sentinel('redis 6.0', MONITOR, 'sentinel known-sentinel m s2 26379 abc');
    expect(old.problems).toEqual([]);
    expect(old.config).toMatchObject({ resolveHostnames: false, masters: [{ host: 'r1' }] });
    const [refused] = sentinel('redis 6.0', 'sentinel resolve-hostnames yes', MONITOR).problems;
    expect(refused).toMatchObject({
      message: "Sentinel refuses the line: 'Unrecognized sentinel configuration statement.'",
      at: { line: 1, column: 10 },
      hint: 'remove the line, or take a later image',
    });
  });

  test('a Sentinel of Redis 8 starts with a line that lacks the word sentinel, and ignores it', () => {
    const lines = ['sentinel monitor m 10.0.0.1 6379 2', 'down-after-milliseconds m 5000'];
    const { config, problems } = sentinel('redis 8.0', ...lines);
    expect(config.masters[0]!.downAfterMs).toBe(30_000);
    expect(problems).toMatchObject([
      { severity: 'warning', hint: 'write sentinel before it: sentinel down-after-milliseconds m 5000' },
    ]);
    for (const version of ['redis 7.4', 'valkey 9'])
      expect(sentinel(version, ...lines).problems).toMatchObject([{ severity: 'error' }]);
  });

  test("Valkey's primary-reboot-down-after-period", () => {
    const lines = ['sentinel monitor m 10.0.0.1 6379 2', 'sentinel primary-reboot-down-after-period m 3000'];
    expect(sentinel('valkey 8.0', ...lines).config.masters[0]!.masterRebootDownAfterMs).toBe(3000);
    expect(sentinel('redis 7.4', ...lines).problems).toHaveLength(1);
  });
});
