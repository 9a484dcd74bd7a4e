/** How checkers read a live cluster. */
import { pathOf } from '../models/network/conditions.ts';
import type { RedisState } from '../models/redis/index.ts';
import type { SentinelState } from '../models/sentinel/index.ts';
import { type Instance, linkOf, masterByName } from '../models/sentinel/state.ts';
import { parseInstance, parseVote } from '../src/domain/document/payload.ts';
import type { SimulationEvent } from '../src/engine/world.ts';
import type { Process } from '../src/engine/worldState.ts';
import { nodeAt } from '../src/simulation/run/addresses.ts';
import type { Cluster } from '../src/simulation/run/cluster.ts';

/** The Sentinel that announces, with the master record that its event is about. */
export interface Speaker {
  readonly node: string;
  readonly state: SentinelState;
  readonly master: Instance;
  /** Its wall clock, in microseconds. */
  readonly wallUs: number;
  /** One run of the process: it forgets much when it is started anew. */
  readonly life: number;
}

/** Processes of a cluster: the servers come first, the Sentinels after them. */
const MOST_PROCESSES = 100_000;

/** Names a pair of processes, or of another number and a process. */
export function pairOf(one: number, process: number): number {
  return one * MOST_PROCESSES + process;
}

function isSentinel({ scenario }: Cluster, process: number): boolean {
  const { redis, sentinels } = scenario.deployment;
  return process >= redis.length && process < redis.length + sentinels.length;
}

/** Names one run of the announcing process. */
export function lifeOfSpeaker(cluster: Cluster, { process }: Pick<SimulationEvent, 'process'>): number {
  return pairOf(cluster.world.state.processes[process]!.incarnation, process);
}

/** It runs, and has not been started anew. */
export function isAlive(cluster: Cluster, process: number, life: number): boolean {
  const { status } = cluster.world.state.processes[process]!;
  return status === 'running' && lifeOfSpeaker(cluster, { process }) === life;
}

/** The wall clock of the announcing process, in microseconds. */
export function wallOf({ world }: Cluster, { process, atUs }: SimulationEvent): number {
  const { machines, processes } = world.state;
  return atUs + machines[processes[process]!.machine]!.clockOffsetUs;
}

/** The state of the announcing Sentinel, or null when it is none. */
export function sentinelOf(cluster: Cluster, { process }: SimulationEvent): SentinelState | null {
  if (!isSentinel(cluster, process)) return null;
  return cluster.world.state.processes[process]!.state as SentinelState | null;
}

/** For events whose payload is an instance; null when the record is not there. */
export function speakerOf(cluster: Cluster, announcement: SimulationEvent): Speaker | null {
  return speakerAbout(cluster, announcement, parseInstance(announcement.message).master);
}

/** The announcing Sentinel and its record of this master. */
export function speakerAbout(cluster: Cluster, announcement: SimulationEvent, name: string): Speaker | null {
  const state = sentinelOf(cluster, announcement);
  const master = state === null ? null : masterByName(state, name);
  if (state === null || master === null) return null;
  return {
    node: announcement.node,
    state,
    master,
    wallUs: wallOf(cluster, announcement),
    life: lifeOfSpeaker(cluster, announcement),
  };
}

function running<State>({ world }: Cluster, from: number, until: number) {
  const found: { readonly process: Process; readonly state: State }[] = [];
  for (let index = from; index < until; index++) {
    const process = world.state.processes[index]!;
    // A process that says `ready` while it boots has no state yet.
    if (process.status === 'running' && process.state !== null)
      found.push({ process, state: process.state as State });
  }
  return found;
}

/** Every running server with its process, in the order of the deployment. */
export function servers(cluster: Cluster) {
  return running<RedisState>(cluster, 0, cluster.scenario.deployment.redis.length);
}

/** The same for what is done every second: by number, and without a list. */
export function eachServer(
  { world, scenario }: Cluster,
  look: (state: RedisState, process: Process, index: number) => void,
): void {
  const { processes } = world.state;
  for (let index = 0; index < scenario.deployment.redis.length; index++) {
    const process = processes[index]!;
    if (process.status === 'running' && process.state !== null) {
      look(process.state as RedisState, process, index);
    }
  }
}

/** Every running Sentinel with its process, in the order of the deployment. */
export function sentinels(cluster: Cluster) {
  const { redis, sentinels: all } = cluster.scenario.deployment;
  return running<SentinelState>(cluster, redis.length, redis.length + all.length);
}

/** The entries of a table. */
export function entries(state: SentinelState, ids: readonly number[]): Instance[] {
  return ids.map((id) => state.instances[id]!);
}

/** The wall clock of a process at this instant of the world, in microseconds. */
export function wallAt({ world }: Cluster, process: Process, nowUs: number): number {
  return nowUs + world.state.machines[process.machine]!.clockOffsetUs;
}

/** True when the Sentinel that has announced its vote is its own candidate. */
export function isOwnVote(cluster: Cluster, vote: SimulationEvent): boolean {
  return parseVote(vote.message).candidate === sentinelOf(cluster, vote)?.myId;
}

/** The process behind an address that a node knows, by number; -1: none. */
export function processBehind(cluster: Cluster, { address }: Instance, node: string): number {
  const { ip, hostname, port } = address;
  const name = nodeAt(cluster, { host: ip === '' ? hostname : ip, port }, node);
  return name === undefined ? -1 : (cluster.processByName.get(name) ?? -1);
}

/** The longest that a question and its answer travel, in microseconds. */
export function roundTripUs({ world }: Cluster, one: number, other: number): number {
  const { network, processes } = world.state;
  const [here, there] = [processes[one]!.machine, processes[other]!.machine];
  const paths = [pathOf(network, here, there), pathOf(network, there, here)];
  return paths.reduce((sum, path) => sum + path.latencyUs + path.jitterUs, 0);
}

/** True when the process behind an instance runs, and the Sentinel has had a PONG of it since it was started. */
export function hears(cluster: Cluster, { node, state, wallUs }: Speaker, instance: Instance): boolean {
  const { processes, nowUs } = cluster.world.state;
  const other = processes[processBehind(cluster, instance, node)];
  const { disconnected, lastPongUs } = linkOf(state, instance);
  return other?.status === 'running' && !disconnected && nowUs - (wallUs - lastPongUs) > other.stoppedAtUs;
}
