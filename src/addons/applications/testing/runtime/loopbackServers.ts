/** The servers that the code under test has started. They listen on no real port. */
import { AsyncResource } from 'node:async_hooks';
import { type Server, Socket } from 'node:net';
import { Server as TlsServer } from 'node:tls';
import { getSystemErrorMap } from 'node:util';
import { LOOPBACK } from '../../../../../models/network/address.ts';
import type { ListenAddress, OwnServers, SimulatedContext } from './context.ts';
import { LoopbackSocket } from './loopbackSocket.ts';
import { runInScope } from './realTimers.ts';
import { connectError } from './socketErrors.ts';
import { pretendEncrypted } from './unencryptedTls.ts';
import { localPortOf } from './virtualSocket.ts';

/** The undocumented fields with which Node lets `close` wait for the open connections. */
interface NodeServer extends Server {
  readonly allowHalfOpen: boolean;
  _connections: number;
  _emitCloseIfDrained(): void;
}

interface LoopbackListener {
  readonly server: NodeServer;
  readonly place: ListenAddress;
  readonly context: SimulatedContext;
  readonly scope: AsyncResource;
}

/** Below the ports that systems assign, so that a real server in `outside` never gets the same one. */
const FIRST_FREE_PORT = 30_001;
const FREE_PORTS = 2000;

const addressInUse = (): number => [...getSystemErrorMap()].find(([, [code]]) => code === 'EADDRINUSE')![0];

export class LoopbackServers implements OwnServers {
  readonly #listeners = new Set<LoopbackListener>();
  /** Every place at which a server has listened. */
  readonly #used = new Set<ListenAddress>();
  #assignedPorts = 0;
  #connections = 0;

  /** Also true after the server has closed. */
  hasUsed(place: ListenAddress): boolean {
    return this.#used.has(place);
  }

  /** Returns what stands in for the handle of the operating system. Port 0 asks for a free one. */
  createHandle(
    server: Server,
    context: SimulatedContext,
    address: string | null,
    wanted: ListenAddress,
  ): object {
    const place = wanted || this.#freePort();
    const scope = new AsyncResource('sentinelsim.server');
    const listener = { server: server as NodeServer, place, context, scope };
    const getsockname = (out: object) => {
      const family = (address ?? '::').includes(':') ? 'IPv6' : 'IPv4';
      Object.assign(out, { address: address ?? '::', family, port: place });
      return 0;
    };
    return {
      ...(typeof place === 'number' && { getsockname }),
      listen: () => {
        if (this.#find(place, context)?.context.host === context.host) return addressInUse();
        this.#listeners.add(listener);
        this.#used.add(place);
        return 0;
      },
      close: () => this.#listeners.delete(listener),
      isLeftOver: () => context.run.isOver,
      fchmod: () => 0,
      ref() {},
      unref() {},
    };
  }

  connect(socket: Socket, context: SimulatedContext, place: ListenAddress): void {
    const localPort = localPortOf(this.#connections++);
    const addresses =
      typeof place === 'number'
        ? { localAddress: LOOPBACK, localPort, remoteAddress: LOOPBACK, remotePort: place }
        : {};
    new LoopbackSocket(socket, context).connect(addresses, () => {
      const listener = this.#find(place, context);
      if (listener !== undefined) return accept(listener);
      return typeof place === 'number'
        ? connectError('refused', LOOPBACK, place)
        : connectError('refused', place, undefined);
    });
  }

  /** The body can call a server of any host, but a host's own server comes first. */
  #find(place: ListenAddress, from: SimulatedContext): LoopbackListener | undefined {
    const candidates = [...this.#listeners].filter((listener) => listener.place === place);
    return candidates.find(({ context }) => context.host === from.host) ?? candidates[0];
  }

  #freePort(): number {
    const taken = new Set([...this.#listeners].map(({ place }) => place));
    let port = FIRST_FREE_PORT + (this.#assignedPorts++ % FREE_PORTS);
    while (taken.has(port)) port++;
    return port;
  }
}

function accept({ server, context, scope }: LoopbackListener): LoopbackSocket {
  let accepted: LoopbackSocket;
  runInScope(scope, () => {
    const socket = Object.assign(new Socket({ allowHalfOpen: server.allowHalfOpen }), { server });
    const isTls = server instanceof TlsServer;
    if (isTls) pretendEncrypted(socket, context);
    server._connections++;
    socket.once('close', () => {
      server._connections--;
      server._emitCloseIfDrained();
    });
    accepted = new LoopbackSocket(socket, context, () =>
      server.emit(isTls ? 'secureConnection' : 'connection', socket),
    );
  });
  return accepted!;
}
