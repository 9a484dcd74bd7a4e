/** What a client of go-redis remembers: its pools, the dials that fill them, its commands, and its searches for the master. */
import type { Host } from '../../../process.ts';
import type { OwnRefusal } from '../../refusals.ts';
import type { SentinelAddress } from '../../state.ts';
import { type Application, type ApplicationSpec, type Endpoint, type Line, NEVER } from '../application.ts';
import { type OptionsOf, optionsInForce } from '../options.ts';
import { HABITS, type Habits, OPTIONS, OPTIONS_9_17 } from './options.ts';

/** A connection of a pool. */
export interface Member {
  readonly line: Line;
  /** `host:port`. */
  readonly address: string;
  /** Some are made in advance, and say who they are when they are used first. */
  isGreeted: boolean;
  readonly madeUs: number;
  usedUs: number;
}

export interface Pool {
  /** Null: wherever the master is. */
  readonly sentinel: SentinelAddress | null;
  /** The last used one last. */
  readonly idle: Member[];
  /** So many dials have failed since the pool was made, or a probe succeeded: with `PoolSize` of them, commands fail at once. */
  failedDials: number;
  lastFailure: Failure;
  isClosed: boolean;
}

/** Makes a connection, or gives up after some attempts. */
export interface Dial {
  readonly pool: Pool;
  /** `probe`: it only finds out whether dialling makes sense again. */
  readonly purpose: 'command' | 'idle' | 'probe';
  /** The command that waits for it, if one still does. */
  call: Call | null;
  /** Null: between two attempts, or while a sentinel is asked where the master is. */
  line: Line | null;
  /** When the attempt is over, or the next one due. */
  dueUs: number;
  /** When it is given up, whatever it does then. */
  readonly endsUs: number;
  failures: number;
}

/** A command, from its first attempt to its last. */
export interface Call {
  readonly pool: Pool;
  /** What it asks for the master on behalf of; null: it is the application's own. */
  readonly search: Search | null;
  /** `others`: who the other sentinels are. */
  readonly wants: 'master' | 'others' | null;
  /** What it waits for; `turn`: all of `PoolSize` are in use, or being made; `takes`: it has its turn, and looks for a connection. */
  step: 'turn' | 'takes' | 'dial' | 'greeting' | 'reply' | 'pause' | 'nothing';
  member: Member | null;
  attempt: number;
  dueUs: number;
}

export interface Failure {
  readonly why: OwnRefusal | string;
  /** The command is not tried again. */
  readonly isFinal: boolean;
  /** It is taken for the end of the dial that needs a sentinel's answer, so that no other sentinel is asked. */
  readonly endsSearch?: boolean;
}

/** Asks for the master, on behalf of a dial to it. */
export interface Search {
  readonly dial: Dial;
  /** Until then the dial waits for an answer. */
  readonly endsUs: number;
  isOver: boolean;
  /** The chosen sentinel is asked `once` by all that search, then by one after the other: `twice`, and then `all` are. */
  stage: 'waits' | 'once' | 'queues' | 'twice' | 'all';
  found: Endpoint | null;
}

/** What one part of the library leaves to another. */
export type Errand =
  | { readonly kind: 'turn'; readonly pool: Pool }
  | { readonly kind: 'use'; readonly call: Call }
  | { readonly kind: 'fail'; readonly call: Call; readonly failure: Failure }
  | { readonly kind: 'search'; readonly dial: Dial; readonly endsUs: number }
  | {
      readonly kind: 'answer';
      readonly call: Call;
      readonly found: Endpoint | null;
      readonly endsSearch: boolean;
    };

export interface GoRedis {
  readonly options: OptionsOf<typeof OPTIONS>;
  readonly habits: Habits;
  readonly master: Pool;
  masterAt: Endpoint | null;
  readonly sentinels: SentinelAddress[];
  /** That of the sentinel which is asked and listened to. */
  chosen: Pool | null;
  listener: Line | null;
  /** When the listener connects again. */
  listensUs: number;
  /** The first is the application's, for one write after the other; those to sentinels are here while they last. */
  calls: Call[];
  dials: Dial[];
  searches: Search[];
  /** The search that may leave the chosen sentinel for another one; all others wait meanwhile. */
  choosing: Search | null;
  /** Those that want to, in the order in which they came. */
  queue: Search[];
  readonly errands: Errand[];
  sleepsUntilUs: number;
}

export type Client = Application<GoRedis>;

export const createPool = (sentinel: SentinelAddress | null): Pool => ({
  sentinel,
  idle: [],
  failedDials: 0,
  lastFailure: { why: 'CLOSED', isFinal: false },
  isClosed: false,
});

export function createCall(pool: Pool, search: Call['search'], wants: Call['wants']): Call {
  return { pool, search, wants, step: 'nothing', member: null, attempt: 0, dueUs: NEVER };
}

export function create({ options, version, sentinels }: ApplicationSpec): GoRedis {
  const master = createPool(null);
  return {
    options: optionsInForce(version === '9.17' ? OPTIONS_9_17 : OPTIONS, options),
    habits: HABITS[version]!,
    master,
    masterAt: null,
    sentinels: [...sentinels],
    chosen: null,
    listener: null,
    listensUs: NEVER,
    calls: [createCall(master, null, null)],
    dials: [],
    searches: [],
    choosing: null,
    queue: [],
    errands: [],
    sleepsUntilUs: NEVER,
  };
}

export function wait(call: Call, host: Host, step: Call['step'], delayUs: number | null): void {
  call.step = step;
  call.dueUs = delayUs === null ? NEVER : host.nowUs + delayUs;
}
