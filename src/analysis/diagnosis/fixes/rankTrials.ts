/** Orders the replayed fixes of an incident, and chooses those to show. */

import { saferAlternativeTo } from '../../../domain/deployment/changes/tradeOffs.ts';
import { MINOR_LOSS_WRITES } from '../../../domain/runResult/runDocument.ts';
import { promptFailoverMs } from '../../../domain/scenario/timeSpans.ts';
import {
  clearlyImproves,
  differenceIn,
  FIGURE_NAMES,
  type FigureName,
  type Figures,
  figuresOf,
  isSameHarm,
  LOSS_FIGURES,
  sizeOf,
} from '../../explain/figures.ts';
import { lostMsOf } from '../../search/runEnding.ts';
import { hasLoss } from '../harms.ts';
import type { Replay } from '../replay.ts';
import type { Fix } from './fix.ts';
import { hasWorstEnd } from './runEnd.ts';

const MAX_FIXES = 3;

export interface Trial {
  readonly fix: Fix;
  readonly run: Replay;
  readonly before: Figures;
  readonly after: Figures;
  /** The most important figure that the fix clearly improves. */
  readonly aim: FigureName;
  readonly limit?: string | undefined;
  readonly stopsWrites?: true;
}

/** In the ranking of fixes for downtime, lost writes that span less than this are ignored. */
export const MINOR_LOSS_MS = 1000;

function compareTrials(a: Trial, b: Trial): number {
  const [first, second] = [figuresOf(a.run), figuresOf(b.run)];
  const isMinor = [a, b].every(({ run, aim }) =>
    aim === 'downtimeMs' ? lostMsOf(run) < MINOR_LOSS_MS : !hasLoss(run),
  );
  const names = FIGURE_NAMES.map((name) => (name === 'downtimeMs' ? 'totalDowntimeMs' : name));
  for (const name of names.filter((each) => each !== 'lostWrites' || !isMinor)) {
    // The values of a setting are tried from the mildest, and a stricter one must be clearly better.
    const isClear = clearlyImproves(name, first, second) || clearlyImproves(name, second, first);
    if (a.fix.group === b.fix.group && !a.fix.isImmediate && !isClear) continue;
    const difference = differenceIn(name, first, second);
    if (difference !== 'undecided') return difference === 'worse' ? -1 : 1;
  }
  return 0;
}

/**
 * True if the fix does not aim at the loss, and loses data that the other one keeps. A loss that it merely leaves as it
 * is does not count if only this fix shortens a long outage.
 */
function losesMoreThan({ aim, run, before, after }: Trial, other: Trial): boolean {
  const isNeeded =
    sizeOf(before.downtimeMs) > promptFailoverMs(run.prepared.scenario.deployment) &&
    !clearlyImproves(aim, other.before, other.after);
  return (
    !LOSS_FIGURES.includes(aim) &&
    LOSS_FIGURES.some(
      (name) =>
        sizeOf(after[name]) > MINOR_LOSS_WRITES &&
        clearlyImproves(name, after, other.after) &&
        (!isNeeded || clearlyImproves(name, after, before)),
    )
  );
}

const weakensSafety = ({ fix }: Trial): boolean =>
  fix.moves?.some((move) => saferAlternativeTo(move) !== undefined) ?? false;

/**
 * True if the fix weakens a safety setting, and the run loses data or, for a lasting fix, leaves a replica
 * out of sync.
 */
function isUnsafe(trial: Trial): boolean {
  if (!weakensSafety(trial)) return false;
  return hasLoss(trial.run) || (!trial.fix.isImmediate && sizeOf(trial.after.unsyncedReplicas) > 0);
}

function isRedundant(trial: Trial, better: Trial): boolean {
  if (better.fix.group === trial.fix.group) return true;
  // What an operator can do now is no substitute for a lasting fix.
  if (better.fix.isImmediate && !trial.fix.isImmediate) return false;
  if (losesMoreThan(trial, better)) return true;
  const turnsSafetyOff = weakensSafety(trial) && trial.fix.change?.some(({ value }) => value === '0');
  return turnsSafetyOff === true && better.aim === trial.aim && better.fix.change !== undefined;
}

/** Sorts by the first flag that differs, false first, and then by the figures. */
function sortedBy(trials: readonly Trial[], flagsOf: (trial: Trial) => readonly unknown[]): Trial[] {
  const keyOf = (trial: Trial): number =>
    Number.parseInt(
      flagsOf(trial)
        .map((flag) => Number(Boolean(flag)))
        .join(''),
      2,
    );
  return trials.toSorted((a, b) => keyOf(a) - keyOf(b) || compareTrials(a, b));
}

const changes = ({ fix }: Trial, setting: string | undefined): boolean =>
  fix.change?.some(({ name }) => name === setting?.toLowerCase()) ?? false;

/** Chooses up to `MAX_FIXES` trials to show. `isConfirmed` runs simulations, so it is called last. */
export function selectTrials(
  trials: readonly Trial[],
  harm: FigureName,
  setting: string | undefined,
  isConfirmed: (trial: Trial) => boolean,
): Trial[] {
  const ordered = sortedBy(
    trials.filter((each) => !isUnsafe(each)),
    (each) => [
      !isSameHarm(each.aim, harm),
      weakensSafety(each),
      !each.fix.correctsAction,
      each.fix.group === 'omission',
      !changes(each, setting),
    ],
  );
  const kept: Trial[] = [];
  const isNew = ({ aim, fix }: Trial): boolean =>
    !kept.some(
      (each) => each.fix.isImmediate === fix.isImmediate && clearlyImproves(aim, each.before, each.after),
    );
  for (const [index, trial] of ordered.entries()) {
    if (kept.length === MAX_FIXES) break;
    // The last place is kept for a figure that no other fix improves.
    if (kept.length === MAX_FIXES - 1 && !isNew(trial) && ordered.slice(index).some(isNew)) continue;
    if (!kept.some((each) => isRedundant(trial, each)) && isConfirmed(trial)) kept.push(trial);
  }
  return kept;
}

/**
 * Orders the trials for display. Among otherwise equal fixes, a corrected action comes first, and a change of
 * the `setting` that the Cause names precedes other changes.
 */
export function rankTrials(trials: readonly Trial[], harm: FigureName, setting?: string): Trial[] {
  return sortedBy(trials, (each) => [
    each.fix.isImmediate,
    !isSameHarm(each.aim, harm),
    hasWorstEnd(each.run),
    weakensSafety(each),
    !each.fix.correctsAction,
    each.fix.group === 'omission',
    // Only changes of settings are tried on variants, so a delayed action would otherwise win by having no
    // `limit`.
    each.fix.group === 'delay' && each.aim !== 'downtimeMs',
    each.limit,
    !changes(each, setting),
  ]);
}
