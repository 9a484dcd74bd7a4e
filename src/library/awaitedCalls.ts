/**
 * Makes a forgotten `await` an error, because the test would otherwise end first, and pass. Each asynchronous function
 * of the library returns its result through `mustBeAwaited` or `mustBeIterated`.
 *
 * A result that is kept in a variable may be awaited much later. So a call counts as forgotten only when its test file
 * or its process ends.
 */

import { pull } from 'es-toolkit';
import { processWide, realProcess } from '../util/processWide.ts';

export interface UnusedCall {
  /** Created at the call, so that its stack leads there. */
  readonly error: Error;
  hasEnded: boolean;
}

export interface UnusedCalls {
  add(call: UnusedCall): void;
  delete(call: UnusedCall): void;
}

const unusedErrors = processWide('unused calls', () => {
  realProcess.once('exit', (status) => {
    if (status === 0) throwIfUnused();
  });
  return [] as Error[];
});

function throwIfUnused(): void {
  const [error] = unusedErrors.splice(0);
  if (error !== undefined) throw error;
}

/** Vitest ignores the exit status of its workers. This global is its `import.meta.vitest`. */
const vitest = () => Reflect.get(globalThis, '__vitest_index__');
vitest()?.afterAll(throwIfUnused);

/** Without isolation, Vitest loads this module only for the first file. It runs the first hook last. */
function checkRunningFile(): void {
  const runner = vitest()?.TestRunner;
  const file = runner?.getCurrentTest()?.file;
  if (file === undefined) return;
  const hooks = runner.getSuiteHooks(file).afterAll;
  if (!hooks.includes(throwIfUnused)) hooks.unshift(throwIfUnused);
}

/** The errors that fail the test file at its end. Jest has its own list, which it reads after the last hook. */
export function errorsOfFile(): Error[] {
  const jestState = Object.getOwnPropertySymbols(globalThis).find(
    ({ description }) => description === 'JEST_STATE_SYMBOL',
  );
  return jestState === undefined ? unusedErrors : Reflect.get(globalThis, jestState).unhandledErrors;
}

export const callsOfFile: UnusedCalls = {
  add({ error }) {
    checkRunningFile();
    errorsOfFile().push(error);
  },
  delete: ({ error }) => pull(errorsOfFile(), [error]),
};

/** The first read of `result[member]` counts as its use. */
function watch(result: object, member: string, call: UnusedCall, calls: UnusedCalls): void {
  calls.add(call);
  Object.defineProperty(result, member, {
    configurable: true,
    get() {
      Reflect.deleteProperty(result, member);
      calls.delete(call);
      return Reflect.get(result, member);
    },
  });
}

/**
 * Returns a promise with the outcome of `work`.
 * @param calls Those of a body, if that makes the call.
 */
export function mustBeAwaited<Value>(
  name: string,
  work: Promise<Value>,
  calls: UnusedCalls = callsOfFile,
): Promise<Value> {
  const error = new TypeError(
    `${name}() was not awaited, so the test goes on without it.\nFix: await or return ${name}(…).`,
  );
  const call: UnusedCall = { error, hasEnded: false };
  const result = work.finally(() => {
    call.hasEnded = true;
  });
  // `await`, `then` and the functions of `Promise` all read `constructor`.
  watch(result, 'constructor', call, calls);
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
  watch(results, 'next', { error, hasEnded: false }, callsOfFile);
  return results;
}
