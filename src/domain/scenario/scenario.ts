/**
 * A parsed and validated scenario: the deployment, its clients, the timeline of actions and the expectations.
 */

import type { CpuLoadRange } from '../../../models/client/libraries/application.ts';
import type { Task } from '../../../models/client/tasks.ts';
import type { Range } from '../../../models/random.ts';
import type { LibraryPlan } from '../clients/libraryPlan.ts';
import type { DataWorkload, Deployment } from '../deployment/deployment.ts';
import type { Action } from './actionSyntax.ts';
import { isEndedByStart } from './actionTable.ts';
import type { CheckName } from './checkNames.ts';
import type { NetworkPlan } from './networkConditions.ts';
import type { NextVersion } from './nextVersion.ts';
import { isOperation } from './operations.ts';
import type { THRESHOLDS, ThresholdName } from './thresholdTable.ts';

export type { LinkConditions, NetworkPlan } from './networkConditions.ts';
export type { Role, Target } from './targets.ts';
export type { Action };

export interface ClientPlan {
  readonly name: string;
  /** The node whose machine the client shares. Null gives the client its own machine. */
  readonly at: string | null;
  /** When a fault begins, the client moves from `at` to the machine of the server that is then the master. */
  readonly followsMaster?: true;
  /**
   * The Sentinels to ask: `sentinel` for all in deployment order, or a list of names. Null if the client uses
   * `connect`.
   */
  readonly discover: 'sentinel' | readonly string[] | null;
  /** The master name to ask the Sentinels for. Default: the first monitored master. */
  readonly master?: string;
  /** The node that a direct client connects to. Null if the client uses `discover`. */
  readonly connect: string | null;
  readonly rediscover: 'on-error' | 'always';
  /**
   * The client's workload: pushing or popping jobs, publishing or subscribing. Default: writing its own keys.
   */
  readonly task?: Task;
  /** The number of parallel connections, each running the same workload. Default: 1. */
  readonly connections?: number;
  /** The interval between writes, in microseconds. Null for no writes. */
  readonly writeUs: number | null;
  /** The interval between reads from a replica, in microseconds. Null for no reads. */
  readonly readsUs: number | null;
  /** The reply timeout in microseconds. Null for no timeout. */
  readonly timeoutUs: number | null;
  /** True if the client drops an idle connection when any Sentinel publishes `+switch-master`. */
  readonly subscribe: boolean;
  readonly user: string | null;
  readonly password: string | null;
  /** Set if `user` and `password` were not given, but taken from the deployment. */
  readonly isPasswordAssumed?: true;
  /** The credentials for the Sentinels. If absent, the client has those that each Sentinel requires. */
  readonly sentinelLogin?: { readonly user: PerSentinel; readonly password: PerSentinel };
  /** The start time, in microseconds relative to time zero. */
  readonly fromUs: number;
  /** The client library to model. Default: the simulator's built-in client. */
  readonly library?: LibraryPlan;
  /**
   * The share of time in which the application's CPU core is busy with other work, which slows its client
   * library. By default the seed picks a light or a heavy load.
   */
  readonly busy?: CpuLoadRange;
  /** Set for a generic client that `test` has added. */
  readonly isAdded?: true;
  /** Its lost writes count, but its downtime only for a threshold that names it. */
  readonly measuresLossOnly?: true;
}

/** One value for all Sentinels, or a value for each by its name. Null for none. */
export type PerSentinel = string | Readonly<Record<string, string>> | null;

export type { LibraryPlan };

export interface TimelineEntry {
  readonly atUs: number;
  readonly verb: Action;
  /** If set, the action waits from `atUs` on for this event, and follows it after the delay. */
  readonly after?: { readonly event: string; readonly delayUs: number };
}

/** Returns the duration of an action that ends by itself, or null for any other action. */
export function actionDurationUs(action: Action): number | null {
  return 'forUs' in action ? (action.forUs ?? null) : null;
}

