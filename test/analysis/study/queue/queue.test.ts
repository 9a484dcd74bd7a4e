import { once } from 'node:events';
import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { Redis } from 'ioredis';
import { afterEach, describe, expect, test } from 'vitest';
import type { Answer } from '../../../../src/analysis/study/answer.ts';
import { onCores } from '../../../../src/analysis/study/cores.ts';
import { explore } from '../../../../src/analysis/study/explore.ts';
import type { JobExecutor } from '../../../../src/analysis/study/jobs.ts';
import { type QueueAddress, readAddress } from '../../../../src/analysis/study/queue/address.ts';
import { enter } from '../../../../src/analysis/study/queue/office.ts';
import { onQueue } from '../../../../src/analysis/study/queue/player.ts';
import type { Study } from '../../../../src/analysis/study/study.ts';
import { PRESETS } from '../../../../src/experiment/faults/yearlyRates.ts';
import { buildOf } from '../../../../src/ui/cli/build.ts';
import { studyOf } from '../asking.ts';
import { endAll, hasRedis, start, startServer } from './realRedis.ts';

const CLI = resolve('dist/cli.js');
const WORKER = pathToFileURL(resolve('dist/worker.js'));
const build = buildOf(WORKER);
const quiet = () => {};
const stop = new AbortController().signal;

const redis = (port: number) => readAddress(`redis://127.0.0.1:${port}`)!;

const startWorker = (address: QueueAddress) =>
  start(process.execPath, [CLI, 'worker', address.text, '--workers', '1']);

async function answerTo(study: Study, player: JobExecutor): Promise<Answer> {
  let last: Answer | null = null;
  for await (const answer of explore(study, { player, stop })) last = answer;
  await player.close();
  return last!;
}

/** Does something after so many results. */
function disturbed(player: JobExecutor, deeds: Readonly<Record<number, () => void>>): JobExecutor {
  let results = 0;
  async function* play(...asked: Parameters<JobExecutor['play']>) {
    for await (const result of player.play(...asked)) {
      deeds[++results]?.();
      yield result;
    }
  }
  return { play, close: () => player.close() };
}

afterEach(endAll);

describe.skipIf(!hasRedis)('a queue on a real Redis (needs redis-server and redis-sentinel)', () => {
  const faults = PRESETS['cloud-vm']!.filter(({ name }) => name === 'stall');
  const study = { ...studyOf(['down-after-milliseconds=1s,5s'], { faults }, 100), build };

  test('1 master, 1 replica, 1 Sentinel: a worker and the master die by SIGKILL, and the answer is that of one machine', async () => {
    const master = await startServer('redis-server', []);
    const replica = await startServer('redis-server', [`replicaof 127.0.0.1 ${master.port}`]);
    const sentinel = await startServer('redis-sentinel', [
      `sentinel monitor queue 127.0.0.1 ${master.port} 1`,
      'sentinel down-after-milliseconds queue 1000',
    ]);
    const watcher = new Redis(sentinel.port, { maxRetriesPerRequest: null });
    const masterPort = async () =>
      Number(((await watcher.call('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'queue')) as string[])[1]);
    // A replica that Sentinel has not heard of, or that copies nothing yet, takes nobody's place.
    const isReady = async () =>
      String(await watcher.call('SENTINEL', 'REPLICAS', 'queue')).includes('master-link-status,ok');
    while (!(await isReady())) await sleep(100);
    const address = readAddress(`sentinel://127.0.0.1:${sentinel.port}/queue`)!;
    const [mortal] = [startWorker(address), startWorker(address)];
    const player = await onQueue(address, build, quiet, stop);
    const deeds = { 3: () => mortal!.kill('SIGKILL'), 6: () => master.child.kill('SIGKILL') };
    const answer = await answerTo(study, disturbed(player, deeds));
    expect(mortal!.signalCode).toBe('SIGKILL');
    expect(await masterPort()).toBe(replica.port);
    watcher.disconnect();
    expect(JSON.stringify(answer)).toBe(JSON.stringify(await answerTo(study, onCores(WORKER))));
  });

  test('a study and a worker of different builds refuse each other, whoever comes second', async () => {
    const server = await startServer('redis-server', []);
    const address = redis(server.port);
    const worker = await enter('worker', address, 'another-build', quiet, stop);
    await expect(onQueue(address, build, quiet, stop)).rejects.toThrow('install the same on all machines');
    worker.leave();
    const study = await enter('study', address, 'another-build', quiet, stop);
    expect(await once(startWorker(address), 'exit')).toEqual([2, null]);
    study.leave();
  });
});
