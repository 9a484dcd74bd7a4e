/** A worker: plays jobs of studies of the same build until it is told to stop. */
import { Pool } from '../../../experiment/pool/pool.ts';
import type { Job, JobResult } from '../jobs.ts';
import type { QueueAddress } from './address.ts';
import { atMost, enter, type Played } from './office.ts';

/** Another worker takes over the jobs of one that has not been heard of for so long. */
const LOCK_MS = 10_000;
const STALLED_CHECK_MS = 5000;
/** Workers may come and go as they like: no job is given up for it. */
const MOST_DEATHS = 1000;
/** To finish what it plays; others play the rest. */
const FAREWELL_MS = 8000;

export interface Serving {
  /** The module of a process. Runs never keep this one from saying that it is alive. */
  readonly worker: URL;
  readonly processes: number;
  readonly stop: AbortSignal;
  /** Called once it is ready. */
  readonly ready: () => void;
  readonly tell: (text: string) => void;
}

/** @returns the number of runs played. */
export async function serve(address: QueueAddress, build: string, serving: Serving): Promise<number> {
  const { worker, processes, stop, ready, tell } = serving;
  const { bullmq, name, connection, leave } = await enter('worker', address, build, tell, stop);
  const pool = new Pool<Job, JobResult>(worker, { name: 'study', data: null }, processes);
  let runs = 0;
  const play = async (job: Job): Promise<Played> => {
    try {
      const result = await pool.run(job);
      runs += job.count;
      return result;
    } catch (error) {
      return { key: job.key, error: String((error as Error).stack) };
    }
  };
  const queue = new bullmq.Worker<Job, Played>(name, ({ data }) => play(data), {
    connection,
    concurrency: processes,
    lockDuration: LOCK_MS,
    stalledInterval: STALLED_CHECK_MS,
    maxStalledCount: MOST_DEATHS,
    runRetryDelay: 1000,
  });
  queue.on('error', () => {});
  await queue.waitUntilReady();
  ready();
  if (!stop.aborted) await new Promise((resolve) => stop.addEventListener('abort', resolve, { once: true }));
  await atMost(queue.close(), FAREWELL_MS);
  pool.close();
  leave();
  return runs;
}
