/** Applications that write through client libraries, on 1 master, 2 replicas and 3 sentinels (down-after 5 s). */
import { describe, expect, test } from 'vitest';
import type { RunClient } from '../../../src/domain/document/runDocument.ts';
import { median } from '../../../src/domain/metrics/quantile.ts';
import { play } from '../../support/play.ts';

interface Given {
  readonly like: string;
  readonly options?: object;
  readonly discover?: readonly string[];
  readonly busy?: string;
}

/** What an application saw, and its longest time without a write in seconds. */
function seen(
  given: Given,
  timeline: readonly object[],
  durationS = 60,
  seed = 1,
): RunClient & { outageS: number } {
  const clients = [{ name: 'app', write: '20ms', from: '-5s', password: 'pw', ...given }];
  const client = play({ clients, timeline, seed, durationS }).clients[0]!;
  return { ...client, outageS: Math.max(0, ...client.gaps.map(([from, to]) => to - from)) / 1000 };
}

const CRASH = [{ at: '0s', kill: 'r1' }];
const HANG = [{ at: '0s', pause: 'r1', for: '40s' }];

describe('a master that crashes', () => {
  test.each([
    'ioredis',
    'ioredis@5',
    'node-redis',
    'redis-py',
    'go-redis',
    'go-redis@9.17',
    'lettuce',
    'redisson',
  ])('%s finds the new one within 10 s', (like) => {
    const { outageS, lost } = seen({ like }, CRASH, 20);
    expect(outageS).toBeGreaterThan(5);
    expect(outageS).toBeLessThan(10);
    expect(lost!.count).toBe(0);
  });

  test('lettuce follows sooner when the time between its attempts does not double', () => {
    const options = { clientResources: { reconnectDelay: '100ms' } };
    const [doubling, constant] = [{}, options].map((each) =>
      seen({ like: 'lettuce', options: each }, CRASH, 20),
    );
    expect(constant!.outageS).toBeLessThan(doubling!.outageS - 1);
  });
});

describe('a master that hangs for 40 s', () => {
  test.each(['ioredis', 'redis-py', 'lettuce'])(
    '%s waits for it as it comes, and loses what it writes afterwards',
    (like) => {
      const { outageS, lost, refused } = seen({ like }, HANG);
      expect(outageS).toBeCloseTo(40, 0);
      expect(lost!.count).toBeGreaterThan(400);
      expect(refused.TIMEOUT).toBeUndefined();
    },
  );

  test('node-redis hears of it from a sentinel and loses nothing', () => {
    const { outageS, lost, refused } = seen({ like: 'node-redis' }, HANG);
    expect(outageS).toBeLessThan(10);
    expect([lost!.count, refused]).toEqual([0, {}]);
  });

  test('go-redis is told of the switch, closes its connections and sends the write again', () => {
    const { outageS, lost, refused } = seen({ like: 'go-redis' }, HANG);
    expect(outageS).toBeLessThan(9);
    expect([lost!.count, refused]).toEqual([0, {}]);
  });

  test('lettuce with MasterReplica leaves it, and what was under way fails', () => {
    const { outageS, lost, refused } = seen({ like: 'lettuce', options: { connect: 'MasterReplica' } }, HANG);
    expect(outageS).toBeLessThan(18);
    expect([lost!.count, refused]).toEqual([0, { CLOSED: 1 }]);
  });

  test('redisson asks a sentinel every scanInterval, and sends the write again', () => {
    const { outageS, lost, refused } = seen({ like: 'redisson' }, HANG);
    expect(outageS).toBeLessThan(13);
    expect([lost!.count, refused]).toEqual([0, {}]);
  });

  test('ioredis with failoverDetector drops it within disconnectTimeout of the switch', () => {
    const { outageS, lost } = seen({ like: 'ioredis', options: { failoverDetector: true } }, HANG);
    expect(outageS).toBeLessThan(10);
    expect(lost!.count).toBe(0);
  });

  test('redis-py with socket_timeout raises, and asks the sentinels before its next write', () => {
    const options = { sentinel: { socket_timeout: 0.5 }, master_for: { socket_timeout: 1 } };
    const { outageS, refused } = seen({ like: 'redis-py', options }, HANG);
    expect(outageS).toBeLessThan(8);
    expect(refused.TIMEOUT).toBeGreaterThanOrEqual(5);
  });

  test('redis-py with retry_on_error looks for the master anew when the old one is demoted, and raises nothing', () => {
    const timeline = [
      { at: '0s', command: ['s3', 'SENTINEL', 'FAILOVER', 'mymaster'] },
      // By hand, so that nobody ends its connections; and by then the sentinels know the new one.
      { at: '4s', command: ['r1', 'REPLICAOF', 'r2', '6379'] },
    ];
    const retrying = { master_for: { retry_on_error: ['ConnectionError'] } };
    const refused = [{}, retrying].map(
      (options) => seen({ like: 'redis-py', options }, timeline, 30).refused,
    );
    expect(refused).toEqual([{ READONLY: 1 }, {}]);
  });

  test('redis-py with retry_on_timeout sends the write again before it raises', () => {
    const once = { master_for: { socket_timeout: 2 } };
    const twice = { master_for: { socket_timeout: 2, retry_on_timeout: true } };
    const raised = [once, twice].map(
      (options) => seen({ like: 'redis-py', options }, HANG).refused.TIMEOUT ?? 0,
    );
    expect(raised[0]).toBeGreaterThanOrEqual(2);
    expect(raised[1]).toBeLessThan(raised[0]!);
  });
});

