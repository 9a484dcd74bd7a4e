/**
 * Moves one of Node's `Timeout` objects to virtual time. These are the timers that bypass the patched `setTimeout`:
 * Node's internal ones, as in `timers/promises`, and those of a function that a module saved before any patch.
 */
import { AsyncResource } from 'node:async_hooks';
import { processWide } from '../../../../util/processWide.ts';
import { real, runInScope } from './realTimers.ts';
import type { VirtualLoop } from './virtualLoop.ts';
import { MAX_DELAY_MS } from './virtualTimeout.ts';

/** The fields of Node's `Timeout`. They are undocumented, so `nodeInternals.ts` checks them. */
export interface NodeTimeout extends NodeJS.Timeout {
  _idleTimeout: number;
  _onTimeout(...args: unknown[]): void;
  _timerArgs: unknown[] | undefined;
  _repeat: number | null;
  _destroyed: boolean;
}

/** Node reuses cleared timers, so only the latest start of each may fire. */
const latestStarts = processWide('timer starts', () => new WeakMap<NodeTimeout, object>());

const creation = processWide('timer creation', () => ({ isKnown: false }));

/** Marks the timers that `create` makes as the application's, which saves reading the stack for each. */
export function createApplicationTimer<Result>(create: () => Result): Result {
  creation.isKnown = true;
  try {
    return create();
  } finally {
    creation.isKnown = false;
  }
}

/** Vitest uses timers of its own to pass on console output and to fetch modules; node:test, for subtests. */
const RUNNER_FRAME =
  /node_modules[\\/](birpc|vitest[\\/].*(rpc|console))|sendCall \(.*node_modules|stopTest \(node:/;

/** Call it while the timer is being created. */
export function isRunnerTimer(): boolean {
  return !creation.isKnown && RUNNER_FRAME.test(new Error().stack ?? '');
}

/** Call it in the `init` hook, which runs for a new timer and again when Node restarts a finished one. */
export function adoptTimeout(timeout: NodeTimeout, loop: VirtualLoop): void {
  const { _onTimeout, _idleTimeout, _timerArgs } = timeout;
  // A timer has no callback if it was cleared after it had fired, and then refreshed.
  if (!_onTimeout) return;
  const scope = new AsyncResource('sentinelsim.timer');
  const refreshRealTimer = () => Object.getPrototypeOf(timeout).refresh.call(timeout);
  const isAdopted = () => !timeout._destroyed && timeout._idleTimeout === MAX_DELAY_MS;
  const start = () => {
    const isCancelled = () => !isAdopted() || latestStarts.get(timeout) !== fire;
    const fire = (): void => {
      runInScope(scope, () => _onTimeout.apply(timeout, _timerArgs ?? []));
      if (isCancelled()) return;
      if (timeout._repeat !== null) start();
      else {
        real.clearTimeout(timeout);
        // As after a real timer has fired: `refresh` starts it again, unless it is cleared first.
        Object.assign(timeout, { _onTimeout, _idleTimeout, _timerArgs });
      }
    };
    latestStarts.set(timeout, fire);
    loop.after(Math.trunc(_idleTimeout) * 1000, fire, isCancelled);
    return timeout;
  };
  // The real timer gets the longest delay, so that it never fires. Node has already scheduled it, so it is refreshed.
  timeout._idleTimeout = MAX_DELAY_MS;
  refreshRealTimer();
  timeout.refresh = () => (isAdopted() ? start() : refreshRealTimer());
  start();
}
