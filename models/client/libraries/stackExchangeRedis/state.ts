/**
 * The state of the StackExchange.Redis model. As in the library, a multiplexer holds a bridge to each of its
 * nodes; there is one multiplexer for the Sentinels, and one for the master and its replicas.
 */

import type { HostPort } from '../../../network/address.ts';
import type { Application, LibraryLink } from '../application.ts';
import type { Credentials } from '../credentials.ts';
import type { StackExchangeSettings } from './options.ts';

export const TIMER = { heartbeat: 0, deadlines: 1 } as const;

/** A command that waits for a connection or for its reply. */
export interface PendingCommand {
  /** `ignored`: no caller waits for the reply. `handshake`: the last command of a new connection. */
  readonly purpose: 'write' | 'role' | 'handshake' | 'probe' | 'query' | 'ignored';
  /** The number of the write, reconfiguration or query that the command belongs to. */
  readonly id: number;
  readonly createdUs: number;
}

/** The library's relation to one node, which outlasts connections. */
export interface Bridge {
  readonly endpoint: HostPort;
  readonly credentials: Credentials;
  phase: 'disconnected' | 'connecting' | 'handshake' | 'connected';
  link: LibraryLink | null;
  connectStartUs: number;
  /** When the running connection attempt times out. */
  connectDeadlineUs: number;
  /** The connection attempts that heartbeats have started since the last connection. */
  retries: number;
  /** True from the loss of a connection until the next one: only the first attempt is immediate. */
  hasReconnected: boolean;
  /** True once the failure has been reported, which happens once between two connections. */
  hasReportedFailure: boolean;
  lastReadUs: number;
  lastWriteUs: number;
  lastRoleCheckUs: number;
  /** The commands that have been sent, oldest first. One that has timed out stays until its reply arrives. */
  sent: PendingCommand[];
  /** The commands that wait for a connection. */
  backlog: PendingCommand[];
  isReplica: boolean;
  /** An ACL denies ROLE. It still allows the library's HELLO, so the model then takes the Sentinels' word. */
  isRoleDenied: boolean;
  /** The node did not answer the last reconfiguration. A heartbeat clears this if it is connected. */
  isUnresponsive: boolean;
  /** The last reconfiguration found several masters, and chose another. */
  isRedundant: boolean;
}

/** A round in which the multiplexer probes all its nodes, and then chooses among the masters. */
export interface Reconfiguration {
  readonly id: number;
  readonly deadlineUs: number;
  /** By bridge. `connection`: the bridge was not connected, so its next attempt decides. */
  readonly outcomes: ('connection' | 'probe' | 'answered' | 'failed')[];
}

export interface Multiplexer {
  readonly bridges: Bridge[];
  reconfiguration: Reconfiguration | null;
  /** Where the search for a node starts; each command moves it on. */
  offset: number;
}

/** A question to all Sentinels at once, which ends when each has answered or `syncTimeout` has passed. */
export interface SentinelQuery {
  readonly id: number;
  readonly question: 'GET-MASTER-ADDR-BY-NAME' | 'REPLICAS' | 'SENTINELS';
  readonly deadlineUs: number;
  /** By Sentinel. `failed` includes an empty answer about the master. */
  readonly answers: (readonly HostPort[] | 'waiting' | 'failed')[];
  /** The library asks twice before it gives up. */
  readonly isRepeat: boolean;
}

/** A thread that compares the Sentinels' master with the multiplexer's (`SwitchPrimary`). */
export interface PrimarySwitch {
  /** `connect` creates the multiplexer of the servers; `restored` runs twice; `timer` runs again after a second. */
  readonly cause: 'connect' | 'event' | 'restored' | 'timer';
  /** What the thread waits for: a query, or a reconfiguration of the Sentinels or of the servers. */
  waitsFor: SentinelQuery | 'sentinels' | 'servers';
  master: HostPort | null;
}

export interface StackExchangeState {
  readonly settings: StackExchangeSettings;
  sentinels: Multiplexer;
  servers: Multiplexer;
  /** `ready` once `ConnectAsync` has returned. */
  phase: 'closed' | 'connecting' | 'ready';
  /**
   * The subscription to +switch-master on one Sentinel. The library uses the bridge's connection, with RESP3;
   * the model uses another one, which ends with it.
   */
  subscription: LibraryLink | null;
  switches: PrimarySwitch[];
  /** True from a failure of a server's connection until any of them is restored. */
  isPolling: boolean;
  nextPollUs: number;
  /** The master that the Sentinels named last. */
  master: HostPort | null;
  /** The last error that refused a handshake. */
  refusal: string | null;
  /** The bridge events that the multiplexers have not handled yet. */
  readonly events: { readonly bridge: Bridge; readonly kind: 'failed' | 'restored' | 'role changed' }[];
  heartbeatDueUs: number;
  lastId: number;
}

export type StackExchangeClient = Application<StackExchangeState>;
