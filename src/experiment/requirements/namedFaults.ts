/** The scenario of a threshold that names its fault, such as `no failover when pause @master for 2s`. */

import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { withFaults, withOnlyFaults } from '../../load/faultOptions.ts';
import { deploymentScenarioOf } from '../../simulation/run/failoverTest.ts';
import { withWritingClient } from '../faults/testClients.ts';

/** A deployment as it loads without `--fault`. A scenario is returned unchanged. */
export function withoutFaultOptions({ isDeploymentWithFaults, ...base }: PreparedRun): PreparedRun {
  return isDeploymentWithFaults
    ? { ...base, isDeployment: true, scenario: deploymentScenarioOf(base.scenario.deployment) }
    : base;
}

/**
 * The cluster and the clients of `base`, under these faults alone. `--fault` has no effect on the result.
 * @throws InputError if a fault is invalid.
 */
export function underNamedFaults(base: PreparedRun, faults: readonly string[]): PreparedRun {
  const plain = withoutFaultOptions(base);
  const { failoverTest, resyncWait: _, ...rest } = plain.scenario;
  const clients = base.namedFaultClients ?? rest.clients;
  const empty = { ...rest, clients, timeline: [], durationUs: 0 };
  // Only a client beside the master loses writes in a partition.
  const mayNeedClient =
    (failoverTest || plain.isDeployment) && !clients.some(({ measuresLossOnly }) => measuresLossOnly);
  const scenario = (mayNeedClient ? withOnlyFaults : withFaults)(empty, faults);
  return withWritingClient({ path: base.path, isDeployment: false, scenario });
}
