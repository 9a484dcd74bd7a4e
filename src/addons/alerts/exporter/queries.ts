/** Selects the commands that the exporter sends to its node: only those needed for the requested metrics. */

import type { Request } from '../../../../models/commands.ts';
import { lookUp } from '../../../../models/lookUp.ts';
import { INFO_FIELDS, SECTION_OF_METRIC } from './infoFields.ts';
import type { ExporterSettings } from './settings.ts';

/** Metric name → the INFO sections it needs, for metrics that are not listed in `INFO_FIELDS`. */
const INFO_SECTIONS_BY_METRIC: Readonly<Record<string, readonly string[]>> = {
  up: [],
  exporter_last_scrape_error: [],
  instance_info: ['server', 'memory', 'replication'],
  start_time_seconds: ['server'],
  slave_info: ['replication'],
  master_link_up: ['replication'],
  master_last_io_seconds_ago: ['replication'],
  master_sync_in_progress: ['replication'],
  slave_repl_offset: ['replication'],
  connected_slave_offset_bytes: ['replication'],
  connected_slave_lag_seconds: ['replication'],
  db_keys: ['keyspace'],
  db_keys_expiring: ['keyspace'],
  errors_total: ['errorstats'],
  sentinel_masters: ['sentinel'],
  sentinel_tilt: ['sentinel'],
  sentinel_running_scripts: ['sentinel'],
  sentinel_scripts_queue_length: ['sentinel'],
  sentinel_simulate_failure_flags: ['sentinel'],
  sentinel_master_status: ['sentinel'],
  sentinel_master_slaves: ['sentinel'],
  sentinel_master_sentinels: ['sentinel'],
};

/** Metric name → the SENTINEL subcommand that is sent for each monitored master. */
const SUBCOMMAND_BY_METRIC = {
  sentinel_master_ckquorum_status: 'ckquorum',
  sentinel_master_ok_sentinels: 'sentinels',
  sentinel_peer_info: 'sentinels',
  sentinel_master_ok_slaves: 'slaves',
} as const;

export type MasterSubcommand = (typeof SUBCOMMAND_BY_METRIC)[keyof typeof SUBCOMMAND_BY_METRIC];

/** Metric name → its field in the reply to `SENTINEL masters`, and the divisor that converts the unit. */
export const MASTER_METRICS: Readonly<Record<string, readonly [field: string, divisor: number]>> = {
  sentinel_master_setting_ckquorum: ['quorum', 1],
  sentinel_master_setting_failover_timeout: ['failover-timeout', 1],
  sentinel_master_setting_parallel_syncs: ['parallel-syncs', 1],
  sentinel_master_setting_down_after_milliseconds: ['down-after-milliseconds', 1],
  sentinel_master_config_epoch: ['config-epoch', 1],
  sentinel_master_last_ok_ping_reply_seconds: ['last-ok-ping-reply', 1000],
};

/** Config directive → metric name. */
export const CONFIG_METRICS: Readonly<Record<string, string>> = {
  'io-threads': 'config_io_threads',
  maxclients: 'config_maxclients',
  maxmemory: 'config_maxmemory',
  'repl-backlog-size': 'config_repl_backlog_size',
};
const BUFFER_LIMIT_METRICS = [
  'config_client_output_buffer_limit_bytes',
  'config_client_output_buffer_limit_overcome_seconds',
];
const CONFIG_DIRECTIVES = [...Object.keys(CONFIG_METRICS), 'client-output-buffer-limit', 'databases'];
/** `databases` determines for how many empty databases the exporter reports 0 keys. */
const METRICS_NEEDING_CONFIG = [
  ...Object.values(CONFIG_METRICS),
  ...BUFFER_LIMIT_METRICS,
  'db_keys',
  'db_keys_expiring',
];
const SLOWLOG_METRICS = ['slowlog_length', 'slowlog_last_id', 'last_slow_execution_duration_seconds'];

/** Names of all metrics that the simulated exporter provides, without the `redis_` prefix. */
export const EXPORTED_METRICS: ReadonlySet<string> = new Set([
  ...[...INFO_FIELDS.values()].map(({ metric }) => metric),
  ...Object.keys(INFO_SECTIONS_BY_METRIC),
  ...Object.keys(SUBCOMMAND_BY_METRIC),
  ...Object.keys(MASTER_METRICS),
  ...METRICS_NEEDING_CONFIG,
  ...SLOWLOG_METRICS,
]);

export interface ExporterQueries {
  readonly sections: readonly string[];
  /** `config` and `slowlog` apply to Redis servers, `masters` and `masterSubcommands` to Sentinels. */
  readonly config: boolean;
  readonly slowlog: boolean;
  readonly masters: boolean;
  readonly masterSubcommands: readonly MasterSubcommand[];
}

/** Returns the queries needed for the `wanted` metrics (names without `redis_`). */
export function queriesFor(
  wanted: ReadonlySet<string>,
  { switches, readsConfig }: ExporterSettings,
): ExporterQueries {
  const names = [...wanted];
  const sections = names.flatMap(
    (name) => lookUp(INFO_SECTIONS_BY_METRIC, name) ?? SECTION_OF_METRIC.get(name) ?? [],
  );
  if (switches.includes('append-instance-role-label')) sections.push('replication');
  const subcommands = Object.entries(SUBCOMMAND_BY_METRIC).flatMap(([name, subcommand]) =>
    wanted.has(name) ? subcommand : [],
  );
  return {
    // Always request one section, to find out whether the node is up.
    sections: [...new Set(['server', ...sections])],
    config: readsConfig && METRICS_NEEDING_CONFIG.some((name) => wanted.has(name)),
    slowlog: SLOWLOG_METRICS.some((name) => wanted.has(name)),
    masters: subcommands.length > 0 || names.some((name) => name in MASTER_METRICS),
    masterSubcommands: [...new Set(subcommands)],
  };
}

export const SENTINEL_MASTERS_REQUEST: Request = { kind: 'SENTINEL', words: ['masters'] };

const slowlog = (...args: readonly string[]): Request => ({
  kind: 'UNKNOWN',
  words: ['SLOWLOG', ...args],
});

/**
 * Returns the requests that start a scrape, INFO first. Per-master requests are not included: they depend on
 * the reply to `SENTINEL masters`.
 */
export function scrapeRequests(
  { sections, config, slowlog: needsSlowlog, masters }: ExporterQueries,
  isSentinel: boolean,
): readonly Request[] {
  const info: Request = { kind: 'INFO', sections, inFull: true };
  if (isSentinel) return masters ? [info, SENTINEL_MASTERS_REQUEST] : [info];
  return [
    info,
    ...(config ? [{ kind: 'CONFIG GET', patterns: CONFIG_DIRECTIVES } as const] : []),
    ...(needsSlowlog ? [slowlog('LEN'), slowlog('GET', '1')] : []),
  ];
}
