/** What one more crash of the master would cost after a run. */

/** The built-in check that `--require "survives the next crash"` stands for, and the id that allows its warning. */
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

/** One crash of the master, in a copy of a run. */
export interface CrashTrial {
  readonly master: string;
  /** In ms after time zero. */
  readonly atMs: number;
  /** How long the copy went on after the crash. */
  readonly waitedMs: number;
  /** The server that the Sentinels made the master. Null if none. */
  readonly promoted: string | null;
  /** From the crash until a Sentinel saw the promotion. Null if none did. */
  readonly failoverMs: number | null;
  /** The elections after the crash in which no Sentinel won. */
  readonly splitVotes: number;
  /** Set if a Sentinel's down-after-milliseconds is longer than `waitedMs`. */
  readonly isUndetected?: true;
  readonly clients: readonly CrashedClient[];
  /** The writes that this crash lost. Null without a new master. */
  readonly lostWrites: number | null;
}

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
  /** Set if `isSpoilt`: the same crash of the untouched deployment, with only the faults that the run left open. */
  readonly reference?: CrashTrial;
  /** Set if this master's failover is only slower, and `survives` is false because of that other master. */
  readonly other?: NextCrash;
}

export const hasResumed = ({ downtimeMs }: CrashedClient): boolean => downtimeMs !== null;

/** Of the clients whose writes resumed. */
export const longestDowntimeMsOf = ({ clients }: CrashTrial): number =>
  Math.max(0, ...clients.map(({ downtimeMs }) => downtimeMs ?? 0));

/** The clients that are clearly worse off in `trial`. Writes that resume up to `marginMs` later are not. */
export function harmedClientsOf(trial: CrashTrial, reference: CrashTrial, marginMs: number): CrashedClient[] {
  return trial.clients.filter(({ name, downtimeMs, hadStopped }) => {
    const before = reference.clients.find((each) => each.name === name)?.downtimeMs ?? null;
    if (before === null || hadStopped) return false;
    return downtimeMs === null || downtimeMs > before + marginMs;
  });
}

/** True if `trial` lacks the promotion that `reference` has, or a client is clearly worse off. */
export function isWorseTrial(trial: CrashTrial, reference: CrashTrial, marginMs = Infinity): boolean {
  if (trial.promoted === null && reference.promoted !== null) return true;
  return harmedClientsOf(trial, reference, marginMs).length > 0;
}

/** The client with the longest downtime in the trial, among those that are worse off than in a reference. */
export function mostHarmedClientOf({ trial, reference }: NextCrash): CrashedClient {
  const harmed = reference ? harmedClientsOf(trial!, reference, 0) : [];
  const writing = trial!.clients.filter(({ hadStopped }) => !hadStopped);
  const lengthOf = ({ downtimeMs }: CrashedClient): number => downtimeMs ?? trial!.waitedMs + 1;
  return (harmed.length > 0 ? harmed : writing).toSorted((a, b) => lengthOf(b) - lengthOf(a))[0]!;
}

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
