import { pathToFileURL } from 'node:url';
import { Redis } from 'ioredis';
import { createClient } from 'redis';
import { describe, expect, test } from 'vitest';
import { prepareScenario } from '../../../../src/domain/scenario/preparedRun.ts';
import { parseScenario } from '../../../../src/load/loadScenario.ts';
import { withCluster } from '../../../../src/testing.ts';
import { ioredis, writeUntil } from './clients.ts';

describe('targets', () => {
  test('the default cluster fails over, and the body gives the result', async () => {
    const value = await withCluster(async (cluster) => {
      const redis = ioredis(cluster);
      await redis.set('order', 'paid');
      await redis.wait(2, 100);
      cluster.inject({ kill: '@master' });
      const { t, message } = await cluster.waitFor('+switch-master');
      expect(t).toBe(cluster.nowMs);
      expect(message).toBe(`mymaster r1 6379 ${cluster.currentMaster()} 6379`);
      return redis.get('order');
    });
    expect(value).toBe('paid');
  });

  test.each([
    ['a password and announced hostnames', 'examples/redis-ha'],
    ['ACL users', 'test/deployments/users'],
    ['all nodes on 127.0.0.1', pathToFileURL('test/deployments/all-in-one-container')],
  ])('a deployment with %s', (_, target) =>
    withCluster(target, async (cluster) => {
      const redis = ioredis(cluster);
      const before = cluster.currentMaster();
      await redis.set('a', '1');
      cluster.inject({ kill: before });
      await cluster.waitFor('+switch-master');
      expect(await redis.set('b', '2')).toBe('OK');
      const { actions, connections } = cluster.result();
      // The built-in failover test does not run.
      expect(actions.map((action) => action.do)).toEqual(['kill']);
      expect(connections.findLast(({ closedAt }) => closedAt === null).node).not.toBe(before);
    }),
  );

  test('each of several masters has its own settings', () =>
    withCluster('test/deployments/two-masters', async (cluster) => {
      const [first, second] = Object.values(cluster.masters).map((settings) => ioredis(settings));
      await first.set('key', 'first');
      expect(await second.get('key')).toBeNull();
    }));

  test("a scenario's timeline and clients run too", () =>
    withCluster('examples/scenarios/master-pause.yaml', async (cluster) => {
      await cluster.waitFor('+switch-master', { node: 's2', message: 'mymaster r1' });
      await cluster.sleep('5s');
      await ioredis(cluster).set('a', '1');
      const { clients, apps } = cluster.result();
      expect(clients[0].acked).toBeGreaterThan(50);
      expect(apps).toMatchObject([{ name: 'app', acked: 1 }]);
    }));

  test('a client can connect to one node, by address or by name', () =>
    withCluster(async (cluster) => {
      await new Redis(cluster.nodes.r1).set(Buffer.from([0, 255]), Buffer.from([200, 13, 10]));
      await cluster.sleep('10ms');
      const replica = new Redis('redis://r2:6379');
      expect([...(await replica.getBuffer(Buffer.from([0, 255])))]).toEqual([200, 13, 10]);
      await expect(replica.set('a', '1')).rejects.toThrow('READONLY');
    }));

  test('the Lua engine loads without virtual time passing', () =>
    withCluster(async (cluster) => {
      const redis = ioredis(cluster);
      await redis.ping();
      const before = cluster.nowMs;
      expect(await redis.eval("return redis.call('INCR', KEYS[1])", 1, 'counter')).toBe(1);
      expect(cluster.nowMs - before).toBeLessThan(1);
    }));
});

describe('hosts', () => {
  test('a partition separates one host from the master, but not another', () =>
    withCluster(async (cluster) => {
      const [a, b] = ['a', 'b'].map((name) =>
        cluster.app(name, () => ioredis(cluster, { commandTimeout: 1000 })),
      );
      await Promise.all([a.ping(), b.ping()]);
      cluster.inject({ cut: ['a', '@master'] });
      await expect(a.ping()).rejects.toThrow('timed out');
      expect(await b.ping()).toBe('PONG');
    }));

  test("code on a node's host sees that host's clock", () =>
    withCluster(async (cluster) => {
      cluster.inject({ clock: { node: 'r2', by: '5s' } });
      await cluster.sleep(1);
      expect(cluster.app('r2', Date.now) - Date.now()).toBe(5000);
    }));

  test("code on a node's host connects again after a power loss", () =>
    withCluster(async (cluster) => {
      const redis = cluster.app('r3', () => ioredis(cluster));
      await redis.ping();
      cluster.inject({ 'power-off': 'r3' });
      cluster.inject({ at: '5s', start: 'r3' });
      await cluster.sleep('1s');
      await redis.ping();
      expect(cluster.nowMs).toBeGreaterThan(5000);
    }));
});

