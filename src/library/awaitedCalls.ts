/**
 * Makes a forgotten `await` an error, because the test would otherwise end first, and pass. Each asynchronous function
 * of the library returns its result through `mustBeAwaited` or `mustBeIterated`.
 */

import timers from 'node:timers';
import { collectGarbage } from '../util/heapGuard.ts';

/** Read once, because a test runner's fake timers may replace them later. */
const { setImmediate, setTimeout } = timers;

const FIRST_RECHECK_MS = 10;

/** The calls whose result nobody has used yet, each as the error that reports it. */
export type UnusedCalls = Set<Error>;

const callsWithoutOwner: UnusedCalls = new Set();

/**
 * No test runner tells us when a test ends, and a result that is kept in a variable may be awaited much later. Only
 * one that has become garbage is certain to be forgotten.
 */
function throwOnceUnreachable(result: WeakRef<object>, call: Error, recheckMs: number): void {
  if (!callsWithoutOwner.has(call)) return;
  collectGarbage();
  if (result.deref() !== undefined) {
    setTimeout(throwOnceUnreachable, recheckMs, result, call, 2 * recheckMs).unref();
    return;
  }
  callsWithoutOwner.delete(call);
  throw call;
}

/** The first read of `result[member]` counts as its use. */
function watch(result: object, member: string, call: Error, owner: UnusedCalls, onUse?: () => void): void {
  owner.add(call);
  Object.defineProperty(result, member, {
    configurable: true,
    get() {
      Reflect.deleteProperty(result, member);
      owner.delete(call);
      onUse?.();
      return Reflect.get(result, member);
    },
  });
  if (owner === callsWithoutOwner)
    setImmediate(throwOnceUnreachable, new WeakRef(result), call, FIRST_RECHECK_MS);
}

/**
 * Returns a promise with the outcome of `work`.
 * @param owner The calls of a body whose end is known, and which reports them then. Without it, the error is uncaught.
 */
export function mustBeAwaited<Value>(
  name: string,
  work: Promise<Value>,
  owner: UnusedCalls = callsWithoutOwner,
): Promise<Value> {
  const call = new TypeError(
    `${name}() was not awaited, so the test goes on without it.\nFix: await or return ${name}(…).`,
  );
  // `work` must not refer to the result before its use, or that could never become garbage.
  let follow!: () => void;
  const result = new Promise<Value>((resolve, reject) => {
    follow = () => void work.then(resolve, reject);
  });
  // `await`, `then` and the functions of `Promise` all read `constructor`.
  watch(result, 'constructor', call, owner, follow);
  return result;
}

/** A generator does nothing until it is iterated. */
export function mustBeIterated<Results extends AsyncGenerator<unknown>>(
  name: string,
  results: Results,
): Results {
  const call = new TypeError(
    `${name}() was not iterated, so it did nothing.\nFix: write for await (const result of ${name}(…)).`,
  );
  watch(results, 'next', call, callsWithoutOwner);
  return results;
}
