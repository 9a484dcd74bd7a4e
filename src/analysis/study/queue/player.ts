/**
 * Has jobs played by whoever works at a queue. Redis may fail over and forget the last of what it was told, workers may die: a job
 * that is neither answered nor known to the queue is given to it again. Its result is the same whoever plays it, and how often.
 */
import { EventEmitter, on } from 'node:events';
import type { QueueEvents } from 'bullmq';
import type { Job, JobExecutor, JobResult } from '../jobs.ts';
import type { QueueAddress } from './address.ts';
import { atMost, enter, type JobQueue, type Played, type QueueConnection } from './office.ts';

/** Jobs in the queue at one time: enough for a hundred cores, and some 10 MB of Redis's memory. */
const AHEAD = 1000;
/** After so long without a result, the queue is asked whether it still has the jobs. */
const SILENCE_MS = 5000;
/** Redis may be away when all is over. */
const FAREWELL_MS = 2000;

/** BullMQ takes no integers, which a hash could be. */
const idOf = ({ key }: Job) => `job-${key}`;

class QueuePlayer implements JobExecutor {
  readonly #office: QueueConnection;
  readonly #queue: JobQueue;
  readonly #events: QueueEvents;
  readonly #tell: (text: string) => void;

  constructor(office: QueueConnection, tell: (text: string) => void) {
    const { bullmq, connection, name } = office;
    const defaultJobOptions = { removeOnComplete: true, removeOnFail: true };
    this.#office = office;
    this.#tell = tell;
    this.#queue = new bullmq.Queue(name, {
      connection,
      defaultJobOptions,
      streams: { events: { maxLen: 2 * AHEAD } },
    });
    // From the first event on, as jobs may be done before anybody listens.
    this.#events = new bullmq.QueueEvents(name, { connection, lastEventId: '0' });
    // Whatever goes wrong here, the office's own line tells of it, and silence mends it.
    this.#queue.on('error', () => {});
    this.#events.on('error', () => {});
  }

  async *play(jobs: readonly Job[], stop: AbortSignal): AsyncGenerator<JobResult> {
    const handedOut = new Map<string, Job>();
    const results = new EventEmitter();
    let next = 0;
    let heardAt = performance.now();
    const fill = () => {
      if (handedOut.size > AHEAD / 2) return;
      const more = jobs.slice(next, next + AHEAD - handedOut.size);
      next += more.length;
      for (const job of more) handedOut.set(idOf(job), job);
      void this.#add(more);
    };
    const hear = ({ jobId, returnvalue }: { jobId: string; returnvalue: unknown }) => {
      if (!handedOut.delete(jobId)) return;
      heardAt = performance.now();
      fill();
      results.emit('played', returnvalue);
    };
    const lookAfter = () => {
      if (performance.now() - heardAt >= SILENCE_MS) void this.#lookAfter([...handedOut.values()]);
    };
    this.#events.on('completed', hear);
    const timer = setInterval(lookAfter, SILENCE_MS);
    try {
      const played = on(results, 'played', { signal: stop });
      fill();
      for (let count = 0; count < jobs.length; count++) {
        const { value } = (await played.next()) as { value: [Played] };
        const [result] = value;
        if ('error' in result) throw new Error(result.error);
        yield result;
      }
    } catch (error) {
      if (!stop.aborted) throw error;
    } finally {
      clearInterval(timer);
      this.#events.off('completed', hear);
      await atMost(Promise.all([...handedOut.keys()].map((id) => this.#queue.remove(id))), FAREWELL_MS);
    }
  }

  /** What the queue has already it does not take twice. What does not reach it is missed later. */
  async #add(jobs: readonly Job[]): Promise<void> {
    const entries = jobs.map((data) => ({ name: 'runs', data, opts: { jobId: idOf(data) } }));
    await this.#queue.addBulk(entries).catch(({ message }: Error) => this.#tell(message));
  }

  async #lookAfter(jobs: readonly Job[]): Promise<void> {
    try {
      const states = await Promise.all(jobs.map((job) => this.#queue.getJobState(idOf(job))));
      await this.#add(jobs.filter((_, place) => states[place] === 'unknown'));
      await tellOfNobody(this.#office, this.#tell);
    } catch {
      // The connection went: there is a next time.
    }
  }

  async close(): Promise<void> {
    await atMost(Promise.all([this.#events.close(), this.#queue.close()]), FAREWELL_MS);
    this.#office.leave();
  }
}

async function tellOfNobody({ address: { text }, count }: QueueConnection, tell: (text: string) => void) {
  if ((await count('worker')) === 0)
    tell(`No worker is at ${text} yet. On each machine that shall help: sentinelsim worker ${text}`);
}

/** `tell` may be called with the same text many times. */
export async function onQueue(
  address: QueueAddress,
  build: string,
  tell: (text: string) => void,
  stop: AbortSignal,
): Promise<JobExecutor> {
  const office = await enter('study', address, build, tell, stop);
  await tellOfNobody(office, tell);
  return new QueuePlayer(office, tell);
}
