/** The run result: everything that a run reports, as plain data. Times are in ms relative to time zero. */

import type { ReceivedKind } from '../../../models/client/tasks.ts';
import type { FollowUp } from './followUp.ts';
import type { ImportedLogs } from './importedLogs.ts';
import type { NextCrash } from './nextCrash.ts';
import type { FailoverOutcome } from './outcomeTexts.ts';

export interface RunEvent {
  readonly t: number;
  readonly node: string;
  readonly event: string;
  readonly level: string;
  readonly message: string;
}

/**
 * A RESP2 value as JSON: strings, numbers, null and arrays. Maps are flat arrays, and an error is its
 * message.
 */
export type RespJson = string | number | null | readonly RespJson[];

export interface RunAction {
  readonly t: number;
  readonly do: string;
  /**
   * The targets, with roles resolved to node names. For a command: the node, then the command's arguments.
   */
  readonly args: readonly (string | number | readonly string[])[];
  readonly reply?: RespJson;
  /** The Kubernetes pods that the action affected as a whole. */
  readonly pods?: readonly string[];
  /** For `network` with a duration: the ms until the change ends. 0 in the entry that ends it. */
  readonly remainingMs?: number;
}

/** An action that did not take effect. */
export interface IneffectiveAction {
  /** The time of its timeline entry. */
  readonly t: number;
  readonly action: 'drain' | 'restore' | 'failover';
  readonly reason:
    | 'budget'
    | 'several-budgets'
    | 'no-backup'
    | 'not-loaded'
    | 'aof-loaded'
    | 'file-replaced'
    | 'other-master'
    | 'rejected'
    | 'no-promotion'
    | 'demoted';
  /** The pod that stays, the restored or promoted server, or the node that got the command. */
  readonly node: string;
  /** The budgets, the other master, or the code of the error. */
  readonly by?: readonly string[];
}

export interface RunFailover {
  readonly master: string;
  readonly epoch: number;
  readonly leader: string;
  readonly from: string;
  /** The selected replica. Null if none was selected. */
  readonly to: string | null;
  readonly outcome: FailoverOutcome;
  /** Set if the events or the actions show that the leader received SENTINEL FAILOVER. */
  readonly requested?: true;
  /** Set for `SENTINEL FAILOVER … COORDINATED`: after an election, the old master hands over with FAILOVER. */
  readonly coordinated?: true;
  /** For each Sentinel that marked the master as down: when it last knew it to work. Only in a simulated run. */
  readonly lastOkAt?: Readonly<Record<string, number>>;
  /** When the leader marked the master as down (SDOWN). Null if the events show no ODOWN of the leader. */
  readonly sdownAt: number | null;
  readonly odownAt: number | null;
  readonly tryAt: number;
  readonly electedAt: number | null;
  readonly selectedAt: number | null;
  /** When the leader learned from INFO that the replica is a master. */
  readonly promotedAt: number | null;
  /** The time of the leader's own `+switch-master`. */
  readonly switchAt: number | null;
  /** When the last running Sentinel switched to the new master. */
  readonly everySentinelAt: number | null;
  /** When the attempt ended without success. */
  readonly abortedAt: number | null;
}

export interface LostWrites {
  readonly count: number;
  readonly first: number | null;
  readonly last: number | null;
  /** Reason → number of writes. */
  readonly reasons: Readonly<Record<string, number>>;
}

/** The items that a client received: replies to reads, jobs or messages. */
export interface RunReceived {
  readonly wanted: ReceivedKind;
  readonly count: number;
  /** Periods without an item that are longer than both 300 ms and four times the median interval. */
  readonly gaps: readonly (readonly [number, number])[];
  /**
   * The number of published messages that this subscriber never got, counted from the first one it received.
   */
  readonly missed: number;
  /** The number of duplicate jobs, which a worker had received before. */
  readonly again: number;
}

/** Statistics of a client's connection pool. Each connection sends its requests independently. */
export interface RunConnections {
  readonly count: number;
  /** The number of connections that have had no reply for over 300 ms at the end of the run. */
  readonly hanging: number;
  /**
   * When the last connection to recover got replies again. Connections that still hang are ignored. Null if
   * no gap ended.
   */
  readonly wellAt: number | null;
}

export interface RunClient {
  readonly name: string;
  /** Set if the client's gaps do not count as the run's write downtime, and its loss only if it is the larger one. */
  readonly measuresLossOnly?: true;
  /** The configured master of the servers that it writes to. Only set if the clients write to several masters. */
  readonly initialMaster?: string;
  readonly acked: number;
  readonly refused: Readonly<Record<string, number>>;
  readonly refusedAt: Readonly<Record<string, readonly [number, number]>>;
  /** Periods of over 300 ms without an acknowledged write, except idle time in which one would have succeeded. */
  readonly gaps: readonly (readonly [number, number])[];
  /** Set if writes had not resumed when the run ended, so that the last gap is only a lower bound. */
  readonly hasOpenOutage?: true;
  /** When the first write was acknowledged. Only set if the first gap precedes it. */
  readonly firstAckAt?: number;
  /**
   * The acknowledged writes that the final master lacks. Null unless there is exactly one live master at the
   * end.
   */
  readonly lost: LostWrites | null;
  /** Set if the client's writes are jobs or messages instead of keys. */
  readonly sends?: 'job' | 'message';
  /** Only set for a client that receives items. */
  readonly received?: RunReceived;
  /** Only set for a client with several connections. */
  readonly connections?: RunConnections;
}

