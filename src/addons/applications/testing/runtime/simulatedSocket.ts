/** A connection of the simulated network, from the code under test to a node. */
import type { Socket } from 'node:net';
import { nodeKeepAlive } from '../../../../../models/client/libraries/keepAlive.ts';
import type { Push, Reply } from '../../../../../models/commands.ts';
import type { HostPort } from '../../../../../models/network/address.ts';
import type { CloseReason, ConnectFailure } from '../../../../../models/process.ts';
import { RespConnection } from '../../../../domain/resp/respConnection.ts';
import { NO_PORT } from '../../../../engine/worldPlan.ts';
import { SECOND_US, toMs } from '../../../../util/time.ts';
import type { ExternalConnection } from '../../external/externalHost.ts';
import { ConnectionLog, commandName } from './connectionLog.ts';
import { isOutside, type SimulatedContext, simulatedContext } from './context.ts';
import { SimulationError } from './simulationError.ts';
import { connectError, lookupError, readError } from './socketErrors.ts';
import { type Done, localPortOf, VirtualSocket } from './virtualSocket.ts';

export interface ConnectOptions {
  readonly host?: string;
  readonly port?: number | string;
  readonly keepAlive?: boolean;
  readonly keepAliveInitialDelay?: number;
}

/** Linux's `tcp_keepalive_time`, which applies if a program gives no delay. */
const DEFAULT_KEEP_ALIVE_US = 7200 * SECOND_US;

export class SimulatedSocket extends VirtualSocket {
  readonly #log: ConnectionLog;
  readonly #codec = new RespConnection();
  #connection: ExternalConnection | null = null;
  #keepAliveUs = 0;
  #isReading = true;

  constructor(socket: Socket, context: SimulatedContext, options: ConnectOptions) {
    super(socket, context);
    const { run, hostName } = context;
    const asked = { host: options.host || 'localhost', port: Number(options.port) };
    const tls = 'encrypted' in socket;
    const reached = run.addresses.targetOf(context.host, asked);
    const isRefused = !tls && run.addresses.requiresTls(context.host, reached);
    const target = isRefused ? { ...reached, port: NO_PORT } : reached;
    const node = run.external.nodeAt(context.host, target.host, target.port);
    const to = `${asked.host}:${asked.port}`;
    this.#log = new ConnectionLog({ host: hostName, to, node, tls, openedAt: this.#nowMs });
    socket.setKeepAlive = (enable, delayMs) => this.#setKeepAlive(enable, delayMs);
    if (run.isOver) return;
    run.connections.push(this.#log);
    run.openConnections.add(this.#log);
    this.#setKeepAlive(options.keepAlive, options.keepAliveInitialDelay);
    this.#connect(asked, target);
  }

  get #nowMs(): number {
    return toMs(this.context.run.simulation.nowUs);
  }

  /** The socket and its errors show the address that the code asked for, also if that is forwarded. */
  #connect(asked: HostPort, target: HostPort): void {
    const { host, run } = this.context;
    const { address, lookupUs } = host.resolve(target.host);
    const isUnknownTarget = this.#log.record.node === null;
    if (address === null) {
      run.loop.after(lookupUs, () => this.#queue(() => this.#fail(lookupError(asked.host, isUnknownTarget))));
      return;
    }
    const shown = asked.host === target.host ? address : (host.resolve(asked.host).address ?? address);
    const failed = (reason: ConnectFailure) =>
      this.#queue(() => this.#fail(connectError(reason, shown, asked.port, isUnknownTarget)));
    this.#connection = host.connect(address, target.port, {
      connected: () => this.#queue(() => this.#onConnected(shown, asked.port)),
      failed,
      received: (message) => this.#onMessage(message),
      closed: (reason) => this.#queue(() => this.#onClosed(reason)),
    });
    // The machine has no power. The delay lets the clock advance under a client that retries at once.
    if (this.#connection === null) run.loop.after(SECOND_US, () => failed('unreachable'));
    else run.writes.watch(host, this.#connection.id, this.context.hostName);
  }

  #queue(task: () => void): void {
    this.context.run.loop.queue(this.whileOpen(task));
  }

  #fail(error: Error): void {
    this.#log.record.error = error.message;
    this.socket.destroy(error);
  }

  #onConnected(remoteAddress: string, remotePort: number): void {
    const localAddress = this.context.host.address;
    this.#log.record.connectedAt = this.#nowMs;
    this.#connection!.setKeepAlive(nodeKeepAlive(this.#keepAliveUs));
    this.establish({ localAddress, localPort: localPortOf(this.#connection!.id), remoteAddress, remotePort });
    this.emitConnect();
  }

  #onMessage(message: Reply | Push): void {
    this.#log.received(message, this.context.run.simulation.nowUs);
    if (this.#log.unread === '') this.#queue(() => this.#deliver());
    this.#log.unread += this.#codec.encode(message);
  }

  #deliver(): void {
    const bytes = Buffer.from(this.#log.unread, 'latin1');
    this.#log.unread = '';
    if (!this.receive(bytes)) this.#setReading(false);
  }

  protected override onRead(): void {
    this.#setReading(true);
  }

  /** Back-pressure: Node stops reading from the kernel while the stream's buffer is full. */
  #setReading(isReading: boolean): void {
    if (isReading === this.#isReading || this.context.run.isOver) return;
    this.#isReading = isReading;
    this.#connection?.setReading(isReading);
  }

  #onClosed(reason: CloseReason): void {
    if (!this.socket.writableEnded) this.#log.closedByPeer(this.context.run.simulation.nowUs);
    if (reason === 'closed') this.receive(null);
    else this.#fail(readError(reason));
  }

  protected send(bytes: Buffer, done: Done): void {
    const { run } = this.context;
    const requests = this.#codec.decode(bytes.toString('latin1'));
    for (const request of requests) {
      this.#log.sent(request, run.simulation.nowUs);
      run.prepareFor(commandName(request));
    }
    this.#connection!.send(requests);
    if (isOutside()) run.answerOutside(this.#log);
    done();
  }

  /** A write after the run has ended is dropped if it comes from that run's code. Other code gets an error. */
  protected override onLateWrite(done: Done): void {
    const writer = simulatedContext()?.run;
    if (writer === this.context.run) return;
    const error = new SimulationError(
      'This Redis client belongs to a simulation that has ended.\n' +
        'Fix: create a client inside each withCluster() body. If a module creates it on import, reset the module ' +
        'cache before cluster.load().',
    );
    if (writer !== undefined) writer.fail(error);
    else this.inScope(() => done(error));
  }

  protected halfClose(): void {
    this.#connection!.end();
  }

  protected close(): void {
    this.#log.record.closedAt = this.#nowMs;
    this.context.run.openConnections.delete(this.#log);
    this.#connection?.close();
  }

  #setKeepAlive(enable = false, delayMs = 0): Socket {
    // Node passes whole seconds to the kernel, and zero leaves the delay as it is.
    const delayUs = Math.floor(delayMs / 1000) * SECOND_US;
    this.#keepAliveUs = enable ? delayUs || this.#keepAliveUs || DEFAULT_KEEP_ALIVE_US : 0;
    if (!this.socket.connecting) this.#connection?.setKeepAlive(nodeKeepAlive(this.#keepAliveUs));
    return this.socket;
  }
}
