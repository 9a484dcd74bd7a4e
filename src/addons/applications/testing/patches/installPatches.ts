/** Patches Node for simulated code. Outside a simulation every patched function behaves as before. */
import { AsyncResource } from 'node:async_hooks';
import { syncBuiltinESMExports } from 'node:module';
import { realProcess } from '../../../../util/processWide.ts';
import { runInContext, simulatedContext } from '../runtime/context.ts';
import { patchClientOwnership } from './clientOwnership.ts';
import { patchClocks } from './clocks.ts';
import { patchDns } from './dns.ts';
import { patchHttp } from './http.ts';
import { patchNetwork } from './network.ts';
import { intercept } from './patch.ts';
import { patchRandomness } from './randomness.ts';
import { patchServers } from './servers.ts';
import { patchTimers } from './timers.ts';

const UNCAUGHT_EVENTS: readonly unknown[] = ['uncaughtException', 'unhandledRejection'];

/** An error that would crash the application fails its run, instead of the test runner's process. */
function patchUncaughtErrors(): void {
  intercept(realProcess, 'emit', (original, self, args) => {
    const context = UNCAUGHT_EVENTS.includes(args[0]) ? simulatedContext() : undefined;
    if (context === undefined) return Reflect.apply(original, self, args);
    context.run.fail(args[1]);
    return true;
  });
}

/**
 * A function that was bound to an earlier context stays simulated when simulated code calls it. node-redis binds
 * setTimeout to the context of its own import, and its command time-outs would otherwise run in real time.
 */
function patchBoundFunctions(): void {
  intercept(AsyncResource.prototype, 'runInAsyncScope', (original, self, args) => {
    const caller = simulatedContext();
    if (caller === undefined) return Reflect.apply(original, self, args);
    const [bound, boundSelf, ...boundArgs] = args;
    const call = () => Reflect.apply(bound as () => unknown, boundSelf, boundArgs);
    return original.call(self, () =>
      simulatedContext()?.run === caller.run ? call() : runInContext(caller, call),
    );
  });
}

/** The patches stay, because code that a run leaves behind must never reach the real network. */
export function installPatches(): void {
  patchTimers();
  patchClocks();
  patchRandomness();
  patchNetwork();
  patchServers();
  patchHttp();
  patchDns();
  patchClientOwnership();
  patchUncaughtErrors();
  patchBoundFunctions();
  syncBuiltinESMExports();
}
