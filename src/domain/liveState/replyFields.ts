/** The fields of `INFO` and of Sentinel's replies that sentinelsim keeps. */
import {
  type AclDenial,
  type Fields,
  numberedLines,
  numberIn,
  parseEndpoint,
  type SlowLogEntry,
} from './liveState.ts';

const words = (text: string) => text.trim().split(/\s+/);

const INFO_KEYS = new Set(
  words(`redis_version valkey_version redis_mode server_mode run_id tcp_port uptime_in_seconds
  used_memory used_memory_dataset mem_not_counted_for_evict maxmemory maxmemory_policy loading aof_enabled rdb_last_bgsave_status aof_last_write_status
  aof_last_bgrewrite_status rejected_connections sync_full sync_partial_ok sync_partial_err
  client_output_buffer_limit_disconnections role master_host master_port master_link_status
  master_last_io_seconds_ago master_sync_in_progress master_link_down_since_seconds slave_repl_offset
  slave_priority slave_read_only replica_announced connected_slaves min_slaves_good_slaves master_replid
  master_repl_offset repl_backlog_size cluster_enabled sentinel_masters sentinel_tilt
  sentinel_tilt_since_seconds sentinel_total_tilt`),
);

/** Valkey says primary and replica in some replies. */
export function inRedisTerms(word: string): string {
  return word === 'replica_announced' || word === 'replica-announced'
    ? word
    : word.replace(/^primary(?![a-z])/, 'master').replace(/(?<![a-z])replica(s?)(?![a-z])/, 'slave$1');
}

export function isInfoKey(key: string): boolean {
  return INFO_KEYS.has(key) || /^(?:(?:slave|master|db)\d{1,4}|errorstat_[A-Z]{1,30})$/.test(key);
}

const NUMBER = /^-?\d+$/;
const WORD = /^\S+$/;

/** The fields of an entry of `SENTINEL MASTERS`, `REPLICAS` or `SENTINELS`, each with the form of its value. */
export const ENTRY_FIELDS: ReadonlyMap<string, RegExp> = new Map([
  ...words(`port link-pending-commands pending-commands link-refcount last-ping-sent last-ok-ping-reply
  last-ping-reply s-down-time o-down-time down-after-milliseconds info-refresh role-reported-time config-epoch
  num-slaves num-other-sentinels quorum failover-timeout parallel-syncs master-link-down-time master-port
  slave-priority slave-repl-offset replica-announced last-hello-message voted-leader-epoch`).map(
    (key) => [key, NUMBER] as const,
  ),
  ...words(`name ip runid role-reported failover-state master-link-status master-host voted-leader
  notification-script client-reconfig-script`).map((key) => [key, WORD] as const),
  ['flags', /^(?:[a-z_]+,)*(?:master|slave|primary|replica|sentinel)(?:,[a-z_]+)*$/],
]);

/** The value of an entry's field as Redis words it. */
export function entryValue(key: string, value: string): string {
  return key === 'flags' || key === 'role-reported' ? value.split(',').map(inRedisTerms).join(',') : value;
}

/** From the first four values of an entry of the slow log: ID, Unix time, duration and command. */
export function slowCommandOf(values: readonly string[]): SlowLogEntry | null {
  const [, at, duration, command] =
    /^\d+ ([12]\d{9}) (\d+) ([a-z][\w.-]{0,40})$/i.exec(values.join(' ')) ?? [];
  return command === undefined ? null : { atSec: Number(at), durationUs: Number(duration), command };
}

/** Keys and channels are the users' data, and what a failed login gave as its user may be a password. */
export function aclDenialOf(fields: Fields): AclDenial {
  const word = (text = '') => (/^[\w|.:@-]{1,64}$/.test(text) ? text : '');
  const reason = word(fields.reason);
  return {
    reason,
    object: reason === 'command' || fields.object === '__sentinel__:hello' ? word(fields.object) : '',
    username: reason === 'auth' ? '' : word(fields.username),
    count: numberIn(fields, 'count') ?? 1,
    clientName: /\bname=(sentinel-[\da-f]{8}-\w+)/.exec(fields['client-info'] ?? '')?.[1] ?? '',
  };
}

/** Whether `snapshot`, or somebody who answered a question, left this entry. Redis 6 logs no subcommand. */
export function isOwnDenial({ object, clientName }: AclDenial): boolean {
  return clientName === '' && /^(?:acl(?:\|log)?|slowlog(?:\|get)?|config\|get)$/.test(object);
}

const FLAGS_BY_STATUS = new Map([
  ['ok', 'master'],
  ['sdown', 's_down,master'],
  ['odown', 's_down,o_down,master'],
]);

/** The masters in the `INFO` of a Sentinel, as entries of `SENTINEL MASTERS`. */
export function mastersInInfo(info: Fields): Fields[] {
  return numberedLines(info, 'master').flatMap((line) => {
    const endpoint = parseEndpoint(line.address ?? '');
    const flags = FLAGS_BY_STATUS.get(line.status ?? '');
    if (line.name === undefined || flags === undefined) return [];
    const [replicas, sentinels] = [
      numberIn(line, 'slaves') ?? numberIn(line, 'replicas'),
      numberIn(line, 'sentinels'),
    ];
    return {
      name: line.name,
      flags,
      ...(endpoint && { ip: endpoint.host, port: String(endpoint.port) }),
      ...(replicas !== null && { 'num-slaves': String(replicas) }),
      ...(sentinels !== null && { 'num-other-sentinels': String(sentinels - 1) }),
    };
  });
}

/** The settings of a server that a snapshot keeps, because they matter in a failover. */
export const SERVER_SETTINGS =
  words(`replica-priority replica-announced replica-read-only replica-serve-stale-data
  min-replicas-to-write min-replicas-max-lag repl-backlog-size repl-backlog-ttl repl-timeout
  repl-ping-replica-period repl-diskless-sync repl-diskless-sync-delay repl-diskless-load
  client-output-buffer-limit save stop-writes-on-bgsave-error appendonly appendfsync maxmemory maxmemory-policy
  timeout masteruser`);

/** A snapshot keeps only whether these are set, and which are equal. */
export const SECRET_SETTINGS = ['requirepass', 'masterauth'];

/** The settings that each Sentinel has for a master, besides the quorum. */
export const SENTINEL_SETTINGS = ['down-after-milliseconds', 'failover-timeout', 'parallel-syncs'];
