/** The client library models on a cluster of 1 master, 2 replicas and 3 Sentinels (down-after 5 s). */
import { describe, expect, test } from 'vitest';
import { median } from '../../../src/domain/metrics/quantile.ts';
import type { RunClient } from '../../../src/domain/runResult/runDocument.ts';
import { simulateTimeline } from '../../support/simulateTimeline.ts';

interface ClientSettings {
  readonly like: string;
  readonly options?: object;
  readonly discover?: readonly string[];
  readonly busy?: string;
}

/** Simulates one application and returns its result, with its longest write outage in seconds. */
function simulateClient(
  settings: ClientSettings,
  timeline: readonly object[],
  durationS = 60,
  seed = 1,
): RunClient & { outageS: number } {
  const clients = [{ name: 'app', write: '20ms', from: '-5s', password: 'pw', ...settings }];
  const client = simulateTimeline({ clients, timeline, seed, durationS }).clients[0]!;
  return { ...client, outageS: Math.max(0, ...client.gaps.map(([from, to]) => to - from)) / 1000 };
}

const CRASH = [{ at: '0s', kill: 'r1' }];
const PAUSE = [{ at: '0s', pause: 'r1', for: '40s' }];

describe('when the master crashes', () => {
  test.each([
    'ioredis',
    'ioredis@5',
    'node-redis',
    'redis-py',
    'go-redis',
    'go-redis@9.17',
    'lettuce',
    'redisson',
  ])('%s finds the new master within 10 s', (like) => {
    const { outageS, lost } = simulateClient({ like }, CRASH, 20);
    expect(outageS).toBeGreaterThan(5);
    expect(outageS).toBeLessThan(10);
    expect(lost!.count).toBe(0);
  });

  test('lettuce recovers sooner with a constant reconnect delay than with an exponential one', () => {
    const options = { clientResources: { reconnectDelay: '100ms' } };
    const [doubling, constant] = [{}, options].map((each) =>
      simulateClient({ like: 'lettuce', options: each }, CRASH, 20),
    );
    expect(constant!.outageS).toBeLessThan(doubling!.outageS - 1);
  });
});

describe('when the master is paused for 40 s', () => {
  test.each(['ioredis', 'redis-py', 'lettuce'])(
    '%s with default options waits for the old master and loses the writes that follow',
    (like) => {
      const { outageS, lost, refused } = simulateClient({ like }, PAUSE);
      expect(outageS).toBeCloseTo(40, 0);
      expect(lost!.count).toBeGreaterThan(400);
      expect(refused.TIMEOUT).toBeUndefined();
    },
  );

  test('node-redis reacts to a Sentinel event and loses no writes', () => {
    const { outageS, lost, refused } = simulateClient({ like: 'node-redis' }, PAUSE);
    expect(outageS).toBeLessThan(10);
    expect([lost!.count, refused]).toEqual([0, {}]);
  });

  test('go-redis closes its connections on +switch-master and resends the write', () => {
    const { outageS, lost, refused } = simulateClient({ like: 'go-redis' }, PAUSE);
    expect(outageS).toBeLessThan(9);
    expect([lost!.count, refused]).toEqual([0, {}]);
  });

  test('lettuce with MasterReplica switches to the new master and fails the write in flight', () => {
    const { outageS, lost, refused } = simulateClient(
      { like: 'lettuce', options: { connect: 'MasterReplica' } },
      PAUSE,
    );
    expect(outageS).toBeLessThan(18);
    expect([lost!.count, refused]).toEqual([0, { CLOSED: 1 }]);
  });

  test('redisson polls a Sentinel every scanInterval and resends the write', () => {
    const { outageS, lost, refused } = simulateClient({ like: 'redisson' }, PAUSE);
    expect(outageS).toBeLessThan(13);
    expect([lost!.count, refused]).toEqual([0, {}]);
  });

  test('ioredis with failoverDetector disconnects within disconnectTimeout of the switch', () => {
    const { outageS, lost } = simulateClient({ like: 'ioredis', options: { failoverDetector: true } }, PAUSE);
    expect(outageS).toBeLessThan(10);
    expect(lost!.count).toBe(0);
  });

  test('redis-py with socket_timeout raises an error and asks the Sentinels before its next write', () => {
    const options = { sentinel: { socket_timeout: 0.5 }, master_for: { socket_timeout: 1 } };
    const { outageS, refused } = simulateClient({ like: 'redis-py', options }, PAUSE);
    expect(outageS).toBeLessThan(8);
    expect(refused.TIMEOUT).toBeGreaterThanOrEqual(5);
  });

  test('redis-py with retry_on_error looks up the master again after a demotion and raises no error', () => {
    const timeline = [
      { at: '0s', command: ['s3', 'SENTINEL', 'FAILOVER', 'mymaster'] },
      // Demote manually, so that no connections are killed. The Sentinels know the new master by then.
      { at: '4s', command: ['r1', 'REPLICAOF', 'r2', '6379'] },
    ];
    const retrying = { master_for: { retry_on_error: ['ConnectionError'] } };
    const refused = [{}, retrying].map(
      (options) => simulateClient({ like: 'redis-py', options }, timeline, 30).refused,
    );
    expect(refused).toEqual([{ READONLY: 1 }, {}]);
  });

  test('redis-py with retry_on_timeout resends the write before raising an error', () => {
    const once = { master_for: { socket_timeout: 2 } };
    const twice = { master_for: { socket_timeout: 2, retry_on_timeout: true } };
    const raised = [once, twice].map(
      (options) => simulateClient({ like: 'redis-py', options }, PAUSE).refused.TIMEOUT ?? 0,
    );
    expect(raised[0]).toBeGreaterThanOrEqual(2);
    expect(raised[1]).toBeLessThan(raised[0]!);
  });
});

