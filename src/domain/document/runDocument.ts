/** The run document: everything a run says, as plain data. Times are milliseconds relative to time zero. */
import type { Wanted } from '../../../models/client/tasks.ts';
import type { FailoverOutcome } from './words.ts';

export interface RunEvent {
  readonly t: number;
  readonly node: string;
  readonly event: string;
  readonly level: string;
  readonly message: string;
}

/** A RESP2 value as JSON: texts, numbers, null, arrays; maps flat; an error is its text. */
export type RespJson = string | number | null | readonly RespJson[];

export interface RunAction {
  readonly t: number;
  readonly do: string;
  /** Targets with roles resolved to names; for a command: node, then its words. */
  readonly args: readonly (string | number | readonly string[])[];
  readonly reply?: RespJson;
}

export interface RunFailover {
  readonly master: string;
  readonly epoch: number;
  readonly leader: string;
  readonly from: string;
  /** Null when no replica was chosen. */
  readonly to: string | null;
  readonly outcome: FailoverOutcome;
  /** When the leader saw the master down; null when forced. */
  readonly sdownAt: number | null;
  readonly odownAt: number | null;
  readonly tryAt: number;
  readonly electedAt: number | null;
  readonly selectedAt: number | null;
  /** When the leader learned from INFO that the replica is a master. */
  readonly promotedAt: number | null;
  /** The leader's own +switch-master. */
  readonly switchAt: number | null;
  /** When the last sentinel that is running switched. */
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

/** What a client waited for that others write. */
export interface RunReceived {
  readonly wanted: Wanted;
  readonly count: number;
  /** Spans of over 300 ms, and of four times the usual one, without one. */
  readonly gaps: readonly (readonly [number, number])[];
  /** Messages that clients of this run have published since the first that came, and that never came. */
  readonly missed: number;
  /** Jobs that somebody had got before. */
  readonly again: number;
}

/** A pool: each connection is used by turns of its own. */
export interface RunConnections {
  readonly count: number;
  /** Those that the end of the run finds without a reply for over 300 ms. */
  readonly hanging: number;
  /** When the last of the others was well again; null: none was ever without a reply for so long. */
  readonly wellAt: number | null;
}

export interface RunClient {
  readonly name: string;
  readonly acked: number;
  readonly refused: Readonly<Record<string, number>>;
  readonly refusedAt: Readonly<Record<string, readonly [number, number]>>;
  /** Spans of over 300 ms without an acknowledged write. */
  readonly gaps: readonly (readonly [number, number])[];
  /** Null when there is no one live master at the end to compare with. */
  readonly lost: LostWrites | null;
  /** What its writes are, where they are no keys of its own. */
  readonly sends?: 'job' | 'message';
  /** Only of a client that waits for something. */
  readonly received?: RunReceived;
  /** Only of a client with several. */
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
      readonly replicas: number;
    }
  | {
      readonly node: string;
      readonly master: string | null;
      readonly configEpoch: number;
      readonly flags: readonly string[];
      readonly replicas: number;
      readonly sentinels: number;
      /** The record's name; a sentinel with several masters has several views. */
      readonly name: string;
    };

export interface RunExpectation {
  readonly expect: string;
  readonly held: boolean;
  readonly observed: string;
}

export interface RunDocument {
  readonly schema: 'sentinelsim/run/1';
  readonly scenario: string;
  readonly about: string;
  readonly seed: number;
  readonly source: string;
  readonly durationMs: number;
  /** What was over when time zero came. */
  readonly startUp: readonly RunEvent[];
  /** What was in force then, at its own time, and all that came later. */
  readonly events: readonly RunEvent[];
  readonly actions: readonly RunAction[];
  readonly failovers: readonly RunFailover[];
  readonly clients: readonly RunClient[];
  readonly final: readonly FinalView[];
  readonly expectations: readonly RunExpectation[];
  /** What the scenario or deployment asks for that the simulation leaves out. */
  readonly unmodelled: readonly string[];
}

/** From the first start of a server on. Where nothing is done to a cluster, that is what there is to tell. */
export function fromTheStart<Event extends Pick<RunEvent, 't'>>({
  startUp,
  events,
}: {
  readonly startUp: readonly Event[];
  readonly events: readonly Event[];
}): Event[] {
  return [...startUp, ...events].sort((a, b) => a.t - b.t);
}
