/** Tests whether a start script finds the new master when its container restarts after a failover. */

import type { HostPort } from '../../../../models/network/address.ts';
import { servicePortOf } from '../../../../models/tls.ts';
import type { Container, StartResult } from '../container.ts';
import { type RunningRedis, type RunningServer, runningServerOf } from './runningServer.ts';
import type { StartingContainer, StartupScheduler } from './startupScheduler.ts';

function masterOf(server: RunningRedis, scheduler: StartupScheduler): RunningServer | null {
  const { replicaof } = server.config;
  return replicaof === null ? server : scheduler.serverAt(server.container, replicaof.host, replicaof.port);
}

/**
 * A server's state after a failover from `old` to `next`: `old` and its replicas replicate from `next`, and
 * Sentinels report `next` as master.
 */
function afterFailover(
  server: RunningServer,
  old: RunningServer,
  next: RunningRedis,
  scheduler: StartupScheduler,
): RunningServer {
  const endpoint: HostPort = { host: next.container.address, port: servicePortOf(next.config) };
  if (server.kind === 'redis') {
    if (masterOf(server, scheduler) !== old) return server;
    return { ...server, config: { ...server.config, replicaof: server === next ? null : endpoint } };
  }
  // Sentinels know a replica by its announced address.
  const announced = { ...endpoint, host: next.config.replicaAnnounceIp || endpoint.host };
  const masters = server.config.masters.map((master) =>
    scheduler.serverAt(server.container, master.host, master.port) === old
      ? { ...master, ...announced }
      : master,
  );
  return { ...server, config: { ...server.config, masters } };
}

/**
 * The master that a node points to: for a replica its master, for a master itself, for a Sentinel the first
 * one it monitors. Null if that master is not running.
 */
function masterFor(server: RunningServer, scheduler: StartupScheduler): RunningServer | null {
  if (server.kind === 'redis') return masterOf(server, scheduler);
  const [first] = server.config.masters;
  return first === undefined ? null : scheduler.serverAt(server.container, first.host, first.port);
}

/**
 * Makes the other servers answer as if a failover had happened, reruns the start script, and checks that it
 * picks the new master. `run` starts a container.
 */
export async function findsNewMaster(
  state: StartingContainer,
  scheduler: StartupScheduler,
  run: (container: Container, state: StartingContainer) => Promise<StartResult>,
): Promise<boolean> {
  const [ownServer] = state.servers;
  if (!state.hasUsedCli || state.servers.length !== 1 || ownServer === undefined) return false;
  const old = masterFor(ownServer, scheduler);
  const replicas = scheduler.running.filter(
    (each): each is RunningRedis =>
      each.kind === 'redis' && each !== old && masterOf(each, scheduler) === old,
  );
  const next = replicas.find((each) => each !== ownServer) ?? replicas[0];
  if (old === null || next === undefined) return false;
  const before = scheduler.states.map(({ servers }) => servers);
  const after = before.map((servers) => servers.map((server) => afterFailover(server, old, next, scheduler)));
  scheduler.states.forEach((each, index) => {
    each.servers = each === state ? [] : after[index]!;
  });
  const { container } = state;
  const restart = await run({ ...container, files: { ...container.files, written: new Map() } }, state);
  scheduler.states.forEach((each, index) => {
    each.servers = before[index]!;
  });
  const [server] = restart.servers;
  const started = server === undefined ? null : runningServerOf(server, container, 0);
  if (started === null) return false;
  // The container's own server is the promoted replica.
  if (next === ownServer) return started.kind === 'redis' && started.config.replicaof === null;
  return masterFor(started, scheduler) === next;
}
