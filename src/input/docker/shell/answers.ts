/** What servers answer while the containers of a project start: their data are empty, and nobody has failed over yet. */

import { type NodeInfo, OK, PONG, type Reply } from '../../../../models/commands.ts';
import { lookUp } from '../../../../models/lookUp.ts';
import { defaultRedisConfig } from '../../../../models/redis/config.ts';
import { NO_SUCH_MASTER } from '../../../../models/sentinel/commands/replies.ts';
import type { MonitoredMaster } from '../../../../models/sentinel/config.ts';
import type { Running, RunningRedis, RunningSentinel } from './running.ts';
import type { StartupScheduler } from './stage.ts';

/** Sentinels say hello every two seconds. */
const MET_AFTER_S = 2;
const RUN_ID = '0'.repeat(40);

type Fields = readonly (string | number)[];

const text = (value: string | number): Reply => ({ kind: 'bulk', text: String(value) });
const list = (items: readonly Reply[]): Reply => ({ kind: 'array', items });
const error = (words: string): Reply => ({ kind: 'error', text: words });

function addressOf({ container }: Running, host: string): string {
  return container.hosts.get(host)?.[0] ?? host;
}

function masterOf(server: Running, { host, port }: { host: string; port: number }, stage: StartupScheduler) {
  const found = stage.serverAt(server.container, host, port);
  return found?.kind === 'redis' ? found : null;
}

function replicasOf(master: RunningRedis | null, stage: StartupScheduler): readonly RunningRedis[] {
  return stage.running.filter(
    (other): other is RunningRedis =>
      master !== null &&
      other.kind === 'redis' &&
      other.config.replicaof !== null &&
      masterOf(other, other.config.replicaof, stage) === master,
  );
}

