/**
 * Decides that a cluster has fully recovered: whatever remains of the run would bring no failover, resync,
 * write downtime or lost write. Where that is in doubt, the answer is no and the run goes on.
 */

import { sumBy } from 'es-toolkit';
import { writeKey } from '../../../models/client/state.ts';
import { tcpBytesPerSecond } from '../../../models/network/throughput.ts';
import { hasKey, type RedisState, redisView } from '../../../models/redis/index.ts';
import { memoryBytes } from '../../../models/redis/memory/keyMemory.ts';
import { MASTER, SENTINEL, SLAVE } from '../../../models/sentinel/flags.ts';
import { type Instance, linkOf, masterOf, type SentinelState } from '../../../models/sentinel/state.ts';
import { gapsOf, writesRarely } from '../../domain/runResult/measureClient.ts';
import { resourceShortagesOf } from '../../domain/scenario/resourceShortages.ts';
import type { ClientPlan, Scenario } from '../../domain/scenario/scenario.ts';
import { hasDataOrLoad } from '../../domain/scenario/snapshotCosts.ts';
import type { ControllerTimer } from '../../engine/controller.ts';
import { type EventKind, pendingEvents } from '../../engine/eventQueue.ts';
import type { World } from '../../engine/world.ts';
import type { WorldState } from '../../engine/worldState.ts';
import { kubeletOf } from '../../platforms/kubernetes/kubelet.ts';
import { writeRecordsOf } from '../../simulation/run/clientLostWrites.ts';
import type { Cluster } from '../../simulation/run/cluster.ts';
import { isHealthy } from '../../simulation/run/clusterHealth.ts';
import {
  isPresent,
  masterForClient,
  processOf,
  runningRedis,
  runningSentinels,
} from '../../simulation/run/nodeRoles.ts';
import type { Simulation } from '../../simulation/run/simulation.ts';
import { WRITE_LOAD } from '../../simulation/run/writeLoad.ts';
import { memoize } from '../../util/memoize.ts';
import { SECOND_US } from '../../util/time.ts';
import { isLeavingOldMaster } from './clientProbes.ts';
import { arePeriodicChecksSteady } from './periodicChecks.ts';

/** Every client must have written without a gap for this long. */
const WRITING_US = 2 * SECOND_US;
/** With more latency or shorter timeouts, a healthy node can miss a deadline now and then. */
const MAX_LATENCY_US = 20_000;
const MIN_SPARE_BYTES_PER_SECOND = 100_000;
const MIN_DOWN_AFTER_MS = 1000;
const MIN_REPLICATION_SLACK_SEC = 3;
/** The fork of a larger server takes long enough to delay writes noticeably. */
const MAX_MEMORY_BYTES = 2 ** 32;
/** More than a client's key takes. */
const BYTES_PER_WRITE = 1000;

/** Any other event is an action, a retry or the timer of a container, and may change the cluster. */
const ROUTINE_EVENTS: ReadonlySet<EventKind> = new Set(['wake', 'deliver', 'unblock', 'keep-alive']);

/** With data or load, a later save or a growing file can reach a limit without any fault. */
const mayReachLimit = memoize(
  (scenario: Scenario): boolean =>
    hasDataOrLoad(scenario) &&
    !scenario.dataset.assumed &&
    resourceShortagesOf(scenario).some(({ certainty }) => certainty === 'certain'),
);

export function isSteady(simulation: Simulation): boolean {
  const { cluster } = simulation;
  const { deployment, clients } = cluster.scenario;
  const growthBytes = BYTES_PER_WRITE * remainingWritesOf(simulation);
  return (
    !simulation.timeline.isOperating &&
    arePeriodicChecksSteady(simulation) &&
    runningRedis(cluster).every(({ state }) => isServerSteady(state, growthBytes)) &&
    (deployment.kubernetes === undefined ? areNodesSteady(simulation) : arePodsSteady(simulation)) &&
    clients.every((client) => isClientSteady(simulation, client)) &&
    arePathsReliable(cluster.world.state) &&
    doPathsCarryLoad(cluster) &&
    !mayReachLimit(cluster.scenario)
  );
}

