import { RateLimiterRedis, RateLimiterRes } from 'rate-limiter-flexible';
import { expect } from 'vitest';
import { ioredis, nodeRedis } from '../clients.ts';
import { failOver, failoverTest } from './failover.ts';

const LIMIT = { points: 5, duration: 60 };
const STORES = {
  ioredis: async (cluster) => ({ storeClient: ioredis(cluster) }),
  'node-redis': async (cluster) => ({ storeClient: await nodeRedis(cluster), useRedisPackage: true }),
};

/** How many of `requests` the limiter lets through. */
async function allowed(limiter, requests) {
  let count = 0;
  for (let index = 0; index < requests; index++) {
    try {
      await limiter.consume('ann');
      count++;
    } catch (refusal) {
      if (!(refusal instanceof RateLimiterRes)) throw refusal;
    }
  }
  return count;
}

for (const [client, store] of Object.entries(STORES)) {
  failoverTest(`rate-limiter-flexible on ${client} keeps its count and its window`, async (cluster) => {
    const limiter = new RateLimiterRedis({ ...LIMIT, ...(await store(cluster)) });
    expect(await allowed(limiter, 3)).toBe(3);
    const windowEndMs = cluster.nowMs + LIMIT.duration * 1000;

    await failOver(cluster);
    expect(await allowed(limiter, 10)).toBe(2);
    await cluster.sleep(windowEndMs - 100 - cluster.nowMs);
    expect(await allowed(limiter, 1)).toBe(0);
    await cluster.sleep(200);
    expect(await allowed(limiter, 10)).toBe(5);
  });
}

failoverTest('rate-limiter-flexible forgets what a partitioned master counted', async (cluster) => {
  const limiter = new RateLimiterRedis({ ...LIMIT, storeClient: ioredis(cluster) });
  expect(await allowed(limiter, 1)).toBe(1);
  await cluster.sleep('100ms');
  cluster.inject({ cut: [['r1'], ['r2', 'r3', 's1', 's2', 's3']], for: '15s' });
  await cluster.sleep('1s');
  expect(await allowed(limiter, 10)).toBe(4);

  await cluster.sleep('45s');
  expect(await allowed(limiter, 10)).toBe(4);
});
