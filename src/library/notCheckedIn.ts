import { notCheckedOf } from '../domain/verdict/notChecked.ts';
import type { KnownFailure } from '../domain/verdict/verdict.ts';
import type { Cluster } from '../simulation/run/cluster.ts';
import { scriptAssumptionsOf } from '../simulation/run/scriptAssumptions.ts';

/** What is not checked in the input, and the scripts that the run has not simulated so far. */
export function notCheckedIn({ scenario, world }: Cluster): KnownFailure[] {
  return notCheckedOf(scenario.deployment, scriptAssumptionsOf(world));
}
