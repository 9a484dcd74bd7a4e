/** `sentinelsim/testing`: runs unmodified Redis clients and application code against a simulated cluster. */
import { installPatches } from './patches/installPatches.ts';

export type { InjectedEntry } from '../domain/scenario/injectedEntry.ts';
export type { ClusterTarget as Target } from '../input/load/clusterTarget.ts';
export type { Duration } from './arguments.ts';
export type { Endpoint, MasterSettings } from './connectionSettings.ts';
export type { ApplicationFaultKind } from './faults/applicationFaults.ts';
export { CounterexampleError } from './faults/counterexample.ts';
export { type FaultOptions, type FaultsResult, forAllFaults } from './forAllFaults.ts';
export type { ApplicationConnection } from './runtime/connectionLog.ts';
export { SimulationError } from './runtime/simulationError.ts';
export type { TestCluster, TestClusterRun } from './testCluster.ts';
export type { ApplicationWrites, TestResult } from './testResult.ts';
export type { WaitOptions } from './waitForEvent.ts';
export { type ClusterOptions, withCluster } from './withCluster.ts';

// Modules that are imported later may save functions such as `Math.random`.
installPatches();
