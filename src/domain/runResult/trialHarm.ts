/** Decides whether a fault does clearly more harm in one state of a cluster than in another. */

import { type CrashedClient, type CrashTrial, hasResumed, TRIAL_HARMS, type TrialHarm } from './nextCrash.ts';

/** By how much two trials of one state can differ. */
export interface Margins {
  readonly downtimeMs: number;
  /** In place of `downtimeMs`, for a trial with a split vote. */
  readonly splitVoteMs: number;
  readonly lostWrites: number;
}

/** An old master takes writes until a Sentinel's next INFO, so a long loss varies more than a short one. */
const LOSS_FACTOR = 1.5;
/** The number of keys in a full cache varies by up to this share. */
const KEY_SHARE = 0.05;

/** The clients that are clearly worse off in `trial`. Writes that resume up to `marginMs` later are not. */
function harmedClientsOf(trial: CrashTrial, reference: CrashTrial, marginMs: number): CrashedClient[] {
  return trial.clients.filter(({ name, downtimeMs, hadStopped }) => {
    const before = reference.clients.find((each) => each.name === name)?.downtimeMs ?? null;
    if (before === null || hadStopped) return false;
    return downtimeMs === null || downtimeMs > before + marginMs;
  });
}

/** A share, because a cluster with more data has more to lose. Each lost write also lacks its key, which is left out. */
function lostKeyShareOf({ keys, lostWrites }: CrashTrial): number {
  if (keys === undefined) return 0;
  return Math.max(0, keys.before - keys.after - (lostWrites ?? 0)) / Math.max(1, keys.before);
}

/** After a longer outage the master also lacks the keys that were never written, which are not lost. */
function losesMoreKeys(trial: CrashTrial, reference: CrashTrial): boolean {
  if (trial.keys === undefined) return false;
  const unwritten = Math.max(0, (reference.keys?.written ?? 0) - (trial.keys.written ?? 0));
  return lostKeyShareOf(trial) - unwritten / trial.keys.before > lostKeyShareOf(reference) + KEY_SHARE;
}

const stopsWrites = (trial: CrashTrial, reference: CrashTrial): boolean =>
  harmedClientsOf(trial, reference, Infinity).length > 0;

const lacksMaster = (trial: CrashTrial, reference: CrashTrial): boolean =>
  trial.promoted === null && reference.promoted !== null;

/** True if `trial` lacks the master or the writes that `reference` ends with. */
export const failsToRecover = (trial: CrashTrial, reference: CrashTrial): boolean =>
  stopsWrites(trial, reference) || lacksMaster(trial, reference);

/** The respects in which `trial` is clearly worse than `reference`, the gravest first. */
export function trialHarmsOf(trial: CrashTrial, reference: CrashTrial, margins: Margins): TrialHarm[] {
  // Without a single master, the reference has not shown what it would lose.
  const usualLoss = reference.lostWrites ?? Infinity;
  const isComparable = reference.lostWrites !== null;
  const marginMs = trial.splitVotes > 0 ? margins.splitVoteMs : margins.downtimeMs;
  const isWorse: Record<TrialHarm, boolean> = {
    'lost-keys': isComparable && losesMoreKeys(trial, reference),
    'writes-stop': stopsWrites(trial, reference),
    'no-master': lacksMaster(trial, reference),
    'lost-writes': (trial.lostWrites ?? 0) > LOSS_FACTOR * usualLoss + margins.lostWrites,
    'out-of-sync': isComparable && (trial.outOfSync?.length ?? 0) > (reference.outOfSync?.length ?? 0),
    downtime: harmedClientsOf(trial, reference, marginMs).some(hasResumed),
    'false-failover': trial.isFalseFailover === true && reference.isFalseFailover !== true,
  };
  return TRIAL_HARMS.filter((harm) => isWorse[harm]);
}

const OUTAGES: readonly TrialHarm[] = ['writes-stop', 'no-master', 'downtime'];

/** True for the same harm, and for a lesser outage. */
export function isCoveredBy(harm: TrialHarm, known: TrialHarm): boolean {
  if (harm === known) return true;
  return OUTAGES.includes(known) && OUTAGES.indexOf(harm) > OUTAGES.indexOf(known);
}

/** If each is worse in some respect, the graver one decides. */
export function isWorseTrial(trial: CrashTrial, other: CrashTrial, margins: Margins): boolean {
  const rankOf = (harm: TrialHarm | undefined): number => (harm ? TRIAL_HARMS.indexOf(harm) : Infinity);
  return rankOf(trialHarmsOf(trial, other, margins)[0]) < rankOf(trialHarmsOf(other, trial, margins)[0]);
}

/** False if no reference could be clearly better, so that none needs to be simulated. */
export function mayBeWorse(trial: CrashTrial, margins: Margins): boolean {
  const harmless: CrashTrial = {
    ...trial,
    promoted: trial.master,
    clients: trial.clients.map((client) => ({ ...client, downtimeMs: 0 })),
    lostWrites: 0,
    keys: undefined,
    outOfSync: undefined,
    isFalseFailover: undefined,
  };
  return trialHarmsOf(trial, harmless, margins).length > 0;
}

/** The client with the longest downtime in the trial, among those that are worse off than in a reference. */
export function mostHarmedClientOf(trial: CrashTrial, reference?: CrashTrial): CrashedClient | undefined {
  const harmed = reference ? harmedClientsOf(trial, reference, 0) : [];
  const writing = trial.clients.filter(({ hadStopped }) => !hadStopped);
  const lengthOf = ({ downtimeMs }: CrashedClient): number => downtimeMs ?? Number.MAX_VALUE;
  return (harmed.length > 0 ? harmed : writing).toSorted((a, b) => lengthOf(b) - lengthOf(a))[0];
}
