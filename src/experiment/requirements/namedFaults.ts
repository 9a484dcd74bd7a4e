/** The scenario of a threshold that names its fault, such as `no failover when pause @master for 2s`. */

import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { withFaults, withOnlyFaults } from '../../input/load/faultOptions.ts';
import { withWritingClient } from '../faults/testClients.ts';

/**
 * The cluster and the clients of `base`, under these faults alone.
 * @throws InputError if a fault is invalid.
 */
export function underNamedFaults(base: PreparedRun, faults: readonly string[]): PreparedRun {
  const { failoverTest, resyncWait: _, ...rest } = base.scenario;
  const empty = { ...rest, timeline: [], durationUs: 0 };
  // Only a client beside the master loses writes in a partition.
  const mayNeedClient = failoverTest && !rest.clients.some(({ measuresLossOnly }) => measuresLossOnly);
  const scenario = (mayNeedClient ? withOnlyFaults : withFaults)(empty, faults);
  return withWritingClient({ path: base.path, isDeployment: false, scenario });
}