describe('acknowledged and lost writes', () => {
  const noPersistence = ['save ""'];
  const clusterWith = (lines) =>
    prepareScenario(
      parseScenario(
        JSON.stringify({
          topology: {
            redis: { r1: lines, r2: [...lines, 'replicaof r1 6379'], r3: [...lines, 'replicaof r1 6379'] },
            sentinels: Object.fromEntries(
              ['s1', 's2', 's3'].map((name) => [
                name,
                [
                  'sentinel resolve-hostnames yes',
                  'sentinel monitor mymaster r1 6379 2',
                  'sentinel down-after-milliseconds mymaster 1000',
                  'sentinel failover-timeout mymaster 5000',
                ],
              ]),
            ),
          },
        }),
        'cluster.yaml',
      ),
    );
  const restart = [
    { at: '1s', kill: 'r1' },
    { at: '1100ms', start: 'r1' },
  ];
  const twoFailovers = [
    {
      at: '1s',
      cut: [
        ['r1', 'app'],
        ['r2', 'r3', 's1', 's2', 's3'],
      ],
      for: '5s',
    },
    { at: '25s', kill: '@master' },
  ];

  test.each([
    ['a pause', 'old-master-still-writable', noPersistence, [{ at: '1s', pause: 'r1', for: '6s' }]],
    ['a partition and a second failover', 'isolated-master', noPersistence, twoFailovers],
    ['a restart without data', 'restarted-with-older-data', noPersistence, restart],
    [
      'a restart from a snapshot',
      'restarted-with-older-data',
      [],
      [{ at: '500ms', command: ['r1', 'SAVE'] }, ...restart],
    ],
  ])('after %s, the count equals the missing keys', (_, reason, lines, timeline) =>
    withCluster(clusterWith(lines), { timeline }, async (cluster) => {
      const redis = ioredis(cluster);
      const acked = await writeUntil(cluster, redis, 30_000);
      const [{ acked: count, lost }] = cluster.result().apps;
      const missing = acked.length - (await redis.exists(acked.map(({ key }) => key)));
      expect(missing).toBeGreaterThan(0);
      expect([count, lost.count]).toEqual([acked.length, missing]);
      expect(Object.keys(lost.reasons)).toContain(reason);
    }),
  );

  test.each([
    ['without a master', noPersistence, [{ at: '4900ms', kill: 'r1' }]],
    ['after a restart from an AOF', ['appendonly yes'], restart],
  ])('%s, the losses are unknown', (_, lines, timeline) =>
    withCluster(clusterWith(lines), { timeline }, async (cluster) => {
      await writeUntil(cluster, ioredis(cluster), 5000);
      expect(cluster.result().apps[0].lost).toBeNull();
    }),
  );

  test.each([
    ['is lost by default', {}, null],
    [
      'survives with time-outs',
      { failoverDetector: true, connectTimeout: 1000, socketTimeout: 5000 },
      'paid',
    ],
  ])('the order of docs/applications.md %s', (_, options, expected) =>
    withCluster('examples/redis-ha', { seed: 1 }, async (cluster) => {
      const redis = ioredis(cluster, options);
      await redis.ping();
      cluster.inject({ pause: '@master', for: '40s' });
      await redis.set('order:1', 'paid');
      await cluster.sleep('30s');
      expect(await redis.get('order:1')).toBe(expected);
    }),
  );

  test('only what changes data counts', () =>
    withCluster(async (cluster) => {
      const [redis, worker] = [ioredis(cluster), cluster.app('worker', () => ioredis(cluster))];
      const job = worker.blpop('jobs', 0);
      await redis
        .pipeline()
        .set('a', 1, 'NX')
        .set('a', 2, 'NX')
        .get('a')
        .publish('news', 'x')
        .del('b')
        .exec();
      await redis.multi().incr('n').incr('n').exec();
      await redis.set('short', 1, 'PX', 1);
      await cluster.sleep(2);
      await redis.get('short');
      await redis.rpush('jobs', 'job');
      await job;
      const counts = cluster.result().apps.map(({ name, acked, lost }) => [name, acked, lost.count]);
      expect(counts).toEqual([
        ['app', 4, 0],
        ['worker', 1, 0],
      ]);
    }));
});

