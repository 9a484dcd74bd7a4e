/**
 * The class of each directive. The question for each: can a value of it, or a difference between two nodes, stop a
 * start, a restart, replication, a failover, or the application's writes on a promoted replica?
 */

import type { ModelledName } from '../../../../models/redis/config/directiveTable.ts';
import { type CoverageTable, coverageTable } from '../coverage.ts';
import type { MasterSettingName } from './masterSettings.ts';

type WordsOf<Text, Found = never> = Text extends `${infer Word} ${infer Rest}`
  ? WordsOf<Rest, Found | (Word extends `${infer Name}\n` ? Name : Word)>
  : Found | Text;

/** Asks for each of `Names` that `Reasons` lacks as a property, so that a newly modelled directive is classified. */
type Lists<Reasons, Names extends string> = Record<Exclude<Names, WordsOf<Reasons[keyof Reasons]>>, unknown> &
  Reasons;

/** The models read these, but some of their effects are not checked. */
type PartlySimulated =
  | 'maxmemory'
  | 'maxmemory-policy'
  | 'maxclients'
  | 'client-output-buffer-limit'
  | 'key-load-delay';

const SIMULATED_BY_SERVERS = {
  'the model of replication reads it': `replicaof masterauth masteruser replica-serve-stale-data replica-read-only
      replica-priority replica-announced replica-announce-ip replica-announce-port replica-lazy-flush repl-timeout
      repl-ping-replica-period repl-backlog-size repl-backlog-ttl repl-diskless-sync repl-diskless-sync-delay
      repl-diskless-sync-max-replicas repl-diskless-load repl-rdb-channel replica-full-sync-buffer-limit
      dual-channel-replication-enabled min-replicas-to-write min-replicas-max-lag rdb-version-check`,
  'the model of persistence reads it': `save stop-writes-on-bgsave-error rdb-del-sync-files appendonly appendfsync
      no-appendfsync-on-rewrite auto-aof-rewrite-percentage auto-aof-rewrite-min-size replica-ignore-disk-write-errors
      loading-process-events-interval-bytes shutdown-timeout shutdown-on-sigterm rdbcompression`,
  'the model of connections reads it': `port bind protected-mode timeout requirepass aclfile acl-pubsub-default
      tls-port tls-replication tls-auth-clients tls-cert-file tls-key-file tls-ca-cert-file tls-ca-cert-dir
      tls-expected-peer-name`,
  'the model of the server reads it': `hz slowlog-max-len replica-ignore-maxmemory enable-protected-configs
      enable-debug-command extended-redis-compatibility include`,
  'it is tried in a container, and the absolute paths of a host are assumed to exist':
    'daemonize logfile unixsocket',
} as const;

const SIMULATED_BY_SENTINELS = {
  'the model of Sentinel reads it': `monitor down-after-milliseconds failover-timeout parallel-syncs auth-pass
      auth-user master-reboot-down-after-period config-epoch leader-epoch known-replica known-slave known-sentinel
      announce-ip announce-port sentinel-user sentinel-pass current-epoch myid deny-scripts-reconfig resolve-hostnames
      announce-hostnames`,
  'it decides whether the names in the certificates are compared': 'tls-verify-hostnames',
} as const;