describe('when the master is unreachable for 60 s', () => {
  const NODES = ['r2', 'r3', 's1', 's2', 's3', 'app'];

  test.each(['ioredis', 'redis-py', 'lettuce'])(
    '%s waits for the demotion and, if packets were silently dropped, also for the next retransmission',
    (like) => {
      const isolated = simulateClient({ like }, [{ at: '0s', isolate: 'r1', for: '60s' }], 120);
      const cut = simulateClient({ like }, [{ at: '0s', cut: ['r1', NODES], for: '60s' }], 120);
      expect(isolated.outageS).toBeGreaterThan(70);
      expect(isolated.outageS).toBeLessThan(72);
      expect(cut.outageS).toBeGreaterThan(104);
      expect(cut.outageS).toBeLessThan(112);
    },
  );
});

describe('when no server is available', () => {
  const ALL_DEAD = [{ at: '0s', kill: ['r1', 'r2', 'r3'] }];

  test('ioredis rejects a write after maxRetriesPerRequest retries', () => {
    const options = { maxRetriesPerRequest: 2, retryStrategy: '(times) => Math.min(times * 100, 500)' };
    const { refusedAt } = simulateClient({ like: 'ioredis', options }, ALL_DEAD, 10);
    const first = Math.min(...Object.values(refusedAt).map(([from]) => from));
    expect(first).toBeGreaterThan(300);
    expect(first).toBeLessThan(500);
  });

  test('ioredis rejects nothing when maxRetriesPerRequest is null', () => {
    const options = { maxRetriesPerRequest: null, retryStrategy: 100 };
    expect(simulateClient({ like: 'ioredis', options }, ALL_DEAD, 10).refused).toEqual({});
  });

  test('ioredis without a retryStrategy gives up permanently, even if the master restarts', () => {
    const timeline = [...CRASH, { at: '1s', start: 'r1' }];
    const { refusedAt, acked } = simulateClient(
      { like: 'ioredis', options: { retryStrategy: false } },
      timeline,
      30,
    );
    expect(acked).toBeLessThan(260);
    expect(refusedAt.CLOSED![1]).toBeGreaterThan(29_900);
  });

  test('node-redis fails a write after maxCommandRediscovers rediscoveries, one second apart', () => {
    const { refusedAt } = simulateClient(
      { like: 'node-redis', options: { maxCommandRediscovers: 3 } },
      ALL_DEAD,
      20,
    );
    expect(refusedAt.NOMASTER![0] / 1000).toBeCloseTo(3, 0);
  });
});

