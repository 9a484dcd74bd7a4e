/**
 * Ties a client to the test that created it. The async context alone is not enough: a hook or a real HTTP handler
 * that calls the client later has none, and the client may then connect, reconnect or duplicate itself.
 */
import { EventEmitter } from 'node:events';
import { Socket } from 'node:net';
import { outsideOf, type RunningTest, runOutside, simulatedContext } from '../runtime/context.ts';
import { intercept } from './patch.ts';

/** A client is an EventEmitter whose class has one of these. The second is that of node-redis's Sentinel factory. */
const CONNECT_METHODS = ['connect', 'getMasterClient'];

/** All methods of such a class, because any of them can reconnect through a private one. */
function clientMethods(prototype: object | null): string[] {
  if (prototype === null) return [];
  const inherited = clientMethods(Object.getPrototypeOf(prototype));
  if (!CONNECT_METHODS.some((name) => Object.hasOwn(prototype, name))) return inherited;
  const own = Object.entries(Object.getOwnPropertyDescriptors(prototype))
    .filter(([name, { value }]) => name !== 'constructor' && typeof value === 'function')
    .map(([name]) => name);
  return [...own, ...inherited];
}

/** Changes only the instance, so that other clients of the same library stay as they are. */
function bindMethods(client: object, run: RunningTest, isSimulated: boolean): void {
  const prototype = Object.getPrototypeOf(client);
  for (const name of client instanceof Socket ? ['connect'] : clientMethods(prototype)) {
    if (Object.hasOwn(client, name)) continue;
    // A proxy keeps the properties of a spy on the prototype.
    const value = new Proxy(prototype[name], {
      apply(_, self, args) {
        const call = () => Reflect.apply(prototype[name], self, args);
        if (simulatedContext() !== undefined) return call();
        if (isSimulated) run.onOutsideCall();
        return runOutside(run, call);
      },
    });
    Object.defineProperty(client, name, { value, configurable: true, writable: true });
  }
}

export function patchClientOwnership(): void {
  // The constructor of every EventEmitter calls this function.
  intercept(EventEmitter, 'init', (original, self, args) => {
    const run = simulatedContext()?.run ?? outsideOf();
    if (run !== undefined) bindMethods(self as object, run, outsideOf() === undefined);
    return Reflect.apply(original, self, args);
  });
}
