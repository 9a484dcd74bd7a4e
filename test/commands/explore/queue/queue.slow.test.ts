import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, describe, expect, test } from 'vitest';
import { parseQueueAddress } from '../../../../src/commands/explore/queue/address.ts';
import { connectToQueue } from '../../../../src/commands/explore/queue/connection.ts';
import { createQueueExecutor } from '../../../../src/commands/explore/queue/queueExecutor.ts';
import { AdaptiveSampler } from '../../../../src/commands/explore/yearly/adaptiveSampler.ts';
import { EnvironmentError } from '../../../../src/util/environmentError.ts';
import { freePort } from '../../../support/realNodes.ts';
import { exampleStudy } from '../exampleStudy.ts';
import { build, ignoreLog, startWorker, stop } from './builtWorker.ts';
import { hasRedis, killAll, startServer } from './realRedis.ts';

const localAddress = (port: number) => parseQueueAddress(`redis://127.0.0.1:${port}`)!;

afterEach(killAll);

describe.skipIf(!hasRedis)('a queue on a real Redis (needs redis-server and redis-sentinel)', () => {
  test('a coordinator and a worker of different builds reject each other, in either start order', async () => {
    const server = await startServer('redis-server', []);
    const address = localAddress(server.port);
    const worker = await connectToQueue('worker', address, 'another-build', ignoreLog, stop);
    await expect(createQueueExecutor(address, build, ignoreLog, stop)).rejects.toThrow(
      'Install the same version on all hosts',
    );
    worker.close();
    const study = await connectToQueue('study', address, 'another-build', ignoreLog, stop);
    expect(await once(startWorker(address), 'exit')).toEqual([2, null]);
    study.close();
  });

  test('a study gives up on a queue that is down, and a waiting worker can be stopped', async () => {
    const address = localAddress(await freePort());
    const stopped = new AbortController();
    const worker = connectToQueue('worker', address, build, ignoreLog, stopped.signal);
    await expect(connectToQueue('study', address, build, ignoreLog, stop)).rejects.toThrow('did not answer');
    stopped.abort();
    await expect(worker).rejects.toThrow('Interrupted while connecting');
  });

  test('a job whose process was killed runs again in the next study', async () => {
    const address = localAddress((await startServer('redis-server', [])).port);
    const worker = startWorker(address);
    const { job } = new AdaptiveSampler(exampleStudy(['quorum=3'])).next()[0]!;
    const play = async () => {
      const executor = await createQueueExecutor(address, build, ignoreLog, stop);
      try {
        for await (const result of executor.play([job], stop)) return result;
      } finally {
        await executor.close();
      }
    };
    const first = play().catch((error) => error);
    const childOf = () => Number(spawnSync('pgrep', ['-P', String(worker.pid)]).stdout);
    while (childOf() === 0) await sleep(5);
    process.kill(childOf(), 'SIGKILL');
    expect(await first).toBeInstanceOf(EnvironmentError);
    expect((await play())!.outcomes).toHaveLength(job.count);
  });

  const LEAST_RIGHTS = '~bull:sentinelsim-* +@all -@admin -@dangerous +info';

  async function connectAs(login: string, config: readonly string[]) {
    const { port } = await startServer('redis-server', config);
    const logged: string[] = [];
    const address = parseQueueAddress(`redis://${login}@127.0.0.1:${port}`)!;
    const queue = await connectToQueue('study', address, build, (text) => logged.push(text), stop);
    const workers = await queue.countPeers('worker');
    queue.close();
    return { workers, log: logged.join('\n') };
  }

  test.each([
    [[`user u on >secret ${LEAST_RIGHTS}`]],
    [['user u on >secret ~* +@all', 'rename-command CLIENT ""']],
  ])('connects without CLIENT LIST, and says what is lost: %s', async (config) => {
    const { workers, log } = await connectAs('u:secret', config);
    expect(workers).toBeNull();
    expect(log).toContain('does not list its clients');
  });

  test('warns of an eviction policy', async () => {
    const config = [`user u on >secret ${LEAST_RIGHTS} +client|list`, 'maxmemory-policy allkeys-lru'];
    const { workers, log } = await connectAs('u:secret', config);
    expect(workers).toBe(0);
    expect(log).toMatch(/maxmemory-policy is allkeys-lru.*noeviction/);
  });

  test.each([
    ['u:secret', '~other:* +@all', LEAST_RIGHTS],
    ['u:secret', '~* +@all -@scripting', LEAST_RIGHTS],
    ['u:secret', '~* +@all -@write', LEAST_RIGHTS],
    ['u:wrong', '~* +@all', 'put a valid login in the address'],
  ])('%s with %s is rejected with a fix', async (login, rules, fix) => {
    await expect(connectAs(login, [`user u on >secret ${rules}`])).rejects.toThrow(fix);
  });
});
