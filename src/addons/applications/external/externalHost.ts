/**
 * Connects code outside the simulation to the simulated network. The code's end of each connection belongs to a
 * process whose stimuli only call listeners.
 */
import { unixUs } from '../../../../models/calendar.ts';
import type { Push, Reply, Request } from '../../../../models/commands.ts';
import type {
  Behaviour,
  CloseReason,
  ConnectFailure,
  ConnectionId,
  Host,
  KeepAlive,
} from '../../../../models/process.ts';
import type { World } from '../../../engine/world.ts';
import { NO_PORT, type Program } from '../../../engine/worldPlan.ts';

/** Called while the world handles an event, so a listener must not call into the world. */
export interface ConnectionListener {
  connected(): void;
  failed(reason: ConnectFailure): void;
  received(message: Reply | Push): void;
  closed(reason: CloseReason): void;
}

/** Each call takes effect at the world's present instant, and is ignored once the connection has ended. */
export interface ExternalConnection {
  readonly id: ConnectionId;
  /** Requests sent before the connection is established are queued until then. */
  send(requests: readonly Request[]): void;
  /** Half-close: replies still arrive, and `closed` follows when the server has read the FIN. */
  end(): void;
  /** The listener is not called after this. */
  close(): void;
  setKeepAlive(keepAlive: KeepAlive | null): void;
  /** While the code does not read, what the server sends waits there. */
  setReading(isReading: boolean): void;
}

type Listeners = Map<ConnectionId, ConnectionListener>;

function takeListener(listeners: Listeners, connection: ConnectionId): ConnectionListener | undefined {
  const listener = listeners.get(connection);
  listeners.delete(connection);
  return listener;
}

const ignore = () => {};

/** The listeners are not part of the world's state, which is plain data. */
function externalBehaviour(listeners: Listeners): Behaviour<unknown, null, null> {
  return {
    format: () => null,
    boot: () => null,
    connected: (_state, _host, connection) => listeners.get(connection)?.connected(),
    failed: (_state, _host, connection, reason) => takeListener(listeners, connection)?.failed(reason),
    closed: (_state, _host, connection, reason) => takeListener(listeners, connection)?.closed(reason),
    receive: (_state, _host, connection, message) =>
      listeners.get(connection)?.received(message as Reply | Push),
    powerLoss() {
      // The outside code cannot lose power with its machine, so it is told that its connections are gone.
      for (const connection of [...listeners.keys()]) takeListener(listeners, connection)!.closed('reset');
    },
    accepted: ignore,
    wake: ignore,
    resumed: ignore,
    signal: ignore,
  };
}

const NO_TIME = { min: 0, max: 0 };

export function externalProgram(machine: number): Program {
  const listeners: Listeners = new Map();
  return {
    name: `external@${machine}`,
    machine,
    port: NO_PORT,
    behaviour: externalBehaviour(listeners),
    spec: listeners,
    bootUs: NO_TIME,
    killTeardownUs: NO_TIME,
  };
}

/** One machine, as outside code uses it. Call its methods only between the world's events. */
export class ExternalHost {
  readonly process: number;
  readonly machine: number;
  readonly #world: World;
  readonly #listeners: Listeners;

  /** `process` runs an {@link externalProgram}. */
  constructor(world: World, process: number) {
    const { machine, spec } = world.plan.programs[process]!;
    this.process = process;
    this.machine = machine;
    this.#world = world;
    this.#listeners = spec as Listeners;
  }

  get address(): string {
    return this.#world.state.machines[this.machine]!.address;
  }

  /** The machine's wall clock, in microseconds since 1970. */
  get unixUs(): number {
    const { nowUs, machines } = this.#world.state;
    return unixUs(nowUs + machines[this.machine]!.clockOffsetUs);
  }

  /** Looks up a hostname without blocking. The address is null if the lookup fails, which takes `lookupUs`. */
  resolve(hostName: string): { readonly address: string | null; readonly lookupUs: number } {
    const answer = this.#act((host) => {
      const address = host.resolve(hostName);
      const lookupUs = host.nowUs - this.#world.nowUs;
      host.stall(-lookupUs);
      return { address, lookupUs };
    });
    return answer ?? { address: null, lookupUs: 0 };
  }

  /** Starts to connect to a numeric address. Null while the machine has no power. */
  connect(address: string, port: number, listener: ConnectionListener): ExternalConnection | null {
    const id = this.#act((host) => host.connect(address, port));
    if (id === undefined) return null;
    this.#listeners.set(id, listener);
    return {
      id,
      send: (requests) =>
        this.#act((host) => {
          for (const request of requests) host.send(id, request);
        }),
      end: () => this.#world.halfClose(this.process, id),
      close: () => {
        this.#listeners.delete(id);
        this.#act((host) => host.close(id));
      },
      setKeepAlive: (keepAlive) => this.#world.setKeepAlive(this.process, id, keepAlive),
      setReading: (isReading) => this.#world.setReading(this.process, id, isReading),
    };
  }

  /** Undefined if the process is not running. */
  #act<Result>(act: (host: Host) => Result): Result | undefined {
    let result: Result | undefined;
    this.#world.interact(this.process, (_state, host) => {
      result = act(host);
    });
    return result;
  }
}
