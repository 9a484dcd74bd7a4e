/** Compares two states of a cluster under the same faults, at the same times. */

import { groupBy, zip } from 'es-toolkit';
import type { FollowUp } from '../../domain/runResult/followUp.ts';
import { worstFollowUpsFirst } from '../../domain/runResult/followUp.ts';
import type { CrashTrial } from '../../domain/runResult/nextCrash.ts';
import {
  isCoveredBy,
  isWorseTrial,
  type Margins,
  mayBeWorse,
  trialHarmsOf,
} from '../../domain/runResult/trialHarm.ts';
import { trialPlanOf } from '../../simulation/run/faultTrial.ts';
import type { MasterGroup } from '../../simulation/run/masterGroups.ts';
import { masterGroupOf } from '../../simulation/run/masterGroups.ts';
import { idleUntil, latestSettledUs, settle, type TrialSimulation } from '../../simulation/run/settling.ts';
import { closeMarginsOf, marginsOf, worstTrialsOf } from '../../simulation/run/worstTrial.ts';
import { lazy } from '../../util/memoize.ts';
import type { FollowUpRow } from './followUpTable.ts';

export interface ComparedStates {
  /** It is advanced. */
  readonly changed: TrialSimulation;
  /** Called at most once, and only if a fault does harm to `changed`. */
  readonly reference: () => TrialSimulation;
  readonly masterName: string;
  /** The follow-ups that are already known to be worse. */
  readonly known?: readonly Pick<FollowUp, 'name' | 'harms'>[];
}

/** A second trial meets the timers of the nodes in other phases, and draws other random numbers. */
const MIN_PAUSE_US = 7_000_000;

const groupIn = ({ cluster }: TrialSimulation, masterName: string): MasterGroup =>
  masterGroupOf(cluster.scenario.deployment, masterName)!;

/** Rows that differ only in their last fault share the simulation of the others. Leaves out those that cannot be tried. */
function trialsOf(
  simulation: TrialSimulation,
  masterName: string,
  rows: readonly FollowUpRow[],
): Map<FollowUpRow, CrashTrial> {
  const faults = rows.flatMap((row) => row.faults);
  const prefixOf = (row: FollowUpRow) => row.faults.slice(0, -1);
  const trials = new Map<FollowUpRow, CrashTrial>();
  for (const alike of Object.values(
    groupBy(rows, (row) => `[${prefixOf(row).map((each) => faults.indexOf(each))}]`),
  )) {
    const plan = trialPlanOf(simulation.cluster, groupIn(simulation, masterName), prefixOf(alike[0]!));
    const endings = alike.map((row) => row.faults.at(-1)!);
    for (const [row, trial] of zip(alike, worstTrialsOf(simulation, plan, endings)))
      if (trial !== null) trials.set(row, trial);
  }
  return trials;
}

/** True if the last fault has led to no failover. */
const keepsMaster = ({ master, firstPromoted = master, promoted }: CrashTrial): boolean =>
  promoted === firstPromoted;

function compareNow(
  { changed, masterName }: ComparedStates,
  settledReference: () => TrialSimulation | undefined,
  rows: readonly FollowUpRow[],
  { margins, isCost }: { readonly margins: Margins; readonly isCost: boolean },
): FollowUp[] {
  const trials = trialsOf(changed, masterName, rows);
  const harmful = rows.filter((row) => trials.has(row) && mayBeWorse(trials.get(row)!, margins));
  const other = harmful.length === 0 ? undefined : settledReference();
  if (other === undefined || idleUntil(other, groupIn(other, masterName), changed.nowUs)) return [];
  const references = trialsOf(other, masterName, harmful);
  return harmful.flatMap((row) => {
    const [trial, reference] = [trials.get(row)!, references.get(row)];
    if (reference === undefined) return [];
    // An action that makes a failover possible is no mistake, although a failover loses writes.
    const isNewFailover = !isCost && keepsMaster(reference) && !keepsMaster(trial);
    const harms = trialHarmsOf(
      trial,
      reference,
      isNewFailover ? { ...margins, lostWrites: Infinity } : margins,
    );
    const [harm] = harms;
    if (harm === undefined) return [];
    // Writes that go on only to be lost are no advantage of the reference.
    if (isCost && harm === 'downtime' && isWorseTrial(reference, trial, margins)) return [];
    return { name: row.name, text: row.describe(trial.master), masterName, harm, harms, trial, reference };
  });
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
  const compare = (some: readonly FollowUpRow[]) =>
    compareNow(states, settledReference, some, { margins, isCost });

  const suspects = compare(rows);
  if (suspects.length === 0) return;
  if (idleUntil(changed, group, Math.max(latestUs, changed.nowUs + MIN_PAUSE_US))) return;
  const confirmed = [...(states.known ?? [])];
  for (const suspect of worstFollowUpsFirst(suspects)) {
    const row = rows.find(({ name }) => name === suspect.name)!;
    const told = confirmed.flatMap(({ name, harms }) => (row.contains?.includes(name) ? harms : []));
    const untold = suspect.harms.filter((harm) => !told.some((known) => isCoveredBy(harm, known)));
    const [again] = untold.length === 0 ? [] : compare([row]);
    const harms = untold.filter((harm) => again && (harm === suspect.harm || again.harms.includes(harm)));
    if (harms.length === 0) continue;
    const followUp = { ...suspect, harm: harms[0]!, harms };
    confirmed.push(followUp);
    yield followUp;
  }
}
