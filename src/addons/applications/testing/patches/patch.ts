/** Replaces a function for simulated code only. All other callers reach the function that was there. */
import { processWide } from '../../../../util/processWide.ts';
import { type SimulatedContext, simulatedContext } from '../runtime/context.ts';

// biome-ignore lint/suspicious/noExplicitAny: the patched functions have signatures of every kind
export type AnyFunction = (...args: any[]) => any;

/** Patch → the function that it stands for, and the copy of this module that made it. */
const patches = processWide('patches', () => new WeakMap<object, { original: AnyFunction; copy: object }>());
const THIS_COPY = {};

/**
 * Does nothing if the patch is in place, so call it before each run: a runner's fake timers may have replaced it.
 * A proxy keeps the properties by which `util.promisify` and the runners recognise a function.
 */
export function intercept(
  owner: object,
  name: string,
  apply: (original: AnyFunction, self: unknown, args: unknown[]) => unknown,
): void {
  const current: AnyFunction | undefined = Reflect.get(owner, name);
  if (current === undefined) return;
  const earlier = patches.get(current);
  if (earlier?.copy === THIS_COPY) return;
  const original = earlier?.original ?? current;
  const proxy = new Proxy(original, { apply });
  patches.set(proxy, { original, copy: THIS_COPY });
  if (!Reflect.set(owner, name, proxy))
    Reflect.defineProperty(owner, name, { value: proxy, configurable: true, writable: true });
}

/** In simulated code, calls of `owner[name]` go to `simulated`. */
export function patch(
  owner: object,
  name: string,
  // biome-ignore lint/suspicious/noExplicitAny: see AnyFunction
  simulated: (context: SimulatedContext, ...args: any[]) => unknown,
): void {
  intercept(owner, name, (original, self, args) => {
    const context = simulatedContext();
    return context === undefined ? Reflect.apply(original, self, args) : simulated(context, ...args);
  });
}
