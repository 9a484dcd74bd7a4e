/** The state of a go-redis client: its pools, dials, commands and master lookups. */
import type { Host } from '../../../process.ts';
import type { OwnRefusal } from '../../refusals.ts';
import type { SentinelAddress } from '../../state.ts';
import { type Application, type ApplicationSpec, type Endpoint, type Line, NEVER } from '../application.ts';
import { type OptionsOf, optionsInForce } from '../options.ts';
import { HABITS, type Habits, OPTIONS, OPTIONS_9_17 } from './options.ts';

/** A connection that belongs to a pool. */
export interface Member {
  readonly link: Line;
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
  readonly idle: Member[];
  /**
   * Failed dials since the pool was created or a probe succeeded. Once this reaches `PoolSize`, commands fail
   * immediately.
   */
  failedDials: number;
  lastFailure: Failure;
  isClosed: boolean;
}

/** The opening of one connection, with its retries. */
export interface Dial {
  readonly pool: Pool;
  /** A `probe` only tests whether dialling works again; an `idle` dial serves `MinIdleConns`. */
  readonly purpose: 'command' | 'idle' | 'probe';
  /** The command waiting for this dial. Null if there is none. */
  call: Call | null;
  /** Null between two attempts and during the master lookup. */
  link: Line | null;
  /** When the current attempt times out or the next one starts. */
  dueUs: number;
  /** The deadline for all attempts together. */
  readonly endsUs: number;
  failures: number;
}

/** One command, across all its attempts. */
export interface Call {
  readonly pool: Pool;
  /** The master lookup that this Sentinel query belongs to. Null for the application's own command. */
  readonly lookup: Search | null;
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
  pooled: Member | null;
  attempt: number;
  dueUs: number;
}

export interface Failure {
  readonly reason: OwnRefusal | string;
  /** If true, the command is not retried. */
  readonly isFinal: boolean;
  /**
   * If true, go-redis takes the error for the expiry of the dial to the master and asks no other Sentinel.
   */
  readonly endsLookup?: boolean;
}

/** A lookup of the master's address, on behalf of a dial to the master. */
export interface Search {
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
  masterAddress: Endpoint | null;
}

/** A step that one module of the model queues for another, to be run after the current event. */
export type Errand =
  | { readonly kind: 'turn'; readonly pool: Pool }
  | { readonly kind: 'use'; readonly call: Call }
  | { readonly kind: 'fail'; readonly call: Call; readonly failure: Failure }
  | { readonly kind: 'search'; readonly dial: Dial; readonly endsUs: number }
  | {
      readonly kind: 'answer';
      readonly call: Call;
      readonly master: Endpoint | null;
      readonly endsLookup: boolean;
    };

export interface GoRedis {
  readonly options: OptionsOf<typeof OPTIONS>;
  readonly behaviour: Habits;
  readonly master: Pool;
  masterAddress: Endpoint | null;
  readonly sentinels: SentinelAddress[];
  /** The pool of the current Sentinel, which the client queries and subscribes to. */
  sentinelPool: Pool | null;
  listener: Line | null;
  /** When the +switch-master listener reconnects. */
  listenerRetryUs: number;
  /**
   * The first entry is reused for each write of the application. The others are Sentinel queries in progress.
   */
  calls: Call[];
  dials: Dial[];
  lookups: Search[];
  /** The lookup that holds the lock on replacing the current Sentinel. New lookups wait until it ends. */
  lockHolder: Search | null;
  /** Lookups waiting for the lock on replacing the current Sentinel, in arrival order. */
  queue: Search[];
  readonly deferredSteps: Errand[];
  sleepsUntilUs: number;
}

export type Client = Application<GoRedis>;

export const createPool = (sentinel: SentinelAddress | null): Pool => ({
  sentinel,
  idle: [],
  failedDials: 0,
  lastFailure: { reason: 'CLOSED', isFinal: false },
  isClosed: false,
});

export function createCall(pool: Pool, lookup: Call['lookup'], query: Call['query']): Call {
  return { pool, lookup, query, step: 'nothing', pooled: null, attempt: 0, dueUs: NEVER };
}

export function create({ options, version, sentinels }: ApplicationSpec): GoRedis {
  const master = createPool(null);
  return {
    options: optionsInForce(version === '9.17' ? OPTIONS_9_17 : OPTIONS, options),
    behaviour: HABITS[version]!,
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

export function wait(call: Call, host: Host, step: Call['step'], delayUs: number | null): void {
  call.step = step;
  call.dueUs = delayUs === null ? NEVER : host.nowUs + delayUs;
}