describe("when the master is lost together with the client's only configured Sentinel", () => {
  const timeline = [{ at: '0s', isolate: ['r1', 's1'] }];
  const outageWith = (like: string, options: object, seed = 1) => {
    const settings = { like, options, discover: ['s1'], write: '100ms' };
    return simulateClient(settings, timeline, 180, seed).outageS;
  };
  const outagesWith = (like: string, options: object) =>
    Array.from({ length: 20 }, (_, index) => outageWith(like, options, index + 1));

  test('go-redis keeps asking that Sentinel until PoolSize dials have failed, then asks a discovered one', () => {
    const [small, large] = [5, 20].map((PoolSize) => outageWith('go-redis', { PoolSize }));
    expect(small).toBeLessThan(70);
    expect(large).toBeGreaterThan(100);
    expect(large).toBeLessThan(180);
  });

  test('go-redis with PoolSize 1 dials serially and asks other Sentinels once the kernel reports no route', () => {
    const outages = outagesWith('go-redis', { PoolSize: 1 });
    expect(Math.min(...outages)).toBeLessThan(35.5);
    expect(Math.max(...outages)).toBeGreaterThan(36.5);
    expect(Math.max(...outages)).toBeLessThan(38);
  });

  test('node-redis leaves that Sentinel when TCP keep-alive closes the subscription, after 40 s of silence', () => {
    const withDefaults = outageWith('node-redis', {});
    expect(withDefaults).toBeGreaterThan(30);
    expect(withDefaults).toBeLessThan(50);
    const socket = { keepAlive: false };
    expect(outageWith('node-redis', { sentinelClientOptions: { socket } })).toBeGreaterThan(170);
  });

  test('go-redis 9.17 asks other Sentinels when a dial timeout wins a tie with the lookup deadline, or when the pool gives up', () => {
    const outages = outagesWith('go-redis@9.17', { PoolSize: 20 });
    expect(Math.min(...outages)).toBeLessThan(100);
    expect(Math.max(...outages)).toBeGreaterThan(103);
    expect(Math.max(...outages)).toBeLessThan(112);
  });
});

test('go-redis with MinIdleConns retries on another dead connection, which the switch closes, and so recovers sooner', () => {
  const timeline = [{ at: '0s', isolate: 'r1' }];
  expect(simulateClient({ like: 'go-redis' }, timeline, 20).outageS).toBeGreaterThan(10);
  expect(
    simulateClient({ like: 'go-redis', options: { MinIdleConns: 2 } }, timeline, 20).outageS,
  ).toBeLessThan(9);
});

test('node-redis in a planned failover usually has no gap under light CPU load, but has one under heavy load', () => {
  const timeline = [{ at: '0s', command: ['s2', 'SENTINEL', 'FAILOVER', 'mymaster'] }];
  const seeds = Array.from({ length: 200 }, (_, index) => index + 1);
  const withGap = (busy: string) =>
    seeds.filter((seed) => simulateClient({ like: 'node-redis', busy }, timeline, 4, seed).outageS > 0)
      .length;
  expect(withGap('0%..60%')).toBeLessThan(100);
  expect(withGap('90%')).toBeGreaterThan(190);
});

test('node-redis with four busy loops per core waits about a second in a planned failover, as its helper threads share its time slice', () => {
  const timeline = [{ at: '0s', command: ['s2', 'SENTINEL', 'FAILOVER', 'mymaster'] }];
  const settings = { like: 'node-redis', busy: '80%' };
  const outages = Array.from(
    { length: 40 },
    (_, index) => simulateClient(settings, timeline, 5, index + 1).outageS,
  );
  // Recorded: 0.9 to 1.2 s.
  expect(median(outages)).toBeGreaterThan(0.9);
  expect(median(outages)).toBeLessThan(1.2);
});

test('ioredis with three busy loops per core writes less often, and so loses fewer writes after a pause', () => {
  const timeline = [{ at: '0s', pause: 'r1', for: '14s' }];
  const lostWith = (busy: string) => simulateClient({ like: 'ioredis', busy }, timeline, 32).lost!.count;
  // Recorded: 440 to 459.
  expect(lostWith('75%')).toBeGreaterThan(430);
  expect(lostWith('75%')).toBeLessThan(465);
  expect(lostWith('0%')).toBeGreaterThan(480);
});

