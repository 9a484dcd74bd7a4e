/** Real client libraries, connected as their READMEs show. */
import { Redis } from 'ioredis';
import { createSentinel } from 'redis';

export function ioredis(cluster, options = {}) {
  const { sentinels, masterName: name, username, password, sentinelPassword } = cluster;
  return new Redis({ sentinels, name, username, password, sentinelPassword, ...options }).on(
    'error',
    () => {},
  );
}

export function nodeRedis(cluster, options = {}) {
  const { sentinels: sentinelRootNodes, masterName: name, password } = cluster;
  return createSentinel({ name, sentinelRootNodes, nodeClientOptions: { password }, ...options })
    .on('error', () => {})
    .connect();
}

/** Writes a new key every 20 ms, the next when the last has answered. Returns the acknowledged ones and their times. */
export async function writeUntil(cluster, client, endMs) {
  const acked = [];
  let isOver = false;
  (async () => {
    for (let index = 0; !isOver; index++) {
      const pace = cluster.sleep(20);
      const key = `key:${index}`;
      await client.set(key, key).then(
        () => acked.push({ key, t: cluster.nowMs }),
        () => {},
      );
      await pace;
    }
  })();
  await cluster.sleep(endMs - cluster.nowMs);
  isOver = true;
  return [...acked];
}

export function longestGapMs(acked, endMs) {
  const times = [...acked.map(({ t }) => t), endMs];
  return Math.max(...times.slice(1).map((t, index) => t - times[index]));
}
