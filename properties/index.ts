/**
 * Entry point of `sentinelsim/properties`: fast-check properties for a deployment's requirements and for the
 * Sentinel protocol, and arbitraries for clusters and faults.
 */

export type { Situation } from '../src/domain/metrics/situations.ts';
export type { ClusterConstraints, RunConstraints } from '../src/experiment/arbitraries/clusters.ts';
export { FAULT_KINDS, type FaultKind } from '../src/experiment/arbitraries/faultKinds.ts';
export type { ArbitraryRun } from '../src/experiment/arbitraries/printableRun.ts';
export { coverBoth, endSetUp, recordEvents } from '../src/library/clusterRun.ts';
export type { DeploymentProperty } from '../src/library/deploymentProperty.ts';
export type { Arbitrary } from '../src/library/fastCheckTypes.ts';
export { defineProperty, type PropertyDefinition, type PropertyScope } from './definition/defineProperty.ts';
export type { Property } from './definition/property.ts';
export { observeSentinels } from './records/observeSentinels.ts';
export { observeServers } from './records/serverRecord.ts';
export {
  clusterOf,
  deploymentOf,
  faultsAround,
  phasedClusterOf,
  phasedRunOf,
  runOf,
} from './runner/arbitraries.ts';
export { assertAsyncProperty } from './runner/assertAsyncProperty.ts';
export type { AssertOptions } from './runner/assertOptions.ts';
export { assertProperty } from './runner/assertProperty.ts';
export { checkRun, evaluateRun } from './runner/checkRun.ts';
export { around, between } from './runner/clusterSettings.ts';
export { type DrawnCase, drawnClusters, type StartedCase } from './runner/drawnClusters.ts';
export { propertiesOf } from './runner/propertiesOf.ts';
export { protocolPropertiesOf, violationOf } from './runner/protocolPropertiesOf.ts';
export { catalogue } from './subjects/catalogue.ts';
