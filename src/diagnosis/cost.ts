/** Measures what a change of the deployment or of a client costs in other faults than the incident. */

import { type FollowUp, worstFollowUpsFirst } from '../domain/runResult/followUp.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import { withActions } from '../domain/scenario/preparedRun.ts';
import { longFaultMs } from '../domain/scenario/timeSpans.ts';
import { worseFollowUpsOf } from '../experiment/followUps/compareStates.ts';
import { basicFollowUpsOf } from '../experiment/followUps/followUpTable.ts';
import { masterGroupOf, masterGroupsOf } from '../simulation/run/masterGroups.ts';
import { copyOfRun } from '../simulation/run/referenceRun.ts';
import { type Simulation, simulatorFor } from '../simulation/run/simulation.ts';
import type { ReplayedRun } from './replay.ts';

function untouchedCopyOf(prepared: PreparedRun, seed: number): Simulation {
  const { derivedDurationUs: _, resyncWait: __, ...scenario } = withActions(prepared, []).scenario;
  return copyOfRun(
    { ...prepared, isDeployment: false, scenario: { ...scenario, durationUs: 0 } },
    simulatorFor(seed),
  );
}

/** The worst follow-up fault that the change makes clearly worse. Undefined if there is none. */
export function costOf(
  { prepared, document: { seed } }: ReplayedRun,
  changed: PreparedRun,
): FollowUp | undefined {
  const [before, after] = [prepared.scenario.deployment, changed.scenario.deployment];
  const rows = basicFollowUpsOf(Math.max(longFaultMs(before, false), longFaultMs(after, false)));
  const reference = () => untouchedCopyOf(prepared, seed);
  const costs = masterGroupsOf(before)
    .filter(({ name }) => masterGroupOf(after, name) !== undefined)
    .flatMap(({ name }) => {
      const states = { changed: untouchedCopyOf(changed, seed), reference, masterName: name };
      return worseFollowUpsOf(states, rows, true).next().value ?? [];
    });
  return worstFollowUpsFirst(costs)[0];
}

export const stopsWritesForGood = (cost: FollowUp | undefined): boolean =>
  cost?.harm === 'writes-stop' || cost?.harm === 'no-master';
