/**
 * Which directives, values and ACL commands each Redis and Valkey version supports, and which version
 * introduced them.
 */
import { lookUp } from '../../../../models/lookUp.ts';
import { MODULE_COMMAND, NEWER_COMMANDS } from '../../../../models/redis/syntax/newerCommands.ts';
import { type ServerVersion, SIMULATED_VERSION } from './serverVersion.ts';
import { hasFeature, isVersionAtLeast } from './versions.ts';
import { FIRST_VALKEY_VERSION, type FirstVersions } from './versionTable.ts';

interface VersionRow extends FirstVersions {
  /** The first Redis version that no longer supports the row's names. */
  readonly until?: string;
  readonly words: string;
}

/** Directives of redis.conf by the version that introduced them. Those older than 4.0 are not listed. */
const DIRECTIVES: readonly VersionRow[] = [
  {
    redis: '4.0',
    valkey: FIRST_VALKEY_VERSION,
    words: `active-defrag-cycle-max active-defrag-cycle-min active-defrag-ignore-bytes active-defrag-threshold-lower
      active-defrag-threshold-upper activedefrag always-show-logo aof-use-rdb-preamble client-query-buffer-limit
      cluster-announce-bus-port cluster-announce-ip cluster-announce-port cluster-slave-no-failover lazyfree-lazy-eviction
      lazyfree-lazy-expire lazyfree-lazy-server-del lfu-decay-time lfu-log-factor loadmodule proto-max-bulk-len
      slave-lazy-flush`,
  },
  {
    redis: '5.0',
    valkey: FIRST_VALKEY_VERSION,
    words: `active-defrag-max-scan-fields cluster-replica-no-failover cluster-replica-validity-factor dynamic-hz
      ignore-warnings min-replicas-max-lag min-replicas-to-write rdb-save-incremental-fsync repl-ping-replica-period
      replica-announce-ip replica-announce-port replica-ignore-maxmemory replica-lazy-flush replica-priority
      replica-read-only replica-serve-stale-data replicaof slave-ignore-maxmemory stream-node-max-bytes
      stream-node-max-entries`,
  },
  {
    redis: '6.0',
    valkey: FIRST_VALKEY_VERSION,
    words: `aclfile acllog-max-len active-expire-effort aof_rewrite_cpulist bgsave_cpulist bio_cpulist
      cluster-allow-reads-when-down io-threads io-threads-do-reads jemalloc-bg-thread key-load-delay
      lazyfree-lazy-user-del masteruser oom-score-adj oom-score-adj-values rdb-del-sync-files rdb-key-save-delay
      repl-diskless-load server_cpulist tls-auth-clients tls-ca-cert-dir tls-ca-cert-file tls-cert-file tls-ciphers
      tls-ciphersuites tls-cluster tls-dh-params-file tls-key-file tls-port tls-prefer-server-ciphers tls-protocols
      tls-replication tls-session-cache-size tls-session-cache-timeout tls-session-caching tracking-table-max-keys user`,
  },
  {
    redis: '6.2',
    valkey: FIRST_VALKEY_VERSION,
    words: `acl-pubsub-default cluster-allow-replica-migration cluster-announce-tls-port crash-log-enabled
      crash-memcheck-enabled disable-thp lazyfree-lazy-user-flush maxmemory-eviction-tenacity proc-title-template
      replica-announced sanitize-dump-payload set-proc-title tls-client-cert-file tls-client-key-file
      tls-client-key-file-pass tls-key-file-pass use-exit-on-panic`,
  },
  {
    redis: '7.0',
    valkey: FIRST_VALKEY_VERSION,
    words: `aof-disable-auto-gc aof-timestamp-enabled appenddirname bind-source-addr busy-reply-threshold
      cluster-allow-pubsubshard-when-down cluster-announce-hostname cluster-link-sendbuf-limit cluster-port
      cluster-preferred-endpoint-type enable-debug-command enable-module-command enable-protected-configs
      hash-max-listpack-entries hash-max-listpack-value latency-tracking latency-tracking-info-percentiles
      list-max-listpack-size loading-process-events-interval-bytes maxmemory-clients propagation-error-behavior
      repl-diskless-sync-max-replicas replica-ignore-disk-write-errors shutdown-on-sigint shutdown-on-sigterm
      shutdown-timeout socket-mark-id watchdog-period zset-max-listpack-entries zset-max-listpack-value`,
  },
  {
    redis: '7.2',
    valkey: FIRST_VALKEY_VERSION,
    words: `cluster-announce-human-nodename cluster-ping-interval locale-collate set-max-listpack-entries
      set-max-listpack-value`,
  },
  {
    redis: '7.4',
    valkey: '8.0',
    words: `aof-rewrite-cpulist bgsave-cpulist bio-cpulist hide-user-data-from-log max-new-connections-per-cycle
      max-new-tls-connections-per-cycle server-cpulist`,
  },
  {
    redis: '8.0',
    valkey: '',
    words: 'cluster-compatibility-sample-ratio repl-rdb-channel replica-full-sync-buffer-limit',
  },
  { redis: '8.2', valkey: '8.0', words: 'cluster-slot-stats-enabled' },
  { redis: '8.2', valkey: '', words: 'vset-force-single-threaded-execution' },
  {
    redis: '8.4',
    valkey: '',
    words: `aof-load-corrupt-tail-max-size cluster-slot-migration-handoff-max-lag-bytes
      cluster-slot-migration-write-pause-timeout lookahead`,
  },
  { redis: '8.6', valkey: '', words: 'key-memory-histograms stream-idmp-duration stream-idmp-maxsize' },
  { redis: '8.6', valkey: '9.0', words: 'tls-auth-clients-user' },
  {
    redis: '8.8',
    valkey: '',
    words:
      'array-slice-size array-sparse-kmax array-sparse-kmin slowlog-entry-max-argc slowlog-entry-max-string-len',
  },
  {
    redis: '8.10',
    valkey: '',
    words: `hash-max-template-entries hash-min-template-entries hash-rdb-load-max-template-entries
      hash-rdb-load-min-template-entries hash-rdb-load-template-disassembly-threshold`,
  },
  { redis: '6.0', valkey: '', until: '7.0', words: 'gopher-enabled' },
  {
    redis: '',
    valkey: '8.0',
    words: `availability-zone cluster-announce-client-ipv4 cluster-announce-client-ipv6 cluster-blacklist-ttl debug-context
      dual-channel-replication-enabled enable-debug-assert events-per-io-thread extended-redis-compatibility
      prefetch-batch-max-size primaryauth primaryuser unixsocketgroup`,
  },
  {
    redis: '',
    valkey: '8.1',
    words: `active-defrag-cycle-us cluster-manual-failover-timeout commandlog-execution-slower-than
      commandlog-large-reply-max-len commandlog-large-request-max-len commandlog-reply-larger-than
      commandlog-request-larger-than commandlog-slow-execution-max-len import-mode log-format log-timestamp-format
      rdb-version-check rdma-bind rdma-completion-vector rdma-port rdma-rx-size`,
  },
  {
    redis: '',
    valkey: '9.0',
    words: `cluster-announce-client-port cluster-announce-client-tls-port cluster-databases
      cluster-slot-migration-log-max-len hash-seed mptcp repl-mptcp slot-migration-max-failover-repl-bytes`,
  },
  { redis: '', valkey: '9.1', words: 'cluster-config-save-behavior tls-auto-reload-interval' },
  { redis: '', valkey: '9.2', words: 'forkless-infrastructure-enabled forkless-policy' },
];

