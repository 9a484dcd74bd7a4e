/**
 * Clients that consume data (BLPOP, SUBSCRIBE, GET), on a cluster of 1 master, 2 replicas and 3 Sentinels
 * (down-after 5 s).
 */
import { describe, expect, test } from 'vitest';
import type { RunClient } from '../../../src/domain/runResult/runDocument.ts';
import { simulateTimeline } from '../../support/simulateTimeline.ts';

const PRODUCER = { name: 'producer', discover: 'sentinel', rpush: 'jobs', write: '100ms' };
const PUBLISHER = { name: 'speaker', discover: 'sentinel', publish: 'news', write: '100ms' };
const POWER_OFF = [{ at: '0s', 'power-off': 'r1' }];
const CRASH = [{ at: '0s', kill: 'r1' }];

interface ClientSettings {
  readonly like?: string;
  readonly [key: string]: unknown;
}

/**
 * Simulates the given clients and returns their results in order, followed by those of a job producer and a
 * publisher.
 */
function simulateClients(
  settings: readonly ClientSettings[],
  timeline: readonly object[],
  durationS = 60,
): RunClient[] {
  const clients = settings.map((client, index) => ({
    name: `c${index}`,
    ...(client.like === undefined ? { discover: 'sentinel' } : {}),
    ...client,
  }));
  return simulateTimeline({
    clients: [...clients, PRODUCER, PUBLISHER],
    timeline,
    durationS,
  }).clients.slice();
}

const longestGapS = ({ received }: RunClient) =>
  Math.max(0, ...received!.gaps.map(([from, to]) => to - from)) / 1000;

describe("when the master's machine disappears", () => {
  const CONSUMERS = [{ blpop: 'jobs' }, { listen: 'news' }];

  test.each([{}, { like: 'redis-py' }, { like: 'jedis' }])(
    'a blocked worker and a subscriber wait forever: %o',
    (settings) => {
      const [worker, listener] = simulateClients(
        CONSUMERS.map((each) => ({ ...settings, ...each })),
        POWER_OFF,
      );
      expect(longestGapS(worker!)).toBeGreaterThan(59);
      expect(longestGapS(listener!)).toBeGreaterThan(59);
      expect(listener!.received!.missed).toBeGreaterThan(500);
    },
  );

  test.each([0, 25, 50, 75])(
    'redis-py with custom keep-alive options recovers after 11 s, as recorded (fault at %i ms)',
    (ms) => {
      const socket_keepalive_options = { TCP_KEEPIDLE: 5, TCP_KEEPINTVL: 2, TCP_KEEPCNT: 3 };
      const options = { master_for: { socket_keepalive: true, socket_keepalive_options } };
      const consumers = CONSUMERS.map((each) => ({ like: 'redis-py', options, ...each }));
      for (const consumer of simulateClients(consumers, [{ at: `${ms}ms`, isolate: 'r1' }], 20).slice(0, 2))
        expect(longestGapS(consumer)).toBeCloseTo(11.1, 0);
    },
  );

  test('ioredis recovers through keep-alive after 40 s, and node-redis through a Sentinel event', () => {
    const consumers = ['ioredis', 'node-redis'].flatMap((like) =>
      CONSUMERS.map((each) => ({ like, ...each })),
    );
    const spans = simulateClients(consumers, POWER_OFF).slice(0, 4).map(longestGapS);
    expect(spans[0]).toBeGreaterThan(39);
    expect(spans[0]).toBeLessThan(42);
    expect(spans[1]).toBeCloseTo(spans[0]!, 0);
    expect(Math.max(spans[2]!, spans[3]!)).toBeLessThan(10);
  });

  test('a BLPOP timeout lets the generic client recover, but not redis-py', () => {
    const blpop = { queue: 'jobs', timeout: '5s' };
    const [plain, redisPy] = simulateClients([{ blpop }, { like: 'redis-py', blpop }], POWER_OFF);
    expect(longestGapS(plain!)).toBeLessThan(10);
    expect(longestGapS(redisPy!)).toBeGreaterThan(59);
  });

  test('all ten connections of a pool hang without a timeout, and all recover with one', () => {
    const pool = { like: 'redis-py', write: '100ms', connections: 10 };
    const [usual, timed] = simulateClients(
      [pool, { ...pool, options: { sentinel: { socket_timeout: 1 } } }],
      POWER_OFF,
    );
    expect(usual!.connections).toEqual({ count: 10, hanging: 10, wellAt: null });
    expect(timed!.connections).toMatchObject({ count: 10, hanging: 0 });
    expect(timed!.connections!.wellAt).toBeLessThan(12_000);
    expect(timed!.acked).toBeGreaterThan(4000);
  });
});

