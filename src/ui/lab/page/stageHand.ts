/** Has runs played in a worker: the same script, started a second time. */

import { filmOf, type Trace } from '../../../analysis/trace/film.ts';
import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import type { ExplainableRun } from '../../../input/recordings/dialects.ts';
import { Wanted } from '../shims/wanted.ts';
import { type Showing, type Story, storyOf, toldShowing } from '../showing.ts';
import { loadScript } from './loadScript.ts';

type Order =
  | { readonly number: number; readonly prepared: PreparedRun; readonly seed: number }
  | { readonly number: number; readonly told: ExplainableRun }
  /** A script with what a run needs. */
  | { readonly script: string };

/** The film comes first, then the story, or what went wrong; or a script is wanted first. */
type Answer = { readonly number: number } & (
  | { readonly script: string }
  | { readonly film: Trace }
  | { readonly story: Story }
  | { readonly error: string }
);

/** In the worker. */
export function serveOrders(): void {
  const { postMessage } = globalThis as unknown as { postMessage(answer: Answer): void };
  addEventListener('message', ({ data }: MessageEvent<Order>) => {
    if ('script' in data) {
      // biome-ignore lint/security/noGlobalEval: the page's own script; from `file://` a worker can load none
      globalThis.eval(data.script);
      return;
    }
    const { number } = data;
    try {
      if ('told' in data) {
        const { film, ...story } = toldShowing(data.told);
        postMessage({ number, film });
        postMessage({ number, story });
        return;
      }
      const { prepared, seed } = data;
      const film = filmOf(prepared, seed);
      postMessage({ number, film });
      postMessage({ number, story: storyOf(prepared, seed, film.document) });
    } catch (error) {
      if (error instanceof Wanted) postMessage({ number, script: error.script });
      else postMessage({ number, error: error instanceof Error ? error.message : String(error) });
    }
  });
}

interface Waiting {
  readonly order: Order;
  /** Scripts that were loaded for it. */
  readonly brought: Set<string>;
  film: Trace | null;
  onFilm(film: Trace): void;
  resolve(showing: Showing): void;
  reject(error: Error): void;
}

export class WorkerClient {
  readonly #worker: Worker;
  readonly #waiting = new Map<number, Waiting>();
  #number = 0;

  /** From `file://` a worker starts only from text. */
  constructor(script: string) {
    this.#worker = new Worker(URL.createObjectURL(new Blob([script], { type: 'text/javascript' })));
    this.#worker.onmessage = ({ data }: MessageEvent<Answer>) => this.#hear(data);
  }

  #hear(answer: Answer): void {
    const waiting = this.#waiting.get(answer.number)!;
    if ('script' in answer) {
      void this.#bring(answer.script, waiting);
      return;
    }
    if ('film' in answer) {
      waiting.film = answer.film;
      waiting.onFilm(answer.film);
      return;
    }
    this.#waiting.delete(answer.number);
    if ('error' in answer) waiting.reject(new Error(answer.error));
    else waiting.resolve({ film: waiting.film!, ...answer.story });
  }

  /** `onFilm` is called with the film alone, before there is a story. */
  play(prepared: PreparedRun, seed: number, onFilm: (film: Trace) => void = () => {}): Promise<Showing> {
    return this.#ask((number) => ({ number, prepared, seed }), onFilm);
  }

  tell(told: ExplainableRun): Promise<Showing> {
    return this.#ask((number) => ({ number, told }));
  }

  #ask(orderOf: (number: number) => Order, onFilm: (film: Trace) => void = () => {}): Promise<Showing> {
    const number = this.#number++;
    const order = orderOf(number);
    return new Promise((resolve, reject) => {
      this.#waiting.set(number, { order, brought: new Set(), film: null, onFilm, resolve, reject });
      this.#order(order);
    });
  }

  #order(order: Order): void {
    this.#worker.postMessage(order);
  }

  /** A worker of a page from `file://` can load nothing itself. */
  async #bring(file: string, { order, brought, reject }: Waiting): Promise<void> {
    try {
      if (brought.has(file)) throw new Error(`${file} does not hold what it should: build the page again`);
      brought.add(file);
      await loadScript(file);
      const { sentinelsimScript: script } = globalThis as unknown as { sentinelsimScript: string };
      this.#order({ script });
      this.#order(order);
    } catch (error) {
      reject(error as Error);
    }
  }
}
