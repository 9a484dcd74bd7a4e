/** Many runs on all cores. Results come in the order of their tasks, so they never depend on the number of processes. */
import { existsSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { type Job, Pool } from './pool.ts';

/** What is done sooner than this is done before other processes have started. */
const ALONE_MS = 150;
/** A signal can only arrive while this process lets go. */
const BREATH_MS = 50;
/** Tasks handed out and not yet answered, for each process. */
const AHEAD = 8;

export class Workers<Task, Result> {
  /** Processes at work; 1: this one alone. */
  count = 1;
  readonly #perform: (task: Task) => Result;
  readonly #job: Job;
  readonly #module: URL;
  readonly #most: number | null;
  readonly #aloneUntil: number;
  #pool: Pool<Task, Result> | null = null;

  /**
   * @param perform does here what another process does for this job
   * @param module of the others; without such a file this process does everything
   * @param most processes; null: one a core
   * @param aloneMs so long it tries to be done before others have started; 0: there is more to do than that, for sure
   */
  constructor(
    perform: (task: Task) => Result,
    job: Job,
    module: URL,
    most: number | null = null,
    aloneMs = ALONE_MS,
  ) {
    this.#aloneUntil = performance.now() + aloneMs;
    this.#perform = perform;
    this.#job = job;
    this.#module = module;
    this.#most = most;
  }

  /** Carries out the tasks; ends early, without an error, when `stop` is given. */
  async *results(tasks: Iterable<Task>, stop: AbortSignal): AsyncGenerator<Result> {
    const queue = tasks[Symbol.iterator]();
    let breathedAt = performance.now();
    while (!this.#wantsOthers()) {
      const { done, value } = stop.aborted ? { done: true } : queue.next();
      if (done === true) return;
      yield this.#perform(value as Task);
      if (performance.now() - breathedAt < BREATH_MS) continue;
      await new Promise((resolve) => setImmediate(resolve));
      breathedAt = performance.now();
    }
    this.#pool ??= new Pool(this.#module, this.#job, this.count);
    yield* this.#resultsOfOthers(queue, this.#pool, stop);
  }

  /** Carries out one task in this process. */
  here(task: Task): Result {
    return this.#perform(task);
  }

  close(): void {
    this.#pool?.close();
  }

  #wantsOthers(): boolean {
    if (this.#pool !== null) return true;
    if (performance.now() < this.#aloneUntil) return false;
    this.count = existsSync(this.#module) ? (this.#most ?? availableParallelism()) : 1;
    return this.count > 1;
  }

  async *#resultsOfOthers(
    queue: Iterator<Task>,
    pool: Pool<Task, Result>,
    stop: AbortSignal,
  ): AsyncGenerator<Result> {
    let giveUp = () => {};
    const stopped = () => giveUp();
    stop.addEventListener('abort', stopped, { once: true });
    try {
      yield* this.#handedOut(queue, pool, stop, (act) => {
        giveUp = act;
      });
    } finally {
      stop.removeEventListener('abort', stopped);
    }
  }

  /** `onStop` takes what is to be done when it is stopped while it waits. */
  async *#handedOut(
    queue: Iterator<Task>,
    pool: Pool<Task, Result>,
    stop: AbortSignal,
    onStop: (act: () => void) => void,
  ): AsyncGenerator<Result> {
    const waiting: Promise<Result>[] = [];
    while (!stop.aborted) {
      while (waiting.length < AHEAD * this.count) {
        const { done, value } = queue.next();
        if (done === true) break;
        const answer = pool.run(value as Task);
        // Whoever waits for it hears of its error; nobody does after the end.
        answer.catch(() => {});
        waiting.push(answer);
      }
      const first = waiting.shift();
      if (first === undefined) return;
      const answer = await new Promise<{ readonly result: Result } | null>((resolve, reject) => {
        onStop(() => resolve(null));
        first.then((result) => resolve({ result }), reject);
      });
      if (answer === null) return;
      yield answer.result;
    }
  }
}
