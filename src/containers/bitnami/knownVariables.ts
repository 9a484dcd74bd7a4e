/** The environment variables that Bitnami's images read, including those that are not emulated. */
import type { BitnamiApp } from './imageVariants.ts';

/** Matches a server image's variable names without their prefix. Valkey images use `PRIMARY` for `MASTER`. */
const SERVER_VARIABLES =
  /^(?:PASSWORD|USER|REQUIREPASS|ACLFILE|DATABASE|DISABLE_COMMANDS|AOF_ENABLED|RDB_POLICY(?:_DISABLED)?|PORT_NUMBER|ALLOW_REMOTE_CONNECTIONS|EXTRA_FLAGS|OVERRIDES_FILE|REPLICATION_MODE|REPLICA_(?:IP|PORT)|IO_THREADS(?:_DO_READS)?|TLS_\w+|\w+_(?:DIR|CONF|LOG)|MASTER_(?:HOST|PORT_NUMBER|USER|PASSWORD)|SENTINEL_(?:HOST|PORT_NUMBER|MASTER_NAME))$/;
const SENTINEL_VARIABLES =
  /^(?:MASTER_(?:HOST|PORT_NUMBER|USER|PASSWORD|SET)|SENTINEL_(?:HOST|MASTER_NAME|PORT_NUMBER|QUORUM|DOWN_AFTER_MILLISECONDS|FAILOVER_TIMEOUT|MASTER_REBOOT_DOWN_AFTER_PERIOD|RESOLVE_HOSTNAMES|PASSWORD|DATABASE|AOF_ENABLED|DISABLE_COMMANDS|ANNOUNCE_\w+|TLS_\w+|\w+_DIR))$/;

/** Whether an image's scripts read a variable. */
export function isKnownVariable({ prefix, master, isSentinel }: BitnamiApp, name: string): boolean {
  const baseName = name.replace(/_FILE$/, '');
  if (baseName === 'ALLOW_EMPTY_PASSWORD') return true;
  if (!baseName.startsWith(`${prefix}_`)) return false;
  const suffix = baseName.slice(prefix.length + 1).replace(master, 'MASTER');
  return (isSentinel ? SENTINEL_VARIABLES : SERVER_VARIABLES).test(suffix);
}
