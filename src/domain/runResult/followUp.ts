/** A further fault that does clearly more harm after a run's actions than without them. */

import { isSubset } from 'es-toolkit';
import { isAllowed } from '../deployment/allowedRules.ts';
import type { Deployment } from '../deployment/deployment.ts';
import { harmKindsOf } from './harmKinds.ts';
import {
  type CrashTrial,
  longestDowntimeMsOf,
  missingKeysOf,
  type NextCrash,
  SURVIVES_NEXT_CRASH,
  TRIAL_HARMS,
  type TrialHarm,
} from './nextCrash.ts';

/** The code of the warning, and the id that allows all follow-up faults. */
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
  /** All such respects. */
  readonly harms: readonly TrialHarm[];
  readonly trial: CrashTrial;
  /** The same fault without the actions. */
  readonly reference: CrashTrial;
  /** Set if it is that of one of several runs. */
  readonly seed?: number;
}

/** What further faults would cost after a run. It is empty without a Sentinel. */
export interface AfterRun {
  readonly nextCrash?: NextCrash | undefined;
  /** The one of `followUps` that a report tells. */
  readonly followUp?: FollowUp | undefined;
  /** All that got worse, allowed or not, the worst first. Absent if there are none. */
  readonly followUps?: readonly FollowUp[] | undefined;
}

/** One for each kind of its harm. */
export const followUpIdsOf = ({ name, harms, trial, reference }: FollowUp): string[] =>
  harmKindsOf(harms, trial, reference).map((kind) => `${FOLLOW_UP_FAULTS}/${name}/${kind}`);

/** One for each kind of its own harm. A fault that the run leaves open is no mistake. */
export function nextCrashIdsOf(next: NextCrash): string[] {
  const { isSpoilt, harms, trial, reference, noTrial, down, hasPartition } = next;
  if (isSpoilt)
    return harmKindsOf(harms!, trial!, reference!).map((kind) => `${SURVIVES_NEXT_CRASH}/${kind}`);
  const hasOpenFault = down.length > 0 || hasPartition;
  return noTrial === 'breaks-later' && !hasOpenFault ? [`${SURVIVES_NEXT_CRASH}/breaks-later`] : [];
}

/** The items that have an id which no earlier one has. */
export function withNewIds<Item>(items: readonly Item[], idsOf: (item: Item) => string[]): Item[] {
  return items.filter((item, index) => !isSubset(items.slice(0, index).flatMap(idsOf), idsOf(item)));
}

/** Keeps the harms of the other masters or runs, so that the id of the one that is told does not accept them. */
export function withOtherHarms(told: NextCrash, others: readonly NextCrash[]): NextCrash {
  const all = [told, ...others].flatMap(({ alsoSpoilt = [], ...own }) => [own, ...alsoSpoilt]);
  const alsoSpoilt = withNewIds(all, nextCrashIdsOf).filter((each) => each !== all[0]);
  return alsoSpoilt.length === 0 ? told : { ...told, alsoSpoilt };
}

/** The worst that is not allowed, or else the worst. A degraded next crash is told alone, unless it is allowed. */
export function toldFollowUpOf(
  next: NextCrash,
  followUps: readonly FollowUp[],
  deployment: Deployment,
): FollowUp | undefined {
  const isOpen = (id: string): boolean => !isAllowed(deployment, id);
  if (next.isSpoilt && nextCrashIdsOf(next).some(isOpen)) return undefined;
  return followUps.find((each) => followUpIdsOf(each).some(isOpen)) ?? followUps[0];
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

/** The nodes that do not start again after the fault, if all do in the reference. */
export const notStartedOf = ({ trial, reference }: FollowUp): readonly string[] =>
  reference.notStarted === undefined ? (trial.notStarted ?? []) : [];

/** A node that does not start is the worst. A sequence of faults also has the harm of its first, so a single fault comes before it. */
export function worstFollowUpsFirst(followUps: readonly FollowUp[]): FollowUp[] {
  return followUps.toSorted(
    (a, b) =>
      Math.sign(notStartedOf(b).length) - Math.sign(notStartedOf(a).length) ||
      TRIAL_HARMS.indexOf(a.harm) - TRIAL_HARMS.indexOf(b.harm) ||
      a.trial.faults!.length - b.trial.faults!.length ||
      increaseOf(b) - increaseOf(a),
  );
}