test('go-redis subscribed to the leader of a planned failover keeps writing to the old master, unless ConnMaxLifetime is set', () => {
  const timeline = [{ at: '0s', command: ['s2', 'SENTINEL', 'FAILOVER', 'mymaster'] }];
  const lostWith = (options: object) =>
    simulateClient({ like: 'go-redis', options, discover: ['s2'] }, timeline, 20).lost!.count;
  expect(lostWith({})).toBeGreaterThan(250);
  expect(lostWith({ ConnMaxLifetime: '1s' })).toBeLessThan(120);
});

test('go-redis with an unreachable current Sentinel fails one more command or not, depending on which dial fails first', () => {
  const timeline = [
    { at: '0s', isolate: 's1' },
    { at: '2s', kill: 'r1' },
  ];
  const options = { PoolSize: 3, DialTimeout: '300ms', DialerRetries: 2 };
  const settings = { like: 'go-redis', options, discover: ['s1'] };
  const outages = Array.from(
    { length: 20 },
    (_, index) => simulateClient(settings, timeline, 12, index + 1).outageS,
  );
  expect(Math.min(...outages)).toBeLessThan(6.85);
  expect(Math.max(...outages)).toBeGreaterThan(6.95);
  expect(Math.max(...outages)).toBeLessThan(7.3);
});

describe('when a Sentinel is paused before the master crashes', () => {
  const timeline = [
    { at: '0s', pause: 's1' },
    { at: '1s', kill: 'r1' },
  ];

  test('redis-py waits for that Sentinel forever without a timeout, and asks the next one with a timeout', () => {
    const withoutTimeout = simulateClient({ like: 'redis-py' }, timeline, 40);
    const withTimeout = simulateClient(
      { like: 'redis-py', options: { sentinel: { socket_timeout: 0.5 } } },
      timeline,
      40,
    );
    expect(withoutTimeout.outageS).toBeGreaterThan(38);
    expect(withTimeout.outageS).toBeLessThan(12);
  });

  test('ioredis with sentinelCommandTimeout asks the next Sentinel', () => {
    const options = { sentinelCommandTimeout: 500 };
    expect(simulateClient({ like: 'ioredis', options }, timeline, 40).outageS).toBeLessThan(15);
  });
});

describe('options recorded with the real libraries, six or eight times each', () => {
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
      what: 'node-redis with a pool of replicas waits for the paused old master, which counts as a replica',
      given: { like: 'node-redis', options: { replicaPoolSize: 3, scanInterval: 3000 } },
      fault: { pause: 'r1', for: '17s' },
      recordedS: 17.12,
    },
    {
      what: 'node-redis with a pool of six uses each connection rarely, so a lost reply is retransmitted sooner',
      given: { like: 'node-redis', options: { masterPoolSize: 6 } },
      fault: { 'cut-one-way': ['r1', 'app'], for: '10s' },
      recordedS: 13.46,
    },
    {
      what: 'redis-py backs off from a paused master',
      given: backingOff,
      fault: { pause: 'r1', for: '14s' },
      recordedS: 9.52,
    },
    {
      what: 'redis-py backs off longer from an unreachable master',
      given: backingOff,
      fault: { isolate: 'r1', for: '22s' },
      recordedS: 11.52,
    },
    {
      what: 'ioredis asks a Sentinel that it has not used before, and so reaches the master that has rejoined',
      given: {
        like: 'ioredis',
        options: { socketTimeout: 1200, connectTimeout: 2500, enableReadyCheck: false },
      },
      fault: { isolate: 'r1', for: '3500ms' },
      recordedS: 4.06,
    },
  ])('$what: $recordedS s', ({ given: settings, fault, recordedS }) => {
    const outages = Array.from(
      { length: 15 },
      (_, seed) => simulateClient(settings, [{ at: '0s', ...fault }], 20, seed + 1).outageS,
    );
    expect(Math.abs(median(outages) - recordedS)).toBeLessThan(0.2);
  });

  test('node-redis keeps an idle Sentinel connection open with pingInterval, and keeps reconnecting without it', () => {
    const [pinged, silent] = [pinging, { socket: pinging.socket }].map(
      (sentinelClientOptions) =>
        simulateClient({ like: 'node-redis', options: { sentinelClientOptions } }, [], 20).acked,
    );
    expect(Math.abs(pinged! - simulateClient({ like: 'node-redis' }, [], 20).acked)).toBeLessThan(3);
    expect(silent).toBeLessThan(pinged! - 3);
  });
});
