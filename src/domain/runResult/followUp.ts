/** A further fault that does clearly more harm after a run's actions than without them. */

import {
  type CrashTrial,
  longestDowntimeMsOf,
  missingKeysOf,
  type NextCrash,
  TRIAL_HARMS,
  type TrialHarm,
} from './nextCrash.ts';

/** The code of the warning, and the id that allows it. */
export const FOLLOW_UP_FAULTS = 'follow-up-faults';

export interface FollowUp {
  /** Its name in docs/reference/checks.md. */
  readonly name: string;
  /** The fault, as a noun phrase. */
  readonly text: string;
  /** The name under which the Sentinels monitor the master. */
  readonly masterName: string;
  /** The gravest respect in which `trial` is worse than `reference`. */
  readonly harm: TrialHarm;
  readonly trial: CrashTrial;
  /** The same fault without the actions. */
  readonly reference: CrashTrial;
  /** Set if it is that of one of several runs. */
  readonly seed?: number;
}

/** What further faults would cost after a run. Both are undefined without a Sentinel. */
export interface AfterRun {
  readonly nextCrash?: NextCrash | undefined;
  readonly followUp?: FollowUp | undefined;
}

const FIGURES: Partial<Record<TrialHarm, (trial: CrashTrial) => number>> = {
  'lost-keys': missingKeysOf,
  'lost-writes': ({ lostWrites }) => lostWrites!,
  downtime: longestDowntimeMsOf,
};

/** By how much its harm has grown. 0 for a harm without a figure. */
function increaseOf({ harm, trial, reference }: FollowUp): number {
  const figureOf = FIGURES[harm];
  return figureOf === undefined ? 0 : figureOf(trial) - figureOf(reference);
}

/** A sequence of faults also has the harm of its first, so a single fault comes before it. */
export function worstFollowUpsFirst(followUps: readonly FollowUp[]): FollowUp[] {
  return followUps.toSorted(
    (a, b) =>
      TRIAL_HARMS.indexOf(a.harm) - TRIAL_HARMS.indexOf(b.harm) ||
      a.trial.faults!.length - b.trial.faults!.length ||
      increaseOf(b) - increaseOf(a),
  );
}
