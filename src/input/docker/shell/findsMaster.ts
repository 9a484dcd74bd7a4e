/** Whether a script finds the new master when its container starts again after a failover. */
import type { Container, Start } from '../container.ts';
import { type Running, type RunningRedis, runningOf } from './running.ts';
import type { Player, StartupScheduler } from './stage.ts';

interface Place {
  readonly host: string;
  readonly port: number;
}

function masterOf(server: RunningRedis, stage: StartupScheduler): Running | null {
  const { replicaof } = server.config;
  return replicaof === null ? server : stage.serverAt(server.container, replicaof.host, replicaof.port);
}

/** As after a failover: all that followed `old`, and `old` itself, follow another; Sentinels name it. */
function afterFailover(server: Running, old: Running, next: RunningRedis, stage: StartupScheduler): Running {
  const place: Place = { host: next.container.address, port: next.config.port };
  if (server.kind === 'redis') {
    if (masterOf(server, stage) !== old) return server;
    return { ...server, config: { ...server.config, replicaof: server === next ? null : place } };
  }
  // They know a replica as it calls itself.
  const known = { ...place, host: next.config.replicaAnnounceIp || place.host };
  const masters = server.config.masters.map((master) =>
    stage.serverAt(server.container, master.host, master.port) === old ? { ...master, ...known } : master,
  );
  return { ...server, config: { ...server.config, masters } };
}

/** The master that a server follows, or is, or that a Sentinel watches first; null: none that runs. */
function masterFor(server: Running, stage: StartupScheduler): Running | null {
  if (server.kind === 'redis') return masterOf(server, stage);
  const [first] = server.config.masters;
  return first === undefined ? null : stage.serverAt(server.container, first.host, first.port);
}

/** Tries it, with another server as the master. `run` starts a container. */
export async function findsMaster(
  player: Player,
  stage: StartupScheduler,
  run: (container: Container, player: Player) => Promise<Start>,
): Promise<boolean> {
  const [own] = player.servers;
  if (!player.hasAsked || player.servers.length !== 1 || own === undefined) return false;
  const old = masterFor(own, stage);
  const followers = stage.running.filter(
    (each): each is RunningRedis => each.kind === 'redis' && each !== old && masterOf(each, stage) === old,
  );
  const next = followers.find((each) => each !== own) ?? followers[0];
  if (old === null || next === undefined) return false;
  const before = stage.players.map(({ servers }) => servers);
  const after = before.map((servers) => servers.map((server) => afterFailover(server, old, next, stage)));
  stage.players.forEach((each, at) => {
    each.servers = each === player ? [] : after[at]!;
  });
  const { container } = player;
  const again = await run({ ...container, files: { ...container.files, written: new Map() } }, player);
  stage.players.forEach((each, at) => {
    each.servers = before[at]!;
  });
  const [server] = again.servers;
  const started = server === undefined ? null : runningOf(server, container, 0);
  if (started === null) return false;
  // It is the new master itself.
  if (next === own) return started.kind === 'redis' && started.config.replicaof === null;
  return masterFor(started, stage) === next;
}
