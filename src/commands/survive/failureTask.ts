/**
 * The worker task that simulates failures, and its scenario with one writing client. All failures use the
 * same seeds.
 */

import { EARLY_WRITES_FROM_US } from '../../domain/metrics/earlierWrites.ts';
import { withNodeNames } from '../../domain/scenario/networkConditions.ts';
import { withAssumedData } from '../../domain/scenario/runConditions.ts';
import type { LibraryPlan, Scenario } from '../../domain/scenario/scenario.ts';
import { APP_CLIENT_NAME, type FaultInjection } from '../../experiment/faults/studyInjections.ts';
import { deserializeCached, serializeCluster } from '../../experiment/pool/serializeCluster.ts';
import { createFaultMeasurer, type MeasureFault } from '../../experiment/runner/measureFault.ts';
import type { SampledOutcome } from '../../experiment/runner/nearLimit.ts';
import { failoverTestScenario } from '../../simulation/run/failoverTest.ts';
import type { Topology } from './failures.ts';
import { WRITE_INTERVAL_MS } from './survivalSummary.ts';

const DATA_BYTES = 100_000_000;

/** Plain data, so that it can be sent to a worker process. */
export interface FailureTask {
  /** The scenario, serialized by {@link serializeScenario}. */
  readonly cluster: string;
  /** One run for each. */
  readonly injections: readonly FaultInjection[];
  readonly seed: number;
}

/** Builds the scenario: the cluster, a client on its own machine, and the network and data set of `base`. */
export function survivalScenarioOf(
  { deployment }: Topology,
  base: Scenario,
  library?: LibraryPlan,
): Scenario {
  const { dataset, workload } = base;
  const test = failoverTestScenario(deployment);
  // The modelled libraries find their master through Sentinels.
  const withLibrary = library === undefined || deployment.sentinels.length === 0 ? {} : { library };
  const clients = [
    {
      ...test.clients[0]!,
      name: APP_CLIENT_NAME,
      fromUs: EARLY_WRITES_FROM_US,
      writeUs: 1000 * WRITE_INTERVAL_MS,
      ...withLibrary,
    },
  ];
  const scenario = {
    ...test,
    network: withNodeNames(base.network, base.deployment),
    dataset,
    ...(workload && { workload }),
    clients,
    timeline: [],
  };
  return withAssumedData(scenario, DATA_BYTES);
}

/**
 * Serializes the scenario without its host groups, so that clusters that differ only in node placement share
 * cached runs. This is safe because a fault names each affected node, never a group. The scheduler of
 * pods does need the groups.
 */
export function serializeScenario(scenario: Scenario): string {
  if (scenario.deployment.kubernetes !== undefined) return serializeCluster(scenario);
  return serializeCluster({ ...scenario, deployment: { ...scenario.deployment, boxes: new Map() } });
}

/** Creates the task handler of a `survive` worker process (`src/worker.ts`). */
export function createSurviveTaskHandler(): (task: FailureTask) => SampledOutcome[] {
  // The tasks of one cluster arrive together, so only the start-ups of the latest are kept.
  let latest: { readonly cluster: string; readonly measure: MeasureFault } | null = null;
  return ({ cluster, injections, seed }) => {
    if (latest?.cluster !== cluster)
      latest = { cluster, measure: createFaultMeasurer(deserializeCached<Scenario>(cluster)) };
    const { measure } = latest;
    return injections.map((injection) => measure([injection], seed));
  };
}
