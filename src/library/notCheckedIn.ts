import { intendedActionsOf } from '../domain/runResult/actions/ineffectiveActions.ts';
import { prepareScenario } from '../domain/scenario/preparedRun.ts';
import type { KnownFailure } from '../domain/verdict/verdict.ts';
import { scriptAssumptionsOf } from '../simulation/run/scriptAssumptions.ts';
import type { Simulation } from '../simulation/run/simulation.ts';
import { gatherEvidence } from '../verdict/evidence.ts';

/** What is not checked in the input, the scripts and commands that the run has not simulated so far, and its actions without effect. */
export function notCheckedIn(
  { cluster, said, prepared }: Simulation,
  hasRandomFaults = false,
): KnownFailure[] {
  const { scenario, world } = cluster;
  return gatherEvidence('assertions', {
    prepared: prepareScenario(scenario),
    ineffectiveActions: hasRandomFaults ? [] : intendedActionsOf(said, prepared.scenario),
    unsimulatedCommands: said.unsimulatedCommands ?? [],
    scriptAssumptions: scriptAssumptionsOf(world),
  });
}