/** `sentinel ...` directives by the version that introduced them. */
const SENTINEL_DIRECTIVES: readonly VersionRow[] = [
  { redis: '4.0', valkey: FIRST_VALKEY_VERSION, words: 'deny-scripts-reconfig' },
  { redis: '5.0', valkey: FIRST_VALKEY_VERSION, words: 'known-replica rename-command' },
  { redis: '6.0', valkey: FIRST_VALKEY_VERSION, words: 'auth-user' },
  {
    redis: '6.2',
    valkey: FIRST_VALKEY_VERSION,
    words: 'announce-hostnames resolve-hostnames sentinel-pass sentinel-user',
  },
  { redis: '7.0', valkey: FIRST_VALKEY_VERSION, words: 'master-reboot-down-after-period' },
  { redis: '', valkey: '8.0', words: 'primary-reboot-down-after-period' },
];

/** The ACL rules on databases and roles, and `#` for a comment in an ACL file. `db` stands for `db=0,1`. */
const ACL_RULES: readonly VersionRow[] = [
  { redis: '8.8', valkey: '', words: '#' },
  { redis: '', valkey: '9.1', words: 'alldbs resetdbs db' },
  { redis: '', valkey: '9.2', words: 'role resetroles' },
];

/** The word under which the tables list an ACL rule, also at the edge of a selector. */
export const aclRuleNameOf = (rule: string): string => rule.toLowerCase().replace(/^\(|\)$|=.*/g, '');

