/**
 * Version comparisons, and how other versions differ from the simulated Redis 7.0.15 in defaults, startup and
 * behaviour.
 */
import type { RedisConfig } from '../../../models/redis/config.ts';
import type { ServerVersion } from './serverVersion.ts';

export const SIMULATED_VERSION: ServerVersion = { product: 'redis', version: [7, 0, 15] };

/** Whether `version` is `from` or later. Missing parts count as the latest: `7` means 7.4. */
function isAtLeast(version: readonly number[], from: string): boolean {
  for (const [index, wanted] of from.split('.').map(Number).entries()) {
    const part = version[index];
    if (part === undefined || part > wanted) return true;
    if (part < wanted) return false;
  }
  return true;
}

/**
 * The first Redis and Valkey versions that have a feature; empty if the product never has it. Valkey started
 * at 7.2.
 */
export interface FirstVersions {
  readonly redis: string;
  readonly valkey: string;
}

export const FIRST_VALKEY_VERSION = '7.2';

export function hasFeature({ product, version }: ServerVersion, since: FirstVersions): boolean {
  return since[product] !== '' && isAtLeast(version, since[product]);
}

/** Whether the server is the given Redis version or later. Every Valkey version counts as later. */
export function isVersionAtLeast(server: ServerVersion | undefined, redis: string): boolean {
  return hasFeature(server ?? SIMULATED_VERSION, { redis, valkey: FIRST_VALKEY_VERSION });
}

/** Applies the version's defaults where they differ from those of 7.0.15. */
export function applyVersionDefaults(config: RedisConfig, server: ServerVersion | undefined): void {
  if (!isVersionAtLeast(server, '7.0')) {
    config.replDisklessSync = false;
    config.shutdownTimeoutSec = 0;
    config.unmodelled['acl-pubsub-default'] = 'allchannels';
  }
  if (usesPrimaryNames(server)) {
    config.replicaLazyFlush = true;
    config.replBacklogSizeBytes = 10_485_760;
  }
}

/** Whether the server has the `primary` command and option names (Valkey 8.0 and later). */
export function usesPrimaryNames(server: ServerVersion | undefined): boolean {
  return hasFeature(server ?? SIMULATED_VERSION, { redis: '', valkey: '8.0' });
}

/**
 * Whether the server keeps an unknown directive for a module to claim: names with a dot since 7.0, any name
 * in Redis 8.
 */
export function defersToModules(server: ServerVersion | undefined, directive: string): boolean {
  return directive.includes('.')
    ? isVersionAtLeast(server, '7.0')
    : hasFeature(server ?? SIMULATED_VERSION, { redis: '8.0', valkey: '' });
}

/**
 * Whether a configuration rewrite replaces the file by a rename. Before 6.0.9 it wrote in place, which works
 * on a single-file mount.
 */
export function rewritesByRename(server: ServerVersion | undefined): boolean {
  return isVersionAtLeast(server, '6.0.9');
}

/**
 * Whether a Sentinel resolves hostnames only once, when it reads its file, and uses the addresses afterwards
 * (before 6.2).
 */
export function resolvesHostnamesOnce(server: ServerVersion | undefined): boolean {
  return !isVersionAtLeast(server, '6.2');
}

const REPLICA_DIRECTIVES =
  /(?<![\w.-])(?:replicaof|min-replicas-(?:to-write|max-lag)|replica-(?:announce-ip|announce-port|priority|read-only|serve-stale-data))(?![\w.-])/g;

/**
 * Rewrites `replica` directive names in `text` to `slave` if any server is older than Redis 5 and would
 * reject them. Later versions accept both.
 */
export function withCompatibleDirectiveNames(
  servers: readonly (ServerVersion | undefined)[],
  text: string,
): string {
  if (servers.every((server) => isVersionAtLeast(server, '5.0'))) return text;
  return text.replace(REPLICA_DIRECTIVES, (name) => name.replace('replica', 'slave'));
}
