/** Clients that wait for what others write, on 1 master, 2 replicas and 3 sentinels (down-after 5 s). */
import { describe, expect, test } from 'vitest';
import type { RunClient } from '../../../src/domain/document/runDocument.ts';
import { play } from '../../support/play.ts';

const PRODUCER = { name: 'producer', discover: 'sentinel', rpush: 'jobs', write: '100ms' };
const SPEAKER = { name: 'speaker', discover: 'sentinel', publish: 'news', write: '100ms' };
const GONE = [{ at: '0s', 'power-off': 'r1' }];
const CRASH = [{ at: '0s', kill: 'r1' }];

interface Given {
  readonly like?: string;
  readonly [key: string]: unknown;
}

/** What clients saw, by the place in which they are given, and beside them those that send. */
function seen(given: readonly Given[], timeline: readonly object[], durationS = 60): RunClient[] {
  const clients = given.map((client, place) => ({
    name: `c${place}`,
    ...(client.like === undefined ? { discover: 'sentinel' } : {}),
    ...client,
  }));
  return play({ clients: [...clients, PRODUCER, SPEAKER], timeline, durationS }).clients.slice();
}

const longestS = ({ received }: RunClient) =>
  Math.max(0, ...received!.gaps.map(([from, to]) => to - from)) / 1000;

describe('a machine that vanishes with the master', () => {
  const WAITERS = [{ blpop: 'jobs' }, { listen: 'news' }];

  test.each([{}, { like: 'redis-py' }, { like: 'jedis' }])(
    'whoever waits there waits for ever: %o',
    (given) => {
      const [worker, listener] = seen(
        WAITERS.map((each) => ({ ...given, ...each })),
        GONE,
      );
      expect(longestS(worker!)).toBeGreaterThan(59);
      expect(longestS(listener!)).toBeGreaterThan(59);
      expect(listener!.received!.missed).toBeGreaterThan(500);
    },
  );

  test.each([0, 25, 50, 75])(
    'redis-py is freed by a keep-alive of its own after 11 s, as recorded: at %i ms',
    (ms) => {
      const socket_keepalive_options = { TCP_KEEPIDLE: 5, TCP_KEEPINTVL: 2, TCP_KEEPCNT: 3 };
      const options = { master_for: { socket_keepalive: true, socket_keepalive_options } };
      const waiters = WAITERS.map((each) => ({ like: 'redis-py', options, ...each }));
      for (const waiter of seen(waiters, [{ at: `${ms}ms`, isolate: 'r1' }], 20).slice(0, 2))
        expect(longestS(waiter)).toBeCloseTo(11.1, 0);
    },
  );

  test('ioredis is freed by its keep-alive after 40 s, node-redis by a sentinel', () => {
    const waiters = ['ioredis', 'node-redis'].flatMap((like) => WAITERS.map((each) => ({ like, ...each })));
    const spans = seen(waiters, GONE).slice(0, 4).map(longestS);
    expect(spans[0]).toBeGreaterThan(39);
    expect(spans[0]).toBeLessThan(42);
    expect(spans[1]).toBeCloseTo(spans[0]!, 0);
    expect(Math.max(spans[2]!, spans[3]!)).toBeLessThan(10);
  });

  test('a time-out of its own ends BLPOP for the plain client, and nothing for redis-py', () => {
    const blpop = { queue: 'jobs', timeout: '5s' };
    const [plain, redisPy] = seen([{ blpop }, { like: 'redis-py', blpop }], GONE);
    expect(longestS(plain!)).toBeLessThan(10);
    expect(longestS(redisPy!)).toBeGreaterThan(59);
  });

  test('a pool of ten hangs whole, or is well again as a whole', () => {
    const pool = { like: 'redis-py', write: '100ms', connections: 10 };
    const [usual, timed] = seen([pool, { ...pool, options: { sentinel: { socket_timeout: 1 } } }], GONE);
    expect(usual!.connections).toEqual({ count: 10, hanging: 10, wellAt: null });
    expect(timed!.connections).toMatchObject({ count: 10, hanging: 0 });
    expect(timed!.connections!.wellAt).toBeLessThan(12_000);
    expect(timed!.acked).toBeGreaterThan(4000);
  });
});

describe('a master that crashes', () => {
  test('who has got nothing before it has a gap all the same', () => {
    const [late] = seen([{ listen: 'news', from: '0s' }], CRASH, 20);
    expect(longestS(late!)).toBeGreaterThan(5);
  });

  test('everybody who waits goes on with the next one', () => {
    const likes = [{}, ...['ioredis', 'node-redis', 'redis-py', 'jedis'].map((like) => ({ like }))];
    const given = likes.flatMap((like) => [
      { ...like, blpop: 'jobs' },
      { ...like, listen: 'news' },
    ]);
    for (const client of seen(given, CRASH, 30).slice(0, given.length)) {
      expect(longestS(client), client.name).toBeGreaterThan(5);
      expect(longestS(client), client.name).toBeLessThan(11);
    }
  });

  test.each([
    { like: 'ioredis' },
    { like: 'redis-py' },
    { like: 'node-redis', options: { replicaPoolSize: 1 } },
  ])('$like reads from a replica until another is promoted', (given) => {
    const [reader] = seen([{ ...given, reads: '50ms' }], CRASH, 5);
    expect(reader!.received).toMatchObject({ wanted: 'read', gaps: [] });
    expect(reader!.gaps).toEqual([]);
  });

  test('node-redis reads from the master, as it does without replicaPoolSize', () => {
    const [reader] = seen([{ like: 'node-redis', reads: '50ms' }], CRASH, 5);
    expect(longestS(reader!)).toBeGreaterThan(4);
  });
});

describe('a replica that crashes', () => {
  test('node-redis reads from the other one once a survey has told it', () => {
    const given = { like: 'node-redis', options: { replicaPoolSize: 1 }, reads: '50ms' };
    const [reader] = seen([given], [{ at: '0s', kill: 'r2' }], 10);
    expect(longestS(reader!)).toBeLessThan(2);
    expect(reader!.acked + (reader!.received?.count ?? 0)).toBeGreaterThan(150);
  });
});

describe('a queue', () => {
  test('a worker cut off in BLPOP is handed a job that nobody gets (R-BLOCK-2)', () => {
    const timeline = [{ at: '1.05s', isolate: 'c0' }];
    const [, producer] = seen([{ blpop: 'jobs' }], timeline, 20);
    expect(producer!.lost).toMatchObject({ count: 1, reasons: { 'handed-to-nobody': 1 } });
  });

  test('jobs that a master hands out while it is cut off are handed out again by the next one', () => {
    const cut = { at: '0s', cut: [['r1'], ['r2', 'r3', 's1', 's2', 's3']] };
    const beside = { at: 'r1', connect: 'r1', discover: undefined, blpop: 'jobs', from: '1s' };
    const [first, second] = seen([beside, { blpop: 'jobs', from: '15s' }], [cut], 20);
    expect(first!.received!.again).toBe(0);
    expect(second!.received!.again).toBeGreaterThan(10);
  });
});
