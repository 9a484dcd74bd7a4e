/**
 * Simulates `fetch`, `WebSocket` and whatever else uses undici's global dispatcher. Each simulated host gets a
 * dispatcher of its own, without undici's timers, because those share one clock in the process.
 */
import type { EventEmitter } from 'node:events';
import net from 'node:net';
import tls from 'node:tls';
import { runInThisContext } from 'node:vm';
import { type SimulatedContext, simulatedContext } from '../runtime/context.ts';
import { realWorkError } from '../runtime/simulationError.ts';
import { hasUnknownTarget } from '../runtime/socketErrors.ts';
import { type AnyFunction, intercept } from './patch.ts';

interface Dispatcher extends EventEmitter {
  dispatch: AnyFunction;
}

interface Timeouts {
  readonly headersTimeout?: number;
  readonly bodyTimeout?: number;
}

interface UrlOrigin {
  readonly hostname: string;
  readonly port: string;
  readonly protocol: string;
}

const GLOBAL_DISPATCHERS = [1, 2].map((version) => Symbol.for(`undici.globalDispatcher.${version}`));
/** Any other dispatcher, such as a MockAgent, is the test's own choice. */
const DEFAULT_CLASS = /^(EnvHttpProxy)?Agent$/;
const DEFAULT_TIMEOUT_MS = 300_000;
const NO_TIMEOUTS: Timeouts = { headersTimeout: 0, bodyTimeout: 0 };

function timeoutsOf(dispatcher: Dispatcher): Timeouts {
  const key = Object.getOwnPropertySymbols(dispatcher).find(({ description }) => description === 'options');
  return (key && Reflect.get(dispatcher, key)) ?? {};
}

/** After a write the client waits for headers, and after a read for more of the body. */
function applyTimeouts(socket: net.Socket, { headersTimeout, bodyTimeout }: Timeouts): void {
  let awaited = 'Headers';
  const restartOn = (method: string, part: string, timeoutMs = DEFAULT_TIMEOUT_MS) =>
    intercept(socket, method, (original, self, args) => {
      if (awaited !== part || !socket.timeout) socket.setTimeout(timeoutMs);
      awaited = part;
      return Reflect.apply(original, self, args);
    });
  restartOn('write', 'Headers', headersTimeout);
  restartOn('push', 'Body', bodyTimeout);
  socket.on('timeout', () => {
    const fields = { name: `${awaited}TimeoutError`, code: `UND_ERR_${awaited.toUpperCase()}_TIMEOUT` };
    socket.destroy(Object.assign(new Error(`${awaited} Timeout Error`), fields));
  });
}

function createDispatcher(shared: Dispatcher, { run }: SimulatedContext, timeouts: Timeouts): Dispatcher {
  const connect = ({ hostname, port, protocol }: UrlOrigin, done: AnyFunction) => {
    const isTls = protocol === 'https:';
    const options = { host: hostname, port: Number(port || (isTls ? 443 : 80)) };
    const socket = isTls ? tls.connect(options) : net.connect(options);
    socket.once('error', done).once('connect', () => {
      applyTimeouts(socket.off('error', done), timeouts);
      // The first connection of a process waits for undici to compile its parser.
      const release = run.hold();
      const onReady = () => {
        dispatcher.off('connect', onReady).off('connectionError', onReady);
        release();
      };
      dispatcher.on('connect', onReady).on('connectionError', onReady);
      done(null, socket);
    });
  };
  const options = { ...NO_TIMEOUTS, connect, allowH2: false, noProxy: '*' };
  const dispatcher: Dispatcher = Reflect.construct(shared.constructor, [options]);
  return dispatcher;
}

const dispatchers = new WeakMap<object, { request?: Dispatcher; upgrade?: Dispatcher }>();

function dispatch(original: AnyFunction, self: unknown, args: unknown[]): unknown {
  const context = simulatedContext();
  if (context === undefined) return Reflect.apply(original, self, args);
  const [shared, own] = [self as Dispatcher, dispatchers.get(context.host) ?? {}];
  dispatchers.set(context.host, own);
  const kind = (args[0] as { upgrade?: string }).upgrade ? 'upgrade' : 'request';
  own[kind] ??= createDispatcher(shared, context, kind === 'upgrade' ? NO_TIMEOUTS : timeoutsOf(shared));
  return own[kind].dispatch(...args);
}

/** `fetch` would only say "fetch failed". */
function explainRealTarget(error: { cause?: Error }): never {
  throw hasUnknownTarget(error?.cause)
    ? realWorkError('fetch()', ' To test your own server, start it inside the body.')
    : error;
}

/** Call it before each run, not on import, because it makes Node load undici. */
export function patchFetch(): void {
  // Under Jest, Node's `fetch` uses another global object than the test.
  for (const owner of [runInThisContext('globalThis.Response, globalThis'), globalThis]) {
    for (const key of GLOBAL_DISPATCHERS) {
      if (DEFAULT_CLASS.test(owner[key]?.constructor.name)) intercept(owner[key], 'dispatch', dispatch);
    }
  }
  intercept(globalThis, 'fetch', (original, self, args) => {
    const response = Reflect.apply(original, self, args);
    return simulatedContext() === undefined ? response : Promise.resolve(response).catch(explainRealTarget);
  });
}
