/** Gives simulated code virtual timers, whether or not the runner has installed fake ones. */
import timers from 'node:timers';
import timerPromises from 'node:timers/promises';
import { runInThisContext } from 'node:vm';
import { processWide } from '../../../../util/processWide.ts';
import { createApplicationTimer } from '../runtime/adoptTimeout.ts';
import { simulatedContext } from '../runtime/context.ts';
import { real } from '../runtime/realTimers.ts';
import { findVirtualTimeout, VirtualTimeout } from '../runtime/virtualTimeout.ts';
import { type AnyFunction, intercept, patch } from './patch.ts';

const NAMES = ['setTimeout', 'setInterval', 'setImmediate'] as const;

const realQueueMicrotask: AnyFunction = processWide('queueMicrotask', () =>
  runInThisContext('queueMicrotask'),
);

function patchCallbackTimers(owner: object): void {
  for (const name of ['setTimeout', 'setInterval']) {
    patch(owner, name, ({ run }, callback, delayMs, ...args) => {
      // Lets Node throw its own error.
      if (typeof callback !== 'function') return real.setTimeout(callback);
      const call = (): void => Reflect.apply(callback, timer, args);
      const timer = new VirtualTimeout(run.loop, call, Number(delayMs), name === 'setInterval');
      return timer;
    });
  }
  // Code outside the simulation can clear a virtual timer too.
  for (const name of ['clearTimeout', 'clearInterval']) {
    intercept(owner, name, (original, self, args) => {
      const timer = findVirtualTimeout(args[0]);
      if (timer !== undefined) timer.close();
      else Reflect.apply(simulatedContext() === undefined ? original : real.clearTimeout, self, args);
    });
  }
  patch(owner, 'setImmediate', ({ run }, callback, ...args) => {
    const immediate = real.setImmediate(callback, ...args);
    if (run.isOver) real.clearImmediate(immediate);
    return immediate;
  });
  patch(owner, 'clearImmediate', (_, immediate) => real.clearImmediate(immediate));
}

export function patchTimers(): void {
  patchCallbackTimers(globalThis);
  patchCallbackTimers(timers);
  for (const name of NAMES) {
    const wait: AnyFunction = real.promises[name];
    patch(timerPromises, name, ({ run }, ...args) =>
      run.isOver && name !== 'setInterval'
        ? new Promise(() => {})
        : createApplicationTimer(() => wait(...args)),
    );
  }
  patch(AbortSignal, 'timeout', (_, delayMs) => createApplicationTimer(() => real.abortAfter(delayMs)));
  // Jest's fake timers replace these two as well.
  if (process.nextTick !== real.nextTick)
    patch(process, 'nextTick', (_, callback, ...args) => real.nextTick(callback, ...args));
  if (queueMicrotask !== realQueueMicrotask)
    patch(globalThis, 'queueMicrotask', (_, callback) => realQueueMicrotask(callback));
}
