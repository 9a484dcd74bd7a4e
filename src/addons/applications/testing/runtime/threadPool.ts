/**
 * Makes asynchronous crypto and zlib deterministic. The clock waits for each job, and their results are handed over
 * in the order in which they began, whichever thread finishes first.
 */
import { AsyncResource } from 'node:async_hooks';
import { types } from 'node:util';
import { type RunningTest, simulatedContext } from './context.ts';
import { runInScope } from './realTimers.ts';

type Method = (this: unknown, ...args: unknown[]) => unknown;
/** Call it when the job is done, with the function that hands over its result. */
type Finish = (deliver: () => void) => void;

/** Null if the job is not the simulation's to order. While a module loads, the loop would not hand over its result. */
function beginJob(run: RunningTest): Finish | null {
  if (run.isOver || run.isLoading || simulatedContext()?.run !== run) return null;
  const scope = new AsyncResource('sentinelsim.job');
  const release = run.hold();
  let handOver = () => {};
  run.loop.queue(() => runInScope(scope, handOver));
  return (deliver) => {
    handOver = deliver;
    release();
  };
}

function wrapMethod(owner: object, name: string, wrap: (original: Method, args: unknown[]) => unknown): void {
  const original: Method = Reflect.get(owner, name);
  const value = (...args: unknown[]) => wrap(original, args);
  Object.defineProperty(owner, name, { value, configurable: true, writable: true });
}

/** A job has the callback `ondone`, returns a promise, or is synchronous. */
export function orderCryptoJob(job: { ondone?: Method }, run: RunningTest): void {
  wrapMethod(job, 'run', (original, args) => {
    const { ondone } = job;
    const result = original.apply(job, args);
    const finish = ondone !== undefined || types.isPromise(result) ? beginJob(run) : null;
    if (finish === null) return result;
    if (ondone !== undefined) {
      job.ondone = (...results) => finish(() => ondone.apply(job, results));
      return result;
    }
    return new Promise((resolve) => {
      const settle = () => finish(() => resolve(result));
      (result as Promise<unknown>).then(settle, settle);
    });
  });
}

/** Each `write` of a zlib handle ends with a call of `onerror`, or of the function that `init` received. */
export function orderZlibJobs(handle: object, run: RunningTest): void {
  let pending: Finish | null = null;
  const deferred =
    (callback: Method): Method =>
    (...results) => {
      const [finish, deliver] = [pending, () => callback.apply(handle, results)];
      pending = null;
      if (finish === null) deliver();
      else finish(deliver);
    };
  let hasDeferredErrors = false;
  wrapMethod(handle, 'init', (original, args) =>
    original.apply(
      handle,
      args.map((each) => (typeof each === 'function' ? deferred(each as Method) : each)),
    ),
  );
  wrapMethod(handle, 'write', (original, args) => {
    if (!hasDeferredErrors) Reflect.set(handle, 'onerror', deferred(Reflect.get(handle, 'onerror')));
    hasDeferredErrors = true;
    const result = original.apply(handle, args);
    pending = beginJob(run);
    return result;
  });
}