describe('a master that nobody reaches for 60 s', () => {
  const NODES = ['r2', 'r3', 's1', 's2', 's3', 'app'];

  test.each(['ioredis', 'redis-py', 'lettuce'])(
    '%s waits until it is demoted, and where packets just vanished for the next retransmission, too',
    (like) => {
      const isolated = seen({ like }, [{ at: '0s', isolate: 'r1', for: '60s' }], 120);
      const cut = seen({ like }, [{ at: '0s', cut: ['r1', NODES], for: '60s' }], 120);
      expect(isolated.outageS).toBeGreaterThan(70);
      expect(isolated.outageS).toBeLessThan(72);
      expect(cut.outageS).toBeGreaterThan(104);
      expect(cut.outageS).toBeLessThan(112);
    },
  );
});

describe('nobody to write to', () => {
  const ALL_DEAD = [{ at: '0s', kill: ['r1', 'r2', 'r3'] }];

  test('ioredis rejects a write after maxRetriesPerRequest further attempts', () => {
    const options = { maxRetriesPerRequest: 2, retryStrategy: '(times) => Math.min(times * 100, 500)' };
    const { refusedAt } = seen({ like: 'ioredis', options }, ALL_DEAD, 10);
    const first = Math.min(...Object.values(refusedAt).map(([from]) => from));
    expect(first).toBeGreaterThan(300);
    expect(first).toBeLessThan(500);
  });

  test('ioredis rejects nothing when maxRetriesPerRequest is null', () => {
    const options = { maxRetriesPerRequest: null, retryStrategy: 100 };
    expect(seen({ like: 'ioredis', options }, ALL_DEAD, 10).refused).toEqual({});
  });

  test('ioredis without a retryStrategy ends for good, and the restarted master does not help', () => {
    const timeline = [...CRASH, { at: '1s', start: 'r1' }];
    const { refusedAt, acked } = seen({ like: 'ioredis', options: { retryStrategy: false } }, timeline, 30);
    expect(acked).toBeLessThan(260);
    expect(refusedAt.CLOSED![1]).toBeGreaterThan(29_900);
  });

  test('node-redis gives a write up after maxCommandRediscovers surveys, a second apart', () => {
    const { refusedAt } = seen({ like: 'node-redis', options: { maxCommandRediscovers: 3 } }, ALL_DEAD, 20);
    expect(refusedAt.NOMASTER![0] / 1000).toBeCloseTo(3, 0);
  });
});

