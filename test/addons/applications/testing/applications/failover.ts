/** What the tests of all applications share: the faults, the seeds and the final comparison of the servers. */
import { Redis } from 'ioredis';
import { expect, test } from 'vitest';
import { withCluster } from '../../../../../src/testing.ts';

/** `APPLICATION_SEEDS=50` runs each test with 50 seeds. */
const SEEDS = Number(process.env.APPLICATION_SEEDS ?? 1);
const SERVERS = ['r1', 'r2', 'r3'];

/** Without these, ioredis waits for a paused master until it resumes. */
export const FOLLOW_FAILOVER = { failoverDetector: true, connectTimeout: 500 };

/** Runs `body`, which must cause a failover, and then compares the replicas with the new master. */
export function failoverTest(title, body) {
  test(title, async () => {
    for (let seed = 1; seed <= SEEDS; seed++) {
      await withCluster({ seed }, async (cluster) => {
        await body(cluster);
        await expectEqualServers(cluster);
      }).catch((error) => {
        throw new Error(`Seed ${seed}: ${error.message}`, { cause: error });
      });
    }
  });
}

const ENDS = { kill: 'start', pause: 'resume' };

/** Fails the master once the replicas have its data, and waits for its successor. It returns 15 s later. */
export async function failOver(cluster, fault: 'kill' | 'pause' = 'kill') {
  await cluster.sleep('100ms');
  cluster.inject({ [fault]: 'r1' });
  await cluster.waitFor('+switch-master');
  cluster.inject({ at: `${Math.ceil(cluster.nowMs) + 15_000}ms`, [ENDS[fault]]: 'r1' });
}

const READ_BY_TYPE = {
  string: (redis, key) => redis.get(key),
  hash: (redis, key) => redis.hgetall(key),
  list: (redis, key) => redis.lrange(key, 0, -1),
  set: async (redis, key) => (await redis.smembers(key)).sort(),
  zset: (redis, key) => redis.zrange(key, 0, -1, 'WITHSCORES'),
  stream: (redis, key) => redis.xrange(key, '-', '+'),
};

async function contentOf(redis) {
  const read = async (key) => {
    const value = await READ_BY_TYPE[await redis.type(key)](redis, key);
    return [key, { value, expiresAt: await redis.pexpiretime(key) }];
  };
  return Object.fromEntries(await Promise.all((await redis.keys('*')).map(read)));
}

/** The application must have stopped writing. */
async function expectEqualServers(cluster) {
  await cluster.sleep('45s');
  const master = cluster.currentMaster();
  expect(master).not.toBe('r1');
  const connect = (name) => new Redis(cluster.nodes[name]);
  const expected = await contentOf(connect(master));
  for (const replica of SERVERS.filter((name) => name !== master).map(connect)) {
    expect(await replica.role()).toMatchObject({ 0: 'slave', 3: 'connected' });
    expect(await contentOf(replica)).toEqual(expected);
  }
}
