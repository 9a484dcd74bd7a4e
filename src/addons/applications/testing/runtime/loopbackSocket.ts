/** One end of a connection between two parts of the code under test. Faults of the network do not affect it. */
import type { Socket } from 'node:net';
import type { SimulatedContext } from './context.ts';
import { readError } from './socketErrors.ts';
import { type Done, type SocketAddresses, VirtualSocket } from './virtualSocket.ts';

/** The delay in each direction. It is not zero, so that a loop of requests advances the clock. */
const LATENCY_US = 250;
/** A write waits while the peer has this much left to read. */
const BUFFER_BYTES = 1 << 20;

export class LoopbackSocket extends VirtualSocket {
  readonly #onAccepted: () => void;
  #peer: LoopbackSocket | null = null;
  #bytesInFlight = 0;
  #blockedWrite: Done | null = null;
  #hasSentFin = false;

  /** `onAccepted` hands a server's end to its server. */
  constructor(socket: Socket, context: SimulatedContext, onAccepted = () => {}) {
    super(socket, context);
    this.#onAccepted = onAccepted;
    socket.resetAndDestroy = () => {
      this.#hasSentFin = true;
      if (this.#peer !== null) this.#peer.#reset();
      return socket.destroy();
    };
  }

  /** After the latency, `accept` returns the server's end, or the error of the attempt. */
  connect(addresses: SocketAddresses, accept: () => LoopbackSocket | Error): void {
    this.#later(() => {
      const peer = accept();
      if (peer instanceof LoopbackSocket) [this.#peer, peer.#peer] = [peer, this];
      this.#later(() => {
        if (!(peer instanceof LoopbackSocket)) {
          this.socket.destroy(peer);
          return;
        }
        this.establish(addresses);
        this.emitConnect();
      });
      if (peer instanceof LoopbackSocket) peer.#accepted(addresses);
    });
  }

  #accepted({ localAddress, localPort, remoteAddress, remotePort }: SocketAddresses): void {
    const mirrored = {
      localAddress: remoteAddress,
      localPort: remotePort,
      remoteAddress: localAddress,
      remotePort: localPort,
    };
    this.establish(mirrored as SocketAddresses);
    this.inScope(this.#onAccepted);
  }

  #later(task: () => void): void {
    this.context.run.loop.after(LATENCY_US, this.whileOpen(task));
  }

  #reset(): void {
    this.#later(() => this.socket.destroy(readError('reset')));
  }

  protected send(bytes: Buffer, done: Done): void {
    const peer = this.#peer!;
    this.#bytesInFlight += bytes.length;
    this.context.run.loop.after(LATENCY_US, () => {
      this.#bytesInFlight -= bytes.length;
      if (peer.socket.destroyed) this.#reset();
      else if (bytes.length > 0) peer.inScope(() => peer.receive(bytes));
      this.#unblock();
    });
    if (this.#isFull) this.#blockedWrite = done;
    else done();
  }

  get #isFull(): boolean {
    const { socket } = this.#peer!;
    return this.#bytesInFlight + (socket.destroyed ? 0 : socket.readableLength) >= BUFFER_BYTES;
  }

  #unblock(): void {
    const done = this.#blockedWrite;
    if (done === null || this.#isFull) return;
    this.#blockedWrite = null;
    this.whileOpen(done)();
  }

  protected override onRead(): void {
    const peer = this.#peer;
    if (peer !== null && peer.#blockedWrite !== null) peer.#later(() => peer.#unblock());
  }

  protected halfClose(): void {
    const peer = this.#peer;
    if (peer === null || this.#hasSentFin) return;
    this.#hasSentFin = true;
    peer.#later(() => peer.receive(null));
  }

  protected close(): void {
    this.halfClose();
    this.onRead();
  }
}
