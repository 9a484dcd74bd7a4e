/**
 * sentinelsim as a library: read a deployment or scenario, simulate it from a seed, and inspect the run
 * result.
 */

export * from './deprecated.ts';
export type { Deployment, RedisNode, SentinelNode } from './domain/deployment/deployment.ts';
export type * from './domain/runResult/runDocument.ts';
export type { PreparedRun } from './domain/scenario/preparedRun.ts';
export type * from './domain/scenario/scenario.ts';
export type { Verdict } from './domain/verdict/verdict.ts';
export { type SimulationEvent, World, type WorldEvents } from './engine/world.ts';
export type { Program, WorldPlan } from './engine/worldPlan.ts';
export { loadDeployment } from './input/load/loadDeployment.ts';
export { loadScenario, parseScenario } from './input/load/loadScenario.ts';
export { prepare } from './input/load/prepare.ts';
export { type Cluster, createCluster, type SimulationMode } from './simulation/run/cluster.ts';
export type { MasterVerdict, StepVerdict } from './simulation/run/failoverTestVerdicts.ts';
export { Simulation } from './simulation/run/librarySimulation.ts';
export { type RunResult, simulate } from './simulation/run/simulate.ts';
export { type Diagnostic, formatDiagnostic, InputError, type Position } from './util/parsing/diagnostic.ts';
export { VERSION } from './util/version.ts';
