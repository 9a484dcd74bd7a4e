/** What an exporter asks its node, as far as somebody wants to know the answers. */
import type { Request } from '../../../../models/commands.ts';
import { FIELDS, SECTION_OF_METRIC } from './fields.ts';

/** Metrics that are made of more than one field of INFO: the sections that they take. */
const FROM_INFO: Readonly<Record<string, readonly string[]>> = {
  up: [],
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

/** Metric → what a Sentinel is asked about each of its masters. */
const ABOUT_MASTERS = {
  sentinel_master_ckquorum_status: 'ckquorum',
  sentinel_master_ok_sentinels: 'sentinels',
  sentinel_master_ok_slaves: 'slaves',
} as const;

export type AboutMaster = (typeof ABOUT_MASTERS)[keyof typeof ABOUT_MASTERS];

/** Directive → metric. */
export const CONFIG_METRICS: Readonly<Record<string, string>> = {
  'io-threads': 'config_io_threads',
  maxclients: 'config_maxclients',
  maxmemory: 'config_maxmemory',
};
const SLOWLOG_METRICS = ['slowlog_length', 'slowlog_last_id', 'last_slow_execution_duration_seconds'];

/** All that an exporter tells here, without `redis_`. */
export const EXPORTED: ReadonlySet<string> = new Set([
  ...[...FIELDS.values()].map(({ metric }) => metric),
  ...Object.keys(FROM_INFO),
  ...Object.keys(ABOUT_MASTERS),
  ...Object.values(CONFIG_METRICS),
  ...SLOWLOG_METRICS,
]);

export interface Questions {
  readonly sections: readonly string[];
  /** A server is asked for the first two, a Sentinel for the last. */
  readonly config: boolean;
  readonly slowlog: boolean;
  readonly aboutMasters: readonly AboutMaster[];
}

/** `wanted`: metrics without `redis_`. */
export function questionsFor(wanted: ReadonlySet<string>): Questions {
  const names = [...wanted];
  const sections = names.flatMap((name) => FROM_INFO[name] ?? SECTION_OF_METRIC.get(name) ?? []);
  return {
    // Whether it answers at all is always of use.
    sections: [...new Set(['server', ...sections])],
    config: Object.values(CONFIG_METRICS).some((name) => wanted.has(name)),
    slowlog: SLOWLOG_METRICS.some((name) => wanted.has(name)),
    aboutMasters: Object.entries(ABOUT_MASTERS).flatMap(([name, word]) => (wanted.has(name) ? word : [])),
  };
}

export const MASTERS: Request = { kind: 'SENTINEL', words: ['masters'] };

const slowlog = (...words: readonly string[]): Request => ({
  kind: 'UNKNOWN',
  words: ['SLOWLOG', ...words],
});

/** All but what follows from the answers, INFO first. */
export function requestsOf(
  { sections, config, slowlog: asksSlowlog, aboutMasters }: Questions,
  isSentinel: boolean,
): readonly Request[] {
  const info: Request = { kind: 'INFO', sections, inFull: true };
  if (isSentinel) return aboutMasters.length > 0 ? [info, MASTERS] : [info];
  return [
    info,
    ...(config ? [{ kind: 'CONFIG GET', patterns: Object.keys(CONFIG_METRICS) } as const] : []),
    ...(asksSlowlog ? [slowlog('LEN'), slowlog('GET', '1')] : []),
  ];
}
