import { FlowProducer, Queue, QueueEvents, Worker } from 'bullmq';
import { Redis as Redis5 } from 'ioredis5';
import { expect } from 'vitest';
import { failOver, failoverTest } from './failover.ts';

const ignoringErrors = (emitter) => emitter.on('error', () => {});
const settingsOf = ({ sentinels, masterName: name }) => ({ sentinels, name, maxRetriesPerRequest: null });
const CONNECTIONS = {
  'its own connections': settingsOf,
  'an ioredis 5 client': (cluster) => ignoringErrors(new Redis5(settingsOf(cluster))),
};

function bullmqOn(cluster, connect = settingsOf) {
  const options = () => ({ connection: connect(cluster) });
  return {
    queue: ignoringErrors(new Queue('jobs', options())),
    events: () => ignoringErrors(new QueueEvents('jobs', options())),
    flows: () => ignoringErrors(new FlowProducer(options())),
    worker: (handle, more = {}) => ignoringErrors(new Worker('jobs', handle, { ...options(), ...more })),
  };
}

for (const [kind, connect] of Object.entries(CONNECTIONS)) {
  failoverTest(`BullMQ with ${kind} keeps priorities, delays and retries`, async (cluster) => {
    const { queue, worker } = bullmqOn(cluster, connect);
    await queue.add('delayed', {}, { delay: 40_000 });
    await queue.add('flaky', {}, { attempts: 3, backoff: { type: 'exponential', delay: 20_000 } });
    await queue.add('broken', {}, { attempts: 2, backoff: 30_000 });
    const started = [];
    const running = worker(async ({ name, attemptsMade }) => {
      started.push([name, Math.floor(cluster.nowMs / 20_000) * 20]);
      if (name === 'broken' || (name === 'flaky' && attemptsMade < 2)) throw new Error(`${name} failed`);
    });
    await cluster.sleep('1s');
    await queue.pause();
    for (const priority of [3, 1, 2]) await queue.add(`priority ${priority}`, {}, { priority });
    expect(await queue.getJobCounts('delayed', 'prioritized')).toEqual({ delayed: 3, prioritized: 3 });

    await failOver(cluster);
    expect(await queue.isPaused()).toBe(true);
    await queue.resume();
    await cluster.sleep('70s');
    await running.close();

    // Each name has the start of the 20 s in which it ran.
    expect(started.join('; ')).toBe(
      'flaky,0; broken,0; priority 1,0; priority 2,0; priority 3,0; flaky,20; broken,20; delayed,40; flaky,60',
    );
    expect(await queue.getCompletedCount()).toBe(5);
    expect(await queue.getFailed()).toMatchObject([{ failedReason: 'broken failed', attemptsMade: 2 }]);
  });
}

failoverTest('BullMQ finishes a flow whose child is active during the failover', async (cluster) => {
  const { queue, worker, events, flows } = bullmqOn(cluster);
  const queueEvents = events();
  const seen = [];
  queueEvents.on('progress', ({ jobId, data }) => seen.push(`${jobId} ${data}%`));
  queueEvents.on('completed', ({ jobId, returnvalue }) => seen.push(`${jobId} = ${returnvalue}`));
  await queueEvents.waitUntilReady();
  const job = (name, data) => ({ name, data, queueName: 'jobs', opts: { jobId: name } });
  const children = [job('quick', { value: 1, workMs: 0 }), job('slow', { value: 2, workMs: 3000 })];
  const flow = await flows().add({ ...job('sum', {}), children });
  const running = worker(async (active) => {
    if (active.name === 'sum') return Object.values(await active.getChildrenValues()).reduce((a, b) => a + b);
    await cluster.sleep(active.data.workMs);
    await active.updateProgress(100);
    return active.data.value;
  });
  const sum = flow.job.waitUntilFinished(queueEvents);
  await cluster.sleep('1s');
  expect(seen).toEqual(['quick 100%', 'quick = 1']);
  expect(await queue.getJobState('sum')).toBe('waiting-children');

  await failOver(cluster);
  expect(await sum).toBe(3);
  expect(seen).toEqual(['quick 100%', 'quick = 1', 'slow 100%', 'slow = 2', 'sum = 3']);
  await running.close();
});

failoverTest('a BullMQ job scheduler keeps its times', async (cluster) => {
  const { queue, worker } = bullmqOn(cluster);
  await queue.upsertJobScheduler('every', { every: 20_000 }, { name: 'every' });
  await queue.upsertJobScheduler('cron', { pattern: '*/20 * * * * *', tz: 'UTC' }, { name: 'cron' });
  const startsMs = { every: [], cron: [] };
  const running = worker(async ({ name }) => startsMs[name].push(cluster.nowMs));
  await cluster.sleep('30s');
  await failOver(cluster);
  await cluster.sleep('90s');
  await running.close();

  // A job that is due during the failover starts late, but the later ones do not move.
  for (const times of Object.values(startsMs)) {
    expect(times.length).toBeGreaterThanOrEqual(6);
    expect(Math.abs(times[5] - times[0] - 100_000)).toBeLessThan(500);
  }
  expect(await queue.getJobSchedulersCount()).toBe(2);
});

failoverTest('BullMQ runs a job again whose lock expired during the failover', async (cluster) => {
  const { queue, worker } = bullmqOn(cluster);
  const { id } = await queue.add('slow', {});
  let starts = 0;
  const handle = async () => {
    if (++starts === 1) await cluster.sleep('3s');
    return starts;
  };
  const running = worker(handle, { lockDuration: 4000, stalledInterval: 4000 });
  await cluster.sleep('1s');

  await failOver(cluster);
  await cluster.sleep('20s');
  await running.close();
  expect(await queue.getJob(id)).toMatchObject({ returnvalue: 2, stalledCounter: 1 });
});
