/** Takes over a `net.Socket`, so that it never gets a handle of the operating system. Subclasses carry its bytes. */
import { AsyncResource } from 'node:async_hooks';
import { Socket } from 'node:net';
import type { SimulatedContext } from './context.ts';
import { real, runInScope } from './realTimers.ts';
import { MAX_DELAY_MS, VirtualTimeout } from './virtualTimeout.ts';

export type Done = (error?: Error | null) => void;
type Chunk = { readonly chunk: Buffer | string; readonly encoding: BufferEncoding };

/** Both ends of a connection. A Unix socket has neither. */
export interface SocketAddresses {
  readonly localAddress?: string;
  readonly localPort?: number;
  readonly remoteAddress?: string;
  readonly remotePort?: number;
}

const FIRST_LOCAL_PORT = 32_768;
const LOCAL_PORTS = 28_232;

/** The client's port of the connection with this number, in Linux's range. */
export const localPortOf = (connection: number): number => FIRST_LOCAL_PORT + (connection % LOCAL_PORTS);

export abstract class VirtualSocket {
  protected readonly socket: Socket;
  protected readonly context: SimulatedContext;
  /** The socket's events run in the context of the code that opened it. */
  readonly #scope = new AsyncResource('sentinelsim.socket');
  #idleTimer: VirtualTimeout | null = null;
  #isClosed = false;

  constructor(socket: Socket, context: SimulatedContext) {
    this.socket = socket;
    this.context = context;
    // A time-out that was set before the first connect has one of Node's timers.
    const timeoutMs = Object.hasOwn(socket, 'setTimeout') ? 0 : socket.timeout;
    if (timeoutMs) {
      socket.setTimeout(0);
      this.#setTimeout(timeoutMs);
    }
    const methods = {
      connecting: true,
      _read: () => this.onRead(),
      _write: (chunk: Buffer | string, encoding: BufferEncoding, done: Done) =>
        this.#write([{ chunk, encoding }], done),
      _writev: (chunks: Chunk[], done: Done) => this.#write(chunks, done),
      _final: (done: Done) => this.#whenConnected(() => this.#final(done)),
      _destroy: (error: Error | null, done: Done) => this.#destroy(error, done),
      setTimeout: (delayMs: number, onTimeout?: () => void) => this.#setTimeout(delayMs, onTimeout),
      resetAndDestroy: () => socket.destroy(),
      ref: () => socket,
      unref: () => socket,
    };
    Object.assign(socket, methods);
    this.#define({ pending: true });
  }

  /** These three are called only while the run goes on. */
  protected abstract send(bytes: Buffer, done: Done): void;
  protected abstract halfClose(): void;
  protected abstract close(): void;

  /** The application wants more bytes. */
  protected onRead(): void {}

  /** A write after the end of the run. It is dropped. */
  protected onLateWrite(_done: Done): void {}

  protected inScope(task: () => void): void {
    runInScope(this.#scope, task);
  }

  /** Returns a function that runs `task` in the socket's context, unless the socket has been closed by then. */
  protected whileOpen(task: () => void): () => void {
    return () => {
      if (!this.#isClosed) this.inScope(task);
    };
  }

  protected establish(addresses: SocketAddresses): void {
    const { localAddress, localPort } = addresses;
    const family = localAddress && 'IPv4';
    const address = () => (family ? { address: localAddress, family, port: localPort } : {});
    this.#define({ connecting: false, pending: false, address, ...addresses });
    this.#define({ localFamily: family, remoteFamily: family });
    this.#idleTimer?.refresh();
  }

  protected emitConnect(): void {
    this.socket.emit('connect');
    this.socket.emit('ready');
  }

  /** Null stands for the peer's FIN. False if the stream's buffer is full. */
  protected receive(bytes: Buffer | null): boolean {
    if (bytes !== null) this.#idleTimer?.refresh();
    const hasRoom = this.socket.push(bytes);
    if (bytes === null) this.socket.read(0);
    return hasRoom;
  }

  /** Sets properties that `net.Socket` reads from its handle. */
  #define(values: Partial<Record<keyof Socket, unknown>>): void {
    for (const [name, value] of Object.entries(values))
      Object.defineProperty(this.socket, name, { value, configurable: true, writable: true });
  }

  #setTimeout(delayMs: number, onTimeout?: () => void): Socket {
    const { socket } = this;
    if (socket.destroyed) return socket;
    this.#idleTimer?.close();
    // Node starts no timer in these cases: it removes the listener, or throws.
    if (!Number.isFinite(delayMs) || delayMs <= 0)
      return Socket.prototype.setTimeout.call(socket, delayMs, onTimeout);
    this.#define({ timeout: delayMs });
    const emit = () => this.inScope(() => socket.emit('timeout'));
    this.#idleTimer = new VirtualTimeout(this.context.run.loop, emit, Math.min(delayMs, MAX_DELAY_MS));
    return onTimeout === undefined ? socket : socket.once('timeout', onTimeout);
  }

  #whenConnected(act: () => void): void {
    if (this.socket.connecting) this.socket.once('connect', act);
    else act();
  }

  #write(chunks: readonly Chunk[], done: Done): void {
    if (this.context.run.isOver) {
      this.onLateWrite(done);
      return;
    }
    const bytes = Buffer.concat(
      chunks.map(({ chunk, encoding }) => (typeof chunk === 'string' ? Buffer.from(chunk, encoding) : chunk)),
    );
    this.#whenConnected(() => {
      this.#idleTimer?.refresh();
      this.send(bytes, done);
    });
  }

  #final(done: Done): void {
    if (!this.context.run.isOver) this.halfClose();
    done();
  }

  #destroy(error: Error | null, done: Done): void {
    const { run } = this.context;
    this.#define({ connecting: false, pending: true });
    this.#idleTimer?.close();
    this.#isClosed = true;
    done(error);
    const emitClose = () => this.inScope(() => this.socket.emit('close', error !== null));
    if (run.isOver) {
      real.nextTick(emitClose);
      return;
    }
    this.close();
    run.loop.queue(emitClose);
  }
}
