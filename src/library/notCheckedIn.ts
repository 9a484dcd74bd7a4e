import { gatherEvidence } from '../analysis/verdict/evidence.ts';
import { prepareScenario } from '../domain/scenario/preparedRun.ts';
import type { KnownFailure } from '../domain/verdict/verdict.ts';
import type { Cluster } from '../simulation/run/cluster.ts';
import { scriptAssumptionsOf } from '../simulation/run/scriptAssumptions.ts';

/** What is not checked in the input, and the scripts that the run has not simulated so far. */
export function notCheckedIn({ scenario, world }: Cluster): KnownFailure[] {
  return gatherEvidence('assertions', {
    prepared: prepareScenario(scenario),
    scriptAssumptions: scriptAssumptionsOf(world),
  });
}
