/** A TCP port on 127.0.0.1 that can refuse connections for a while. */
import { createServer, type Server, type Socket } from 'node:net';
import { LOOPBACK } from '../../../../models/network/address.ts';
import { listenOnLoopback } from '../../../util/loopback.ts';

export class LoopbackPort {
  port = 0;
  /** Until it is set, connections are reset. */
  onConnection = (socket: Socket): void => void socket.on('error', () => {}).resetAndDestroy();
  readonly #sockets = new Set<Socket>();
  readonly #server: Server;
  #isOpen = false;

  constructor() {
    this.#server = createServer({ allowHalfOpen: true, noDelay: true }, (socket) => {
      this.#sockets.add(socket);
      socket.on('close', () => this.#sockets.delete(socket));
      this.onConnection(socket);
    });
  }

  /** @param port 0 picks a free port. */
  async open(port: number): Promise<void> {
    this.port = await listenOnLoopback(this.#server, port);
    this.#isOpen = true;
    // Another program may have taken the port while it was closed. The next `setAccepting` tries again.
    this.#server.on('error', () => {
      this.#isOpen = this.#server.listening;
    });
  }

  /** Existing connections are not affected. */
  setAccepting(isAccepting: boolean): void {
    if (isAccepting === this.#isOpen) return;
    this.#isOpen = isAccepting;
    if (isAccepting) this.#server.listen(this.port, LOOPBACK);
    else this.#server.close();
  }

  close(): void {
    this.setAccepting(false);
    for (const socket of this.#sockets) socket.destroy();
  }
}
