/** `sentinelsim/testing`: runs unmodified Redis clients and application code against a simulated cluster. */
import { installPatches } from './addons/applications/testing/patches/installPatches.ts';

export type { ClusterOptions } from './addons/applications/testing/arguments.ts';
export type { Endpoint, MasterSettings } from './addons/applications/testing/connectionSettings.ts';
export { CounterexampleError } from './addons/applications/testing/faults/counterexampleError.ts';
export { type FaultOptions, forAllFaults } from './addons/applications/testing/forAllFaults.ts';
export { SimulationError } from './addons/applications/testing/runtime/simulationError.ts';
export type { TestCluster } from './addons/applications/testing/testCluster.ts';
export type { TestResult } from './addons/applications/testing/testResult.ts';
export { withCluster } from './addons/applications/testing/withCluster.ts';
export type { InjectedEntry } from './domain/scenario/injectedEntry.ts';

// Modules that are imported later may save functions such as `Math.random`.
installPatches();
