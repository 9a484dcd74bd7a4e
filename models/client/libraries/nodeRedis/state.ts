/** The state of a node-redis Sentinel client. */
import type { Reply } from '../../../commands.ts';
import type { HostPort } from '../../../network/address.ts';
import type { Application, ApplicationSpec, LibraryLink } from '../application.ts';
import { type OptionsOf, resolveOptions } from '../options.ts';
import { OPTIONS } from './options.ts';

export const TIMER = {
  /** The retry of a failed rediscovery. */
  pause: 0,
  /** The earliest deadline of any connection. */
  peers: 1,
  command: 2,
  scan: 3,
} as const;

/**
 * The purpose of a connection. `survey`: querying a Sentinel during a rediscovery. `listener`: subscribed to
 * a Sentinel's events.
 */
export type PeerPurpose = 'survey' | 'listener' | 'master' | 'replica';

/** An inner client object of node-redis: one connection, which keeps its address across reconnects. */
export interface InnerClient {
  readonly purpose: PeerPurpose;
  readonly endpoint: HostPort;
  /** `host:port`. */
  readonly address: string;
  link: LibraryLink | null;
  /** `greeting`: in the handshake. `away`: waiting to reconnect. `closed`: closed permanently. */
  status: 'connecting' | 'greeting' | 'ready' | 'away' | 'closed';
  reconnects: number;
  /** Sequence numbers of the unanswered commands, oldest first. */
  readonly sent: number[];
  /** When `connectTimeout` or `socketTimeout` expires, or when the next reconnect starts. */
  dueUs: number;
  pingUs: number;
}

/** A running rediscovery of the topology. */
export interface Rediscovery {
  /** The index of the queried Sentinel. */
  sentinelIndex: number;
  readonly replies: Reply[];
  /** The number of consecutive failed attempts. */
  failures: number;
  /** True if another rediscovery was requested while this one was running. */
  mustRepeat: boolean;
  /** Connections that this rediscovery opened and that are not ready yet. */
  awaited: InnerClient[];
}

export interface NodeRedisState {
  readonly options: OptionsOf<typeof OPTIONS>;
  readonly seeds: readonly HostPort[];
  /** The `host:port` of the most recently created client object. */
  lastPeerAddress: string;
  sentinels: HostPort[];
  rediscovery: Rediscovery | null;
  /** All peers that are not closed. */
  peers: InnerClient[];
  /** The master and replica pools. A closed peer keeps its index until a rediscovery replaces it. */
  masters: InnerClient[];
  replicas: InnerClient[];
  /** The round-robin index into `replicas`. */
  replicaIndex: number;
  /** The number of failed attempts of the current command. */
  failures: number;
}

export type NodeRedisClient = Application<NodeRedisState>;

export function createState({ options, sentinels }: ApplicationSpec): NodeRedisState {
  const seeds = sentinels.map(({ host, port }) => ({ host, port }));
  return {
    options: resolveOptions(OPTIONS, options),
    seeds,
    lastPeerAddress: '',
    sentinels: [...seeds],
    rediscovery: null,
    peers: [],
    masters: [],
    replicas: [],
    replicaIndex: 0,
    failures: 0,
  };
}
