/** sentinelsim as a library: read a deployment or scenario, simulate it from a seed, look at the document. */
export type { Deployment, RedisNode, SentinelNode } from './domain/deployment/deployment.ts';
export type * from './domain/document/runDocument.ts';
export type { PreparedRun } from './domain/scenario/preparedRun.ts';
export type * from './domain/scenario/scenario.ts';
export type {
  /** @deprecated Use `Action`. */
  Action as Verb,
} from './domain/scenario/scenario.ts';
export type { Program, WorldPlan } from './engine/program.ts';
export type {
  /** @deprecated Use `SimulationEvent`. */
  SimulationEvent as Announcement,
} from './engine/world.ts';
export { type SimulationEvent, World, type WorldEvents } from './engine/world.ts';
export { loadScenario, parseScenario } from './input/load/load.ts';
export { loadDeployment } from './input/load/loadDeployment.ts';
export { prepare } from './input/load/prepare.ts';
export { type Cluster, createCluster, type SimulationMode } from './simulation/run/cluster.ts';
export { type RunResult, simulate } from './simulation/run/simulate.ts';
export {
  Simulation,
  /** @deprecated Use `Simulation`. */
  Simulation as Play,
} from './simulation/run/simulation.ts';
export type { MasterVerdict, StepVerdict } from './simulation/run/steps.ts';
export { type Diagnostic, formatDiagnostic, InputError, type Position } from './util/parsing/diagnostic.ts';
export { VERSION } from './util/version.ts';
export type {
  /** @deprecated Use `EventMatcher`. */
  EventMatcher as Moment,
} from './domain/scenario/scenario.ts';
export type {
  /** @deprecated Use `actionDurationUs`. */
  actionDurationUs as forUsOf,
} from './domain/scenario/scenario.ts';
export type {
  /** @deprecated Use `eventsWithStartUp`. */
  eventsWithStartUp as fromTheStart,
} from './domain/scenario/scenario.ts';
