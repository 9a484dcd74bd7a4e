import { CounterexampleError, forAllFaults, withCluster } from 'sentinelsim/testing';
import { expect, test } from 'vitest';
import { fixedLock, lock } from '../src/lock.js';
import { CLUSTER, ONE_FAULT, SEEDS } from './faults.js';

/** Two hosts run the same schedule: every 2 s a new report is due, and whoever gets its lock writes it. */
const compete = (createLock) => async (cluster) => {
  const held = new Set();
  let written = 0;
  const write = async (report) => {
    if (held.has(report)) throw new Error(`two holders of ${report}`);
    held.add(report);
    await cluster.sleep('10s');
    held.delete(report);
    written++;
  };
  const schedule = async () => {
    const withLock = createLock(cluster);
    const attempts = [];
    // A lock that never lets anybody in must not pass.
    while (attempts.length < 15 || written === 0) {
      const report = `report:${attempts.length}`;
      attempts.push(withLock(report, () => write(report)));
      await cluster.sleep('2s');
    }
    await Promise.all(attempts);
  };
  await Promise.all([cluster.app('a', schedule), cluster.app('b', schedule)]);
};

test('finding: random faults give the lock two holders', async () => {
  const error = await forAllFaults(CLUSTER, ONE_FAULT, compete(lock)).catch((thrown) => thrown);
  expect(error).toBeInstanceOf(CounterexampleError);
  process.stdout.write(`${error.message}\n`);
  await expect(withCluster(CLUSTER, error.replay, compete(lock))).rejects.toThrow('two holders');
});

test('fix: the same search finds nothing', () => forAllFaults(CLUSTER, ONE_FAULT, compete(fixedLock)));

test.each(SEEDS)('limit: a master that restarts empty forgets a confirmed lock (seed %i)', (seed) =>
  withCluster(CLUSTER, { seed }, async (cluster) => {
    const holders = [];
    const hold = (host) =>
      cluster.app(host, () =>
        fixedLock(cluster)('report', async () => {
          holders.push(host);
          await cluster.sleep('14s');
        }),
      );
    const first = hold('a');
    // Too quick for a failover, so the replicas copy the empty master.
    cluster.inject({ at: '1s', crash: 'redis-1' });
    cluster.inject({ at: '2s', start: 'redis-1' });
    await cluster.sleep('12s');
    const second = hold('b');
    await cluster.sleep('1s');
    expect(holders).toEqual(['a', 'b']);
    await Promise.all([first, second]);
  }),
);
