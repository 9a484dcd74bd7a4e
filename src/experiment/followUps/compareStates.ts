/** Compares two states of a cluster under the same faults, at the same times. */

import type { FollowUp } from '../../domain/runResult/followUp.ts';
import { worstFollowUpsFirst } from '../../domain/runResult/followUp.ts';
import {
  isCoveredBy,
  isWorseTrial,
  type Margins,
  mayBeWorse,
  trialHarmOf,
} from '../../domain/runResult/trialHarm.ts';
import { trialPlanOf } from '../../simulation/run/faultTrial.ts';
import type { MasterGroup } from '../../simulation/run/masterGroups.ts';
import { masterGroupOf } from '../../simulation/run/masterGroups.ts';
import { idleUntil, latestSettledUs, settle, type TrialSimulation } from '../../simulation/run/settling.ts';
import { closeMarginsOf, marginsOf, worstTrialOf } from '../../simulation/run/worstTrial.ts';
import { lazy } from '../../util/memoize.ts';
import type { FollowUpRow } from './followUpTable.ts';

export interface ComparedStates {
  /** It is advanced. */
  readonly changed: TrialSimulation;
  /** Called at most once, and only if a fault does harm to `changed`. */
  readonly reference: () => TrialSimulation;
  readonly masterName: string;
  /** The follow-ups that are already known to be worse. */
  readonly known?: readonly Pick<FollowUp, 'name' | 'harm'>[];
}

/** A second trial meets the timers of the nodes in other phases, and draws other random numbers. */
const MIN_PAUSE_US = 7_000_000;

const groupIn = ({ cluster }: TrialSimulation, masterName: string): MasterGroup =>
  masterGroupOf(cluster.scenario.deployment, masterName)!;

function compareNow(
  { changed, masterName }: ComparedStates,
  settledReference: () => TrialSimulation | undefined,
  { name, faults, describe }: FollowUpRow,
  { margins, isCost }: { readonly margins: Margins; readonly isCost: boolean },
): FollowUp | undefined {
  const trialOn = (simulation: TrialSimulation) =>
    worstTrialOf(simulation, trialPlanOf(simulation.cluster, groupIn(simulation, masterName), faults));
  const trial = trialOn(changed);
  if (trial === null || !mayBeWorse(trial, margins)) return undefined;
  const other = settledReference();
  if (other === undefined || idleUntil(other, groupIn(other, masterName), changed.nowUs)) return undefined;
  const reference = trialOn(other);
  if (reference === null) return undefined;
  const harm = trialHarmOf(trial, reference, margins);
  // Writes that go on only to be lost are no advantage of the reference.
  if (isCost && harm === 'downtime' && isWorseTrial(reference, trial, margins)) return undefined;
  return harm && { name, text: describe(trial.master), masterName, harm, trial, reference };
}

/**
 * The follow-ups with a harm that `reference` does not have, the worst first. One trial can be worse by chance, or in a state
 * that passes, so it must be worse again when every such state has passed.
 * @param isCost Set for a change that we advise, of which a few seconds of downtime count too.
 */
export function* worseFollowUpsOf(
  states: ComparedStates,
  rows: readonly FollowUpRow[],
  isCost = false,
): Generator<FollowUp, undefined> {
  const { changed, masterName } = states;
  const group = groupIn(changed, masterName);
  const latestUs = latestSettledUs(changed);
  if (settle(changed, group) !== undefined) return;
  const settledReference = lazy(() => {
    const reference = states.reference();
    return settle(reference, groupIn(reference, masterName)) === undefined ? reference : undefined;
  });
  const wide = marginsOf(changed.cluster, group);
  const { downtimeMs } = isCost ? closeMarginsOf(changed.cluster, group) : wide;
  const margins = { ...wide, downtimeMs };
  const compare = (row: FollowUpRow) => compareNow(states, settledReference, row, { margins, isCost });

  const suspects = rows.flatMap((row) => compare(row) ?? []);
  if (suspects.length === 0) return;
  if (idleUntil(changed, group, Math.max(latestUs, changed.nowUs + MIN_PAUSE_US))) return;
  const confirmed = [...(states.known ?? [])];
  for (const suspect of worstFollowUpsFirst(suspects)) {
    const row = rows.find(({ name }) => name === suspect.name)!;
    if (confirmed.some(({ name, harm }) => row.contains?.includes(name) && isCoveredBy(suspect.harm, harm)))
      continue;
    if (compare(row) === undefined) continue;
    confirmed.push(suspect);
    yield suspect;
  }
}
