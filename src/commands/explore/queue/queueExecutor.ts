/**
 * A job executor that distributes jobs through a queue. Redis may fail over and lose recent writes, and
 * workers may die, so a job that has no result and is unknown to the queue is added again. Jobs are
 * deterministic, so running one twice is harmless.
 */

import { EventEmitter, on } from 'node:events';
import type { QueueEvents } from 'bullmq';
import { EnvironmentError } from '../../../util/environmentError.ts';
import type { Job, JobExecutor, JobResult } from '../jobs/jobs.ts';
import type { QueueAddress } from './address.ts';
import {
  connectToQueue,
  type JobFailure,
  type JobQueue,
  type QueueConnection,
  waitAtMost,
} from './connection.ts';
import { isRefusal, withFix } from './requirements.ts';

/** Maximum number of jobs in the queue: enough for a hundred cores, and about 10 MB of Redis memory. */
const MAX_QUEUED_JOBS = 1000;
/**
 * After this time without a result, the executor checks that the queue still has the pending jobs (the idle
 * check).
 */
const IDLE_CHECK_MS = 5000;
/** Time limit for cleanup, because Redis may be unreachable at shutdown. */
const SHUTDOWN_TIMEOUT_MS = 2000;

/** Prefixes the job key, because BullMQ rejects integer ids and a hex key could consist of digits only. */
const idOf = ({ key }: Job) => `job-${key}`;

function errorOf(failedReason: string): Error {
  const { text, isEnvironment }: JobFailure = JSON.parse(failedReason);
  if (!isEnvironment) return new Error(text);
  return new EnvironmentError(`${text}\nThis happened on a host that runs sentinelsim worker.`);
}

class QueueExecutor implements JobExecutor {
  readonly #queueConnection: QueueConnection;
  readonly #queue: JobQueue;
  readonly #events: QueueEvents;
  readonly #log: (text: string) => void;

  constructor(queueConnection: QueueConnection, log: (text: string) => void) {
    const { bullmq, connection, name, lastEventId } = queueConnection;
    const defaultJobOptions = { removeOnComplete: true, removeOnFail: true };
    this.#queueConnection = queueConnection;
    this.#log = log;
    this.#queue = new bullmq.Queue(name, {
      connection,
      defaultJobOptions,
      streams: { events: { maxLen: 2 * MAX_QUEUED_JOBS } },
    });
    // Jobs may finish before the listener is attached. Older events would repeat the failures of earlier studies.
    this.#events = new bullmq.QueueEvents(name, { connection, lastEventId });
    // Ignore connection errors: the main connection already logs them, and the idle check adds lost jobs again.
    this.#queue.on('error', () => {});
    this.#events.on('error', (error) => isRefusal(error) && log(withFix(error)));
  }

  async *play(jobs: readonly Job[], stop: AbortSignal): AsyncGenerator<JobResult> {
    const pending = new Map<string, Job>();
    const results = new EventEmitter();
    let next = 0;
    let lastResultAt = performance.now();
    const fill = () => {
      if (pending.size > MAX_QUEUED_JOBS / 2) return;
      const batch = jobs.slice(next, next + MAX_QUEUED_JOBS - pending.size);
      next += batch.length;
      for (const job of batch) pending.set(idOf(job), job);
      void this.#add(batch);
    };
    const onCompleted = ({ jobId, returnvalue }: { jobId: string; returnvalue: unknown }) => {
      if (!pending.delete(jobId)) return;
      lastResultAt = performance.now();
      fill();
      results.emit('played', returnvalue);
    };
    const onFailed = ({ jobId, failedReason }: { jobId: string; failedReason: string }) => {
      if (pending.delete(jobId)) results.emit('played', failedReason);
    };
    const checkIfIdle = () => {
      if (performance.now() - lastResultAt >= IDLE_CHECK_MS)
        void this.#requeueLostJobs([...pending.values()]);
    };
    this.#events.on('completed', onCompleted).on('failed', onFailed);
    const timer = setInterval(checkIfIdle, IDLE_CHECK_MS);
    try {
      const replies = on(results, 'played', { signal: stop });
      fill();
      for (let count = 0; count < jobs.length; count++) {
        const { value } = (await replies.next()) as { value: [JobResult | string] };
        const [result] = value;
        if (typeof result === 'string') throw errorOf(result);
        yield result;
      }
    } catch (error) {
      if (!stop.aborted) throw error;
    } finally {
      clearInterval(timer);
      this.#events.off('completed', onCompleted).off('failed', onFailed);
      await waitAtMost(
        Promise.all([...pending.keys()].map((id) => this.#queue.remove(id))),
        SHUTDOWN_TIMEOUT_MS,
      );
    }
  }

  /** The queue ignores duplicate job ids. Jobs that fail to arrive are added again by the idle check. */
  async #add(jobs: readonly Job[]): Promise<void> {
    const entries = jobs.map((job) => ({
      name: 'runs',
      data: job,
      opts: { jobId: idOf(job) },
    }));
    await this.#queue.addBulk(entries).catch((error: Error) => this.#log(withFix(error)));
  }

  async #requeueLostJobs(jobs: readonly Job[]): Promise<void> {
    try {
      const states = await Promise.all(jobs.map((job) => this.#queue.getJobState(idOf(job))));
      await this.#add(jobs.filter((_, index) => states[index] === 'unknown'));
      await warnIfNoWorkers(this.#queueConnection, this.#log);
    } catch {
      // The connection was lost. The next idle check tries again.
    }
  }

  async close(): Promise<void> {
    await waitAtMost(Promise.all([this.#events.close(), this.#queue.close()]), SHUTDOWN_TIMEOUT_MS);
    this.#queueConnection.close();
  }
}

async function warnIfNoWorkers(
  { address: { text }, countPeers }: QueueConnection,
  log: (text: string) => void,
) {
  if ((await countPeers('worker')) === 0)
    log(`Waiting for a worker. Start one on each host: sentinelsim worker ${text}`);
}

/** Connects to the queue as coordinator. `log` may be called repeatedly with the same text. */
export async function createQueueExecutor(
  address: QueueAddress,
  build: string,
  log: (text: string) => void,
  stop: AbortSignal,
): Promise<JobExecutor> {
  const queueConnection = await connectToQueue('study', address, build, log, stop);
  await warnIfNoWorkers(queueConnection, log);
  return new QueueExecutor(queueConnection, log);
}
