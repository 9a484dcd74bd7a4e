import { createContext, Script } from 'node:vm';
import { lazy } from '../../../util/memoize.ts';

const caller = lazy(() => ({ script: new Script('work()'), context: createContext() }));

/** Interrupts synchronous work, WebAssembly included, after `limitMs` of real time, and then returns `fallback`. */
export function withTimeLimit<Result>(work: () => Result, limitMs: number, fallback: Result): Result {
  const { script, context } = caller();
  context.work = work;
  try {
    return script.runInContext(context, { timeout: limitMs });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ERR_SCRIPT_EXECUTION_TIMEOUT') return fallback;
    throw error;
  } finally {
    context.work = null;
  }
}
