/**
 * Runs many tasks on all cores. Results arrive in task order, so they never depend on the number of
 * processes.
 */

import { existsSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { assertHeapHasRoom } from '../../util/heapGuard.ts';
import { keepIdlePool, takeIdlePool } from './idlePool.ts';
import { ProcessPool, type WorkerSetup } from './processPool.ts';

/** Tasks run in this process for this long first, in case the work ends early. */
const IN_PROCESS_MS = 150;
/** Each new process needs about this long to load and optimise the simulator. */
const WARM_UP_MS = 2500;
/** Workers that start just before the end only cost time, so the estimate gets this margin. */
const SLOW_MACHINE_FACTOR = 2.5;
/** Interval for yielding to the event loop, without which signals such as Ctrl-C are not handled. */
const YIELD_INTERVAL_MS = 50;
/** Maximum number of pending tasks per process. */
const MAX_PENDING_PER_PROCESS = 8;

/**
 * How long to run tasks in this process before workers start. Work too short to repay their warm-up gets enough
 * time to finish here; workers start only if the estimate was too low.
 */
export function inProcessMsFor(estimatedCpuMs: number, cores = availableParallelism()): number {
  const savedMs = estimatedCpuMs - estimatedCpuMs / cores;
  return savedMs > WARM_UP_MS ? IN_PROCESS_MS : SLOW_MACHINE_FACTOR * (WARM_UP_MS + estimatedCpuMs);
}

export class Workers<Task, Result> {
  readonly #handler: (task: Task) => Result;
  readonly #setup: WorkerSetup;
  readonly #module: URL;
  readonly #maxProcesses: number;
  readonly #inProcessUntil: number;
  #pool: ProcessPool | null = null;

  /**
   * @param handler executes a task in this process, exactly as a worker would
   * @param module of the worker processes; if the file does not exist, all tasks run in this process
   * @param maxProcesses null for one process per core
   * @param inProcessMs how long tasks run in this process before workers start; pass 0 for a workload known
   * to be large. Idle workers are used at once.
   */
  constructor(
    handler: (task: Task) => Result,
    setup: WorkerSetup,
    module: URL,
    maxProcesses: number | null = null,
    inProcessMs = IN_PROCESS_MS,
  ) {
    this.#inProcessUntil = performance.now() + inProcessMs;
    this.#handler = handler;
    this.#setup = setup;
    this.#module = module;
    this.#maxProcesses = existsSync(module) ? (maxProcesses ?? availableParallelism()) : 1;
  }

  /** Number of processes in use. 1 means that tasks run in this process. */
  get count(): number {
    return this.#pool?.maxProcesses ?? 1;
  }

  /** Executes the tasks. Ends early without an error when `stop` is aborted. */
  async *results(tasks: Iterable<Task>, stop: AbortSignal): AsyncGenerator<Result> {
    const queue = tasks[Symbol.iterator]();
    this.#pool ??= takeIdlePool(this.#module, this.#maxProcesses);
    let yieldedAt = performance.now();
    while (!this.#shouldUsePool()) {
      const { done, value } = stop.aborted ? { done: true } : queue.next();
      if (done === true) return;
      yield this.#handler(value as Task);
      assertHeapHasRoom();
      if (performance.now() - yieldedAt < YIELD_INTERVAL_MS) continue;
      await new Promise((resolve) => setImmediate(resolve));
      yieldedAt = performance.now();
    }
    this.#pool ??= new ProcessPool(this.#module, this.#maxProcesses);
    yield* this.#poolResults(queue, this.#pool, stop);
  }

  /** Executes one task in this process. */
  runInProcess(task: Task): Result {
    return this.#handler(task);
  }

  /** Leaves the processes to the next `Workers`, so that `close` does not end them. */
  release(): void {
    if (this.#pool?.hasProcesses) keepIdlePool(this.#pool);
    this.#pool = null;
  }

  close(): void {
    this.#pool?.close();
  }

  #shouldUsePool(): boolean {
    if (this.#pool !== null) return true;
    return this.#maxProcesses > 1 && performance.now() >= this.#inProcessUntil;
  }

  async *#poolResults(queue: Iterator<Task>, pool: ProcessPool, stop: AbortSignal): AsyncGenerator<Result> {
    let cancelWait = () => {};
    const onAbort = () => cancelWait();
    stop.addEventListener('abort', onAbort, { once: true });
    try {
      yield* this.#dispatchInOrder(queue, pool, stop, (cancel) => {
        cancelWait = cancel;
      });
    } finally {
      stop.removeEventListener('abort', onAbort);
    }
  }

  /** `onStop` registers the callback that cancels the current wait when `stop` is aborted. */
  async *#dispatchInOrder(
    queue: Iterator<Task>,
    pool: ProcessPool,
    stop: AbortSignal,
    onStop: (cancel: () => void) => void,
  ): AsyncGenerator<Result> {
    const pending: Promise<Result>[] = [];
    while (!stop.aborted) {
      while (pending.length < MAX_PENDING_PER_PROCESS * this.count) {
        const { done, value } = queue.next();
        if (done === true) break;
        const reply = pool.run<Result>(this.#setup, value);
        // Avoid an unhandled rejection if iteration ends early. Errors still reach the consumer below.
        reply.catch(() => {});
        pending.push(reply);
      }
      const first = pending.shift();
      if (first === undefined) return;
      const reply = await new Promise<{ readonly result: Result } | null>((resolve, reject) => {
        onStop(() => resolve(null));
        first.then((result) => resolve({ result }), reject);
      });
      if (reply === null) return;
      yield reply.result;
      assertHeapHasRoom();
    }
  }
}
