/** Maps the INFO fields that a simulation can fill to Redis exporter metrics, by INFO section. */
import type { ServerVersion } from '../../../domain/deployment/versions/serverVersion.ts';
import { serverHas } from '../../../domain/deployment/versions/versions.ts';

export interface InfoField {
  /** Metric name without the `redis_` prefix. */
  readonly metric: string;
  readonly isCounter: boolean;
}

interface SectionMetrics {
  /** INFO field → metric name. */
  readonly gauges?: Readonly<Record<string, string>>;
  readonly counters?: Readonly<Record<string, string>>;
}

const sameNames = (...names: readonly string[]) => Object.fromEntries(names.map((name) => [name, name]));

const SECTIONS: Readonly<Record<string, SectionMetrics>> = {
  server: {
    gauges: sameNames('uptime_in_seconds', 'process_id', 'io_threads_active', 'hz', 'configured_hz'),
  },
  clients: {
    gauges: {
      ...sameNames(
        'connected_clients',
        'blocked_clients',
        'tracking_clients',
        'clients_in_timeout_table',
        'cluster_connections',
      ),
      maxclients: 'max_clients',
    },
  },
  memory: {
    gauges: {
      used_memory: 'memory_used_bytes',
      maxmemory: 'memory_max_bytes',
      total_system_memory: 'total_system_memory_bytes',
      ...sameNames('number_of_cached_scripts', 'lazyfree_pending_objects', 'active_defrag_running'),
    },
  },
  persistence: {
    gauges: {
      loading: 'loading_dump_file',
      rdb_last_save_time: 'rdb_last_save_timestamp_seconds',
      ...sameNames('rdb_changes_since_last_save', 'rdb_bgsave_in_progress', 'rdb_last_bgsave_status'),
      ...sameNames('aof_enabled', 'aof_rewrite_in_progress', 'aof_rewrite_scheduled'),
      ...sameNames('aof_last_bgrewrite_status', 'aof_last_write_status'),
      rdb_saves: 'rdb_saves_total',
      aof_current_size: 'aof_current_size_bytes',
      aof_base_size: 'aof_base_size_bytes',
      ...sameNames('module_fork_in_progress', 'module_fork_last_cow_size'),
    },
  },
  stats: {
    gauges: {
      ...sameNames('pubsub_channels', 'pubsub_patterns'),
      ...sameNames('tracking_total_keys', 'tracking_total_items', 'tracking_total_prefixes'),
      migrate_cached_sockets: 'migrate_cached_sockets_total',
      active_defrag_hits: 'defrag_hits',
      active_defrag_misses: 'defrag_misses',
      active_defrag_key_hits: 'defrag_key_hits',
      active_defrag_key_misses: 'defrag_key_misses',
      sync_full: 'replica_resyncs_full',
      sync_partial_ok: 'replica_partial_resync_accepted',
      sync_partial_err: 'replica_partial_resync_denied',
    },
    counters: {
      total_connections_received: 'connections_received_total',
      total_commands_processed: 'commands_processed_total',
      rejected_connections: 'rejected_connections_total',
      expired_keys: 'expired_keys_total',
      keyspace_hits: 'keyspace_hits_total',
      keyspace_misses: 'keyspace_misses_total',
      ...sameNames('unexpected_error_replies', 'dump_payload_sanitizations'),
      ...sameNames('io_threaded_reads_processed', 'io_threaded_writes_processed'),
    },
  },
  replication: {
    gauges: {
      ...sameNames('connected_slaves', 'master_repl_offset', 'second_repl_offset', 'slave_priority'),
      repl_backlog_size: 'replication_backlog_bytes',
      repl_backlog_active: 'repl_backlog_is_active',
      repl_backlog_first_byte_offset: 'repl_backlog_first_byte_offset',
      repl_backlog_histlen: 'repl_backlog_history_bytes',
    },
  },
  cluster: { gauges: sameNames('cluster_enabled') },
};

const fieldEntries = Object.entries(SECTIONS).flatMap(([section, { gauges = {}, counters = {} }]) => [
  ...Object.entries(gauges).map(([field, metric]) => ({ section, field, metric, isCounter: false })),
  ...Object.entries(counters).map(([field, metric]) => ({ section, field, metric, isCounter: true })),
]);

export const INFO_FIELDS: ReadonlyMap<string, InfoField> = new Map(
  fieldEntries.map((each) => [each.field, each]),
);

const COUNTERS = new Set(fieldEntries.filter(({ isCounter }) => isCounter).map(({ metric }) => metric));

/** Metric name → the INFO section that provides the metric. */
export const SECTION_OF_METRIC: ReadonlyMap<string, string> = new Map(
  fieldEntries.map(({ metric, section }) => [metric, section]),
);

/** The metrics whose INFO fields an old server lacks. The model's INFO has them in every version. */
export function metricsMissingOn(server: ServerVersion | undefined): string[] {
  return [
    ...(serverHas(server, 'infoClientLimits') ? [] : ['max_clients', 'cluster_connections', 'errors_total']),
    ...(serverHas(server, 'infoSaveCount') ? [] : ['rdb_saves_total']),
  ];
}

/**
 * Whether a metric keeps growing on an idle cluster: counters, uptimes and replication offsets (masters ping
 * their replicas).
 */
export function growsWhenIdle(metric: string): boolean {
  return COUNTERS.has(metric) || /offset|uptime/.test(metric);
}
