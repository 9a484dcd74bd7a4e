/** A scenario, read and checked: what is built, what happens to it when, and what is expected of it. */
import type { Shares } from '../../../models/client/libraries/application.ts';
import type { Task } from '../../../models/client/tasks.ts';
import type { Range } from '../../../models/random.ts';
import type { Deployment } from '../deployment/deployment.ts';
import type { Action } from './actionSyntax.ts';
import type { NetworkPlan } from './conditions.ts';

export type { LinkConditions, NetworkOverride, NetworkPlan } from './conditions.ts';
export type { Role, Target } from './targets.ts';
export type { Action };

export interface ClientPlan {
  readonly name: string;
  /** A node it runs beside (same machine), or null: a machine of its own. */
  readonly at: string | null;
  /** `sentinel`: asks all sentinels in deployment order; a list: only these; null: see `connect`. */
  readonly discover: 'sentinel' | readonly string[] | null;
  /** The name of the master that it asks Sentinels for; the first one when it is left out. */
  readonly master?: string;
  /** The node that a direct client talks to, or null. */
  readonly connect: string | null;
  readonly rediscover: 'on-error' | 'always';
  /** What its writes are, or what it waits for; keys of its own when this is left out. */
  readonly task?: Task;
  /** So many of it do the same side by side, each over a connection of its own; one when this is left out. */
  readonly connections?: number;
  /** One write every so often, in microseconds; null: no writes. */
  readonly writeUs: number | null;
  /** One read from a replica every so often, in microseconds; null: none. */
  readonly readsUs: number | null;
  /** Reply time-out in microseconds; null: none. */
  readonly timeoutUs: number | null;
  /** Drops its connection at a +switch-master of any sentinel. */
  readonly subscribe: boolean;
  readonly user: string | null;
  readonly password: string | null;
  /** Start, in microseconds relative to time zero. */
  readonly fromUs: number;
  /** The client library that it writes through; the plain client of the simulator when this is left out. */
  readonly library?: LibraryPlan;
  /** For this share of its time the application's core has other work; as on a recorded machine when this is left out. */
  readonly busy?: Shares;
}

export interface LibraryPlan {
  /** As written: `ioredis`, or `ioredis@5`. */
  readonly like: string;
  /** The library's own, as written. */
  readonly options: Readonly<Record<string, unknown>>;
}

export interface TimelineEntry {
  readonly atUs: number;
  readonly verb: Action;
}

/** How long a verb lasts that ends by itself. */
export function forUsOf(verb: Action): number | null {
  return 'forUs' in verb ? verb.forUs : null;
}

interface CountBounds {
  readonly atMost: number | null;
  readonly atLeast: number | null;
}

interface TimeBounds {
  readonly atMostUs: number | null;
  readonly atLeastUs: number | null;
}

/** An event, told by its name, its node (`@leader` and `@voters` of the first failover too) and the beginning of its message. */
export interface Moment {
  readonly event: string;
  readonly node: string | null;
  readonly message: string | null;
}

/** What must hold at the end; each carries its text as written, for the report. */
export type Expectation = { readonly text: string } & (
  | { readonly kind: 'failover'; readonly withinUs: number | null; readonly happens: boolean }
  /** How many failovers promoted a replica. */
  | ({ readonly kind: 'failovers' } & CountBounds)
  | ({ readonly kind: 'lostWrites'; readonly client: string | null } & CountBounds)
  | ({ readonly kind: 'downtime'; readonly client: string | null } & TimeBounds)
  /** From a client's first to its last refusal of this kind (`NOREPLICAS`), the longest of the clients. */
  | ({ readonly kind: 'refused'; readonly refusal: string; readonly client: string | null } & TimeBounds)
  /** How many keys a node has at the end. */
  | ({ readonly kind: 'keys'; readonly node: string } & CountBounds)
  /** The node that is the one master at the end. */
  | { readonly kind: 'master'; readonly node: string }
  /** An event that must (or must not) occur, optionally on a node. */
  | {
      readonly kind: 'event';
      readonly event: string;
      readonly node: string | null;
      readonly message: string | null;
      readonly happens: boolean;
    }
  /** From the first occurrence of one event to the first one of another that is not earlier. */
  | ({ readonly kind: 'elapsed'; readonly from: Moment; readonly to: Moment } & TimeBounds)
);

export interface Scenario {
  readonly name: string;
  readonly about: string;
  readonly deployment: Deployment;
  /** Plays and judges the built-in failover test too, as of a deployment alone. */
  readonly failoverTest?: true;
  readonly network: NetworkPlan;
  readonly dataset: { readonly keys: number; readonly valueBytes: number };
  /** Simulated before time zero, drawn from the run's seed, in microseconds. */
  readonly settleUs: Range;
  readonly durationUs: number;
  readonly clients: readonly ClientPlan[];
  readonly timeline: readonly TimelineEntry[];
  readonly expect: readonly Expectation[];
}
