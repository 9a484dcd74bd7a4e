/** Compares how a run ends with and without a fix. */

import { lostDatasetText } from '../../../domain/metrics/lostDataset.ts';
import { hasExtraMaster } from '../../../simulation/run/clusterHealth.ts';
import { figuresOf, sizeOf } from '../../explain/figures.ts';
import type { Replay } from '../replay.ts';

const isStillDown = (run: Replay): boolean => sizeOf(figuresOf(run).downtimeMs) === Infinity;

/** A sound cluster too has two masters until the partition ends. That is better than no failover at all. */
const failsOverInPartition = (original: Replay, fixed: Replay): boolean =>
  isStillDown(original) && !isStillDown(fixed) && fixed.hasCutOffMaster();

/** The states that are worse than any figure, from the run alone. */
function badStatesOf(run: Replay, allowsExtraMaster = false): boolean[] {
  const { document, prepared, datasetKeys } = run;
  const { deployment } = prepared.scenario;
  return [
    isStillDown(run),
    !allowsExtraMaster && hasExtraMaster(document, deployment),
    lostDatasetText(document, deployment, datasetKeys) !== null,
  ];
}

/** True if the run ends in a state that is worse than any figure. */
export function endsWorse(original: Replay, fixed: Replay): boolean {
  const before = badStatesOf(original);
  const after = badStatesOf(fixed, failsOverInPartition(original, fixed));
  return after.some((isBad, index) => isBad && !before[index]);
}

/** True if nothing shows that the cluster is still of use. Takes the trial of the next crash. */
export function hasWorstEnd(run: Replay): boolean {
  const { lostWrites, downtimeMs } = figuresOf(run);
  const isLossUnknown = lostWrites === null && downtimeMs !== null;
  return run.nextCrash()?.trial === null || isLossUnknown || badStatesOf(run).includes(true);
}

/**
 * How the fix leaves the cluster against the next crash: `worse` if it must not be advised, and `weaker` if it may
 * be advised against a graver harm, with a warning. Takes the trials of that crash.
 */
export function endDifferenceOf(original: Replay, fixed: Replay): 'worse' | 'weaker' | 'no-worse' {
  if (endsWorse(original, fixed)) return 'worse';
  if (failsOverInPartition(original, fixed)) return 'no-worse';
  const [before, after] = [original.nextCrash(), fixed.nextCrash()];
  if (before === undefined || after === undefined) return 'no-worse';
  if (after.trial === null) return after.noTrial === before.noTrial ? 'no-worse' : 'worse';
  if (after.isSpoilt && !before.isSpoilt) return 'weaker';
  return before.survives && !after.survives ? 'weaker' : 'no-worse';
}
