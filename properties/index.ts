/**
 * Entry point of `sentinelsim/properties`: fast-check properties for a deployment's requirements and for the
 * Sentinel protocol, and arbitraries for clusters and faults.
 */

export { type DeploymentProperty, propertiesOf } from '../src/analysis/test/propertiesOf.ts';
export {
  type ClusterConstraints,
  clusterOf,
  type RunConstraints,
  runOf,
} from '../src/experiment/arbitraries/clusters.ts';
export { type FaultConstraints, faultsAround } from '../src/experiment/arbitraries/faults.ts';
export { FAULT_KINDS, type FaultKind } from '../src/experiment/arbitraries/kinds.ts';
export { type PhaseConstraints, phasedClusterOf, phasedRunOf } from '../src/experiment/arbitraries/phases.ts';
export type { ArbitraryRun } from '../src/experiment/arbitraries/printed.ts';
export { deploymentOf, type TopologyConstraints } from '../src/experiment/arbitraries/topologies.ts';
export { catalogue } from './catalogue.ts';
export { type CheckedRun, checkRun, type EvaluatedRun, type PropertyResult, evaluateRun } from './checkRun.ts';
export type { CheckContext, Checker, TimingObservation, Property, Verdict } from './property.ts';
export {
  protocolPropertiesOf,
  /** @deprecated Use `protocolPropertiesOf`. */
  protocolPropertiesOf as lawsOf,
  violationOf,
} from './protocolPropertiesOf.ts';
export type {
  /** @deprecated Use `EvaluatedRun`. */
  EvaluatedRun as JudgedRun,
} from './checkRun.ts';
export type {
  /** @deprecated Use `PropertyResult`. */
  PropertyResult as Judgement,
} from './checkRun.ts';
export {
  /** @deprecated Use `evaluateRun`. */
  evaluateRun as judgeRun,
} from './checkRun.ts';
export type {
  /** @deprecated Use `TimingObservation`. */
  TimingObservation as Observed,
} from './property.ts';
