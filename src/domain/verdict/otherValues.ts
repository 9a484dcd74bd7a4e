/** The directives whose default can miss a threshold that another value meets, with values that span their range. */
export const OTHER_VALUES: ReadonlyMap<string, readonly string[]> = new Map([
  ['down-after-milliseconds', ['1000', '100', '5000', '15000', '600000']],
  ['failover-timeout', ['2000', '15000', '3600000']],
  ['parallel-syncs', ['1', '100']],
  ['min-replicas-to-write', ['1', '2', '0']],
  ['min-replicas-max-lag', ['1', '0']],
  ['repl-backlog-size', ['64gb']],
  ['repl-timeout', ['3600', '15']],
  ['repl-diskless-sync', ['no', 'yes']],
  ['repl-diskless-sync-delay', ['0']],
  ['appendfsync', ['always', 'no']],
  ['maxmemory-policy', ['allkeys-lru', 'noeviction']],
]);
