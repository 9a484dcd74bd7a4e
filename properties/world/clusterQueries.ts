import type { RedisState } from '../../models/redis/index.ts';
import type { SentinelState } from '../../models/sentinel/index.ts';
import { type Instance, masterByName } from '../../models/sentinel/state.ts';
import { parseInstance } from '../../src/domain/runResult/eventPayloads.ts';
import type { SimulationEvent } from '../../src/engine/world.ts';
import type { Process } from '../../src/engine/worldState.ts';
import type { Cluster } from '../../src/simulation/run/cluster.ts';

/** The Sentinel that emitted an event, with its record of the master that the event refers to. */
export interface EmittingSentinel {
  readonly state: SentinelState;
  readonly master: Instance;
  /** The Sentinel's wall clock, in microseconds. */
  readonly wallUs: number;
}

/** Upper bound on process indexes. Redis servers have the first indexes, followed by the Sentinels. */
const MAX_PROCESSES = 100_000;

/** Combines a number and a process index into one unique key. */
export function pairKey(one: number, process: number): number {
  return one * MAX_PROCESSES + process;
}

export function isSentinel({ scenario }: Cluster, process: number): boolean {
  const { redis, sentinels } = scenario.deployment;
  return process >= redis.length && process < redis.length + sentinels.length;
}

/** Identifies the current incarnation (one start-to-exit lifetime) of the process that emitted the event. */
export function incarnationIdOf(cluster: Cluster, { process }: Pick<SimulationEvent, 'process'>): number {
  return pairKey(cluster.world.state.processes[process]!.incarnation, process);
}

/** True if the process is running and has not restarted since `incarnationId` was taken. */
export function isIncarnationRunning(cluster: Cluster, process: number, incarnationId: number): boolean {
  const { status } = cluster.world.state.processes[process]!;
  return status === 'running' && incarnationIdOf(cluster, { process }) === incarnationId;
}

/** Wall clock of the emitting process at the time of the event, in microseconds. */
export function eventWallUs({ world }: Cluster, { process, atUs }: SimulationEvent): number {
  const { machines, processes } = world.state;
  return atUs + machines[processes[process]!.machine]!.clockOffsetUs;
}

/** State of the Sentinel that emitted the event. Null if the process is not a Sentinel or has no state. */
export function sentinelStateOf(cluster: Cluster, { process }: SimulationEvent): SentinelState | null {
  if (!isSentinel(cluster, process)) return null;
  return cluster.world.state.processes[process]!.state as SentinelState | null;
}

/**
 * The emitting Sentinel, for events whose payload describes an instance. Null if it has no record of that
 * master.
 */
export function emittingSentinelOf(cluster: Cluster, simEvent: SimulationEvent): EmittingSentinel | null {
  return emittingSentinelFor(cluster, simEvent, parseInstance(simEvent.message).master);
}

/** The emitting Sentinel with its record of the named master. Null if it has no such record. */
export function emittingSentinelFor(
  cluster: Cluster,
  simEvent: SimulationEvent,
  name: string,
): EmittingSentinel | null {
  const state = sentinelStateOf(cluster, simEvent);
  const master = state === null ? null : masterByName(state, name);
  if (state === null || master === null) return null;
  return { state, master, wallUs: eventWallUs(cluster, simEvent) };
}

function runningProcesses<State>({ world }: Cluster, from: number, until: number) {
  const result: { readonly process: Process; readonly state: State }[] = [];
  for (let index = from; index < until; index++) {
    const process = world.state.processes[index]!;
    // A running process has no state until its start-up has finished, and it can emit `ready` before that.
    if (process.status === 'running' && process.state !== null)
      result.push({ process, state: process.state as State });
  }
  return result;
}

/** Every running Redis server with its process, in deployment order. */
export function runningServers(cluster: Cluster) {
  return runningProcesses<RedisState>(cluster, 0, cluster.scenario.deployment.redis.length);
}

/**
 * Calls `visit` for every running Redis server. Allocates no list, because checkers call it every simulated
 * second.
 */
export function forEachServer(
  { world, scenario }: Cluster,
  visit: (state: RedisState, process: Process, index: number) => void,
): void {
  const { processes } = world.state;
  for (let index = 0; index < scenario.deployment.redis.length; index++) {
    const process = processes[index]!;
    if (process.status === 'running' && process.state !== null) {
      visit(process.state as RedisState, process, index);
    }
  }
}

/** Every running Sentinel with its process, in deployment order. */
export function runningSentinels(cluster: Cluster) {
  const { redis, sentinels: all } = cluster.scenario.deployment;
  return runningProcesses<SentinelState>(cluster, redis.length, redis.length + all.length);
}

/** Resolves instance ids to the Sentinel's instance records. */
export function instancesOf(state: SentinelState, ids: readonly number[]): Instance[] {
  return ids.map((id) => state.instances[id]!);
}
