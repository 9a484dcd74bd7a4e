/** How servers of other versions differ from Redis 7.0.15, which is simulated: what they do, and how they start. */
import type { RedisConfig } from '../../../models/redis/config.ts';
import type { ServerVersion } from './serverVersion.ts';

export const SIMULATED: ServerVersion = { product: 'redis', version: [7, 0, 15] };

/** Whether a version is this one or later; what a tag leaves open is the latest: `7` is 7.4. */
function reaches(version: readonly number[], from: string): boolean {
  for (const [place, wanted] of from.split('.').map(Number).entries()) {
    const part = version[place];
    if (part === undefined || part > wanted) return true;
    if (part < wanted) return false;
  }
  return true;
}

/** The first versions that have something; empty: none has. Valkey began as Redis 7.2. */
export interface Since {
  readonly redis: string;
  readonly valkey: string;
}

export const FROM_THE_START = '7.2';

export function has({ product, version }: ServerVersion, since: Since): boolean {
  return since[product] !== '' && reaches(version, since[product]);
}

/** Whether the server is that version of Redis or later; all of Valkey is later than 7.0. */
export function isFrom(server: ServerVersion | undefined, redis: string): boolean {
  return has(server ?? SIMULATED, { redis, valkey: FROM_THE_START });
}

/** Defaults that are not those of 7.0.15. */
export function setDefaults(config: RedisConfig, server: ServerVersion | undefined): void {
  if (!isFrom(server, '7.0')) {
    config.replDisklessSync = false;
    config.shutdownTimeoutSec = 0;
    config.unmodelled['acl-pubsub-default'] = 'allchannels';
  }
  if (saysPrimary(server)) {
    config.replicaLazyFlush = true;
    config.replBacklogSizeBytes = 10_485_760;
  }
}

/** Whether a Sentinel has commands and options that say `primary`. */
export function saysPrimary(server: ServerVersion | undefined): boolean {
  return has(server ?? SIMULATED, { redis: '', valkey: '8.0' });
}

/** Whether a directive that it does not know is put aside for modules: since 7.0 one with a dot, in Redis 8 any. */
export function leavesToModules(server: ServerVersion | undefined, directive: string): boolean {
  return directive.includes('.')
    ? isFrom(server, '7.0')
    : has(server ?? SIMULATED, { redis: '8.0', valkey: '' });
}

/** Before 6.0.9 a file that is mounted alone was written in place, which works. */
export function replacesItsFile(server: ServerVersion | undefined): boolean {
  return isFrom(server, '6.0.9');
}

/** Before 6.2 a Sentinel looks host names up once, when it reads its file, and knows addresses from then on. */
export function resolvesOnce(server: ServerVersion | undefined): boolean {
  return !isFrom(server, '6.2');
}

const OF_REPLICAS =
  /(?<![\w.-])(?:replicaof|min-replicas-(?:to-write|max-lag)|replica-(?:announce-ip|announce-port|priority|read-only|serve-stale-data))(?![\w.-])/g;

/** Before Redis 5 replicas were slaves, and a server does not start with a line that it does not know; later ones know both names. */
export function inNamesOf(servers: readonly (ServerVersion | undefined)[], text: string): string {
  if (servers.every((server) => isFrom(server, '5.0'))) return text;
  return text.replace(OF_REPLICAS, (name) => name.replace('replica', 'slave'));
}