export type FinalView =
  | { readonly node: string; readonly down: true }
  | {
      readonly node: string;
      readonly role: 'master' | 'replica';
      readonly master: string | null;
      readonly link: 'up' | 'down' | null;
      readonly offset: number;
      readonly keys: number;
      /** The initial keys that were evicted from its data during the run, if any. */
      readonly evictedKeys?: number;
      /** The initial keys that a master lacks for another reason, if any. */
      readonly lostKeys?: number;
      readonly replicas: number;
      /** `master_replid`. Only `look` gives this and the following members. */
      readonly replId?: string;
      /** The ID before the last promotion, and the first offset that does not belong to it; -1 without one. */
      readonly replId2?: string;
      readonly secondOffset?: number;
      /** It holds `bytes` of the stream from `firstOffset` on; `sizeBytes` is `repl-backlog-size`. */
      readonly backlog?: {
        readonly firstOffset: number;
        readonly bytes: number;
        readonly sizeBytes: number;
      } | null;
    }
  | {
      readonly node: string;
      readonly master: string | null;
      readonly configEpoch: number;
      readonly flags: readonly string[];
      readonly replicas: number;
      readonly sentinels: number;
      /** The name of the monitored master. A Sentinel with several masters has one view for each. */
      readonly name: string;
    };

export interface RunExpectation {
  readonly expect: string;
  readonly held: boolean;
  readonly observed: string;
  /** Only set if the run did not exercise the expectation, whatever `held` says: what would exercise it. */
  readonly needs?: string;
  /** For a limit on lost writes that holds: the old master whose lost writes no client has measured. */
  readonly unmeasuredMaster?: string;
}

export interface ServerSpan {
  readonly node: string;
  readonly from: number;
  readonly until: number;
}

export interface RunDocument {
  readonly schema: 'sentinelsim/run/1';
  readonly scenario: string;
  readonly about: string;
  readonly seed: number;
  readonly source: string;
  readonly durationMs: number;
  /**
   * Events before time zero, except those that begin a state (such as SDOWN) that is still active then. Those
   * are in `events`.
   */
  readonly startUp: readonly RunEvent[];
  /**
   * Events from time zero on, preceded by the earlier events whose state (such as SDOWN) is still active
   * then.
   */
  readonly events: readonly RunEvent[];
  readonly actions: readonly RunAction[];
  readonly failovers: readonly RunFailover[];
  readonly clients: readonly RunClient[];
  /** One entry for each master. Only with the `load` setting. */
  readonly load?: readonly RunLoad[] | undefined;
  /** Those from time zero on. Absent if there are none, and from a recording. */
  readonly fullResyncs?: readonly FullResync[] | undefined;
  /** Split brain in which no writing client could reach the old master. Absent if there is none, and from a recording. */
  readonly unmeasuredSplitBrain?: readonly ServerSpan[] | undefined;
  /** Absent if there are none, and from a recording. */
  readonly ineffectiveActions?: readonly IneffectiveAction[] | undefined;
  /** The commands of the timeline that the simulation has not carried out, such as `MODULE LOAD`. Absent if there are none. */
  readonly unsimulatedCommands?: readonly string[] | undefined;
  readonly final: readonly FinalView[];
  /** Set in the JSON of `sentinelsim run`, if the deployment has a Sentinel. */
  readonly nextCrash?: NextCrash | undefined;
  /** Set there too, if an operator's actions have made another follow-up fault clearly worse. */
  readonly followUp?: FollowUp | undefined;
  /** Set there too: all follow-up faults that got clearly worse. */
  readonly followUps?: readonly FollowUp[] | undefined;
  readonly expectations: readonly RunExpectation[];
  /** Features that the scenario or deployment uses and the simulation does not model. */
  readonly unmodelled: readonly string[];
  /** Only set for imported logs, which are a partial view of what happened. */
  readonly logs?: ImportedLogs;
}

/**
 * Returns all events in order, including those before time zero. Reports use this for a run without actions,
 * in which only the start-up has events to show.
 */
export function eventsWithStartUp<Event extends Pick<RunEvent, 't'>>({
  startUp,
  events,
}: {
  readonly startUp: readonly Event[];
  readonly events: readonly Event[];
}): Event[] {
  return [...startUp, ...events].sort((a, b) => a.t - b.t);
}

/** What became of the `load` of one master, in bytes of the replication stream. */
export interface RunLoad {
  /** Its name for the Sentinels, or else the first master's node. */
  readonly master: string;
  readonly bytesPerSecond: number;
  readonly acceptedBytes: number;
  /** Refused, or not written because the master was down, paused or busy. */
  readonly refusedBytes: number;
  /** Accepted, but missing from the master at the end. Null unless there is exactly one, with its data loaded. */
  readonly lostBytes: number | null;
  /** The time in which the load writes `lostBytes`. */
  readonly lostSeconds: number | null;
  /** When a connected replica was last more than a second of the load behind. */
  readonly laggedUntilMs?: number | undefined;
}

/** A master's decision that a replica needs all its data. */
export interface FullResync {
  readonly t: number;
  readonly replica: string;
  /** The last three say why the master had disconnected the replica. */
  readonly cause:
    | 'no-history'
    | 'id-mismatch'
    | 'second-id-too-far'
    | 'outside-backlog'
    | 'hard-limit'
    | 'soft-limit'
    | 'timeout';
}

/** A crash can lose the writes in flight, whatever the settings are. */
export const MINOR_LOSS_WRITES = 3;
