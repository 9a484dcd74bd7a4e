/** Compares how a run ends with and without a fix. */

import { lostDatasetText } from '../domain/metrics/lostDataset.ts';
import { errorCodeOf } from '../domain/runResult/actions/rejectedCommands.ts';
import type { RunAction } from '../domain/runResult/runDocument.ts';
import { figuresOf, sizeOf } from '../explain/figures.ts';
import { hasExtraMaster } from '../simulation/run/clusterHealth.ts';
import type { ReplayedRun } from './replay.ts';

export const isStillDown = (run: ReplayedRun): boolean => sizeOf(figuresOf(run).downtimeMs) === Infinity;

/**
 * True if the fix ends the outage by a failover during a partition. Its second master is acceptable: a
 * correct cluster also has one until the partition ends.
 */
const failsOverInPartition = (original: ReplayedRun, fixed: ReplayedRun): boolean =>
  isStillDown(original) && !isStillDown(fixed) && fixed.hasCutOffMaster();

/** A state at the end of a run that is worse than any figure. */
type BadState = 'writes-down' | 'extra-master' | 'lost-dataset';

function badStatesOf(run: ReplayedRun, allowsExtraMaster = false): BadState[] {
  const { document, prepared, datasetKeys } = run;
  const { deployment } = prepared.scenario;
  const states: BadState[] = [];
  if (isStillDown(run)) states.push('writes-down');
  if (!allowsExtraMaster && hasExtraMaster(document, deployment)) states.push('extra-master');
  if (lostDatasetText(document, deployment, datasetKeys) !== null) states.push('lost-dataset');
  return states;
}

/** True if `fixed` ends in one of the bad states, and `original` does not end in that state. */
export function endsWorse(original: ReplayedRun, fixed: ReplayedRun): boolean {
  const before = badStatesOf(original);
  const after = badStatesOf(fixed, failsOverInPartition(original, fixed));
  return after.some((state) => !before.includes(state));
}

const hasFailed = ({ reply }: RunAction): boolean =>
  reply === null || (reply !== undefined && errorCodeOf(reply) !== null);

/** True if each action that took effect in `original`, and that `changed` has too, still does. */
export function keepsEffects(
  { document: original }: ReplayedRun,
  { document: changed }: ReplayedRun,
): boolean {
  const isNewlyIneffective = changed.ineffectiveActions?.some(
    ({ t, action }) =>
      original.actions.some((each) => each.t === t) &&
      !original.ineffectiveActions?.some((each) => each.t === t && each.action === action),
  );
  const isNewlyRejected = changed.actions.filter(hasFailed).some(({ t, args }) => {
    const isSame = (each: RunAction): boolean =>
      each.t === t && each.args.slice(1).join() === args.slice(1).join();
    const [before, after] = [original, changed].map(({ actions }) => actions.filter(isSame));
    return before!.length > 0 && before!.filter(hasFailed).length < after!.filter(hasFailed).length;
  });
  return !isNewlyIneffective && !isNewlyRejected;
}

/**
 * True if the run ends in a bad state, with an unknown loss, or so that no next crash can be tried. Simulates
 * that crash.
 */
export function hasWorstEnd(run: ReplayedRun): boolean {
  const { lostWrites, downtimeMs } = figuresOf(run);
  const isLossUnknown = lostWrites === null && downtimeMs !== null;
  return run.nextCrash()?.trial === null || isLossUnknown || badStatesOf(run).length > 0;
}

/**
 * Compares the ends of the runs, and simulates the next crash for both. `worse`: the fix must not be advised.
 * `weaker`: it may be advised against a graver harm.
 */
export function endDifferenceOf(original: ReplayedRun, fixed: ReplayedRun): 'worse' | 'weaker' | 'no-worse' {
  if (endsWorse(original, fixed)) return 'worse';
  if (failsOverInPartition(original, fixed)) return 'no-worse';
  const [before, after] = [original.nextCrash(), fixed.nextCrash()];
  if (before === undefined || after === undefined) return 'no-worse';
  if (after.trial === null) return after.noTrial === before.noTrial ? 'no-worse' : 'worse';
  if (after.isSpoilt && !before.isSpoilt) return 'weaker';
  return before.survives && !after.survives ? 'weaker' : 'no-worse';
}
