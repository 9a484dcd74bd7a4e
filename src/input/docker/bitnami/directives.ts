/** Which variable of bitnami's images says what a line of a configuration says. */

/** The beginning of a line → the variable, without the prefix that it shares with all others. */
const VARIABLES: readonly (readonly [line: string, variable: string])[] = [
  ['sentinel monitor', 'MASTER_HOST'],
  ['sentinel down-after-milliseconds', 'SENTINEL_DOWN_AFTER_MILLISECONDS'],
  ['sentinel failover-timeout', 'SENTINEL_FAILOVER_TIMEOUT'],
  ['sentinel auth-pass', 'MASTER_PASSWORD'],
  ['sentinel resolve-hostnames', 'SENTINEL_RESOLVE_HOSTNAMES'],
  ['replicaof', 'MASTER_HOST'],
  ['masterauth', 'MASTER_PASSWORD'],
  ['requirepass', 'PASSWORD'],
  ['appendonly', 'AOF_ENABLED'],
  ['replica-announce-ip', 'REPLICA_IP'],
  ['replica-announce-port', 'REPLICA_PORT'],
];

/** `REDIS_SENTINEL_FAILOVER_TIMEOUT` for `sentinel failover-timeout mymaster 1000`; null: there is none. */
export function variableFor(line: string, product: 'redis' | 'valkey'): string | null {
  const [, variable] = VARIABLES.find(([start]) => line.startsWith(`${start} `)) ?? [];
  if (variable === undefined) return null;
  return product === 'redis' ? `REDIS_${variable}` : `VALKEY_${variable.replace('MASTER', 'PRIMARY')}`;
}
