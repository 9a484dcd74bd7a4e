/** Connects simulated code to the simulated network, and keeps it off the real one. */
import { Socket } from 'node:net';
import tls, { TLSSocket } from 'node:tls';
import { processWide } from '../../../../util/processWide.ts';
import { outsideOf, type RunningTest, type SimulatedContext, simulatedContext } from '../runtime/context.ts';
import { isThisMachine } from '../runtime/nodeAddresses.ts';
import { real } from '../runtime/realTimers.ts';
import { type ConnectOptions, SimulatedSocket } from '../runtime/simulatedSocket.ts';
import {
  outsideAccessError,
  realWorkError,
  SimulationError,
  simulatedServerError,
} from '../runtime/simulationError.ts';
import { unknownTargetError } from '../runtime/socketErrors.ts';
import { pretendEncrypted } from '../runtime/unencryptedTls.ts';
import { withRealLookups } from './dns.ts';
import { type AnyFunction, intercept, patch } from './patch.ts';
import { isReserved } from './reservedEndpoints.ts';

/** The runs that failed because their real work tried to connect to a node. */
const failedRuns = processWide('runs failed by a connection', () => new WeakSet<RunningTest>());

type SocketOptions = ConnectOptions & { readonly path?: string };

/** Reads the overloads of `socket.connect`. `net.connect` passes its arguments as one array. */
function readArguments(args: readonly unknown[]): {
  options: SocketOptions;
  onConnect: AnyFunction | undefined;
} {
  const list = Array.isArray(args[0]) ? args[0] : args;
  const [first, second] = list;
  const onConnect = list.find((each) => typeof each === 'function');
  if (typeof first === 'object' && first !== null) return { options: first, onConnect };
  if (typeof first === 'string' && Number.isNaN(Number(first)))
    return { options: { path: first }, onConnect };
  return { options: { port: first, ...(typeof second === 'string' ? { host: second } : {}) }, onConnect };
}

/** Leaves a socket connecting. Writes wait instead of failing with an error of their own. */
function leavePending(socket: Socket): Socket {
  return Object.assign(socket, { connecting: true, _write: () => {}, _writev: () => {} });
}

/** Like a real socket, a closed one can connect again. */
function reopen(socket: Socket): void {
  if (socket.destroyed) (socket as Socket & { _undestroy(): void })._undestroy();
}

function refuse(socket: Socket, error: Error): Socket {
  reopen(socket);
  leavePending(socket);
  real.nextTick(() => socket.destroy(error));
  return socket;
}

/** The port or path, if the options name a server that the test has started. */
function ownServerIn({ servers }: RunningTest, { path, host, port }: SocketOptions): number | string | null {
  const place = path || (isThisMachine(host || 'localhost') ? Number(port) : null);
  return place !== null && servers.hasUsed(place) ? place : null;
}

function connectSimulated(context: SimulatedContext, socket: Socket, args: readonly unknown[]): Socket {
  const { options, onConnect } = readArguments(args);
  const { run } = context;
  const ownServer = ownServerIn(run, options);
  if (options.path && ownServer === null)
    return refuse(socket, unknownTargetError(`connect ${options.path}`, SimulationError));
  if (socket instanceof TLSSocket) {
    const error = new SimulationError(
      'This TLS connection was not opened through the patched tls.connect(), so it cannot be simulated.\n' +
        "Fix: import sentinelsim/testing before the client, or turn the client's TLS options off in this test.",
    );
    run.fail(error);
    return refuse(socket, error);
  }
  reopen(socket);
  if (onConnect !== undefined) socket.once('connect', onConnect);
  if (ownServer === null) new SimulatedSocket(socket, context, options);
  else run.servers.connect(socket, context, ownServer);
  return socket;
}

/** `tls.connect` takes its options after a port and host too, and can upgrade an existing socket. */
function connectWithoutEncryption(context: SimulatedContext, ...args: unknown[]): Socket {
  const { options: target, onConnect } = readArguments(args);
  const options: SocketOptions & { socket?: Socket; timeout?: number } = Object.assign(
    {},
    target,
    ...args.filter((each) => typeof each === 'object'),
  );
  const socket = options.socket ?? new Socket();
  const emitSecure = () => socket.emit('secureConnect');
  pretendEncrypted(socket, context);
  if (onConnect !== undefined) socket.once('secureConnect', onConnect);
  if (options.socket === undefined) connectSimulated(context, socket, [options]);
  if (options.timeout) socket.setTimeout(options.timeout);
  if (socket.connecting) socket.once('ready', emitSecure);
  else real.nextTick(emitSecure);
  return socket;
}

/** Fails the running test that is responsible, because its client would hide the error and retry. */
function reportRefusal(target: string): Error {
  const run = outsideOf();
  const error = outsideAccessError(target, run);
  if (run?.isOver === false) {
    failedRuns.add(run);
    run.fail(error);
  }
  return error;
}

function connect(original: AnyFunction, self: unknown, args: unknown[]): Socket {
  const socket = self as Socket;
  const context = simulatedContext();
  if (context !== undefined) return connectSimulated(context, socket, args);
  const { options } = readArguments(args);
  const run = outsideOf();
  const ownServer = run === undefined ? null : ownServerIn(run, options);
  if (ownServer !== null) {
    const error = simulatedServerError(options.path ?? `${options.host || 'localhost'}:${ownServer}`);
    run!.fail(error);
    return refuse(socket, error);
  }
  if (options.path) return Reflect.apply(original, socket, args);
  const [host, port] = [String(options.host || 'localhost'), Number(options.port)];
  if (isReserved(host, port)) {
    const error = reportRefusal(`${host}:${port}`);
    // After an error the client would retry with real timers, and keep the process of the failed test alive.
    return run !== undefined && failedRuns.has(run) ? leavePending(socket) : refuse(socket, error);
  }
  if (run !== undefined) {
    // A name that the simulation does not know can still resolve to the address of a node.
    const onLookup = (_: unknown, address?: string) => {
      if (address && isReserved(address, port)) socket.destroy(reportRefusal(`${address}:${port}`));
    };
    socket.on('lookup', onLookup).once('close', () => socket.off('lookup', onLookup));
  }
  return withRealLookups(() => Reflect.apply(original, socket, args));
}

/** A connection that was opened before the simulation, such as one of a pool, is as real as a new one. */
function writeToRealSocket(original: AnyFunction, self: unknown, args: unknown[]): unknown {
  const context = simulatedContext();
  if (context === undefined) return Reflect.apply(original, self, args);
  const { remoteAddress, remotePort, connecting } = self as Socket;
  // Standard output and IPC channels are sockets too, but have no port.
  if (remotePort === undefined && !connecting) return Reflect.apply(original, self, args);
  const to = connecting ? '' : ` to ${remoteAddress}:${remotePort}`;
  const error = realWorkError(
    `a write to a real connection${to} that was opened outside the simulation`,
    ' A Redis client must be created inside the body, or imported with cluster.load().',
  );
  context.run.fail(error);
  return (args.at(-1) as AnyFunction)(error);
}

export function patchNetwork(): void {
  // Every TCP client of Node ends up here, whichever reference to `net.connect` it holds.
  intercept(Socket.prototype, 'connect', connect);
  for (const name of ['_write', '_writev']) intercept(Socket.prototype, name, writeToRealSocket);
  patch(tls, 'connect', connectWithoutEncryption);
}