describe('a machine that is lost with the only sentinel that the client was given', () => {
  const timeline = [{ at: '0s', isolate: ['r1', 's1'] }];
  const outageWith = (like: string, options: object, seed = 1) => {
    const given = { like, options, discover: ['s1'], write: '100ms' };
    return seen(given, timeline, 180, seed).outageS;
  };
  const outagesWith = (like: string, options: object) =>
    Array.from({ length: 20 }, (_, index) => outageWith(like, options, index + 1));

  test('go-redis asks it until as many dials have failed as its pool is large, then one that it has heard of', () => {
    const [small, large] = [5, 20].map((PoolSize) => outageWith('go-redis', { PoolSize }));
    expect(small).toBeLessThan(70);
    expect(large).toBeGreaterThan(100);
    expect(large).toBeLessThan(180);
  });

  test('go-redis with a pool of one dials one at a time, and asks others as soon as the kernel knows no route', () => {
    const outages = outagesWith('go-redis', { PoolSize: 1 });
    expect(Math.min(...outages)).toBeLessThan(35.5);
    expect(Math.max(...outages)).toBeGreaterThan(36.5);
    expect(Math.max(...outages)).toBeLessThan(38);
  });

  test('node-redis leaves it when the kernel finds the connection that it listens over dead, after 40 s of silence', () => {
    const asItComes = outageWith('node-redis', {});
    expect(asItComes).toBeGreaterThan(30);
    expect(asItComes).toBeLessThan(50);
    const socket = { keepAlive: false };
    expect(outageWith('node-redis', { sentinelClientOptions: { socket } })).toBeGreaterThan(170);
  });

  test('go-redis 9.17 asks others when two deadlines meet in the right order, at the latest when its pool has given up', () => {
    const outages = outagesWith('go-redis@9.17', { PoolSize: 20 });
    expect(Math.min(...outages)).toBeLessThan(100);
    expect(Math.max(...outages)).toBeGreaterThan(103);
    expect(Math.max(...outages)).toBeLessThan(112);
  });
});

test('go-redis with MinIdleConns finds its next connection as dead as the last, and both are closed at the switch', () => {
  const timeline = [{ at: '0s', isolate: 'r1' }];
  expect(seen({ like: 'go-redis' }, timeline, 20).outageS).toBeGreaterThan(10);
  expect(seen({ like: 'go-redis', options: { MinIdleConns: 2 } }, timeline, 20).outageS).toBeLessThan(9);
});

test('node-redis in a planned failover mostly has no gap on a machine with time to spare, and one on a very busy machine', () => {
  const timeline = [{ at: '0s', command: ['s2', 'SENTINEL', 'FAILOVER', 'mymaster'] }];
  const seeds = Array.from({ length: 200 }, (_, index) => index + 1);
  const withGap = (busy: string) =>
    seeds.filter((seed) => seen({ like: 'node-redis', busy }, timeline, 4, seed).outageS > 0).length;
  expect(withGap('0%..60%')).toBeLessThan(100);
  expect(withGap('90%')).toBeGreaterThan(190);
});

test('node-redis beside four busy loops a core waits about a second in a planned failover, as its helper threads share its turn', () => {
  const timeline = [{ at: '0s', command: ['s2', 'SENTINEL', 'FAILOVER', 'mymaster'] }];
  const given = { like: 'node-redis', busy: '80%' };
  const outages = Array.from({ length: 40 }, (_, index) => seen(given, timeline, 5, index + 1).outageS);
  // Recorded: 0.9 to 1.2 s.
  expect(median(outages)).toBeGreaterThan(0.9);
  expect(median(outages)).toBeLessThan(1.2);
});

test('ioredis beside three busy loops a core writes less often, and so loses fewer writes after a hang', () => {
  const timeline = [{ at: '0s', pause: 'r1', for: '14s' }];
  const lostWith = (busy: string) => seen({ like: 'ioredis', busy }, timeline, 32).lost!.count;
  // Recorded: 440 to 459.
  expect(lostWith('75%')).toBeGreaterThan(430);
  expect(lostWith('75%')).toBeLessThan(465);
  expect(lostWith('0%')).toBeGreaterThan(480);
});

test('go-redis that listens to the leader of a planned failover goes on with the old master, but for ConnMaxLifetime', () => {
  const timeline = [{ at: '0s', command: ['s2', 'SENTINEL', 'FAILOVER', 'mymaster'] }];
  const lostWith = (options: object) =>
    seen({ like: 'go-redis', options, discover: ['s2'] }, timeline, 20).lost!.count;
  expect(lostWith({})).toBeGreaterThan(250);
  expect(lostWith({ ConnMaxLifetime: '1s' })).toBeLessThan(120);
});

