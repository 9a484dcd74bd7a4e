/** The state of a go-redis client: its pools, dials, commands and master lookups. */

import type { HostPort } from '../../../network/address.ts';
import type { Host } from '../../../process.ts';
import type { ClientErrorKind } from '../../refusals.ts';
import type { SentinelAddress } from '../../state.ts';
import { type Application, type ApplicationSpec, type LibraryLink, NEVER } from '../application.ts';
import { type OptionsOf, resolveOptions } from '../options.ts';
import { OPTIONS, OPTIONS_9_17, VERSION_BEHAVIOURS, type VersionBehaviour } from './options.ts';

/** A connection that belongs to a pool. */
export interface PooledConnection {
  readonly link: LibraryLink;
  /** `host:port`. */
  readonly address: string;
  /**
   * False until the handshake is sent, which happens on first use, also for connections dialled in advance.
   */
  isHandshakeSent: boolean;
  readonly createdUs: number;
  usedUs: number;
}

export interface Pool {
  /** The Sentinel that the pool connects to. Null for the master's pool. */
  readonly sentinel: SentinelAddress | null;
  /** Idle connections, the most recently used last. */
  readonly idle: PooledConnection[];
  /**
   * Failed dials since the pool was created or a background test dial (`probe`) succeeded. Once this reaches
   * `PoolSize`, commands fail immediately.
   */
  failedDials: number;
  lastFailure: GoRedisFailure;
  isClosed: boolean;
}

/** The opening of one connection, with its retries. */
export interface Dial {
  readonly pool: Pool;
  /** A `probe` only tests whether dialling works again; an `idle` dial serves `MinIdleConns`. */
  readonly purpose: 'command' | 'idle' | 'probe';
  /** The command waiting for this dial. Null if there is none. */
  call: GoRedisCall | null;
  /** Null between two attempts and during the master lookup. */
  link: LibraryLink | null;
  /** When the current attempt times out or the next one starts. */
  dueUs: number;
  /** The deadline for all attempts together. */
  readonly endsUs: number;
  failures: number;
}

/** One command, across all its attempts. */
export interface GoRedisCall {
  readonly pool: Pool;
  /** The master lookup that this Sentinel query belongs to. Null for the application's own command. */
  readonly lookup: MasterLookup | null;
  /**
   * What a Sentinel query asks for: the master's address or the other Sentinels. Null for the application's
   * own command.
   */
  readonly query: 'master' | 'others' | null;
  /**
   * What the command is waiting for. `turn`: a free slot, as `PoolSize` connections are in use or being
   * dialled. `takes`: it has a slot and is taking an idle connection. `greeting`: the handshake. `pause`: a
   * retry backoff.
   */
  step: 'turn' | 'takes' | 'dial' | 'greeting' | 'reply' | 'pause' | 'nothing';
  pooled: PooledConnection | null;
  attempt: number;
  dueUs: number;
}

export interface GoRedisFailure {
  readonly reason: ClientErrorKind | string;
  /** If true, the command is not retried. */
  readonly isFinal: boolean;
  /**
   * If true, go-redis treats this error as if the dial to the master had timed out, and asks no other
   * Sentinel.
   */
  readonly endsLookup?: boolean;
}

/** A lookup of the master's address, on behalf of a dial to the master. */
export interface MasterLookup {
  readonly dial: Dial;
  /** The deadline of the dial that needs the address. */
  readonly endsUs: number;
  isOver: boolean;
  /**
   * `waits`: blocked while another lookup chooses a Sentinel. `once`: asking the current Sentinel,
   * concurrently with other lookups. `queues`: waiting for its turn to choose. `twice`: asking the current
   * Sentinel again. `all`: asking all Sentinels.
   */
  stage: 'waits' | 'once' | 'queues' | 'twice' | 'all';
  masterAddress: HostPort | null;
}

/** A step that one module of the model queues for another, to be run after the current event. */
export type DeferredStep =
  | { readonly kind: 'turn'; readonly pool: Pool }
  | { readonly kind: 'use'; readonly call: GoRedisCall }
  | { readonly kind: 'fail'; readonly call: GoRedisCall; readonly failure: GoRedisFailure }
  | { readonly kind: 'search'; readonly dial: Dial; readonly endsUs: number }
  | {
      readonly kind: 'answer';
      readonly call: GoRedisCall;
      readonly master: HostPort | null;
      readonly endsLookup: boolean;
    };

export interface GoRedisState {
  readonly options: OptionsOf<typeof OPTIONS>;
  readonly behaviour: VersionBehaviour;
  readonly master: Pool;
  masterAddress: HostPort | null;
  readonly sentinels: SentinelAddress[];
  /** The pool of the current Sentinel, which the client queries and subscribes to. */
  sentinelPool: Pool | null;
  listener: LibraryLink | null;
  /** When the +switch-master listener reconnects. */
  listenerRetryUs: number;
  /**
   * The first entry is reused for each write of the application. The others are Sentinel queries in progress.
   */
  calls: GoRedisCall[];
  dials: Dial[];
  lookups: MasterLookup[];
  /** The lookup that holds the lock on replacing the current Sentinel. New lookups wait until it ends. */
  lockHolder: MasterLookup | null;
  /** Lookups waiting for the lock on replacing the current Sentinel, in arrival order. */
  queue: MasterLookup[];
  readonly deferredSteps: DeferredStep[];
  sleepsUntilUs: number;
}

export type GoRedisClient = Application<GoRedisState>;

export const createPool = (sentinel: SentinelAddress | null): Pool => ({
  sentinel,
  idle: [],
  failedDials: 0,
  lastFailure: { reason: 'CLOSED', isFinal: false },
  isClosed: false,
});

export function createCall(
  pool: Pool,
  lookup: GoRedisCall['lookup'],
  query: GoRedisCall['query'],
): GoRedisCall {
  return { pool, lookup, query, step: 'nothing', pooled: null, attempt: 0, dueUs: NEVER };
}

export function createState({ options, version, sentinels }: ApplicationSpec): GoRedisState {
  const master = createPool(null);
  return {
    options: resolveOptions(version === '9.17' ? OPTIONS_9_17 : OPTIONS, options),
    behaviour: VERSION_BEHAVIOURS[version]!,
    master,
    masterAddress: null,
    sentinels: [...sentinels],
    sentinelPool: null,
    listener: null,
    listenerRetryUs: NEVER,
    calls: [createCall(master, null, null)],
    dials: [],
    lookups: [],
    lockHolder: null,
    queue: [],
    deferredSteps: [],
    sleepsUntilUs: NEVER,
  };
}

export function setCallStep(
  call: GoRedisCall,
  host: Host,
  step: GoRedisCall['step'],
  delayUs: number | null,
): void {
  call.step = step;
  call.dueUs = delayUs === null ? NEVER : host.nowUs + delayUs;
}
