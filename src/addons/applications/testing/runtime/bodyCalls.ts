/**
 * The calls of a body whose results are not awaited yet. The end of the body stops its background code, which might
 * have awaited one. So this follows the function that has made a call from `await` to `await`.
 */

import { promiseHooks } from 'node:v8';
import { callsOfFile, type UnusedCall, type UnusedCalls } from '../../../../library/awaitedCalls.ts';

/** The calls that some code has made, from the latest. */
type CallList = { readonly call: UnusedCall; readonly earlier: CallList } | undefined;

export class BodyCalls implements UnusedCalls {
  readonly #unused = new Set<UnusedCall>();
  /** Each `await` and `then` has a promise, which is pending until its code has continued. */
  readonly #ofWaitingCode = new Map<Promise<unknown>, CallList>();
  readonly #isInBody: () => boolean;
  /** Since the running code has continued. Any function that begins to wait after such a call may have made it. */
  #newCalls: CallList;
  #lastWait: Promise<unknown> | undefined;
  #stopHooks: (() => void) | undefined;

  constructor(isInBody: () => boolean) {
    this.#isInBody = isInBody;
  }

  add(call: UnusedCall): void {
    this.#unused.add(call);
    this.#newCalls = { call, earlier: this.#newCalls };
    this.#stopHooks ??= promiseHooks.createHook({
      init: (promise, parent) => {
        if (parent === undefined || !this.#isInBody()) return;
        this.#lastWait = promise;
        if (this.#newCalls !== undefined) this.#ofWaitingCode.set(promise, this.#newCalls);
      },
      before: () => this.#switchCode(),
      after: () => this.#switchCode(),
      settled: (promise) => this.#passOn(promise),
    }) as () => void;
  }

  #switchCode(): void {
    this.#newCalls = undefined;
    this.#lastWait = undefined;
  }

  /**
   * The last act of a function that has continued is its next `await`, which takes over its calls, or to settle its
   * own promise. So work that it has started meanwhile, such as the loops of a client, gets none.
   */
  #passOn(endedWait: Promise<unknown>): void {
    const next = this.#lastWait;
    let calls = this.#ofWaitingCode.get(endedWait);
    this.#lastWait = undefined;
    this.#ofWaitingCode.delete(endedWait);
    if (calls === undefined || next === undefined || next === endedWait) return;
    for (let each = this.#ofWaitingCode.get(next); each !== undefined; each = each.earlier)
      if (this.#unused.has(each.call)) calls = { call: each.call, earlier: calls };
    this.#ofWaitingCode.set(next, calls);
  }

  delete(call: UnusedCall): void {
    callsOfFile.delete(call);
    this.#unused.delete(call);
    if (this.#unused.size === 0) this.stop();
  }

  /** The error for a call that can no longer end. The test may still await one that has ended. */
  errorAtEnd(): Error | undefined {
    for (const calls of new Set(this.#ofWaitingCode.values()))
      for (let each = calls; each !== undefined; each = each.earlier) this.#unused.delete(each.call);
    const stopped = [...this.#unused].find(({ hasEnded }) => !hasEnded);
    if (stopped !== undefined) return stopped.error;
    for (const call of this.#unused) {
      // Until it is read, a stack keeps its functions alive, and with them the whole simulation.
      void call.error.stack;
      callsOfFile.add(call);
    }
    return undefined;
  }

  stop(): void {
    this.#stopHooks?.();
    this.#stopHooks = undefined;
    this.#switchCode();
    this.#ofWaitingCode.clear();
  }
}
