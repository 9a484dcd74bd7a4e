/** What one more crash of the master would cost after a run. */

/** The built-in check that `--require "survives the next crash"` stands for, and the rule of its warning. */
export const SURVIVES_NEXT_CRASH = 'survives-next-crash';

export interface CrashedClient {
  readonly name: string;
  /** Null if its writes did not resume. */
  readonly downtimeMs: number | null;
  /** Set if its writes had stopped before the crash. */
  readonly hadStopped?: true;
  /** Set for the generic client that stands in where none follows a failover. */
  readonly isStandIn?: true;
}

/** One crash of the master, or another follow-up fault, in a copy of a run. */
export interface CrashTrial {
  readonly master: string;
  /** In ms after time zero. */
  readonly atMs: number;
  /** The values of `--fault` that add it to the run. */
  readonly faults?: readonly string[];
  /** Set if this replica was given the lowest run ID, so that Sentinel selects it among equals. */
  readonly preferred?: string;
  /** Set if the trial is that of another seed, whose run IDs select a worse replica. */
  readonly seed?: number;
  /** How long the copy went on after the crash. */
  readonly waitedMs: number;
  /** The only master at the end, if the Sentinels report it. Null if there is none. */
  readonly promoted: string | null;
  /** Set after several faults: the replica that was promoted first. */
  readonly firstPromoted?: string;
  /** From the crash until a Sentinel saw the promotion. Null if none did. */
  readonly failoverMs: number | null;
  /** The elections after the crash in which no Sentinel won. */
  readonly splitVotes: number;
  /** Set if no replica was promoted within `waitedMs` only because the run has raised down-after-milliseconds. */
  readonly isUndetected?: true;
  /** Set if a short pause has led to a failover. */
  readonly isFalseFailover?: true | undefined;
  readonly clients: readonly CrashedClient[];
  /** The writes that this crash lost. Null without a new master. */
  readonly lostWrites: number | null;
  /** Set if the master has fewer keys afterwards. `written` counts the writes that were acknowledged in between. */
  readonly keys?: { readonly before: number; readonly after: number; readonly written?: number } | undefined;
  /** After a fault that ends: the servers and Sentinels that followed the master, and no longer do. Absent if there are none. */
  readonly outOfSync?: readonly string[] | undefined;
  /** Those of `outOfSync` that do not start again. Absent if there are none. */
  readonly notStarted?: readonly string[] | undefined;
  /** In a report, if writes do not resume: the condition for a write that stays unmet. */
  readonly obstacle?: string;
}

/** How a trial can be worse than another, the gravest first. */
export const TRIAL_HARMS = [
  'lost-keys',
  'writes-stop',
  'no-master',
  'lost-writes',
  'out-of-sync',
  'downtime',
  'false-failover',
] as const;

export type TrialHarm = (typeof TRIAL_HARMS)[number];

export const missingKeysOf = ({ keys }: CrashTrial): number => (keys ? keys.before - keys.after : 0);

export type NoTrialReason =
  | 'unfinished-timeline'
  | 'no-single-master'
  | 'writes-stopped'
  | 'breaks-later'
  | 'limit';

export interface NextCrash {
  /** The name under which the Sentinels monitor the master. */
  readonly masterName: string;
  /** The servers that run as masters. */
  readonly masters: readonly string[];
  readonly replicasInSync: readonly string[];
  /** The servers and Sentinels that are down or paused. */
  readonly down: readonly string[];
  readonly hasPartition: boolean;
  /** True if a crash was tried, and the writes of every client resumed. */
  readonly survives: boolean;
  /** The longest write downtime of that crash. Null unless the cluster survives it. */
  readonly downtimeMs: number | null;
  /** True if the run's actions have made the crash clearly worse than it is in `reference`. */
  readonly isSpoilt: boolean;
  readonly trial: CrashTrial | null;
  /** Set if `trial` is null. */
  readonly noTrial?: NoTrialReason;
  /** Set if `isSpoilt`: the gravest respect in which the crash is worse. */
  readonly harm?: TrialHarm;
  /** Set if `isSpoilt`: all such respects. */
  readonly harms?: readonly TrialHarm[];
  /** The degraded crashes of other masters or runs, if they have another kind of harm. */
  readonly alsoSpoilt?: readonly NextCrash[];
  /** Set if `isSpoilt`: the same crash of the untouched deployment, with only the faults that the run left open. */
  readonly reference?: CrashTrial;
  /** Set if this master's failover is only slower, and `survives` is false because of that other master. */
  readonly other?: NextCrash;
  /** Set if it is that of one of several runs. */
  readonly seed?: number;
  /** Set if the run has sent commands that were not simulated. They might change any of this, so nothing is spoilt. */
  readonly unsimulatedCommands?: readonly string[];
}

export const hasResumed = ({ downtimeMs }: CrashedClient): boolean => downtimeMs !== null;

/** Of the clients whose writes resumed. */
export const longestDowntimeMsOf = ({ clients }: CrashTrial): number =>
  Math.max(0, ...clients.map(({ downtimeMs }) => downtimeMs ?? 0));

function severityOf({ isSpoilt, trial, survives }: NextCrash): number {
  if (isSpoilt) return 3;
  if (trial === null) return 2;
  return survives ? 0 : 1;
}

/** Of several masters or seeds. Undefined for none. */
export function worstNextCrash<Item extends NextCrash>(items: readonly Item[]): Item | undefined {
  return items.toSorted(
    (a, b) => severityOf(b) - severityOf(a) || (b.downtimeMs ?? 0) - (a.downtimeMs ?? 0),
  )[0];
}