/** True for `start` and `add-node`, for an operation, and for an action such as `kill` whose duration ends with one. */
export function startsNodes(action: Action): boolean {
  return (
    action.do === 'start' ||
    action.do === 'add-node' ||
    isOperation(action.do) ||
    (isEndedByStart(action.do) && actionDurationUs(action) !== null)
  );
}

interface CountBounds {
  readonly atMost: number | null;
  readonly atLeast: number | null;
}

interface TimeBounds {
  readonly atMostUs: number | null;
  readonly atLeastUs: number | null;
}

/**
 * Matches an event by its name, its node and a prefix of its message. The node may be `@leader`, the Sentinel
 * that led the first failover, or `@voters`, the other Sentinels.
 */
export interface EventMatcher {
  readonly event: string;
  readonly node: string | null;
  readonly message: string | null;
}

/** `failover` can also say whether one happens at all. */
type PlainThreshold = Exclude<ThresholdName, 'failover'>;

type BoundsOf<Row> = Row extends { bounds: 'deadline' }
  ? { readonly withinUs: number }
  : Row extends { noun: null }
    ? TimeBounds
    : CountBounds;

type ThresholdExpectation<Name extends ThresholdName, Row = (typeof THRESHOLDS)[Name]> = {
  readonly kind: Name;
} & BoundsOf<Row> &
  (Row extends { takesClient: true } ? { readonly client: string | null } : unknown);

/** A condition that must hold at the end of the run. `text` describes it in the report. */
export type Expectation = { readonly text: string } & (
  | { readonly kind: 'failover'; readonly withinUs: number | null; readonly happens: boolean }
  | { [Name in PlainThreshold]: ThresholdExpectation<Name> }[PlainThreshold]
  /**
   * The time from a client's first to its last refusal of one kind, such as `NOREPLICAS`; the maximum over
   * the clients.
   */
  | ({ readonly kind: 'refused'; readonly refusal: string; readonly client: string | null } & TimeBounds)
  /** The number of keys on a node at the end. */
  | ({ readonly kind: 'keys'; readonly node: string } & CountBounds)
  /** The node that is the master at the end. */
  | { readonly kind: 'master'; readonly node: string }
  /** A built-in check of `test`. */
  | { readonly kind: 'check'; readonly name: CheckName }
  /** An event that must or must not occur, optionally on a given node. */
  | {
      readonly kind: 'event';
      readonly event: string;
      readonly node: string | null;
      readonly message: string | null;
      readonly happens: boolean;
    }
  /** The time from the first occurrence of one event to the next occurrence of another. */
  | ({ readonly kind: 'elapsed'; readonly from: EventMatcher; readonly to: EventMatcher } & TimeBounds)
);

export interface Scenario {
  readonly name: string;
  readonly about: string;
  readonly deployment: Deployment;
  /** What `deploy` replaces it with. */
  readonly next?: NextVersion;
  /** Also runs and checks the built-in failover test, as for a deployment without a scenario. */
  readonly failoverTest?: true;
  readonly network: NetworkPlan;
  readonly dataset: {
    readonly keys: number;
    readonly valueBytes: number;
    /** The user has stated no size, so the limits on memory and disk do not act. */
    readonly assumed?: true;
  };
  readonly workload?: DataWorkload;
  /** The range of the settling time before time zero, in microseconds. The run's seed picks the value. */
  readonly settleUs: Range;
  readonly durationUs: number;
  /** The last part of a derived duration, which is simulated only while resyncs need it. Ignored unless it ends at `durationUs`. */
  readonly resyncWait?: { readonly fromUs: number; readonly untilUs: number } | undefined;
  /** Equal to `durationUs` if the user has stated no duration. The run then follows an open write outage further. */
  readonly derivedDurationUs?: number | undefined;
  readonly clients: readonly ClientPlan[];
  readonly timeline: readonly TimelineEntry[];
  readonly expect: readonly Expectation[];
  /** The default of `--seed`. */
  readonly seed?: number;
  /** What a saved counterexample violates, and when. */
  readonly property?: string;
  readonly violationAtUs?: number;
}