describe('a test that fails', () => {
  test('rejects with what the body threw', async () => {
    const error = new Error('mine');
    const body = async (cluster) => {
      await ioredis(cluster).ping();
      throw error;
    };
    await expect(withCluster(body)).rejects.toBe(error);
  });

  test.each([
    ['an exception in a timer', () => setTimeout(() => JSON.parse('{'), 5), 'JSON'],
    ['an unhandled rejection', () => void Promise.reject(new Error('forgotten')), 'forgotten'],
    [
      "an 'error' event without a listener",
      async (cluster) => {
        await createClient({ socket: cluster.nodes.r1 }).connect();
        cluster.inject({ kill: 'r1' });
      },
      'Socket closed unexpectedly',
    ],
  ])('rejects with %s', async (_, act, message) => {
    const body = async (cluster) => {
      await act(cluster);
      await cluster.sleep('1m');
    };
    await expect(withCluster(body)).rejects.toThrow(message);
  });

  test.each([
    ['a promise', () => new Promise(() => {}), /waits for ever at 0.0 ms: it awaits a promise/],
    [
      'a reply',
      async (cluster) => {
        const redis = ioredis(cluster);
        await redis.ping();
        cluster.inject({ pause: '@master' });
        await redis.get('key');
      },
      /after 20 min of virtual time.*\n.*\n {2}app: the reply to GET, sent at .* to r1, which is paused/,
    ],
    [
      'a client that retries',
      (cluster) =>
        ioredis(cluster, {
          name: 'typo',
          maxRetriesPerRequest: null,
          sentinelRetryStrategy: () => 30_000,
        }).ping(),
      /still waiting[\s\S]*timers of .*30000 ms[\s\S]*s\d refused app: ERR No such master/,
    ],
    ['an event', (cluster) => cluster.waitFor('+switch-master'), /no \+switch-master in 2 min 55 s/],
    [
      'an event that has passed',
      async (cluster) => {
        cluster.inject({ kill: '@master' });
        await cluster.sleep('30s');
        await cluster.waitFor('+switch-master', { within: '5s' });
      },
      /It last happened at .*, before the call/,
    ],
    [
      'the clock in a busy loop',
      () => {
        for (const end = Date.now() + 1; Date.now() < end; );
      },
      /busy loop/,
    ],
  ])('says that it waits for %s', (_, body, message) => expect(withCluster(body)).rejects.toThrow(message));

  test('a given time limit counts from the start; the default follows long sleeps', async () => {
    const body = (cluster) => cluster.sleep('21m');
    await expect(withCluster({ timeLimit: '1m' }, body)).rejects.toThrow('after 60.0 s of virtual time');
    await withCluster(body);
  });

  test.each([
    [() => withCluster({ sed: 1 }, () => {}), /sed.*seed/],
    [() => withCluster({ seed: 0.5 }, () => {}), 'whole number'],
    [() => withCluster('examples/redis-ha'), 'Call withCluster('],
    [() => withCluster('no/such/folder', () => {}), 'no/such/folder'],
    [() => withCluster((cluster) => cluster.inject({ paus: 'r1' })), /unknown action paus[\s\S]*pause/],
    [() => withCluster((cluster) => cluster.inject({ kill: 'r9' })), 'unknown target r9'],
    [() => withCluster((cluster) => cluster.sleep('30')), '30 has no unit'],
    [() => withCluster((cluster) => cluster.waitFor('switch-master')), '+switch-master'],
    [
      () =>
        withCluster((cluster) => cluster.sleep('2s').then(() => cluster.inject({ at: '1s', kill: 'r1' }))),
      'has passed',
    ],
    [() => withCluster((cluster) => cluster.outside(() => cluster.sleep(1))), 'stops the clock'],
  ])('wrong use %# is explained', (call, message) => expect(call()).rejects.toThrow(message));

  test.each([2, 3])('a client that has unsubscribed waits for no message (RESP%i)', async (protocol) => {
    const error = await withCluster({ timeLimit: '1s' }, async (cluster) => {
      await cluster.app('stays', () => ioredis(cluster, { protocol })).subscribe('news');
      const leaves = cluster.app('leaves', () => ioredis(cluster, { protocol }));
      await leaves.subscribe('news');
      await leaves.unsubscribe('news');
      await new Promise(() => {});
    }).catch((thrown) => thrown);
    expect(error.message).toContain('stays: a published message');
    expect(error.message).not.toContain('leaves');
  });

  test('a client of an ended simulation fails the next one', async () => {
    const redis = await withCluster(async (cluster) => {
      const client = ioredis(cluster);
      await client.ping();
      return client;
    });
    await expect(withCluster(() => redis.ping())).rejects.toThrow('belongs to a simulation that has ended');
  });
});
