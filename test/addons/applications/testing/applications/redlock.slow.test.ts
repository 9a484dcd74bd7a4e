import Redlock from 'redlock';
import { expect } from 'vitest';
import { ioredis } from '../clients.ts';
import { failOver, failoverTest } from './failover.ts';

const redlockOn = (cluster, host) =>
  cluster.app(host, () => new Redlock([ioredis(cluster)], { retryCount: 2 }));
const TAKEN = { name: 'LockError' };

failoverTest(
  'redlock keeps a replicated lock, which can be extended, released and expire',
  async (cluster) => {
    const [a, b] = [redlockOn(cluster, 'a'), redlockOn(cluster, 'b')];
    const lock = await a.lock('report', 60_000);
    await expect(b.lock('report', 1000)).rejects.toMatchObject(TAKEN);

    await failOver(cluster);
    await expect(b.lock('report', 1000)).rejects.toMatchObject(TAKEN);
    await lock.extend(120_000);
    await cluster.sleep('90s');
    await expect(b.lock('report', 1000)).rejects.toMatchObject(TAKEN);
    await lock.unlock();

    const expired = await b.lock('report', 1000);
    await cluster.sleep('2s');
    await a.lock('report', 600_000);
    await expect(expired.unlock()).rejects.toMatchObject(TAKEN);
  },
);

failoverTest('redlock gives out a lock on each side of a partition', async (cluster) => {
  const a = redlockOn(cluster, 'a');
  await (await a.lock('report', 1000)).unlock();
  cluster.inject({
    cut: [
      ['a', 'r1'],
      ['r2', 'r3', 's1', 's2', 's3'],
    ],
    for: '20s',
  });
  await cluster.waitFor('+switch-master');
  await cluster.sleep('3s');

  const first = await a.lock('report', 600_000);
  const second = await redlockOn(cluster, 'b').lock('report', 600_000);
  expect(Math.min(first.expiration, second.expiration)).toBeGreaterThan(Date.now());

  await cluster.sleep('45s');
  await expect(first.extend(600_000)).rejects.toMatchObject(TAKEN);
  await second.extend(600_000);
});