describe('when the master crashes', () => {
  test('a subscriber that received nothing before the crash still reports a gap', () => {
    const [late] = simulateClients([{ listen: 'news', from: '0s' }], CRASH, 20);
    expect(longestGapS(late!)).toBeGreaterThan(5);
  });

  test('all workers and subscribers continue on the new master', () => {
    const likes = [{}, ...['ioredis', 'node-redis', 'redis-py', 'jedis'].map((like) => ({ like }))];
    const settings = likes.flatMap((like) => [
      { ...like, blpop: 'jobs' },
      { ...like, listen: 'news' },
    ]);
    for (const client of simulateClients(settings, CRASH, 30).slice(0, settings.length)) {
      expect(longestGapS(client), client.name).toBeGreaterThan(5);
      expect(longestGapS(client), client.name).toBeLessThan(11);
    }
  });

  test.each([
    { like: 'ioredis' },
    { like: 'redis-py' },
    { like: 'node-redis', options: { replicaPoolSize: 1 } },
  ])('$like keeps reading from a replica while the master is down', (settings) => {
    const [reader] = simulateClients([{ ...settings, reads: '50ms' }], CRASH, 5);
    expect(reader!.received).toMatchObject({ wanted: 'read', gaps: [] });
    expect(reader!.gaps).toEqual([]);
  });

  test('node-redis without replicaPoolSize reads from the master, so its reads stop', () => {
    const [reader] = simulateClients([{ like: 'node-redis', reads: '50ms' }], CRASH, 5);
    expect(longestGapS(reader!)).toBeGreaterThan(4);
  });
});

describe('when a replica crashes', () => {
  test('node-redis reads from the other replica after a rediscovery', () => {
    const settings = { like: 'node-redis', options: { replicaPoolSize: 1 }, reads: '50ms' };
    const [reader] = simulateClients([settings], [{ at: '0s', kill: 'r2' }], 10);
    expect(longestGapS(reader!)).toBeLessThan(2);
    expect(reader!.acked + (reader!.received?.count ?? 0)).toBeGreaterThan(150);
  });
});

describe('a job queue', () => {
  test('a job delivered to an isolated worker blocked in BLPOP is lost (R-BLOCK-2)', () => {
    const timeline = [{ at: '1.05s', isolate: 'c0' }];
    const [, producer] = simulateClients([{ blpop: 'jobs' }], timeline, 20);
    expect(producer!.lost).toMatchObject({ count: 1, reasons: { 'handed-to-nobody': 1 } });
  });

  test('jobs that a partitioned master delivers are delivered again by the new master', () => {
    const cut = { at: '0s', cut: [['r1'], ['r2', 'r3', 's1', 's2', 's3']] };
    const colocated = { at: 'r1', connect: 'r1', discover: undefined, blpop: 'jobs', from: '1s' };
    const [first, second] = simulateClients([colocated, { blpop: 'jobs', from: '15s' }], [cut], 20);
    expect(first!.received!.again).toBe(0);
    expect(second!.received!.again).toBeGreaterThan(10);
  });
});