test('go-redis whose asked sentinel is lost: which of its dials fails first decides whether one more command fails', () => {
  const timeline = [
    { at: '0s', isolate: 's1' },
    { at: '2s', kill: 'r1' },
  ];
  const options = { PoolSize: 3, DialTimeout: '300ms', DialerRetries: 2 };
  const given = { like: 'go-redis', options, discover: ['s1'] };
  const outages = Array.from({ length: 20 }, (_, index) => seen(given, timeline, 12, index + 1).outageS);
  expect(Math.min(...outages)).toBeLessThan(6.85);
  expect(Math.max(...outages)).toBeGreaterThan(6.95);
  expect(Math.max(...outages)).toBeLessThan(7.3);
});

describe('a sentinel that hangs before the master crashes', () => {
  const timeline = [
    { at: '0s', pause: 's1' },
    { at: '1s', kill: 'r1' },
  ];

  test('redis-py without time-outs waits for it for ever, with one it asks the next', () => {
    const patient = seen({ like: 'redis-py' }, timeline, 40);
    const brisk = seen({ like: 'redis-py', options: { sentinel: { socket_timeout: 0.5 } } }, timeline, 40);
    expect(patient.outageS).toBeGreaterThan(38);
    expect(brisk.outageS).toBeLessThan(12);
  });

  test('ioredis asks the next with sentinelCommandTimeout', () => {
    const options = { sentinelCommandTimeout: 500 };
    expect(seen({ like: 'ioredis', options }, timeline, 40).outageS).toBeLessThan(15);
  });
});

describe('options that were recorded with the real libraries, six or eight times each', () => {
  const pinging = { pingInterval: 500, socket: { socketTimeout: 2000 } };
  const retrying = {
    retry: 'Retry(ExponentialBackoff(cap=4, base=0.25), 4)',
    retry_on_error: ['ConnectionError', 'TimeoutError'],
  };
  const backingOff = {
    like: 'redis-py',
    options: { sentinel: { socket_timeout: 0.5 }, master_for: retrying },
  };

  test.each([
    {
      what: 'node-redis with a pool of replicas waits for a hung old master, which is among them',
      given: { like: 'node-redis', options: { replicaPoolSize: 3, scanInterval: 3000 } },
      fault: { pause: 'r1', for: '17s' },
      recordedS: 17.12,
    },
    {
      what: 'node-redis with a pool of six uses each connection seldom, and is sent a lost answer sooner',
      given: { like: 'node-redis', options: { masterPoolSize: 6 } },
      fault: { 'cut-one-way': ['r1', 'app'], for: '10s' },
      recordedS: 13.46,
    },
    {
      what: 'redis-py backs off from a master that hangs',
      given: backingOff,
      fault: { pause: 'r1', for: '14s' },
      recordedS: 9.52,
    },
    {
      what: 'redis-py backs off for longer from one that does not accept',
      given: backingOff,
      fault: { isolate: 'r1', for: '22s' },
      recordedS: 11.52,
    },
    {
      what: 'ioredis turns to a sentinel that is new to it, which shows a master that has rejoined the way back',
      given: {
        like: 'ioredis',
        options: { socketTimeout: 1200, connectTimeout: 2500, enableReadyCheck: false },
      },
      fault: { isolate: 'r1', for: '3500ms' },
      recordedS: 4.06,
    },
  ])('$what: $recordedS s', ({ given, fault, recordedS }) => {
    const outages = Array.from(
      { length: 15 },
      (_, seed) => seen(given, [{ at: '0s', ...fault }], 20, seed + 1).outageS,
    );
    expect(Math.abs(median(outages) - recordedS)).toBeLessThan(0.2);
  });

  test('node-redis keeps a quiet sentinel by pingInterval, and without it turns to another again and again', () => {
    const [pinged, silent] = [pinging, { socket: pinging.socket }].map(
      (sentinelClientOptions) =>
        seen({ like: 'node-redis', options: { sentinelClientOptions } }, [], 20).acked,
    );
    expect(Math.abs(pinged! - seen({ like: 'node-redis' }, [], 20).acked)).toBeLessThan(3);
    expect(silent).toBeLessThan(pinged! - 3);
  });
});
