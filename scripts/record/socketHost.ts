/** A `Host` that runs a client model in real time, with TCP sockets and the machine's clock. */
import { createConnection, type Socket } from 'node:net';
import type { Message, Request } from '../../models/commands.ts';
import type { EventName } from '../../models/events.ts';
import type { Behaviour, ConnectFailure, ConnectionId, Host } from '../../models/process.ts';
import { createStream, type RandomStream } from '../../models/random.ts';
import { requestWords } from '../../models/requestWords.ts';
import { nowUs } from './clock.ts';
import { toPubSubMessage } from './pubSubMessage.ts';
import { encodeRequest, ReplyReader } from './resp.ts';

/** The JSON-serialisable start parameters of a client process. */
export interface SocketProcess<Spec> {
  readonly spec: Spec;
  readonly name: string;
  readonly address: string;
  /**
   * If true, outgoing connections bind to `address`. Needed when several nodes share one network namespace.
   */
  readonly bindsAddress: boolean;
  /** Pairs of hostname and address. */
  readonly names: readonly (readonly [string, string])[];
  readonly seed: number;
}

interface Connection {
  readonly socket: Socket;
  readonly address: string;
  readonly reader: ReplyReader;
  established: boolean;
  subscribed: boolean;
}

const FAILURES: Readonly<Record<string, ConnectFailure>> = {
  ECONNREFUSED: 'refused',
  ECONNRESET: 'refused',
  ETIMEDOUT: 'timed-out',
  EHOSTUNREACH: 'unreachable',
  ENETUNREACH: 'unreachable',
};
const TIMER_LATENESS_MS = 1;
/**
 * The client model adds a random delay to its own timers. So that lateness does not count twice, up to this
 * much lateness of a real timer is hidden from the model.
 */
const ABSORBED_LATENESS_US = 1000;
const IPV4_ADDRESS = /^\d+(\.\d+){3}$/;

export class SocketHost<Spec, State> implements Host {
  readonly #process: SocketProcess<Spec>;
  readonly #behaviour: Behaviour<Spec, State, unknown>;
  readonly #names: ReadonlyMap<string, string>;
  readonly #connections = new Map<ConnectionId, Connection>();
  readonly #streams = new Map<string, RandomStream>();
  #lastConnection = 0;
  #wakeAtUs = Number.POSITIVE_INFINITY;
  /** While a timer is being handled, the time that the model sees. Null otherwise. */
  #timerUs: number | null = null;
  #cancelWake: () => void = () => {};
  #stopped = false;
  #state: State | null = null;

  constructor(process: SocketProcess<Spec>, behaviour: Behaviour<Spec, State, unknown>) {
    this.#process = process;
    this.#names = new Map(process.names);
    this.#behaviour = behaviour;
  }

  boot(disk: unknown = null): void {
    this.#state = this.#behaviour.boot(this.#process.spec, disk, this);
  }

  /** The model's state. Valid only after `boot`. */
  get state(): State {
    return this.#state!;
  }

