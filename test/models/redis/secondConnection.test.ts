import { describe, expect, test } from 'vitest';
import { parseServerName } from '../../../src/domain/deployment/versions/serverVersion.ts';
import { traitsOf } from '../../../src/domain/deployment/versions/versions.ts';
import { RedisLab } from '../../support/redisLab.ts';

const [REDIS_7, REDIS_8, VALKEY_8, VALKEY_9] = ['redis:7.0', 'redis:8.8', 'valkey:8.1', 'valkey:9.1'];
const DUAL = 'dual-channel-replication-enabled yes';
const COMMON = [
  'repl-backlog-size 16kb',
  'client-output-buffer-limit replica 1mb 0 0',
  'repl-diskless-sync-delay 0',
  'min-replicas-to-write 1',
  'min-replicas-max-lag 0',
];
/** About 2 s to send and 2 s to load. */
const DATASET = { keys: 2_000_000, valueBytes: 100 };

/** r2 has just begun to receive the RDB of r1, unless r1 refuses it. */
function syncing(server: string, lines: readonly string[] = [], replica = { server, lines }): RedisLab {
  const traits = (name: string) => traitsOf(parseServerName(name)!);
  return new RedisLab(
    { r1: [...COMMON, ...lines], r2: [...COMMON, ...replica.lines, 'replicaof r1 6379'] },
    {
      dataset: DATASET,
      settle: false,
      down: ['r2'],
      traits: { r1: traits(server), r2: traits(replica.server) },
    },
  )
    .run(4)
    .start('r2')
    .run(0.2);
}

function write(lab: RedisLab, megabytes: number): RedisLab {
  const writer = lab.connect('r1');
  for (let i = 0; i < megabytes * 2; i++) writer.send(`SET k${i} ${'x'.repeat(524_288)}`);
  return lab.run(0.1);
}

const isDropped = (lab: RedisLab) => lab.times('r1', 'master-lost-replica').length > 0;
const replicaLines = (lab: RedisLab) =>
  lab.infoLines('r1', 'replication').flatMap((line) => /^slave\d.*,(state=.*)/.exec(line)?.[1] ?? []);
const untilLoading = (lab: RedisLab) => {
  lab.until(() => lab.state('r2').load !== null);
  return lab.run(0.2);
};

describe('a full resync during which more is written than the output buffer holds', () => {
  test.each([
    [REDIS_8, []],
    [VALKEY_8, [DUAL]],
    [VALKEY_9, [DUAL]],
  ])('%s %j needs one attempt, and the replica gets every write (R-DUAL-2)', (server, lines) => {
    const lab = write(syncing(server, lines), 3).settle();
    expect(lab.info('r1').sync_full).toBe(1);
    expect(lab.info('r2')).toMatchObject({
      keys: lab.info('r1').keys,
      master_repl_offset: lab.state('r1').offset,
    });
  });

  test.each([
    [REDIS_7, [], REDIS_7, []],
    [VALKEY_9, [], VALKEY_9, []],
    [REDIS_8, [], REDIS_7, []],
    [REDIS_7, [], REDIS_8, []],
    [REDIS_8, [], VALKEY_9, [DUAL]],
    [REDIS_8, ['repl-diskless-sync no'], REDIS_8, []],
    [REDIS_8, ['repl-rdb-channel no'], REDIS_8, []],
    [REDIS_8, [], REDIS_8, ['repl-rdb-channel no']],
    [VALKEY_9, [DUAL], VALKEY_9, []],
    [VALKEY_9, [], VALKEY_9, [DUAL]],
  ])('a master %s %j drops a replica %s %j (R-DUAL-1)', (server, lines, replicaServer, replicaConf) => {
    const lab = syncing(server, lines, { server: replicaServer, lines: replicaConf });
    expect(isDropped(write(lab, 3))).toBe(true);
  });

  test.each([
    [[], 5, false],
    [[], 6.5, true],
    [['replica-full-sync-buffer-limit 3mb'], 6.5, false],
    [['client-output-buffer-limit replica 0 0 0'], 10, false],
  ])('a replica with %j and %d MB of writes: dropped is %s (R-DUAL-3)', (lines, megabytes, dropped) => {
    const lab = write(syncing(REDIS_8, [], { server: REDIS_8, lines }), megabytes);
    expect(isDropped(lab)).toBe(dropped);
    expect(lab.settle().info('r2').keys).toBe(lab.info('r1').keys);
  });
});

