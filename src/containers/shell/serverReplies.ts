/**
 * The replies that servers give to start scripts while a project starts: there is no data and no failover has
 * happened yet.
 */

import { type NodeInfo, OK, PONG, type Reply } from '../../../models/commands.ts';
import { lookUp } from '../../../models/lookUp.ts';
import { defaultRedisConfig } from '../../../models/redis/config.ts';
import { NO_SUCH_MASTER } from '../../../models/sentinel/commands/replies.ts';
import type { MonitoredMaster } from '../../../models/sentinel/config.ts';
import type { RunningRedis, RunningSentinel, RunningServer } from './runningServer.ts';
import type { StartupScheduler } from './startupScheduler.ts';

/** Sentinels discover each other after one hello period of two seconds. */
const DISCOVERY_DELAY_S = 2;
const RUN_ID = '0'.repeat(40);

type Fields = readonly (string | number)[];

const text = (value: string | number): Reply => ({ kind: 'bulk', text: String(value) });
const list = (items: readonly Reply[]): Reply => ({ kind: 'array', items });
const error = (message: string): Reply => ({ kind: 'error', text: message });

function addressOf({ container }: RunningServer, host: string): string {
  return container.hosts.get(host)?.[0] ?? host;
}

function masterOf(
  server: RunningServer,
  { host, port }: { host: string; port: number },
  scheduler: StartupScheduler,
) {
  const found = scheduler.serverAt(server.container, host, port);
  return found?.kind === 'redis' ? found : null;
}

function replicasOf(master: RunningRedis | null, scheduler: StartupScheduler): readonly RunningRedis[] {
  return scheduler.running.filter(
    (other): other is RunningRedis =>
      master !== null &&
      other.kind === 'redis' &&
      other.config.replicaof !== null &&
      masterOf(other, other.config.replicaof, scheduler) === master,
  );
}

function infoOf(server: RunningRedis, scheduler: StartupScheduler): NodeInfo {
  const { config } = server;
  const upstream = config.replicaof;
  const isUp = upstream !== null && masterOf(server, upstream, scheduler) !== null;
  const replicas = replicasOf(server, scheduler);
  return {
    run_id: RUN_ID,
    tcp_port: config.port,
    uptime_in_seconds: Math.floor(scheduler.uptimeOf(server)),
    loading: false,
    rdb_bgsave_in_progress: false,
    rdb_changes_since_last_save: 0,
    rdb_last_save_time: 0,
    rdb_last_bgsave_status: 'ok',
    aof_enabled: config.appendonly,
    aof_last_write_status: 'ok',
    sync_full: replicas.length,
    sync_partial_ok: 0,
    sync_partial_err: 0,
    keys: 0,
    role: upstream === null ? 'master' : 'slave',
    replica:
      upstream === null
        ? null
        : {
            master_host: upstream.host,
            master_port: upstream.port,
            master_link_status: isUp ? 'up' : 'down',
            master_last_io_seconds_ago: isUp ? 0 : -1,
            master_sync_in_progress: false,
            slave_read_repl_offset: 0,
            slave_repl_offset: 0,
            master_link_down_since_seconds: isUp ? null : -1,
            slave_priority: config.replicaPriority,
            slave_read_only: config.replicaReadOnly,
            replica_announced: config.replicaAnnounced,
          },
    connected_slaves: replicas.length,
    min_slaves_good_slaves: null,
    slaves: replicas.map((replica) => ({
      ip: replica.container.address,
      port: replica.config.port,
      state: 'online',
      offset: 0,
      lag: 0,
    })),
    master_failover_state: 'no-failover',
    master_replid: RUN_ID,
    master_replid2: RUN_ID,
    master_repl_offset: 0,
    second_repl_offset: -1,
    repl_backlog_active: replicas.length > 0,
    repl_backlog_size: defaultRedisConfig().replBacklogSizeBytes,
    repl_backlog_first_byte_offset: 0,
    repl_backlog_histlen: 0,
  };
}

function roleReply(server: RunningRedis, scheduler: StartupScheduler): Reply {
  const { replicaof } = server.config;
  if (replicaof === null) {
    const replicas = replicasOf(server, scheduler).map(({ container, config }) =>
      list([text(container.address), text(config.port), text(0)]),
    );
    return list([text('master'), { kind: 'integer', value: 0 }, list(replicas)]);
  }
  const state = masterOf(server, replicaof, scheduler) === null ? 'connect' : 'connected';
  const port: Reply = { kind: 'integer', value: replicaof.port };
  return list([text('slave'), text(replicaof.host), port, text(state), { kind: 'integer', value: 0 }]);
}

function applyReplicaof([, host = '', port = '']: readonly string[], { config }: RunningRedis): Reply {
  config.replicaof = /^no$/i.test(host) ? null : { host, port: Number(port) };
  return OK;
}

const REDIS_HANDLERS: Readonly<
  Record<string, (words: readonly string[], server: RunningRedis, scheduler: StartupScheduler) => Reply>
> = {
  ping: ([, word]) => (word === undefined ? PONG : text(word)),
  role: (_, server, scheduler) => roleReply(server, scheduler),
  info: (words, server, scheduler) => ({
    kind: 'info',
    info: infoOf(server, scheduler),
    sections: words.slice(1),
  }),
  dbsize: () => ({ kind: 'integer', value: 0 }),
  exists: () => ({ kind: 'integer', value: 0 }),
  get: () => ({ kind: 'bulk', text: null }),
  keys: () => list([]),
  replicaof: applyReplicaof,
  slaveof: applyReplicaof,
  sentinel: () => error("ERR unknown command 'SENTINEL', with args beginning with: "),
};

