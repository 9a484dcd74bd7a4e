/** What a run result keeps of the logs that it was imported from. Times are in ms after time zero. */

/**
 * X: Sentinel, M: master, S: replica, C: child process or starting server. `?`: the line does not say, as in
 * Redis 2.8 and syslog.
 */
export type LogRole = 'X' | 'M' | 'S' | 'C' | '?';

/** A line of a log, whether or not it is also an event. */
export interface ImportedLine {
  readonly t: number;
  /** The node that wrote it. Empty for a line without a timestamp that belongs to no node for certain. */
  readonly node: string;
  readonly role: LogRole;
  /** The known parts of the message, with `…` for the others. Addresses and ids are as logged. */
  readonly text: string;
  /**
   * False for a line without a timestamp: a fatal configuration error, part of a crash report, the output of
   * a start script, or prose. It has the time of the nearest line that has one.
   */
  readonly isStamped: boolean;
  readonly file: string;
  readonly line: number;
  /**
   * In a long log, one entry stands for `count` lines of its node that differ at most in their numbers. The
   * last of them was written at `lastT`.
   */
  readonly count: number;
  readonly lastT: number;
  /** Set for a warning of Redis, or another program's error, that the import does not know. */
  readonly isUnknownWarning?: true | undefined;
}

/** A node that has a log, or that a log mentions. */
export interface ImportedNodeInfo {
  /** The name that events and lines use. */
  readonly name: string;
  readonly kind: 'sentinel' | 'server';
  /** Its addresses as `host:port`. Empty if no line tells. */
  readonly addresses: readonly string[];
  /** A Sentinel's ids. Empty if no line tells. */
  readonly ids: readonly string[];
  /** Why the log is taken for this address or id, if no line proves it. Otherwise empty. */
  readonly assumption: string;
  /** Null if the node is only mentioned. */
  readonly log: LogExtent | null;
}

/** The part of a node's log that was imported. Nothing is known of the node outside it. */
export interface LogExtent {
  readonly file: string;
  readonly fromT: number;
  readonly toT: number;
  /** Periods in which lines are missing, such as at a `...` in a pasted log. */
  readonly gaps: readonly (readonly [number, number])[];
  /** Such as `valkey 9.1.0`. Empty if the excerpt does not say. */
  readonly version: string;
  /** Whether several processes wrote these lines, and nothing tells them apart. */
  readonly isMixed: boolean;
}

export interface ImportedLogs {
  /** Time zero on the clock of the logs, as Unix ms. */
  readonly zeroLocalMs: number;
  readonly nodes: readonly ImportedNodeInfo[];
  /** In order of time. */
  readonly lines: readonly ImportedLine[];
  /** The number of lines that were not understood. They are among `lines`. */
  readonly notUnderstood: number;
  /** What the import assumed or repaired, as short phrases. */
  readonly assumptions: readonly string[];
}

/** The nodes that have no log for certain. A log whose node is unknown may be that of any node of its kind. */
export function nodesWithoutLog({ nodes }: ImportedLogs): string[] {
  const isUnplaced = ({ log, addresses, ids }: ImportedNodeInfo) =>
    log !== null && addresses.length + ids.length === 0;
  const uncertain = new Set(nodes.filter(isUnplaced).map(({ kind }) => kind));
  return [
    ...new Set(nodes.flatMap(({ name, kind, log }) => (log === null && !uncertain.has(kind) ? [name] : []))),
  ];
}
