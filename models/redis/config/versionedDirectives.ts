/** The names of the directives that not every version has. */

export interface VersionRow {
  /** The first version of each product with the names. Empty if it has none. A list begins with backports. */
  readonly redis: string;
  readonly valkey: string;
  /** The first Redis version that no longer supports the row's names. */
  readonly until?: string;
  readonly words: string;
}

/** Directives of redis.conf by the version that introduced them. Those older than 4.0 are not listed. */
export const DIRECTIVES_BY_VERSION: readonly VersionRow[] = [
  {
    redis: '4.0',
    valkey: '7.2',
    words: `active-defrag-cycle-max active-defrag-cycle-min active-defrag-ignore-bytes active-defrag-threshold-lower
      active-defrag-threshold-upper activedefrag always-show-logo aof-use-rdb-preamble client-query-buffer-limit
      cluster-announce-bus-port cluster-announce-ip cluster-announce-port cluster-slave-no-failover lazyfree-lazy-eviction
      lazyfree-lazy-expire lazyfree-lazy-server-del lfu-decay-time lfu-log-factor loadmodule proto-max-bulk-len
      slave-lazy-flush`,
  },
  {
    redis: '5.0',
    valkey: '7.2',
    words: `active-defrag-max-scan-fields cluster-replica-no-failover cluster-replica-validity-factor dynamic-hz
      ignore-warnings min-replicas-max-lag min-replicas-to-write rdb-save-incremental-fsync repl-ping-replica-period
      replica-announce-ip replica-announce-port replica-ignore-maxmemory replica-lazy-flush replica-priority
      replica-read-only replica-serve-stale-data replicaof slave-ignore-maxmemory stream-node-max-bytes
      stream-node-max-entries`,
  },
  {
    redis: '6.0',
    valkey: '7.2',
    words: `aclfile acllog-max-len active-expire-effort aof_rewrite_cpulist bgsave_cpulist bio_cpulist
      cluster-allow-reads-when-down io-threads io-threads-do-reads jemalloc-bg-thread key-load-delay
      lazyfree-lazy-user-del masteruser oom-score-adj oom-score-adj-values rdb-del-sync-files rdb-key-save-delay
      repl-diskless-load server_cpulist tls-auth-clients tls-ca-cert-dir tls-ca-cert-file tls-cert-file tls-ciphers
      tls-ciphersuites tls-cluster tls-dh-params-file tls-key-file tls-port tls-prefer-server-ciphers tls-protocols
      tls-replication tls-session-cache-size tls-session-cache-timeout tls-session-caching tracking-table-max-keys user`,
  },
  {
    redis: '6.2',
    valkey: '7.2',
    words: `acl-pubsub-default cluster-allow-replica-migration cluster-announce-tls-port crash-log-enabled
      crash-memcheck-enabled disable-thp lazyfree-lazy-user-flush maxmemory-eviction-tenacity proc-title-template
      replica-announced sanitize-dump-payload set-proc-title tls-client-cert-file tls-client-key-file
      tls-client-key-file-pass tls-key-file-pass use-exit-on-panic`,
  },
  {
    redis: '7.0',
    valkey: '7.2',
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
    valkey: '7.2',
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
  { redis: '8.2', valkey: '8.0', words: 'cluster-slot-stats-enabled prefetch-batch-max-size' },
  {
    redis: '8.2',
    valkey: '',
    words: 'lazyexpire-nested-arbitrary-keys vset-force-single-threaded-execution',
  },
  {
    redis: '6.2.20, 7.2.11, 7.4.6, 8.0.4, 8.2.2',
    valkey: '7.2.11, 8.0.6, 8.1.4',
    words: 'lua-enable-deprecated-api',
  },
  { redis: '8.2.10, 8.4.7, 8.6.7, 8.8.3, 8.10.2', valkey: '', words: 'cluster-bus-port-protected-mode' },
  {
    redis: '8.4',
    valkey: '',
    words: `aof-load-corrupt-tail-max-size cluster-slot-migration-handoff-max-lag-bytes
      cluster-slot-migration-max-archived-tasks cluster-slot-migration-sync-buffer-drain-timeout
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
      hash-rdb-load-min-template-entries hash-rdb-load-template-disassembly-threshold backup-sealed-ttl backupdirname
      preload-file repl-compression-max-latency tls-expected-peer-name`,
  },
  { redis: '8.10', valkey: '9.2', words: 'repl-compression' },
  {
    redis: '8.12',
    valkey: '',
    words:
      'bitmap-default-roaring config-rewrite-source-aware io-threads-client-types off-cpu-tracking stream-stats',
  },
  { redis: '8.12', valkey: '9.2.2', words: 'tls-groups' },
  { redis: '', valkey: '7.2.11, 8.0.6, 8.1.4', words: 'lua-enable-insecure-api' },
  { redis: '6.0', valkey: '', until: '7.0', words: 'gopher-enabled' },
  {
    redis: '',
    valkey: '8.0',
    words: `availability-zone cluster-announce-client-ipv4 cluster-announce-client-ipv6 cluster-blacklist-ttl debug-context
      dual-channel-replication-enabled enable-debug-assert events-per-io-thread extended-redis-compatibility
      primaryauth primaryuser unixsocketgroup`,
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
      cluster-slot-migration-log-max-len hash-seed mptcp repl-mptcp slot-migration-max-failover-repl-bytes
      min-io-threads-avoid-copy-reply min-string-size-avoid-copy-reply min-string-size-avoid-copy-reply-threaded`,
  },
  {
    redis: '',
    valkey: '9.1',
    words:
      'cluster-config-save-behavior cluster-message-gossip-perc io-threads-always-active tls-auto-reload-interval',
  },
  {
    redis: '',
    valkey: '9.2',
    words: `cluster-replica-priority forkless-infrastructure-enabled forkless-policy hotkeys-sampling-percentage
      hotkeys-top-k hotkeys-window-seconds maxclients-reserved maxmemory-scripts priority-preemptive-poll-interval-us
      priority-subnets repl-throttling-enabled tls-alt-cert-file tls-alt-key-file tls-alt-key-file-pass`,
  },
];
