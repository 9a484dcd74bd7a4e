/**
 * Processes that carry out tasks. Threads would share one queue for V8's compiler and wait for each other's collector; a process
 * has its own.
 */
import type { ChildProcess } from 'node:child_process';
import { fileURLToPath } from 'node:url';

/** What a process is told first: which work it is for. */
export interface Job<Name = string, Data = unknown> {
  readonly name: Name;
  readonly data: Data;
}

/** What it answers to each task. */
export type Reply<Result = unknown> = { readonly result: Result } | { readonly error: unknown };

interface Order<Task, Result> {
  readonly task: Task;
  readonly resolve: (result: Result) => void;
  readonly reject: (error: unknown) => void;
}

/** In MB, half of V8's own: together, the new objects of all processes stay in the cache that their cores share. */
const YOUNG_OBJECTS = '--max-semi-space-size=8';

export class Pool<Task, Result> {
  readonly #module: URL;
  readonly #job: Job;
  readonly #most: number;
  readonly #waiting: Order<Task, Result>[] = [];
  /** With what each is doing. */
  readonly #processes = new Map<ChildProcess, Order<Task, Result> | null>();

  /** @param module of a process (`src/ui/cli/worker.ts`, bundled) */
  constructor(module: URL, job: Job, most: number) {
    this.#module = module;
    this.#job = job;
    this.#most = most;
  }

  run(task: Task): Promise<Result> {
    return new Promise((resolve, reject) => {
      this.#waiting.push({ task, resolve, reject });
      this.#handOut();
    });
  }

  close(): void {
    for (const child of this.#processes.keys()) child.kill('SIGKILL');
    this.#processes.clear();
  }

  #handOut(): void {
    const idle = [...this.#processes].find(([, order]) => order === null)?.[0];
    if (this.#waiting.length === 0 || (idle === undefined && this.#processes.size >= this.#most)) return;
    const child = idle ?? this.#start();
    const order = this.#waiting.shift()!;
    this.#processes.set(child, order);
    child.send(order.task as object);
  }

  #start(): ChildProcess {
    const { fork } = process.getBuiltinModule('node:child_process');
    const child = fork(fileURLToPath(this.#module), { serialization: 'advanced', execArgv: [YOUNG_OBJECTS] });
    const end = (why: unknown) => {
      const order = this.#processes.get(child);
      this.#processes.delete(child);
      order?.reject(why);
    };
    child.on('message', (reply: Reply<Result>) => {
      const order = this.#processes.get(child);
      if (order == null) return;
      this.#processes.set(child, null);
      this.#handOut();
      if ('error' in reply) order.reject(reply.error);
      else order.resolve(reply.result);
    });
    child.on('error', end);
    child.on('exit', (code, signal) =>
      end(new Error(`a process that plays runs has ended: ${signal ?? code}`)),
    );
    child.send(this.#job);
    return child;
  }
}
