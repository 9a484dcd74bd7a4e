/** Node's own timer functions, read once, because a test runner's fake timers may replace them later. */
import { AsyncResource } from 'node:async_hooks';
import timers from 'node:timers';
import timerPromises from 'node:timers/promises';
import { processWide, realProcess } from '../../../../util/processWide.ts';

export const real = processWide('timers', () => ({
  setTimeout: timers.setTimeout,
  setInterval: timers.setInterval,
  setImmediate: timers.setImmediate,
  clearTimeout: timers.clearTimeout,
  clearInterval: timers.clearInterval,
  clearImmediate: timers.clearImmediate,
  promises: {
    setTimeout: timerPromises.setTimeout,
    setInterval: timerPromises.setInterval,
    setImmediate: timerPromises.setImmediate,
  },
  abortAfter: AbortSignal.timeout.bind(AbortSignal),
  runInAsyncScope: AsyncResource.prototype.runInAsyncScope,
  nextTick: realProcess.nextTick,
}));

/** Calls `act` in the context in which `scope` was created. The patched method would keep the caller's simulation. */
export function runInScope(scope: AsyncResource, act: () => void): void {
  real.runInAsyncScope.call(scope, act);
}
