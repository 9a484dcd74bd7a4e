import { expect, test } from 'vitest';
import { defineCluster } from '../../src/index.ts';
import { forAllFaults, withCluster } from '../../src/testing/index.ts';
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
