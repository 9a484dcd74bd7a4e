/**
 * The calls of a body whose results are not awaited yet. The end of the body stops its background code, which might
 * have awaited one. So this follows the code that has made a call from `await` to `await`.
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
  #ofRunningCode: CallList;
  #stopHooks: (() => void) | undefined;

  constructor(isInBody: () => boolean) {
    this.#isInBody = isInBody;
  }

  add(call: UnusedCall): void {
    this.#unused.add(call);
    this.#ofRunningCode = { call, earlier: this.#ofRunningCode };
    this.#stopHooks ??= promiseHooks.createHook({
      init: (promise, parent) => {
        if (parent !== undefined && this.#isInBody()) this.#ofWaitingCode.set(promise, this.#ofRunningCode);
      },
      before: (promise) => {
        this.#ofRunningCode = this.#ofWaitingCode.get(promise);
      },
      settled: (promise) => this.#ofWaitingCode.delete(promise),
    }) as () => void;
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
    this.#ofRunningCode = undefined;
    this.#ofWaitingCode.clear();
  }
}
