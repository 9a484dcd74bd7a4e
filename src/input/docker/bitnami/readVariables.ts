/** Which variables bitnami's images know, whether or not they are followed here. */
import type { App } from './apps.ts';

/** After the prefix; `MASTER` is `PRIMARY` in images of Valkey. */
const OF_SERVER =
  /^(?:PASSWORD|USER|REQUIREPASS|ACLFILE|DATABASE|DISABLE_COMMANDS|AOF_ENABLED|RDB_POLICY(?:_DISABLED)?|PORT_NUMBER|ALLOW_REMOTE_CONNECTIONS|EXTRA_FLAGS|OVERRIDES_FILE|REPLICATION_MODE|REPLICA_(?:IP|PORT)|IO_THREADS(?:_DO_READS)?|TLS_\w+|\w+_(?:DIR|CONF|LOG)|MASTER_(?:HOST|PORT_NUMBER|USER|PASSWORD)|SENTINEL_(?:HOST|PORT_NUMBER|MASTER_NAME))$/;
const OF_SENTINEL =
  /^(?:MASTER_(?:HOST|PORT_NUMBER|USER|PASSWORD|SET)|SENTINEL_(?:HOST|MASTER_NAME|PORT_NUMBER|QUORUM|DOWN_AFTER_MILLISECONDS|FAILOVER_TIMEOUT|MASTER_REBOOT_DOWN_AFTER_PERIOD|RESOLVE_HOSTNAMES|PASSWORD|DATABASE|AOF_ENABLED|DISABLE_COMMANDS|ANNOUNCE_\w+|TLS_\w+|\w+_DIR))$/;

/** Whether the scripts of an image look at a variable. */
export function isRead({ prefix, master, isSentinel }: App, name: string): boolean {
  const own = name.replace(/_FILE$/, '');
  if (own === 'ALLOW_EMPTY_PASSWORD') return true;
  if (!own.startsWith(`${prefix}_`)) return false;
  const usual = own.slice(prefix.length + 1).replace(master, 'MASTER');
  return (isSentinel ? OF_SENTINEL : OF_SERVER).test(usual);
}