/** The other Sentinels that monitor the same master and have been discovered through it. */
function peerSentinelsOf(
  server: RunningSentinel,
  master: MonitoredMaster,
  scheduler: StartupScheduler,
): readonly RunningSentinel[] {
  const monitored = masterOf(server, master, scheduler);
  if (
    monitored === null ||
    scheduler.uptimeOf(monitored) < DISCOVERY_DELAY_S ||
    scheduler.uptimeOf(server) < DISCOVERY_DELAY_S
  )
    return [];
  return scheduler.running.filter(
    (other): other is RunningSentinel =>
      other !== server &&
      other.kind === 'sentinel' &&
      scheduler.uptimeOf(other) >= DISCOVERY_DELAY_S &&
      other.config.masters.some(
        ({ name, ...endpoint }) => name === master.name && masterOf(other, endpoint, scheduler) === monitored,
      ),
  );
}

function announcedHost(server: RunningSentinel, { host }: MonitoredMaster): string {
  return server.config.announceHostnames ? host : addressOf(server, host);
}

function flagsOf(server: RunningSentinel, master: MonitoredMaster, scheduler: StartupScheduler): string {
  if (masterOf(server, master, scheduler) !== null) return 'master';
  return scheduler.uptimeOf(server) * 1000 > master.downAfterMs
    ? 's_down,master,disconnected'
    : 'master,disconnected';
}

function masterFields(server: RunningSentinel, master: MonitoredMaster, scheduler: StartupScheduler): Fields {
  return [
    ...['name', master.name, 'ip', announcedHost(server, master), 'port', master.port, 'runid', RUN_ID],
    ...[
      'flags',
      flagsOf(server, master, scheduler),
      'role-reported',
      'master',
      'config-epoch',
      master.configEpoch,
    ],
    ...['num-slaves', replicasOf(masterOf(server, master, scheduler), scheduler).length],
    ...['num-other-sentinels', peerSentinelsOf(server, master, scheduler).length, 'quorum', master.quorum],
    ...['failover-timeout', master.failoverTimeoutMs, 'parallel-syncs', master.parallelSyncs],
  ];
}

function ckquorumReply(server: RunningSentinel, master: MonitoredMaster, scheduler: StartupScheduler): Reply {
  const usable = peerSentinelsOf(server, master, scheduler).length + 1;
  return usable >= master.quorum
    ? {
        kind: 'status',
        text: `OK ${usable} usable Sentinels. Quorum and failover authorization can be reached`,
      }
    : error(
        `NOQUORUM ${usable} usable Sentinels. Not enough available Sentinels to reach the specified quorum for this master`,
      );
}

function instanceReply(kind: string, { container, config }: RunningServer): Reply {
  const { address } = container;
  return {
    kind: 'map',
    fields: ['name', `${address}:${config.port}`, 'ip', address, 'port', config.port, 'flags', kind],
  };
}

type MasterHandler = (server: RunningSentinel, master: MonitoredMaster, scheduler: StartupScheduler) => Reply;

const replicas: MasterHandler = (server, master, scheduler) =>
  list(
    replicasOf(masterOf(server, master, scheduler), scheduler).map((each) => instanceReply('slave', each)),
  );
const master: MasterHandler = (server, monitored, scheduler) => ({
  kind: 'map',
  fields: masterFields(server, monitored, scheduler),
});
const address: MasterHandler = (server, monitored) =>
  list([text(announcedHost(server, monitored)), text(monitored.port)]);

const MASTER_HANDLERS: Readonly<Record<string, MasterHandler>> = {
  master,
  primary: master,
  replicas,
  slaves: replicas,
  sentinels: (server, monitored, scheduler) =>
    list(peerSentinelsOf(server, monitored, scheduler).map((each) => instanceReply('sentinel', each))),
  ckquorum: ckquorumReply,
  'get-master-addr-by-name': address,
  'get-primary-addr-by-name': address,
};

function sentinelReply(
  words: readonly string[],
  server: RunningSentinel,
  scheduler: StartupScheduler,
): Reply {
  const { masters } = server.config;
  const [command = '', subcommand = ''] = words.map((word) => word.toLowerCase());
  if (command === 'ping') return PONG;
  if (command === 'role') return list([text('sentinel'), list(masters.map((each) => text(each.name)))]);
  if (command === 'info') {
    const lines = masters.map((each, index) => {
      const status = flagsOf(server, each, scheduler).startsWith('s_down') ? 'sdown' : 'ok';
      const others = peerSentinelsOf(server, each, scheduler).length + 1;
      const replicaCount = replicasOf(masterOf(server, each, scheduler), scheduler).length;
      return `master${index}:name=${each.name},status=${status},address=${announcedHost(server, each)}:${each.port},slaves=${replicaCount},sentinels=${others}\r\n`;
    });
    return text(`# Sentinel\r\nsentinel_masters:${masters.length}\r\n${lines.join('')}`);
  }
  if (command !== 'sentinel') return error(`ERR unknown command '${words[0]}', with args beginning with: `);
  if (subcommand === 'masters' || subcommand === 'primaries')
    return list(masters.map((each) => master(server, each, scheduler)));
  const handler = lookUp(MASTER_HANDLERS, subcommand);
  if (handler === undefined) return OK;
  const monitored = masters.find(({ name }) => name === words[2]);
  if (monitored !== undefined) return handler(server, monitored, scheduler);
  return handler === address ? { kind: 'array', items: null } : NO_SUCH_MASTER;
}

export function replyOf(server: RunningServer, words: readonly string[], scheduler: StartupScheduler): Reply {
  if (server.kind === 'sentinel') return sentinelReply(words, server, scheduler);
  return lookUp(REDIS_HANDLERS, words[0]?.toLowerCase() ?? '')?.(words, server, scheduler) ?? OK;
}
