/**
 * A pool of child processes that execute tasks. It uses processes because threads would share V8's compiler
 * queue and wait for each other's garbage collection.
 */

import type { ChildProcess } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { EnvironmentError } from '../../util/environmentError.ts';
import { rememberInput } from '../../util/firstReads.ts';
import { receivedError, type SentError } from './sentError.ts';

/** Selects and configures the task handler of a worker process. */
export interface WorkerSetup<Name = string, Data = unknown> {
  readonly name: Name;
  readonly data: Data;
}

/** A task for a worker. Without `setup`, that of the worker's previous task applies. */
export interface TaskRequest {
  readonly setup?: WorkerSetup | undefined;
  readonly task: unknown;
}

/** A worker's reply to one task. A script may read the user's files during a run. */
export type WorkerReply = { readonly result: unknown; readonly readPaths: readonly string[] } | SentError;

interface PendingTask {
  readonly setup: WorkerSetup;
  readonly task: unknown;
  readonly resolve: (result: never) => void;
  readonly reject: (error: unknown) => void;
}

interface WorkerProcess {
  readonly child: ChildProcess;
  setup: WorkerSetup | null;
  /** Null if the process is idle. */
  pending: PendingTask | null;
}

/**
 * Half of V8's default young generation size (in MB), so that the new objects of all processes fit into the
 * shared CPU cache.
 */
const SEMI_SPACE_FLAG = '--max-semi-space-size=8';

function exitError(code: number | null, signal: string | null): Error {
  if (signal === null) return new Error(`a worker process exited with status ${code}`);
  return new EnvironmentError(
    `error: a worker process was ended by ${signal}\nFix: If memory ran out, simulate less in each run, or use fewer workers. Otherwise run the command again.`,
  );
}

function resultOf(reply: WorkerReply): unknown {
  if ('error' in reply) throw receivedError(reply);
  for (const path of reply.readPaths) rememberInput(path);
  return reply.result;
}

export class ProcessPool {
  readonly module: URL;
  readonly maxProcesses: number;
  readonly #queue: PendingTask[] = [];
  readonly #workers = new Set<WorkerProcess>();

  /** @param module of the worker processes (the bundle of `src/worker.ts`) */
  constructor(module: URL, maxProcesses: number) {
    this.module = module;
    this.maxProcesses = maxProcesses;
  }

  get hasProcesses(): boolean {
    return this.#workers.size > 0;
  }

  run<Result>(setup: WorkerSetup, task: unknown): Promise<Result> {
    return new Promise((resolve, reject) => {
      this.#queue.push({ setup, task, resolve, reject });
      this.#dispatch();
    });
  }

  /** The promises of these tasks never settle. */
  dropQueuedTasks(): void {
    this.#queue.length = 0;
  }

  /** Until `ref`, the processes do not keep this one running. */
  unref(): void {
    for (const { child } of this.#workers) {
      child.unref();
      child.channel?.unref();
    }
  }

  ref(): void {
    for (const { child } of this.#workers) {
      child.ref();
      child.channel?.ref();
    }
  }

  close(): void {
    this.dropQueuedTasks();
    for (const { child } of this.#workers) child.kill('SIGKILL');
    this.#workers.clear();
  }

  #dispatch(): void {
    const idle = [...this.#workers].find(({ pending }) => pending === null);
    if (this.#queue.length === 0 || (idle === undefined && this.#workers.size >= this.maxProcesses)) return;
    const worker = idle ?? this.#start();
    const pending = this.#queue.shift()!;
    const { setup, task } = pending;
    const request: TaskRequest = setup === worker.setup ? { task } : { setup, task };
    worker.setup = setup;
    worker.pending = pending;
    // `send` is missing if the process could not be started.
    worker.child.send?.(request);
  }

  #start(): WorkerProcess {
    const { fork } = process.getBuiltinModule('node:child_process');
    const child = fork(fileURLToPath(this.module), {
      serialization: 'advanced',
      execArgv: [SEMI_SPACE_FLAG],
    });
    const worker: WorkerProcess = { child, setup: null, pending: null };
    this.#workers.add(worker);
    const onFailure = (error: unknown) => {
      if (!this.#workers.delete(worker)) return;
      worker.pending?.reject(error);
      this.#dispatch();
    };
    child.on('message', (reply: WorkerReply) => {
      const { pending } = worker;
      if (pending === null || !this.#workers.has(worker)) return;
      worker.pending = null;
      this.#dispatch();
      try {
        pending.resolve(resultOf(reply) as never);
      } catch (error) {
        pending.reject(error);
      }
    });
    child.on('error', ({ message }) => {
      // For a process that has started, the error is a failed send, and its exit tells the cause.
      if (child.pid === undefined)
        onFailure(new EnvironmentError(`error: cannot start a worker process: ${message}`));
    });
    child.on('exit', (code, signal) => onFailure(exitError(code, signal)));
    return worker;
  }
}