function areNodesSteady({ cluster }: Simulation): boolean {
  const { deployment } = cluster.scenario;
  const { state } = cluster.world;
  if (!hasOnlyRoutineEvents(state) || hasScriptConnection(cluster.world)) return false;
  const [servers, sentinels] = [runningRedis(cluster), runningSentinels(cluster)];
  const members = [...deployment.redis, ...deployment.sentinels].filter(({ name }) =>
    isPresent(cluster, name),
  );
  if (servers.length + sentinels.length < members.length) return false;
  const serverByRunId = new Map(servers.map((server) => [server.state.runId, server.state]));
  return (
    sentinels.every((sentinel) => isSentinelSteady(sentinel.state, serverByRunId, state.names)) &&
    areConnectionsSteady(state)
  );
}

/** Probes never rest, and the Sentinels may keep former addresses for ever, so pods need another test. */
function arePodsSteady({ cluster }: Simulation): boolean {
  return (
    isHealthy(cluster) &&
    runningRedis(cluster).every(({ name, state }) => !hasDeadLink(cluster, name, state)) &&
    !hasDelayedData(cluster.world.state) &&
    !kubeletOf(cluster.world)!.hasDueEviction &&
    kubeletOf(cluster.world)!
      .podStatuses()
      .every(({ isReady }) => isReady) &&
    runningSentinels(cluster).every(
      ({ state }) => reachesItsMasters(state) && acceptsAllReplicas(state, cluster),
    )
  );
}

/** A replica takes its link to the former address of a pod for working, until `repl-timeout`. */
function hasDeadLink(cluster: Cluster, name: string, { link }: RedisState): boolean {
  return link.connection !== null && !processOf(cluster, name).ends[link.connection]?.peer.open;
}

/** True if data from the time of a partition is still on its way to a process that will read it. */
function hasDelayedData({ connections }: WorldState): boolean {
  return connections.some((each) => each?.ends.some((end) => end.retransmission !== null && end.peer.open));
}

/** False if the Sentinel may yet reconfigure a replica, because that names another pod or uses a name it cannot match. */
function acceptsAllReplicas(sentinel: SentinelState, cluster: Cluster): boolean {
  const masters = sentinel.masterIds.map((id) => sentinel.instances[id]!.address);
  const addressOf = (host: string) =>
    cluster.world.state.machines.find(({ name }) => name === host.split('.')[0])?.address;
  return runningRedis(cluster).every(({ state: { config } }) => {
    if (config.replicaof === null) return true;
    const { host } = config.replicaof;
    return masters.some(
      ({ ip, hostname }) =>
        host === ip || (sentinel.resolveHostnames && (host === hostname || addressOf(host) === ip)),
    );
  });
}

function reachesItsMasters(sentinel: SentinelState): boolean {
  return sentinel.masterIds.every((id) => {
    const master = sentinel.instances[id]!;
    const { disconnected, actPingUs } = linkOf(sentinel, master);
    if (master.downAfterMs < MIN_DOWN_AFTER_MS) return false;
    return master.flags === MASTER && master.roleReported === MASTER && !disconnected && actPingUs === 0;
  });
}

function hasOnlyRoutineEvents({ queue }: WorldState): boolean {
  return pendingEvents(queue).every(
    ({ kind, payload }) =>
      ROUTINE_EVENTS.has(kind) ||
      (kind === 'controller' && (payload as ControllerTimer).controller === WRITE_LOAD),
  );
}

/** A container's script that waits for a reply has no timer, but may still act. */
function hasScriptConnection({ plan, state }: World): boolean {
  return state.processes.some(
    ({ ends }, index) => plan.programs[index]!.isContainer && ends.some((end) => end?.open),
  );
}

function arePathsReliable({ network }: WorldState): boolean {
  return network.paths.every((path) => path.clear && path.jitterUs === 0 && path.latencyUs <= MAX_LATENCY_US);
}

/** Clients and Sentinels add to the stream, so a link needs some room beside the load. */
function doPathsCarryLoad({ scenario, world }: Cluster): boolean {
  const neededBytesPerSecond = (scenario.workload?.loadBytesPerSecond ?? 0) + MIN_SPARE_BYTES_PER_SECOND;
  return world.network.paths.every((path) => tcpBytesPerSecond(path) > neededBytesPerSecond);
}