describe('the replica as its master sees it (R-DUAL-4)', () => {
  const goodReplicas = (lab: RedisLab) => {
    lab.ask('r1', 'CONFIG SET min-replicas-max-lag 10');
    return lab.info('r1').min_slaves_good_slaves;
  };

  test('Redis 8 lists it once, and counts it while it loads', () => {
    const lab = syncing(REDIS_8);
    expect(replicaLines(lab)).toEqual(['state=send_bulk_and_stream,offset=0,lag=0,io-thread=0']);
    expect(goodReplicas(untilLoading(lab))).toBe(1);
  });

  test('Valkey lists both connections, and counts it only when it has loaded', () => {
    const lab = syncing(VALKEY_9, [DUAL]);
    const mainChannel = 'state=bg_transfer,offset=0,lag=0,type=main-channel';
    expect(replicaLines(lab)).toEqual(['state=wait_bgsave,offset=0,lag=0,type=rdb-channel', mainChannel]);
    expect(lab.info('r1')).toMatchObject({ connected_slaves: 2, sync_full: 1, sync_partial_ok: 1 });
    expect(replicaLines(untilLoading(lab))).toEqual([mainChannel]);
    expect(goodReplicas(lab)).toBe(0);
    expect(goodReplicas(lab.settle())).toBe(1);
  });
});

describe('a lost connection (R-DUAL-5)', () => {
  test('during the transfer, the replica forgets what it has buffered and starts again', () => {
    const lab = syncing(REDIS_8);
    lab.ask('r1', 'RPUSH jobs one');
    lab.ask('r1', 'CLIENT KILL TYPE replica');
    expect(lab.settle().info('r1').sync_full).toBe(2);
    expect(lab.ask('r2', 'LLEN jobs')).toBe(1);
  });

  test.each([
    [REDIS_8, 'written'],
    [REDIS_7, null],
  ])('during the load, a replica %s ends up with the value %s', (server, value) => {
    const lab = untilLoading(syncing(server));
    lab.ask('r1', 'SET key written');
    expect(lab.kill('r1').run(4).ask('r2', 'GET key')).toBe(value);
  });
});

test.each([
  [VALKEY_9, [DUAL], '', 'down'],
  [VALKEY_9, [DUAL], ' +sync', 'up'],
  [REDIS_8, [], '', 'up'],
])('%s %j with +psync +replconf +ping%s: the link is %s (R-DUAL-6)', (server, lines, rule, link) => {
  const login = [`user copy on >pw +psync +replconf +ping${rule}`, 'masteruser copy', 'masterauth pw'];
  expect(
    syncing(server, [...lines, ...login])
      .run(8)
      .view('r2').link,
  ).toBe(link);
});

test('Valkey 9 begins to load within a second after Valkey 8 does (R-FULL-11)', () => {
  const [before, after] = [VALKEY_8, VALKEY_9].map((server) => untilLoading(syncing(server)).now);
  expect(after! - before!).toBeGreaterThan(0);
  expect(after! - before!).toBeLessThan(1.01);
});

test('CONFIG knows a directive only in the versions that have it', () => {
  const lab = syncing(REDIS_8, [], { server: REDIS_7, lines: [] });
  const name = 'replica-full-sync-buffer-limit';
  expect(lab.ask('r1', `CONFIG SET ${name} 1mb`)).toBe('OK');
  expect(lab.ask('r1', 'CONFIG GET *full-sync* dual-*')).toEqual([name, '1048576']);
  expect(lab.ask('r2', 'CONFIG GET *full-sync*')).toEqual([]);
  expect(JSON.stringify(lab.ask('r2', `CONFIG SET ${name} 1mb`))).toContain('Unknown option');
});
