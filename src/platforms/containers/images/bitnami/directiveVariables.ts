/** Maps configuration lines to the Bitnami environment variables that set them. */

/** Pairs of a line's beginning and its variable, without the `REDIS_` or `VALKEY_` prefix. */
const VARIABLES: readonly (readonly [line: string, variable: string])[] = [
  ['sentinel monitor', 'MASTER_HOST'],
  ['sentinel down-after-milliseconds', 'SENTINEL_DOWN_AFTER_MILLISECONDS'],
  ['sentinel failover-timeout', 'SENTINEL_FAILOVER_TIMEOUT'],
  ['sentinel auth-pass', 'MASTER_PASSWORD'],
  ['sentinel resolve-hostnames', 'SENTINEL_RESOLVE_HOSTNAMES'],
  ['sentinel announce-hostnames', 'SENTINEL_ANNOUNCE_HOSTNAMES'],
  ['sentinel announce-ip', 'SENTINEL_ANNOUNCE_IP'],
  ['sentinel announce-port', 'SENTINEL_ANNOUNCE_PORT'],
  ['quorum', 'SENTINEL_QUORUM'],
  ['rename-command', 'DISABLE_COMMANDS'],
  ['--', 'EXTRA_FLAGS'],
  ['replicaof', 'MASTER_HOST'],
  ['masterauth', 'MASTER_PASSWORD'],
  ['requirepass', 'PASSWORD'],
  ['appendonly', 'AOF_ENABLED'],
  ['replica-announce-ip', 'REPLICA_IP'],
  ['replica-announce-port', 'REPLICA_PORT'],
];

/**
 * The variable that sets a line: `REDIS_SENTINEL_FAILOVER_TIMEOUT` for `sentinel failover-timeout mymaster
 * 1000`. Null if there is none.
 */
export function bitnamiVariableFor(line: string, product: 'redis' | 'valkey'): string | null {
  const [, variable] = VARIABLES.find(([start]) => line.startsWith(`${start} `)) ?? [];
  if (variable === undefined) return null;
  return product === 'redis' ? `REDIS_${variable}` : `VALKEY_${variable.replace('MASTER', 'PRIMARY')}`;
}