export const SERVER_DIRECTIVE_COVERAGE: CoverageTable = coverageTable({
  simulated: SIMULATED_BY_SERVERS satisfies Lists<
    typeof SIMULATED_BY_SERVERS,
    Exclude<ModelledName, PartlySimulated>
  >,
  irrelevant: {
    'it only changes logs, statistics or notifications': `loglevel syslog-enabled syslog-ident syslog-facility
      always-show-logo set-proc-title crash-log-enabled crash-memcheck-enabled use-exit-on-panic ignore-warnings
      acllog-max-len slowlog-log-slower-than slowlog-entry-max-argc slowlog-entry-max-string-len
      latency-monitor-threshold latency-tracking latency-tracking-info-percentiles notify-keyspace-events
      hide-user-data-from-log key-memory-histograms availability-zone debug-context log-format log-timestamp-format
      commandlog-execution-slower-than commandlog-large-reply-max-len commandlog-large-request-max-len
      commandlog-reply-larger-than commandlog-request-larger-than commandlog-slow-execution-max-len
      cluster-compatibility-sample-ratio cluster-slot-stats-enabled off-cpu-tracking stream-stats
      hotkeys-sampling-percentage hotkeys-top-k hotkeys-window-seconds`,
    'the server runs even if it cannot apply it': `supervised pidfile disable-thp oom-score-adj oom-score-adj-values
      server_cpulist bio_cpulist aof_rewrite_cpulist bgsave_cpulist server-cpulist bio-cpulist aof-rewrite-cpulist
      bgsave-cpulist`,
    'it only changes the use of processor time or memory': `dynamic-hz io-threads io-threads-do-reads
      events-per-io-thread prefetch-batch-max-size lookahead max-new-connections-per-cycle
      max-new-tls-connections-per-cycle tracking-table-max-keys sanitize-dump-payload rdb-save-incremental-fsync
      aof-rewrite-incremental-fsync maxmemory-samples maxmemory-eviction-tenacity lfu-log-factor lfu-decay-time
      active-expire-effort lazyfree-lazy-eviction lazyfree-lazy-expire lazyfree-lazy-server-del lazyfree-lazy-user-del
      lazyfree-lazy-user-flush activerehashing active-defrag-ignore-bytes active-defrag-threshold-lower
      active-defrag-threshold-upper active-defrag-cycle-min active-defrag-cycle-max active-defrag-cycle-us
      active-defrag-max-scan-fields jemalloc-bg-thread vset-force-single-threaded-execution
      tls-session-caching tls-session-cache-size tls-session-cache-timeout tls-prefer-server-ciphers
      io-threads-client-types io-threads-always-active min-io-threads-avoid-copy-reply min-string-size-avoid-copy-reply
      min-string-size-avoid-copy-reply-threaded priority-preemptive-poll-interval-us`,
    'it chooses an encoding, and a server reads them all': `rdbchecksum aof-use-rdb-preamble
      aof-timestamp-enabled hash-max-listpack-entries hash-max-listpack-value list-max-listpack-size list-compress-depth
      set-max-intset-entries set-max-listpack-entries set-max-listpack-value zset-max-listpack-entries
      zset-max-listpack-value hll-sparse-max-bytes stream-node-max-bytes stream-node-max-entries array-slice-size
      array-sparse-kmax array-sparse-kmin bitmap-default-roaring`,
    'it only applies with cluster-enabled, which is reported': `cluster-config-file cluster-node-timeout cluster-port
      cluster-announce-ip cluster-announce-port cluster-announce-bus-port cluster-announce-tls-port
      cluster-announce-hostname cluster-preferred-endpoint-type cluster-require-full-coverage
      cluster-replica-no-failover cluster-replica-validity-factor cluster-migration-barrier
      cluster-allow-replica-migration cluster-allow-reads-when-down cluster-allow-pubsubshard-when-down
      cluster-link-sendbuf-limit cluster-announce-human-nodename cluster-ping-interval
      cluster-slot-migration-handoff-max-lag-bytes cluster-announce-client-ipv4 cluster-announce-client-ipv6
      cluster-blacklist-ttl cluster-manual-failover-timeout cluster-announce-client-port
      cluster-announce-client-tls-port cluster-slot-migration-log-max-len slot-migration-max-failover-repl-bytes
      cluster-bus-port-protected-mode cluster-replica-priority`,
    'it only applies with rdma-port, which is reported': 'rdma-bind rdma-completion-vector rdma-rx-size',
    'replication and Sentinel detect a dead peer with their own timeouts': 'tcp-keepalive',
    'neither replication nor Sentinel uses what it controls':
      'unixsocketperm enable-module-command gopher-enabled backupdirname backup-sealed-ttl',
    'a stop is simulated with SIGTERM': 'shutdown-on-sigint',
    'a long script blocks the server with any value': 'busy-reply-threshold',
    'certificates and keys are assumed to be valid': `tls-key-file-pass tls-client-key-file-pass tls-dh-params-file
      tls-auto-reload-interval tls-alt-key-file-pass`,
    'current servers ignore it': 'list-max-ziplist-entries list-max-ziplist-value lua-replicate-commands',
  },
  'not-checked': {
    'it differs between the servers, so one may refuse data that another accepts':
      'databases proto-max-bulk-len client-query-buffer-limit',
    'it differs between the servers, so a promoted replica may refuse your application':
      'user rename-command maxmemory maxmemory-policy',
    'whether this limit is reached depends on your load':
      'maxclients maxclients-reserved maxmemory-clients maxmemory-scripts client-output-buffer-limit tcp-backlog',
    'it slows down writes while a replica lags': 'repl-throttling-enabled',
    'each start loads that file instead of the saved data': 'preload-file',
    'it changes what a rewrite of the config file saves': 'config-rewrite-source-aware',
    'a server exits if it cannot load a module, and cannot sync data of a module that it lacks': 'loadmodule',
    'a save without a fork needs other amounts of memory and time':
      'forkless-infrastructure-enabled forkless-policy',
    'a node in cluster mode refuses REPLICAOF, so Sentinel cannot manage it': 'cluster-enabled',
    'the server exits if its build or its host does not support the value': `activedefrag locale-collate
      proc-title-template unixsocketgroup mptcp repl-mptcp rdma-port tls-cluster repl-compression
      repl-compression-max-latency`,
    'data files may not be written or kept there': 'dir dbfilename appendfilename appenddirname',
    'the server does not restart if a crash has cut off its AOF': 'aof-load-truncated',
    'a damaged AOF then loads without its last writes': 'aof-load-corrupt-tail-max-size',
    'it changes the route of connections to other nodes': 'bind-source-addr socket-mark-id',
    'it delays replication, so a failover may lose more writes': 'repl-disable-tcp-nodelay',
    'it makes a replica exit on a replication error': 'propagation-error-behavior',
    'it is meant for debugging, and can stall or stop the server':
      'watchdog-period rdb-key-save-delay key-load-delay aof-disable-auto-gc enable-debug-assert',
    'it stops expiry and eviction on a master': 'import-mode',
    'two nodes may fail to complete a TLS handshake': `tls-protocols tls-ciphers tls-ciphersuites tls-client-cert-file
      tls-client-key-file tls-auth-clients-user tls-groups tls-alt-cert-file tls-alt-key-file`,
    'its effect on a start, on replication and on the data is unknown': `hash-seed stream-idmp-duration stream-idmp-maxsize
      hash-max-template-entries hash-min-template-entries hash-rdb-load-max-template-entries
      hash-rdb-load-min-template-entries hash-rdb-load-template-disassembly-threshold cluster-databases
      cluster-config-save-behavior cluster-slot-migration-write-pause-timeout cluster-message-gossip-perc
      cluster-slot-migration-max-archived-tasks cluster-slot-migration-sync-buffer-drain-timeout priority-subnets
      lazyexpire-nested-arbitrary-keys lua-enable-deprecated-api lua-enable-insecure-api`,
  },
});

/** The `sentinel` directives, and those of a server that have another class on a Sentinel. */
export const SENTINEL_DIRECTIVE_COVERAGE: CoverageTable = /* @__PURE__ */ coverageTable({
  simulated: SIMULATED_BY_SENTINELS satisfies Lists<
    typeof SIMULATED_BY_SENTINELS,
    Exclude<MasterSettingName<string>, `${string}-script`>
  >,
  irrelevant: {
    'a Sentinel has no data and loads no modules': `loadmodule dbfilename appendfilename appenddirname
      aof-load-truncated repl-disable-tcp-nodelay propagation-error-behavior`,
    'a Sentinel keeps no data there, and the folder is tried with its start': 'dir',
  },
  'not-checked': {
    'the script is not run, and Sentinel exits if it cannot execute it':
      'notification-script client-reconfig-script',
    'other Sentinels and clients may need the command': 'rename-command',
    'it is not meant for a Sentinel': 'replicaof',
  },
});
