/**
 * Entry point of `sentinelsim/properties`: fast-check properties for a deployment's requirements and for the
 * Sentinel protocol, and arbitraries for clusters and faults.
 */

export type { DeploymentProperty } from '../src/analysis/search/deploymentProperties.ts';
export {
  type ClusterConstraints,
  clusterOf,
  type RunConstraints,
  runOf,
} from '../src/experiment/arbitraries/clusters.ts';
export { FAULT_KINDS, type FaultKind } from '../src/experiment/arbitraries/faultKinds.ts';
export { type FaultConstraints, faultsAround } from '../src/experiment/arbitraries/faultTimelines.ts';
export { type PhaseConstraints, phasedClusterOf, phasedRunOf } from '../src/experiment/arbitraries/phases.ts';
export type { ArbitraryRun } from '../src/experiment/arbitraries/printableRun.ts';
export { deploymentOf, type TopologyConstraints } from '../src/experiment/arbitraries/topologies.ts';
export { catalogue } from './catalogue.ts';
export {
  type CheckedRun,
  checkRun,
  type EvaluatedRun,
  evaluateRun,
  type PropertyResult,
} from './checkRun.ts';
export * from './deprecated.ts';
export { propertiesOf } from './propertiesOf.ts';
export type { CheckContext, Checker, Property, TimingObservation, Verdict } from './property.ts';
export { protocolPropertiesOf, violationOf } from './protocolPropertiesOf.ts';
