import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import { afterEach, describe, expect, test } from 'vitest';
import type { JobExecutor } from '../../../../src/commands/explore/jobs/jobs.ts';
import { createWorkerExecutor } from '../../../../src/commands/explore/jobs/localExecutor.ts';
import { parseQueueAddress } from '../../../../src/commands/explore/queue/address.ts';
import { createQueueExecutor } from '../../../../src/commands/explore/queue/queueExecutor.ts';
import type { Study } from '../../../../src/commands/explore/shared/studyDefinition.ts';
import type { Answer } from '../../../../src/commands/explore/shared/studyResult.ts';
import { explore } from '../../../../src/commands/explore/yearly/explore.ts';
import { PRESETS } from '../../../../src/experiment/faults/yearlyRates.ts';
import { runShareOfTests } from '../../../support/share.ts';
import { exampleStudy } from '../exampleStudy.ts';
import { build, ignoreLog, startWorker, stop, WORKER } from './builtWorker.ts';
import { hasRedis, killAll, startServer } from './realRedis.ts';

runShareOfTests(4);

async function finalAnswer(study: Study, executor: JobExecutor): Promise<Answer> {
  let last: Answer | null = null;
  for await (const answer of explore(study, { player: executor, stop })) last = answer;
  await executor.close();
  return last!;
}

/** Wraps an executor, and calls `hooks[n]` when result number n arrives. */
function withHooks(executor: JobExecutor, hooks: Readonly<Record<number, () => void>>): JobExecutor {
  let results = 0;
  async function* play(...args: Parameters<JobExecutor['play']>) {
    for await (const result of executor.play(...args)) {
      hooks[++results]?.();
      yield result;
    }
  }
  return { play, close: () => executor.close() };
}

afterEach(killAll);

describe.skipIf(!hasRedis)('a queue on a real Redis (needs redis-server and redis-sentinel)', () => {
  const faults = PRESETS['cloud-vm']!.filter(({ name }) => name === 'stall');
  const study = { ...exampleStudy(['down-after-milliseconds=1s,5s'], { faults }, 100), build };

  test('1 master, 1 replica, 1 Sentinel: the result equals a local run after a worker and the master get SIGKILL', {
    tags: 'long',
  }, async () => {
    const master = await startServer('redis-server', []);
    const replica = await startServer('redis-server', [`replicaof 127.0.0.1 ${master.port}`]);
    const sentinel = await startServer('redis-sentinel', [
      `sentinel monitor queue 127.0.0.1 ${master.port} 1`,
      'sentinel down-after-milliseconds queue 1000',
    ]);
    const sentinelClient = new Redis(sentinel.port, { maxRetriesPerRequest: null });
    const masterPort = async () =>
      Number(((await sentinelClient.call('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'queue')) as string[])[1]);
    // A replica can be promoted only once Sentinel knows it and its replication link is up.
    const isReady = async () =>
      String(await sentinelClient.call('SENTINEL', 'REPLICAS', 'queue')).includes('master-link-status,ok');
    while (!(await isReady())) await sleep(100);
    const address = parseQueueAddress(`sentinel://127.0.0.1:${sentinel.port}/queue`)!;
    const [workerToKill] = [startWorker(address), startWorker(address)];
    const executor = await createQueueExecutor(address, build, ignoreLog, stop);
    const hooks = { 3: () => workerToKill!.kill('SIGKILL'), 6: () => master.child.kill('SIGKILL') };
    const answer = await finalAnswer(study, withHooks(executor, hooks));
    expect(workerToKill!.signalCode).toBe('SIGKILL');
    expect(await masterPort()).toBe(replica.port);
    sentinelClient.disconnect();
    expect(JSON.stringify(answer)).toBe(
      JSON.stringify(await finalAnswer(study, createWorkerExecutor(WORKER))),
    );
  });
});
