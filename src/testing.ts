/** `sentinelsim/testing`: runs unmodified Redis clients and application code against a simulated cluster. */
import { installPatches } from './addons/applications/testing/patches/installPatches.ts';

export type { ClusterOptions, Duration } from './addons/applications/testing/arguments.ts';
export type { Endpoint, MasterSettings } from './addons/applications/testing/connectionSettings.ts';
export type { ApplicationFaultKind } from './addons/applications/testing/faults/applicationFaults.ts';
export { CounterexampleError } from './addons/applications/testing/faults/counterexample.ts';
export {
  type FaultOptions,
  type FaultsResult,
  forAllFaults,
} from './addons/applications/testing/forAllFaults.ts';
export type { ApplicationConnection } from './addons/applications/testing/runtime/connectionLog.ts';
export { SimulationError } from './addons/applications/testing/runtime/simulationError.ts';
export type {
  ConfiguredTestCluster,
  TestCluster,
  TestClusterRun,
} from './addons/applications/testing/testCluster.ts';
export type { ApplicationWrites, TestResult } from './addons/applications/testing/testResult.ts';
export type { WaitOptions } from './addons/applications/testing/waitForEvent.ts';
export { withCluster } from './addons/applications/testing/withCluster.ts';
export type { InjectedEntry } from './domain/scenario/injectedEntry.ts';
export type { ClusterTarget as Target } from './load/clusterTarget.ts';

// Modules that are imported later may save functions such as `Math.random`.
installPatches();
