/**
 * sentinelsim as a library: read a deployment or scenario, simulate it from a seed, and inspect the run
 * result.
 */

export type { EventName } from '../models/events.ts';
export {
  type Announcement,
  type forUsOf,
  type fromTheStart,
  type Moment,
  Play,
  type Verb,
} from './deprecated.ts';
export type { Deployment, RedisNode, SentinelNode } from './domain/deployment/deployment.ts';
export type { CrashTrial, NextCrash } from './domain/runResult/nextCrash.ts';
export type {
  eventsWithStartUp,
  FinalView,
  FullResync,
  LostWrites,
  RespJson,
  RunAction,
  RunClient,
  RunConnections,
  RunDocument,
  RunEvent,
  RunExpectation,
  RunFailover,
  RunLoad,
  RunReceived,
} from './domain/runResult/runDocument.ts';
export type { PreparedRun } from './domain/scenario/preparedRun.ts';
export type {
  Action,
  actionDurationUs,
  ClientPlan,
  EventMatcher,
  Expectation,
  LibraryPlan,
  LinkConditions,
  NetworkOverride,
  NetworkPlan,
  PerSentinel,
  Role,
  Scenario,
  startsNodes,
  Target,
  TimelineEntry,
} from './domain/scenario/scenario.ts';
export type { KnownFailure, Verdict } from './domain/verdict/verdict.ts';
export { type SimulationEvent, World, type WorldEvents } from './engine/world.ts';
export type { Program, WorldPlan } from './engine/worldPlan.ts';
export type { ClusterEvent } from './library/clusterEvents.ts';
export type { ClusterRun, ConfiguredClusterRun, WaitForOptions } from './library/clusterRun.ts';
export type { SentinelSettings, ServerSettings, SharedSettings } from './library/configuredSettings.ts';
export {
  type ClusterDefinition,
  type ConfiguredCluster,
  type DefinedCluster,
  defineCluster,
} from './library/defineCluster.ts';
export { loadDeployment, loadScenario, type PrepareOptions, parseScenario, prepare } from './library/load.ts';
export type { RunEntry } from './library/runEntry.ts';
export type { ClusterRunSummary, RunSummary } from './library/runSummary.ts';
export type { RunView, SentinelInfo, ServerInfo } from './library/runView.ts';
export { Simulation, simulate } from './library/simulation.ts';
export type { ClusterTarget } from './load/clusterTarget.ts';
export type { DowntimeBreakdown, DowntimePart } from './simulation/conditions/breakdown.ts';
export { type Cluster, createCluster, type SimulationMode } from './simulation/run/cluster.ts';
export type { MasterVerdict, StepVerdict } from './simulation/run/failoverTestVerdicts.ts';
export type { RunResult } from './simulation/run/simulate.ts';
export { type Diagnostic, formatDiagnostic, InputError, type Position } from './util/parsing/diagnostic.ts';
export type { Duration } from './util/parsing/options.ts';
export { VERSION } from './util/version.ts';
