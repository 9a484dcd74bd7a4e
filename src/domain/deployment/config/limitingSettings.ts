/** A value of one of these can keep a real cluster from recovering, as with a resync loop or one failover after another. */
export const LIMITING_SETTINGS: ReadonlySet<string> = new Set([
  ...['down-after-milliseconds', 'failover-timeout', 'quorum', 'rename-command'],
  ...['repl-timeout', 'repl-ping-replica-period', 'timeout'],
  ...['client-output-buffer-limit', 'replica-full-sync-buffer-limit', 'maxmemory', 'maxclients'],
  ...['masterauth', 'masteruser'],
]);
