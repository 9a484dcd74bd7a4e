import { expect, test } from 'vitest';
import { defineCluster } from '../../../../src/index.ts';
import { forAllFaults, withCluster } from '../../../../src/testing.ts';
import { ioredis } from './clients.ts';

const target = defineCluster({ downAfter: '1s', minReplicasToWrite: 0 });

test('a body sees events and nodes as a run does, and a summary of its own writes', () =>
  withCluster(target, async (cluster) => {
    const redis = ioredis(cluster);
    await redis.set('a', 1);
    await cluster.sleep('20 seconds');
    expect(cluster.summary()).toMatchObject({ downtimeMs: 0, writesResumed: true, lostWrites: 0 });
    await redis.set('a', 2);
    const times = [];
    const startMs = Date.now();
    const stop = cluster.on('+sdown', () => {
      times.push(Date.now() - startMs);
      stop();
    });
    cluster.inject({ crash: '@master' });
    const { to, node } = await cluster.waitFor('+switch-master', {
      where: (each) => each.node === 'sentinel-3',
    });
    expect(times).toEqual([expect.closeTo(1000, -3)]);
    expect(cluster.server(to).role).toBe('master');
    expect(cluster.sentinel(node)).toMatchObject({ node: 'sentinel-3', master: to });
    expect(cluster.summary()).toMatchObject({ failovers: 1, downtimeMs: Infinity });
    await redis.set('a', 3);
    const downtimeMs = Date.now() - startMs;
    await redis.quit();
    await cluster.sleep('20s');
    expect(cluster.summary().downtimeMs).toBeCloseTo(downtimeMs, -1);
  }));

const readonly = (cluster) => ioredis(cluster, { role: 'slave' });
const cutOff = (cluster) => cluster.inject({ isolate: 'other' });
test.each([
  [
    'is cut off',
    false,
    (cluster) =>
      ioredis(cluster)
        .set('b', 1)
        .then(() => cutOff(cluster)),
  ],
  ['never connects', false, (cluster) => [cutOff(cluster), ioredis(cluster)]],
  ['is always refused', false, (cluster) => readonly(cluster).pipeline().hset('b', 'c', 1).get('a').exec()],
  [
    'only runs refused scripts',
    false,
    (cluster) => readonly(cluster).pipeline().eval("redis.call('set','b',1)", 0).get('a').exec(),
  ],
  ['only reads', true, (cluster) => ioredis(cluster).get('b')],
  [
    'has finished',
    true,
    async (cluster) => {
      const redis = ioredis(cluster);
      await redis.set('b', 1);
      await redis.quit();
    },
  ],
])('beside a host that writes, one that %s: writesResumed is %s', (_, writesResumed, other) =>
  withCluster(target, { timeline: [{ at: '1s', crash: '@master' }] }, async (cluster) => {
    await cluster.app('other', () => other(cluster));
    await cluster.waitFor('+switch-master');
    await cluster.sleep('5s');
    await ioredis(cluster).set('a', 1);
    expect(cluster.summary()).toMatchObject({ writesResumed });
  }),
);

test.each([[[]], [['host-1']]])('an application host may be named host-1, with apps %j', (apps) =>
  withCluster(defineCluster({ hosts: 2 }), { apps }, async (cluster) => {
    cluster.inject({ at: '1s', crash: 'machine-1' });
    cluster.app('host-1', () => cluster.inject({ isolate: 'host-1' }));
    await cluster.sleep('2s');
    expect(cluster.result().actions.map(({ args }) => args.flat())).toEqual([
      ['host-1'],
      ['redis-1', 'redis-3', 'sentinel-1', 'sentinel-3'],
    ]);
  }),
);

test.each([() => expect.fail('in the handler'), async () => expect.fail('in the handler')])(
  'a handler that throws fails the test (%#)',
  (handler) => {
    const body = (cluster) => new Promise(() => cluster.on('+odown', handler));
    return expect(withCluster(target, { timeline: [{ crash: '@master' }] }, body)).rejects.toThrow(
      'in the handler',
    );
  },
);

test('a failed waitFor gives the reason and the timeline', () => {
  const timeline = [{ crash: ['@master', 'sentinel-1', 'sentinel-2'] }];
  const body = (cluster) => cluster.waitFor('+switch-master', { within: '9s' });
  return expect(withCluster(target, { timeline }, body)).rejects.toThrow(
    /No failover.*quorum.*\n.*timeline.*sentinel-2/,
  );
});

test('partition leaves the application with the old master, and runs are drawn until one shows it', async () => {
  const options = {
    numRuns: 1,
    kinds: ['partition'],
    maxFaults: 1,
    until: '1s',
    from: '1s',
    mustReach: ['lost-writes'],
  };
  const { reached } = await forAllFaults(target, options, async (cluster) => {
    const redis = ioredis(cluster, { commandTimeout: 100 });
    await cluster.sleep('2s');
    await redis.incr('number').catch(() => {});
    redis.disconnect();
    await cluster.sleep('1m');
  });
  expect(reached['lost-writes']).toBe(1);
});

test('a situation that no run reaches fails the search', () =>
  expect(forAllFaults(target, { numRuns: 1, maxRuns: 3, mustReach: ['failover'] }, () => {})).rejects.toThrow(
    'INCONCLUSIVE after 3 runs from seed 1. No run reached failover.',
  ));
