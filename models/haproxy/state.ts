/** The state of an HAProxy process. */
import type { Message } from '../commands.ts';
import type { ConnectionId } from '../process.ts';
import type { BackendConfig, HaproxyConfig, ServerConfig } from './config.ts';

export const NEVER = Number.POSITIVE_INFINITY;

export interface RunningCheck {
  readonly connection: ConnectionId;
  /** The index of the next step. */
  step: number;
  /** The bytes received since the last command. */
  received: string;
}

export interface BackendServer {
  readonly backend: BackendConfig;
  readonly config: ServerConfig;
  address: string | null;
  /** Counts from 0 to `rise + fall - 1`. The server is up from `rise` on. */
  health: number;
  check: RunningCheck | null;
  /** The time-out of the running check, or else the start of the next. */
  checkDueUs: number;
}

/** A client's connection, and the one to a server that it is forwarded to. */
export interface ProxySession {
  readonly client: ConnectionId;
  /** The index in `HaproxyState.servers`. */
  server: number;
  /** 0 while the session waits to retry. */
  upstream: ConnectionId;
  /** What the client has sent so far. Null once the server is connected. */
  unsent: Message[] | null;
  retriesLeft: number;
  /** The next retry, the connect time-out or the idle time-out. */
  dueUs: number;
}

/** From `atUs` on, the client at this address was connected to this `address:port`. */
export interface Forwarding {
  readonly atUs: number;
  readonly client: string;
  readonly server: string;
}

export interface HaproxyState {
  readonly config: HaproxyConfig;
  /** The servers of all backends, in order. */
  readonly servers: BackendServer[];
  sessions: ProxySession[];
  lastChosen: number;
  /** On the disk, so that observers can tell after a restart which server acknowledged a write. */
  readonly forwardings: Forwarding[];
}

export function isUp({ health, config, address }: BackendServer): boolean {
  return address !== null && health >= config.rise;
}