  /** Closes all connections, cancels the timers and returns the current state. */
  stop(): State {
    this.#stopped = true;
    this.#cancelWake();
    for (const { socket } of this.#connections.values()) socket.destroy();
    return this.state;
  }

  // --- Host ------------------------------------------------------------------------------------------------------

  get nowUs(): number {
    return this.#timerUs ?? nowUs();
  }

  get wallUs(): number {
    return nowUs();
  }

  get name(): string {
    return this.#process.name;
  }

  get address(): string {
    return this.#process.address;
  }

  resolve(hostName: string): string | null {
    return IPV4_ADDRESS.test(hostName) ? hostName : (this.#names.get(hostName) ?? null);
  }

  connect(address: string, port: number): ConnectionId {
    const { bindsAddress, address: localAddress } = this.#process;
    const socket = createConnection({
      host: address,
      port,
      noDelay: true,
      ...(bindsAddress ? { localAddress } : {}),
    });
    const id = ++this.#lastConnection;
    const connection: Connection = {
      socket,
      address,
      reader: new ReplyReader(),
      established: false,
      subscribed: false,
    };
    this.#connections.set(id, connection);
    socket.on('connect', () => this.#onConnect(id, connection));
    socket.on('data', (chunk: Buffer) => this.#onData(id, connection, chunk));
    socket.on('error', (error: NodeJS.ErrnoException) => this.#onEnd(id, connection, error.code ?? ''));
    socket.on('close', () => this.#onEnd(id, connection, ''));
    return id;
  }

  send(id: ConnectionId, message: Message): void {
    const connection = this.#connections.get(id);
    if (connection === undefined) return;
    const args = requestWords(message as Request);
    if (args[0] === 'SUBSCRIBE') connection.subscribed = true;
    connection.socket.write(encodeRequest(args));
  }

  close(id: ConnectionId): void {
    const connection = this.#connections.get(id);
    this.#connections.delete(id);
    connection?.socket.destroySoon();
  }

  abandon(id: ConnectionId): void {
    const connection = this.#connections.get(id);
    this.#connections.delete(id);
    connection?.socket.destroy();
  }

  outputFlow(id: ConnectionId): 'waiting' | 'flowing' {
    return this.#connections.get(id)?.socket.writableNeedDrain ? 'waiting' : 'flowing';
  }

  peerAddress(id: ConnectionId): string {
    return this.#connections.get(id)?.address ?? '';
  }

  localAddress(id: ConnectionId): string {
    return this.#connections.get(id)?.socket.localAddress ?? this.address;
  }

  announce(_event: EventName, _message: string): void {
    // Clients emit no events that a run result contains.
  }

  stall(_durationUs: number): void {
    throw new Error('a client in real time is never stalled by its model');
  }

  wakeAt(timeUs: number): void {
    if (timeUs === this.#wakeAtUs) return;
    this.#wakeAtUs = timeUs;
    this.#arm();
  }

  readonly isLogRead = false;

  log(): void {}

  diskWritable(): boolean {
    return true;
  }

  stream(concern: string): RandomStream {
    const known = this.#streams.get(concern);
    if (known !== undefined) return known;
    const stream = createStream(this.#process.seed, `${this.#process.name}/${concern}`);
    this.#streams.set(concern, stream);
    return stream;
  }

  exit(_status: number): void {
    this.stop();
  }

  // --- Timer and socket events ----------------------------------------------------------------------------------

  #arm(): void {
    this.#cancelWake();
    this.#cancelWake = () => {};
    if (this.#stopped || this.#wakeAtUs === Number.POSITIVE_INFINITY) return;
    // Node.js timers fire about 1 ms late, more than the client model's own timer delay (on average up to
    // 0.55 ms). So the last millisecond is polled with setImmediate.
    const remainingMs = Math.floor((this.#wakeAtUs - nowUs()) / 1000) - TIMER_LATENESS_MS;
    if (remainingMs >= 1) {
      const timer = setTimeout(() => this.#onTimer(), remainingMs);
      this.#cancelWake = () => clearTimeout(timer);
    } else {
      const immediate = setImmediate(() => this.#onTimer());
      this.#cancelWake = () => clearImmediate(immediate);
    }
  }

  #onTimer(): void {
    if (this.#stopped) return;
    if (nowUs() < this.#wakeAtUs) {
      this.#arm();
      return;
    }
    this.#timerUs = Math.max(this.#wakeAtUs, nowUs() - ABSORBED_LATENESS_US);
    this.#wakeAtUs = Number.POSITIVE_INFINITY;
    this.#behaviour.wake(this.state, this);
    this.#timerUs = null;
  }

  #isCurrent(id: ConnectionId, connection: Connection): boolean {
    return !this.#stopped && this.#connections.get(id) === connection;
  }

  #onConnect(id: ConnectionId, connection: Connection): void {
    if (!this.#isCurrent(id, connection)) return;
    connection.established = true;
    this.#behaviour.connected(this.state, this, id);
  }

  #onData(id: ConnectionId, connection: Connection, chunk: Buffer): void {
    for (const reply of connection.reader.read(chunk)) {
      if (!this.#isCurrent(id, connection)) return;
      const message = connection.subscribed ? toPubSubMessage(reply) : reply;
      this.#behaviour.receive(this.state, this, id, message);
    }
  }

  #onEnd(id: ConnectionId, connection: Connection, code: string): void {
    if (!this.#isCurrent(id, connection)) return;
    this.#connections.delete(id);
    connection.socket.destroy();
    if (connection.established) {
      const reason = code === 'ETIMEDOUT' ? 'timed-out' : code === '' ? 'closed' : 'reset';
      this.#behaviour.closed(this.state, this, id, reason);
    } else {
      this.#behaviour.failed(this.state, this, id, FAILURES[code] ?? 'unreachable');
    }
  }
}