type VersionTable = ReadonlyMap<string, VersionRow>;

function tableOf(rows: readonly VersionRow[]): VersionTable {
  return new Map(rows.flatMap((row) => row.words.split(/\s+/).map((word) => [word, row] as const)));
}

const TABLES = {
  'redis.conf': tableOf(DIRECTIVES),
  'sentinel.conf': tableOf(SENTINEL_DIRECTIVES),
  acl: tableOf(NEWER_COMMANDS),
  'acl-rule': tableOf(ACL_RULES),
};

export type NameKind = keyof typeof TABLES;

export const VERSIONED_DIRECTIVES: readonly string[] = [...TABLES['redis.conf'].keys()];

/** Matches the directives of the modules bundled with Redis 8. */
const MODULE_DIRECTIVE = /^(search|ts|bf|cf)-/;

/**
 * Whether the server supports a directive or ACL command. Null if the name is in no table: either all
 * versions have it, or none does.
 */
export function supportsName(
  server: ServerVersion | undefined,
  kind: keyof typeof TABLES,
  word: string,
): boolean | null {
  // Subcommands of a new command were introduced together with it.
  const row = TABLES[kind].get(word) ?? TABLES[kind].get(word.split('|')[0]!);
  if (row !== undefined)
    return (
      hasFeature(server ?? SIMULATED_VERSION, row) && !(row.until && isVersionAtLeast(server, row.until))
    );
  return MODULE_DIRECTIVE.test(word) || MODULE_COMMAND.test(word)
    ? hasFeature(server ?? SIMULATED_VERSION, { redis: '8.0', valkey: '' })
    : null;
}

/** Whether only a later version of the same product has the name. */
export function isIntroducedLater(server: ServerVersion, kind: keyof typeof TABLES, word: string): boolean {
  const row = TABLES[kind].get(word);
  return row !== undefined && row[server.product] !== '' && !hasFeature(server, row);
}

/**
 * The version that introduced a name, such as `Redis 6.0` or `Valkey 8.0`. Null if the name is in no table.
 */
export function introducedIn(kind: keyof typeof TABLES, word: string): string | null {
  const since = TABLES[kind].get(word);
  if (since === undefined) return null;
  return since.redis === '' ? `Valkey ${since.valkey}` : `Redis ${since.redis}`;
}

/** Directive values introduced after 7.0.15, each with the closest equivalent in 7.0.15. */
const NEWER_VALUES: readonly (readonly [
  directive: string,
  value: RegExp,
  nearest: string,
  since: FirstVersions,
])[] = [
  ['loglevel', /^nothing$/i, 'warning', { redis: '7.2', valkey: FIRST_VALKEY_VERSION }],
  ['maxmemory-policy', /-lrm$/i, '-lru', { redis: '8.6', valkey: '' }],
  ['notify-keyspace-events', /[oc]/g, '', { redis: '8.2', valkey: '' }],
  ['repl-diskless-load', /^flushdb$/i, 'disabled', { redis: '8.6', valkey: '' }],
  ['repl-diskless-load', /^flush-before-load$/i, 'disabled', { redis: '', valkey: '8.1' }],
  ['shutdown-on-sigint', /\b(?:safe|failover)\b/gi, 'default', { redis: '', valkey: '9.0' }],
  ['shutdown-on-sigterm', /\b(?:safe|failover)\b/gi, 'default', { redis: '', valkey: '9.0' }],
];

/** Translates a value that this server accepts into its closest Redis 7.0.15 equivalent. */
export function toSimulatedValue(
  server: ServerVersion | undefined,
  directive: string,
  value: string,
): string {
  return NEWER_VALUES.filter(
    ([name, , , since]) => name === directive && hasFeature(server ?? SIMULATED_VERSION, since),
  ).reduce((text, [, later, nearest]) => text.replace(later, nearest), value);
}

/** Maps Valkey's `primary` directive names to the Redis names. */
const VALKEY_ALIASES: Readonly<Record<string, string>> = {
  primaryauth: 'masterauth',
  primaryuser: 'masteruser',
  'primary-reboot-down-after-period': 'master-reboot-down-after-period',
};

export function toRedisDirectiveName(word: string): string {
  return lookUp(VALKEY_ALIASES, word) ?? word;
}
