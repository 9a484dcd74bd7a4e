/**
 * A pool of child processes that execute tasks. It uses processes because threads would share V8's compiler
 * queue and wait for each other's garbage collection.
 */

import type { ChildProcess } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { EnvironmentError } from '../../util/environmentError.ts';
import { receivedError, type SentError } from './sentError.ts';

/** The first message to a worker process. It selects and configures the task handler. */
export interface WorkerSetup<Name = string, Data = unknown> {
  readonly name: Name;
  readonly data: Data;
}

/** A worker's reply to one task. */
export type WorkerReply<Result = unknown> = { readonly result: Result } | SentError;

interface PendingTask<Task, Result> {
  readonly task: Task;
  readonly resolve: (result: Result) => void;
  readonly reject: (error: unknown) => void;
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

export class ProcessPool<Task, Result> {
  readonly #module: URL;
  readonly #setup: WorkerSetup;
  readonly #maxProcesses: number;
  readonly #queue: PendingTask<Task, Result>[] = [];
  /** Maps each process to its current task, or to null if the process is idle. */
  readonly #processes = new Map<ChildProcess, PendingTask<Task, Result> | null>();

  /** @param module of the worker processes (the bundle of `src/worker.ts`) */
  constructor(module: URL, setup: WorkerSetup, maxProcesses: number) {
    this.#module = module;
    this.#setup = setup;
    this.#maxProcesses = maxProcesses;
  }

  run(task: Task): Promise<Result> {
    return new Promise((resolve, reject) => {
      this.#queue.push({ task, resolve, reject });
      this.#dispatch();
    });
  }

  close(): void {
    this.#queue.length = 0;
    for (const child of this.#processes.keys()) child.kill('SIGKILL');
    this.#processes.clear();
  }

  #dispatch(): void {
    const idle = [...this.#processes].find(([, pending]) => pending === null)?.[0];
    if (this.#queue.length === 0 || (idle === undefined && this.#processes.size >= this.#maxProcesses))
      return;
    const child = idle ?? this.#start();
    const pending = this.#queue.shift()!;
    this.#processes.set(child, pending);
    // `send` is missing if the process could not be started.
    child.send?.(pending.task as object);
  }

  #start(): ChildProcess {
    const { fork } = process.getBuiltinModule('node:child_process');
    const child = fork(fileURLToPath(this.#module), {
      serialization: 'advanced',
      execArgv: [SEMI_SPACE_FLAG],
    });
    const onFailure = (error: unknown) => {
      const pending = this.#processes.get(child);
      this.#processes.delete(child);
      pending?.reject(error);
      if (pending != null) this.#dispatch();
    };
    child.on('message', (reply: WorkerReply<Result>) => {
      const pending = this.#processes.get(child);
      if (pending == null) return;
      this.#processes.set(child, null);
      this.#dispatch();
      if ('error' in reply) pending.reject(receivedError(reply));
      else pending.resolve(reply.result);
    });
    child.on('error', ({ message }) => {
      // For a process that has started, the error is a failed send, and its exit tells the cause.
      if (child.pid === undefined)
        onFailure(new EnvironmentError(`error: cannot start a worker process: ${message}`));
    });
    child.on('exit', (code, signal) => onFailure(exitError(code, signal)));
    child.send?.(this.#setup);
    return child;
  }
}
