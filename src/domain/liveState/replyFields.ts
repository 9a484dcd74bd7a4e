/** The fields of `INFO` and of Sentinel's replies that sentinelsim keeps. */

import { OMITTED } from '../../util/text/shownWords.ts';
import { isRedisWord } from '../shown/commandSyntax.ts';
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
/** A name or an ID, or what a reporter has put in its place. A URL with a login is neither. */
const WORD = /^(?!\S*:\S*@)\S+$/;
const ROLE = /^(?:master|slave|primary|replica)$/;
const STATUS = /^(?:ok|err|up|down|sdown|odown)$/;
const FLAG =
  '(?:[so]_down|disconnected|(?:master|primary)_down|failover_in_progress|promoted|reconf_(?:sent|inprog|done)|force_failover|coordinated_failover|script_kill_sent|(?:master|primary)_reboot)';

/** The forms of the values in `INFO`, and in its lines of pairs, that are no numbers. */
const INFO_FORMS: readonly (readonly [key: RegExp, value: RegExp])[] = [
  [/_version$/, /^\d+(?:\.\d+)*(?:-rc\d)?$/],
  [/_mode$/, /^(?:standalone|sentinel|cluster)$/],
  [/^role$/, ROLE],
  [/status$/, STATUS],
  [/^state$/, /^(?:online|wait_bgsave|send_bulk(?:_and_stream)?|bg_transfer|rdb_transmitted)$/],
  [/^maxmemory_policy$/, /^(?:noeviction|(?:volatile|allkeys)-(?:lru|lfu|lrm|random|ttl))$/],
  [/^(?:run_id|master_replid|master_host|name|address|ip)$/, WORD],
];
const PAIR_KEY =
  /^(?:name|status|address|slaves|replicas|sentinels|ip|port|state|offset|lag|keys|expires|count)$/;

function hasInfoForm(key: string, value: string): boolean {
  return (INFO_FORMS.find(([pattern]) => pattern.test(key))?.[1] ?? NUMBER).test(value);
}

/** The value of a field of `INFO` in the terms of Redis, without its unknown parts. Null if it has another form. */
export function infoValue(key: string, text: string): string | null {
  const [value = ''] = text.trim().split(' ');
  if (INFO_KEYS.has(key)) {
    if (value !== '' && !hasInfoForm(key, value)) return null;
    return key === 'role' ? inRedisTerms(value) : value;
  }
  return value
    .split(',')
    .map((pair) => pair.split('='))
    .filter(
      ([name = '', part = '', more]) => more === undefined && PAIR_KEY.test(name) && hasInfoForm(name, part),
    )
    .map((pair) => pair.join('='))
    .join(',');
}

/** The fields of an entry of `SENTINEL MASTERS`, `REPLICAS` or `SENTINELS`, each with the form of its value. */
export const ENTRY_FIELDS: ReadonlyMap<string, RegExp> = new Map([
  ...words(`port link-pending-commands pending-commands link-refcount last-ping-sent last-ok-ping-reply
  last-ping-reply s-down-time o-down-time down-after-milliseconds info-refresh role-reported-time config-epoch
  num-slaves num-other-sentinels quorum failover-timeout parallel-syncs master-link-down-time master-port
  slave-priority slave-repl-offset replica-announced last-hello-message voted-leader-epoch`).map(
    (key) => [key, NUMBER] as const,
  ),
  ...words(`name ip runid master-host voted-leader notification-script client-reconfig-script`).map(
    (key) => [key, WORD] as const,
  ),
  ['role-reported', ROLE],
  ['master-link-status', STATUS],
  [
    'failover-state',
    /^(?:none|wait_start|select_(?:slave|replica)|send_\w+of_noone|send_failover|wait_promotion|reconf_(?:slaves|replicas)|update_config|unknown)$/,
  ],
  ['flags', new RegExp(`^(?:${FLAG},)*(?:master|slave|primary|replica|sentinel)(?:,${FLAG})*$`)],
]);

/** The value of an entry's field as Redis words it. */
export function entryValue(key: string, value: string): string {
  return key === 'flags' || key === 'role-reported' ? value.split(',').map(inRedisTerms).join(',') : value;
}

/** From the first four values of an entry of the slow log: ID, Unix time, duration and command. */
export function slowCommandOf(values: readonly string[]): SlowLogEntry | null {
  const [, at, duration, command] =
    /^\d+ ([12]\d{9}) (\d+) ([a-z][\w.-]{0,40})$/i.exec(values.join(' ')) ?? [];
  if (command === undefined) return null;
  // The new name of a renamed command is a secret.
  return {
    atSec: Number(at),
    durationUs: Number(duration),
    command: isRedisWord(command) ? command : OMITTED,
  };
}

/** Keys and channels are the users' data, and what a failed login gave as its user may be a password. */
export function aclDenialOf(fields: Fields): AclDenial {
  const word = (text = '') => (/^[\w|.:@-]{1,64}$/.test(text) ? text : '');
  const reason: string = /^(?:auth|command|key|channel)$/.exec(fields.reason ?? '')?.[0] ?? '';
  const { object = '' } = fields;
  const isCommand: boolean = reason === 'command' && object.split('|').every(isRedisWord);
  return {
    reason,
    object: isCommand || object === '__sentinel__:hello' ? object : '',
    username: reason === 'auth' || reason === '' ? '' : word(fields.username),
    count: numberIn(fields, 'count') ?? 1,
    clientName: /\bname=(sentinel-[\da-f]{8}-(?:cmd|pubsub))/.exec(fields['client-info'] ?? '')?.[1] ?? '',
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
