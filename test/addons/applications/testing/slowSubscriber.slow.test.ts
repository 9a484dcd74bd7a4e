import { expect, test } from 'vitest';
import { withCluster } from '../../../../src/testing.ts';
import { ioredis } from './clients.ts';

const MEGABYTE = 'x'.repeat(2 ** 20);

test.each([
  ['reads', 1, () => {}],
  ['has paused its socket', 0, (_cluster, subscriber) => subscriber.stream.pause()],
  ['is cut off', 0, (cluster) => cluster.inject({ cut: [['worker'], ['r1']], for: '5s' })],
])('a subscriber that %s is %i receiver after a burst', (_what, receivers, slowDown) =>
  withCluster(async (cluster) => {
    const [subscriber, publisher] = [cluster.app('worker', () => ioredis(cluster)), ioredis(cluster)];
    await publisher.config('SET', 'client-output-buffer-limit', 'pubsub 2mb 0 0');
    await subscriber.subscribe('news');
    slowDown(cluster, subscriber);
    await cluster.sleep(10);
    for (let count = 0; count < 5; count++) await publisher.publish('news', MEGABYTE);
    expect(await publisher.publish('news', 'last')).toBe(receivers);
    subscriber.stream.resume();
    await cluster.sleep('20s');
    expect(await publisher.publish('news', 'again')).toBe(1);
  }),
);
