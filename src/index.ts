/**
 * sentinelsim as a library: read a deployment or scenario, simulate it from a seed, and inspect the run
 * result. docs/reference/api.md lists the exports of each entry point.
 */

export type { EventName } from '../models/events.ts';
export type { Deployment } from './domain/deployment/deployment.ts';
export type { NextCrash } from './domain/runResult/nextCrash.ts';
export type { RunDocument, RunEvent } from './domain/runResult/runDocument.ts';
export type { PreparedRun } from './domain/scenario/preparedRun.ts';
export type { Action, Scenario, TimelineEntry } from './domain/scenario/scenario.ts';
export type { KnownFailure, Verdict } from './domain/verdict/verdict.ts';
export { type SimulationEvent, World } from './engine/world.ts';
export type { WorldPlan } from './engine/worldPlan.ts';
export type { ConfiguredClusterRun } from './library/clusterRun.ts';
export { type ClusterDefinition, type ConfiguredCluster, defineCluster } from './library/defineCluster.ts';
export { loadDeployment, loadScenario, type PrepareOptions, parseScenario, prepare } from './library/load.ts';
export type { RunEntry } from './library/runEntry.ts';
export { type SimulationResult, simulate, TargetSimulation as Simulation } from './library/simulation.ts';
export type { ClusterTarget } from './load/clusterTarget.ts';
export { type Cluster, createCluster } from './simulation/run/cluster.ts';
export type { ClusterEvent } from './simulation/view/clusterEvents.ts';
export type { RunSummary } from './simulation/view/runSummary.ts';
export type { RunView } from './simulation/view/runView.ts';
export { type Diagnostic, formatDiagnostic, InputError } from './util/parsing/diagnostic.ts';
export type { Duration } from './util/parsing/options.ts';
