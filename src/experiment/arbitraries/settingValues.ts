/** The values of settings in random clusters and in random commands, down to extreme ones. */

export type SettingValues = readonly (readonly [name: string, ...values: string[]])[];

export const SERVER_VALUES: SettingValues = [
  ['min-replicas-to-write', '1', '0', '2'],
  ['min-replicas-max-lag', '3', '0', '1', '30'],
  ['replica-priority', '0', '10', '200'],
  ['appendonly', 'yes', 'no'],
  ['save', '', '1 1', '10 20'],
  ['repl-backlog-size', '16384', '1', '4mb'],
  ['repl-backlog-ttl', '1', '5', '0'],
  ['repl-timeout', '12', '5', '3', '120'],
  ['repl-ping-replica-period', '1', '2', '30'],
  ['repl-diskless-sync', 'no', 'yes'],
  ['repl-diskless-sync-delay', '0', '1', '12'],
  ['repl-diskless-sync-max-replicas', '1', '2'],
  ['repl-diskless-load', 'swapdb', 'on-empty-db'],
  ['replica-serve-stale-data', 'no'],
  ['replica-lazy-flush', 'yes', 'no'],
  ['replica-announced', 'no'],
  ['replica-ignore-disk-write-errors', 'yes'],
  ['client-output-buffer-limit', 'replica 1mb 0 0', 'replica 0 64kb 1', 'replica 0 0 0', 'pubsub 64kb 1kb 1'],
  ['appendfsync', 'always', 'no'],
  ['no-appendfsync-on-rewrite', 'yes'],
  ['auto-aof-rewrite-min-size', '16kb', '1mb'],
  ['auto-aof-rewrite-percentage', '0', '20'],
  ['stop-writes-on-bgsave-error', 'no'],
  ['rdb-del-sync-files', 'yes'],
  ['shutdown-timeout', '0', '1', '30'],
  ['shutdown-on-sigterm', 'now', 'save', 'nosave'],
  ['timeout', '1', '5'],
  ['hz', '1', '3', '100', '500'],
  ['key-load-delay', '20', '100'],
  ['loading-process-events-interval-bytes', '65536', '1000000000'],
];

/** Only for config files: most versions lack them, or they could stop a user's cluster permanently. */
export const SERVER_FILE_VALUES: SettingValues = [
  ['repl-rdb-channel', 'no'],
  ['replica-full-sync-buffer-limit', '64kb'],
  ['maxmemory', '256mb', '32mb', '4mb'],
  ['maxmemory-policy', 'allkeys-lru'],
  ['maxclients', '100', '32', '12'],
];

export const SENTINEL_VALUES: SettingValues = [
  ['down-after-milliseconds', '1000', '8000', '300', '3000'],
  ['failover-timeout', '5000', '20000', '1000'],
  ['quorum', '1', '2', '3'],
  ['parallel-syncs', '2', '1', '10'],
  ['master-reboot-down-after-period', '1000', '10000', '0'],
];

/** Any whole number selects a setting and one of its values. */
export function pickSetting(table: SettingValues, pick: number): [name: string, value: string] {
  const [name, ...values] = table[pick % table.length]!;
  return [name, values[Math.floor(pick / table.length) % values.length]!];
}