/** False while data may still arrive from the time of the fault, or a process has yet to notice a dead connection. */
function areConnectionsSteady({ connections }: WorldState): boolean {
  return connections.every((connection) => {
    if (connection === null) return true;
    const [caller, callee] = connection.ends;
    return caller.retransmission === null && callee.retransmission === null && (callee.open || !caller.open);
  });
}

function remainingWritesOf({ cluster, nowUs, endUs }: Simulation): number {
  return sumBy(cluster.scenario.clients, ({ writeUs, connections = 1 }) =>
    writeUs === null ? 0 : (connections * (endUs - nowUs)) / writeUs,
  );
}

function isServerSteady(server: RedisState, growthBytes: number): boolean {
  const { config } = server;
  const { link, loading } = redisView(server);
  const limitBytes = Math.min(config.maxmemoryBytes || MAX_MEMORY_BYTES, MAX_MEMORY_BYTES);
  return (
    link !== 'down' &&
    !loading &&
    server.save === undefined &&
    server.replicas.every(({ bufferBytes }) => bufferBytes === 0) &&
    server.failover.phase === 'none' &&
    server.shutdown.phase === 'none' &&
    memoryBytes(server.keyspace, server.limits?.keyLayout) + config.replBacklogSizeBytes + growthBytes <
      limitBytes &&
    config.replTimeoutSec >= config.replPingReplicaPeriodSec + MIN_REPLICATION_SLACK_SEC &&
    (config.minReplicasToWrite === 0 || config.minReplicasMaxLagSec >= MIN_REPLICATION_SLACK_SEC)
  );
}

/** True if the Sentinel suspects no node, knows each server as it is now, and has nothing to correct. */
function isSentinelSteady(
  sentinel: SentinelState,
  serverByRunId: ReadonlyMap<string, RedisState>,
  names: WorldState['names'],
): boolean {
  const isMasterOf = (replica: Instance, host: string, port: number): boolean => {
    const { address } = masterOf(sentinel, replica);
    return (
      port === address.port && (sentinel.resolveHostnames ? (names.get(host) ?? host) : host) === address.ip
    );
  };
  return sentinel.instances.every((instance) => {
    if (instance === null) return true;
    const { disconnected, actPingUs } = linkOf(sentinel, instance);
    if (disconnected || actPingUs !== 0 || instance.downAfterMs < MIN_DOWN_AFTER_MS) return false;
    if (instance.flags === SENTINEL) return true;
    const server = serverByRunId.get(instance.runId);
    if (server === undefined || instance.flags !== instance.roleReported) return false;
    const { replicaof } = server.config;
    if (replicaof === null)
      return instance.flags === MASTER && instance.replicaIds.length >= server.replicas.length;
    return instance.flags === SLAVE && isMasterOf(instance, replicaof.host, replicaof.port);
  });
}

/** True if the client has gone down with its host, or its writes reach the master at a steady pace. */
function isClientSteady({ cluster, zeroUs }: Simulation, client: ClientPlan): boolean {
  if (client.writeUs === null || writesRarely(client.writeUs) || client.busy !== undefined) return false;
  const master = masterForClient(cluster, client);
  if (master === null) return false;
  const server = processOf(cluster, master).state as RedisState;
  // The server may close an idle connection of a pool, which the library notices only when it uses it.
  if (client.library !== undefined && server.config.timeoutSec > 0) return false;
  const { nowUs } = cluster.world;
  return writeRecordsOf(cluster, client).every(({ name, ackedAtUs, ackedSequences }) => {
    if (processOf(cluster, name).status === 'down') return true;
    const since = ackedAtUs.findLastIndex((atUs) => atUs <= nowUs - WRITING_US);
    return (
      since >= 0 &&
      gapsOf(ackedAtUs.slice(since), zeroUs, ackedAtUs[since]!, nowUs).length === 0 &&
      ackedSequences.slice(since).every((sequence) => hasKey(server, writeKey(name, sequence))) &&
      !isLeavingOldMaster(cluster, name)
    );
  });
}
