/** Gives simulated code the clocks of its simulated machine. */
import perfHooks from 'node:perf_hooks';
import { SECOND_US } from '../../../../util/time.ts';
import { type SimulatedContext, simulatedContext } from '../runtime/context.ts';
import { patch } from './patch.ts';

const NS_PER_SECOND = 1e9;

function unixMs({ run, host }: SimulatedContext): number {
  run.countClockRead();
  return Math.floor(host.unixUs / 1000);
}

function monotonicUs({ run }: SimulatedContext): number {
  run.countClockRead();
  return run.world.nowUs;
}

function hrtime(context: SimulatedContext, [seconds, nanoseconds] = [0, 0]): [number, number] {
  const ns = (monotonicUs(context) - seconds * SECOND_US) * 1000 - nanoseconds;
  return [Math.floor(ns / NS_PER_SECOND), ns % NS_PER_SECOND];
}

export function patchClocks(): void {
  patch(Date, 'now', unixMs);
  for (const owner of [performance, perfHooks.performance])
    patch(owner, 'now', (context) => monotonicUs(context) / 1000);
  patch(process, 'hrtime', hrtime);
  patch(process.hrtime, 'bigint', (context) => BigInt(monotonicUs(context)) * 1000n);
  patch(process, 'uptime', (context) => monotonicUs(context) / SECOND_US);
}

let dateUsers = 0;
let restoreDate = () => {};

/**
 * Replaces the `Date` constructor until the returned function is called. Unlike the other patches it does not stay,
 * because libraries compare constructors by identity.
 */
export function patchDateConstructor(): () => void {
  if (dateUsers++ === 0) restoreDate = replaceDate();
  return () => {
    if (--dateUsers === 0) restoreDate();
  };
}

function replaceDate(): () => void {
  const original = Date;
  const { prototype } = original;
  const originalConstructor = prototype.constructor;
  const proxy = new Proxy(original, {
    construct(target, args, newTarget) {
      const context = args.length === 0 ? simulatedContext() : undefined;
      return Reflect.construct(
        target,
        context ? [unixMs(context)] : args,
        newTarget === proxy ? target : newTarget,
      );
    },
    apply(target) {
      const context = simulatedContext();
      return context ? new target(unixMs(context)).toString() : target();
    },
  }) as DateConstructor;
  globalThis.Date = proxy;
  Reflect.set(prototype, 'constructor', proxy);
  return () => {
    if (globalThis.Date === proxy) globalThis.Date = original;
    Reflect.set(prototype, 'constructor', originalConstructor);
  };
}
