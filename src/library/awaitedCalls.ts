/**
 * Makes a forgotten `await` an error, because the test would otherwise end first, and pass. Each asynchronous function
 * of the library returns its result through `mustBeAwaited` or `mustBeIterated`.
 *
 * A result that is kept in a variable may be awaited much later. So a call counts as forgotten only once its unused
 * result has become garbage, or when the process ends.
 */

import timers from 'node:timers';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { collectGarbage } from '../util/heapGuard.ts';
import { processWide, realProcess } from '../util/processWide.ts';

/** Read once, because a test runner's fake timers may replace them later. */
const { setImmediate, setTimeout } = timers;

const FIRST_RECHECK_MS = 10;

interface UnusedCall {
  readonly result: WeakRef<object>;
  /** Created at the call, so that its stack leads there. */
  readonly error: Error;
}

export type UnusedCalls = Set<UnusedCall>;

/** While V8 optimises a function in the background, it keeps the objects alive that this function has seen. */
function collectUnreachableResults(): void {
  // The flag stays on, because all threads share it.
  setFlagsFromString('--allow-natives-syntax');
  // The first call waits for the compilers. The second waits until their finished jobs are freed, also in the background.
  runInNewContext('%FinalizeOptimization(); %FinalizeOptimization()');
  collectGarbage();
}

/** The error for the first call whose result nobody can use any more. */
export function forgottenCallAmong(calls: UnusedCalls): Error | undefined {
  if (calls.size === 0) return undefined;
  collectUnreachableResults();
  return [...calls].find(({ result }) => result.deref() === undefined)?.error;
}

interface CallsOfProcess {
  /** Of the calls outside any body, those that are still being checked. */
  readonly polled: Set<UnusedCalls>;
  /** Of each body that has ended, those that were still held. */
  readonly leftOver: UnusedCalls[];
}

function throwIfNeverUsed({ polled, leftOver }: CallsOfProcess): void {
  const kept = leftOver.splice(0).flatMap((calls) => [...calls]);
  if (kept.length > 0) collectUnreachableResults();
  // A result that only the stopped code of its body held is garbage by now, and no mistake.
  const held = kept.filter(({ result }) => result.deref() !== undefined);
  const [unused] = [...[...polled].flatMap((calls) => [...calls]), ...held];
  polled.clear();
  if (unused !== undefined) throw unused.error;
}

const callsOfProcess = (): CallsOfProcess =>
  processWide('unused calls', () => {
    const calls: CallsOfProcess = { polled: new Set(), leftOver: [] };
    realProcess.once('exit', (status) => {
      if (status === 0) throwIfNeverUsed(calls);
    });
    return calls;
  });

/** The hooks of the test file that is being loaded, under a runner that ignores the exit status of its workers. */
function testRunner(): { afterAll?(hook: () => void): void } | undefined {
  const jestState = Object.getOwnPropertySymbols(globalThis).find(
    ({ description }) => description === 'JEST_STATE_SYMBOL',
  );
  // This global is Vitest's `import.meta.vitest`.
  if (jestState === undefined) return Reflect.get(globalThis, '__vitest_index__');
  // Jest fails a test that adds a hook.
  return Reflect.get(globalThis, jestState).hasStarted ? undefined : (globalThis as object);
}

testRunner()?.afterAll?.(() => throwIfNeverUsed(callsOfProcess()));

/** For the calls of a body that has ended. A variable outside it may hold their results. */
export function checkAtExit(calls: UnusedCalls): void {
  if (calls.size === 0) return;
  // Until it is read, a stack keeps its functions alive, and with them the whole simulation.
  for (const { error } of calls) void error.stack;
  callsOfProcess().leftOver.push(calls);
}

function throwOnceForgotten(calls: UnusedCalls, recheckMs: number): void {
  const error = forgottenCallAmong(calls);
  if (error === undefined && calls.size > 0) {
    setTimeout(throwOnceForgotten, recheckMs, calls, 2 * recheckMs).unref();
    return;
  }
  callsOfProcess().polled.delete(calls);
  if (error !== undefined) throw error;
}

/** No test runner tells us when a test ends, so these calls are checked in the next turn, and then ever more rarely. */
function polledCalls(): UnusedCalls {
  const calls: UnusedCalls = new Set();
  callsOfProcess().polled.add(calls);
  setImmediate(throwOnceForgotten, calls, FIRST_RECHECK_MS);
  return calls;
}

/** The first read of `result[member]` counts as its use. */
function watch(result: object, member: string, error: Error, calls: UnusedCalls, onUse?: () => void): void {
  const call = { result: new WeakRef(result), error };
  calls.add(call);
  Object.defineProperty(result, member, {
    configurable: true,
    get() {
      Reflect.deleteProperty(result, member);
      calls.delete(call);
      onUse?.();
      return Reflect.get(result, member);
    },
  });
}

/**
 * Returns a promise with the outcome of `work`.
 * @param calls Those of a body, whose owner checks them at its end. By default, the error is an uncaught exception.
 */
export function mustBeAwaited<Value>(
  name: string,
  work: Promise<Value>,
  calls: UnusedCalls = polledCalls(),
): Promise<Value> {
  const error = new TypeError(
    `${name}() was not awaited, so the test goes on without it.\nFix: await or return ${name}(…).`,
  );
  // `work` must not refer to the result before its use, or that could never become garbage.
  let follow!: () => void;
  const result = new Promise<Value>((resolve, reject) => {
    follow = () => void work.then(resolve, reject);
  });
  // `await`, `then` and the functions of `Promise` all read `constructor`.
  watch(result, 'constructor', error, calls, follow);
  return result;
}

/** A generator does nothing until it is iterated. */
export function mustBeIterated<Results extends AsyncGenerator<unknown>>(
  name: string,
  results: Results,
): Results {
  const error = new TypeError(
    `${name}() was not iterated, so it did nothing.\nFix: write for await (const result of ${name}(…)).`,
  );
  watch(results, 'next', error, polledCalls());
  return results;
}
