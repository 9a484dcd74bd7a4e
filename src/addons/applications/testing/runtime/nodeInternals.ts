/** Checks the undocumented parts of Node that simulations rely on, so that a release which changes one fails clearly. */
import { createHook } from 'node:async_hooks';
import { EventEmitter } from 'node:events';
import { ServerResponse } from 'node:http';
import { Server, Socket } from 'node:net';
import { VERSION } from '../../../../util/version.ts';
import type { NodeTimeout } from './adoptTimeout.ts';
import { real } from './realTimers.ts';
import { SimulationError } from './simulationError.ts';
import { VirtualTimeout } from './virtualTimeout.ts';

const nothing = () => {};

function hasTimeoutFields(): boolean {
  let fields: Partial<NodeTimeout> = {};
  const hook = createHook({
    init(_id, type, _trigger, resource) {
      if (type === 'Timeout') fields = { ...resource };
    },
  }).enable();
  const timeout = real.setInterval<[string]>(nothing, 7, 'argument') as NodeTimeout;
  hook.disable();
  real.clearInterval(timeout);
  return (
    fields._onTimeout === nothing &&
    fields._idleTimeout === 7 &&
    fields._repeat === 7 &&
    fields._timerArgs?.[0] === 'argument' &&
    fields._destroyed === false &&
    timeout._destroyed
  );
}

function clearsVirtualTimeout(): boolean {
  const timeout = new VirtualTimeout({ after: nothing }, nothing, 1);
  real.clearTimeout(timeout as unknown as NodeTimeout);
  return timeout._destroyed;
}

function marksClearedImmediate(): boolean {
  const immediate = real.setImmediate(nothing);
  real.clearImmediate(immediate);
  return Reflect.get(immediate, '_destroyed') === true;
}

function callsEmitterInit(): boolean {
  const init = Reflect.get(EventEmitter, 'init');
  let isCalled = false;
  Reflect.set(EventEmitter, 'init', () => {
    isCalled = true;
  });
  new EventEmitter();
  Reflect.set(EventEmitter, 'init', init);
  return isCalled;
}

const PROBES: Readonly<Record<string, () => boolean>> = {
  'the fields of Timeout': hasTimeoutFields,
  clearTimeout: clearsVirtualTimeout,
  'the fields of Immediate': marksClearedImmediate,
  'EventEmitter.init': callsEmitterInit,
  'Socket._undestroy': () => typeof Reflect.get(Socket.prototype, '_undestroy') === 'function',
  'Server._listen2': () => ['_listen2', '_emitCloseIfDrained'].every((name) => name in Server.prototype),
  'ServerResponse._storeHeader': () => '_storeHeader' in ServerResponse.prototype,
};

function passes(probe: () => boolean): boolean {
  try {
    return probe();
  } catch {
    return false;
  }
}

let changed: readonly string[] | undefined;

/** @throws SimulationError if this release of Node cannot run simulations. */
export function checkNodeInternals(): void {
  changed ??= Object.keys(PROBES).filter((name) => !passes(PROBES[name]!));
  if (changed.length === 0) return;
  throw new SimulationError(
    `sentinelsim/testing ${VERSION} cannot run on Node ${process.version}: it relies on internals that differ here (${changed.join(', ')}).\n` +
      'Fix: update sentinelsim, or use an earlier release of Node. If fake timers are on, import sentinelsim/testing before them.',
  );
}