function infoOf(server: RunningRedis, stage: StartupScheduler): NodeInfo {
  const { config } = server;
  const above = config.replicaof;
  const isUp = above !== null && masterOf(server, above, stage) !== null;
  const replicas = replicasOf(server, stage);
  return {
    run_id: RUN_ID,
    tcp_port: config.port,
    uptime_in_seconds: Math.floor(stage.ageOf(server)),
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
    role: above === null ? 'master' : 'slave',
    replica:
      above === null
        ? null
        : {
            master_host: above.host,
            master_port: above.port,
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

function roleOf(server: RunningRedis, stage: StartupScheduler): Reply {
  const { replicaof } = server.config;
  if (replicaof === null) {
    const replicas = replicasOf(server, stage).map(({ container, config }) =>
      list([text(container.address), text(config.port), text(0)]),
    );
    return list([text('master'), { kind: 'integer', value: 0 }, list(replicas)]);
  }
  const state = masterOf(server, replicaof, stage) === null ? 'connect' : 'connected';
  const port: Reply = { kind: 'integer', value: replicaof.port };
  return list([text('slave'), text(replicaof.host), port, text(state), { kind: 'integer', value: 0 }]);
}

function follow([, host = '', port = '']: readonly string[], { config }: RunningRedis): Reply {
  config.replicaof = /^no$/i.test(host) ? null : { host, port: Number(port) };
  return OK;
}

const OF_REDIS: Readonly<
  Record<string, (words: readonly string[], server: RunningRedis, stage: StartupScheduler) => Reply>
> = {
  ping: ([, word]) => (word === undefined ? PONG : text(word)),
  role: (_, server, stage) => roleOf(server, stage),
  info: (words, server, stage) => ({ kind: 'info', info: infoOf(server, stage), sections: words.slice(1) }),
  dbsize: () => ({ kind: 'integer', value: 0 }),
  exists: () => ({ kind: 'integer', value: 0 }),
  get: () => ({ kind: 'bulk', text: null }),
  keys: () => list([]),
  replicaof: follow,
  slaveof: follow,
  sentinel: () => error("ERR unknown command 'SENTINEL', with args beginning with: "),
};

/** Other Sentinels that watch the same master, as soon as they have heard of each other by way of it. */
function othersOf(
  server: RunningSentinel,
  master: MonitoredMaster,
  stage: StartupScheduler,
): readonly RunningSentinel[] {
  const watched = masterOf(server, master, stage);
  if (watched === null || stage.ageOf(watched) < MET_AFTER_S || stage.ageOf(server) < MET_AFTER_S) return [];
  return stage.running.filter(
    (other): other is RunningSentinel =>
      other !== server &&
      other.kind === 'sentinel' &&
      stage.ageOf(other) >= MET_AFTER_S &&
      other.config.masters.some(
        ({ name, ...place }) => name === master.name && masterOf(other, place, stage) === watched,
      ),
  );
}

function announced(server: RunningSentinel, { host }: MonitoredMaster): string {
  return server.config.announceHostnames ? host : addressOf(server, host);
}

function flagsOf(server: RunningSentinel, master: MonitoredMaster, stage: StartupScheduler): string {
  if (masterOf(server, master, stage) !== null) return 'master';
  return stage.ageOf(server) * 1000 > master.downAfterMs
    ? 's_down,master,disconnected'
    : 'master,disconnected';
}

function fieldsOf(server: RunningSentinel, master: MonitoredMaster, stage: StartupScheduler): Fields {
  return [
    ...['name', master.name, 'ip', announced(server, master), 'port', master.port, 'runid', RUN_ID],
    ...[
      'flags',
      flagsOf(server, master, stage),
      'role-reported',
      'master',
      'config-epoch',
      master.configEpoch,
    ],
    ...['num-slaves', replicasOf(masterOf(server, master, stage), stage).length],
    ...['num-other-sentinels', othersOf(server, master, stage).length, 'quorum', master.quorum],
    ...['failover-timeout', master.failoverTimeoutMs, 'parallel-syncs', master.parallelSyncs],
  ];
}

function quorumOf(server: RunningSentinel, master: MonitoredMaster, stage: StartupScheduler): Reply {
  const usable = othersOf(server, master, stage).length + 1;
  return usable >= master.quorum
    ? {
        kind: 'status',
        text: `OK ${usable} usable Sentinels. Quorum and failover authorization can be reached`,
      }
    : error(
        `NOQUORUM ${usable} usable Sentinels. Not enough available Sentinels to reach the specified quorum for this master`,
      );
}

function placeFields(kind: string, { container, config }: Running): Reply {
  const { address } = container;
  return {
    kind: 'map',
    fields: ['name', `${address}:${config.port}`, 'ip', address, 'port', config.port, 'flags', kind],
  };
}

type OfMaster = (server: RunningSentinel, master: MonitoredMaster, stage: StartupScheduler) => Reply;

const replicas: OfMaster = (server, master, stage) =>
  list(replicasOf(masterOf(server, master, stage), stage).map((each) => placeFields('slave', each)));
const master: OfMaster = (server, watched, stage) => ({
  kind: 'map',
  fields: fieldsOf(server, watched, stage),
});
const address: OfMaster = (server, watched) => list([text(announced(server, watched)), text(watched.port)]);

const OF_MASTERS: Readonly<Record<string, OfMaster>> = {
  master,
  primary: master,
  replicas,
  slaves: replicas,
  sentinels: (server, watched, stage) =>
    list(othersOf(server, watched, stage).map((each) => placeFields('sentinel', each))),
  ckquorum: quorumOf,
  'get-master-addr-by-name': address,
  'get-primary-addr-by-name': address,
};

function ofSentinel(words: readonly string[], server: RunningSentinel, stage: StartupScheduler): Reply {
  const { masters } = server.config;
  const [command = '', about = ''] = words.map((word) => word.toLowerCase());
  if (command === 'ping') return PONG;
  if (command === 'role') return list([text('sentinel'), list(masters.map((each) => text(each.name)))]);
  if (command === 'info') {
    const lines = masters.map((each, index) => {
      const status = flagsOf(server, each, stage).startsWith('s_down') ? 'sdown' : 'ok';
      const others = othersOf(server, each, stage).length + 1;
      const followers = replicasOf(masterOf(server, each, stage), stage).length;
      return `master${index}:name=${each.name},status=${status},address=${announced(server, each)}:${each.port},slaves=${followers},sentinels=${others}\r\n`;
    });
    return text(`# Sentinel\r\nsentinel_masters:${masters.length}\r\n${lines.join('')}`);
  }
  if (command !== 'sentinel') return error(`ERR unknown command '${words[0]}', with args beginning with: `);
  if (about === 'masters' || about === 'primaries')
    return list(masters.map((each) => master(server, each, stage)));
  const answer = lookUp(OF_MASTERS, about);
  if (answer === undefined) return OK;
  const watched = masters.find(({ name }) => name === words[2]);
  if (watched !== undefined) return answer(server, watched, stage);
  return answer === address ? { kind: 'array', items: null } : NO_SUCH_MASTER;
}

export function answerOf(server: Running, words: readonly string[], stage: StartupScheduler): Reply {
  if (server.kind === 'sentinel') return ofSentinel(words, server, stage);
  return lookUp(OF_REDIS, words[0]?.toLowerCase() ?? '')?.(words, server, stage) ?? OK;
}
