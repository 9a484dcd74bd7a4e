/** A queue worker: runs study jobs from the queue of its own simulator build until it is stopped. */

import { ProcessPool } from '../../../experiment/pool/processPool.ts';
import { EnvironmentError } from '../../../util/environmentError.ts';
import type { Job, JobResult } from '../jobs/jobs.ts';
import type { QueueAddress } from './address.ts';
import { connectToQueue, type JobFailure, waitAtMost } from './connection.ts';
import { isRefusal, withFix } from './requirements.ts';

/** If a worker does not renew its lock within this time, another worker takes over its jobs. */
const LOCK_MS = 10_000;
const STALLED_CHECK_MS = 5000;
/**
 * How often a job may lose its worker before BullMQ fails it. Set high, so that no job fails just because
 * workers keep leaving.
 */
const MAX_STALLED_COUNT = 1000;
/** Time to finish the running jobs on shutdown. Other workers take over the rest. */
const SHUTDOWN_TIMEOUT_MS = 8000;

export interface QueueWorkerOptions {
  /**
   * Module of the child processes. Jobs run there, so that they never block this process from renewing its
   * locks.
   */
  readonly worker: URL;
  readonly processes: number;
  readonly stop: AbortSignal;
  /** Called when the worker is ready to take jobs. */
  readonly onReady: () => void;
  readonly log: (text: string) => void;
}

/** @returns the number of finished runs. */
export async function runQueueWorker(
  address: QueueAddress,
  build: string,
  options: QueueWorkerOptions,
): Promise<number> {
  const { worker, processes, stop, onReady, log } = options;
  const { bullmq, name, connection, close } = await connectToQueue('worker', address, build, log, stop);
  const pool = new ProcessPool(worker, processes);
  const setup = { name: 'explore', data: null };
  let runs = 0;
  const execute = async (job: Job): Promise<JobResult> => {
    try {
      const result = await pool.run<JobResult>(setup, job);
      runs += job.count;
      return result;
    } catch (error) {
      const isEnvironment = error instanceof EnvironmentError;
      if (isEnvironment) log(error.message);
      const text = isEnvironment ? error.message : String((error as Error).stack);
      throw new Error(JSON.stringify({ text, isEnvironment } satisfies JobFailure));
    }
  };
  const queue = new bullmq.Worker<Job, JobResult>(name, ({ data }) => execute(data), {
    connection,
    concurrency: processes,
    lockDuration: LOCK_MS,
    stalledInterval: STALLED_CHECK_MS,
    maxStalledCount: MAX_STALLED_COUNT,
    runRetryDelay: 1000,
  });
  // The main connection already logs connection errors.
  queue.on('error', (error) => isRefusal(error) && log(withFix(error)));
  await queue.waitUntilReady();
  onReady();
  if (!stop.aborted) await new Promise((resolve) => stop.addEventListener('abort', resolve, { once: true }));
  await waitAtMost(queue.close(), SHUTDOWN_TIMEOUT_MS);
  pool.close();
  close();
  return runs;
}
