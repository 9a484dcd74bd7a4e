/**
 * Entry point of `sentinelsim/properties`: fast-check properties for a deployment's requirements and for the
 * Sentinel protocol, and arbitraries for clusters and faults.
 */

export {
  defineProperty,
  type PropertyDefinition,
  type PropertyScope,
} from '../properties/definition/defineProperty.ts';
export type { Property } from '../properties/definition/property.ts';
export { observeSentinels } from '../properties/records/observeSentinels.ts';
export { observeServers } from '../properties/records/serverRecord.ts';
export { catalogue } from '../properties/subjects/catalogue.ts';
export type { Situation } from './domain/metrics/situations.ts';
export type { ClusterConstraints, RunConstraints } from './experiment/arbitraries/clusters.ts';
export { FAULT_KINDS, type FaultKind } from './experiment/arbitraries/faultKinds.ts';
export type { ArbitraryRun } from './experiment/arbitraries/printableRun.ts';
export { coverBoth, endSetUp, recordEvents } from './library/clusterRun.ts';
export type { DeploymentProperty } from './library/deploymentProperty.ts';
export type { Arbitrary } from './library/fastCheckTypes.ts';
export {
  clusterOf,
  deploymentOf,
  faultsAround,
  phasedClusterOf,
  phasedRunOf,
  runOf,
} from './library/properties/arbitraries.ts';
export { assertAsyncProperty } from './library/properties/assertAsyncProperty.ts';
export type { AssertOptions } from './library/properties/assertOptions.ts';
export { assertProperty } from './library/properties/assertProperty.ts';
export { checkRun, evaluateRun } from './library/properties/checkRun.ts';
export { around, between } from './library/properties/clusterSettings.ts';
export { type DrawnCase, drawnClusters, type StartedCase } from './library/properties/drawnClusters.ts';
export { propertiesOf } from './library/properties/propertiesOf.ts';
export { protocolPropertiesOf, violationOf } from './library/properties/protocolPropertiesOf.ts';
