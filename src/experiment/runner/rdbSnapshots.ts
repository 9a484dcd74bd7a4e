/**
 * Finds the servers that persist only through RDB snapshots (save points, no append-only file), and how often
 * they save. Such a server restarts with the contents of its last snapshot.
 */
import type { RedisConfig } from '../../../models/redis/config.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';

export function rdbOnlyServers({ redis }: Deployment): Deployment['redis'] {
  return redis.filter(({ config }) => !config.appendonly && config.save.length > 0);
}

/** The interval between RDB snapshots if a client writes every `writeMs`. */
export function snapshotIntervalMs({ save }: Pick<RedisConfig, 'save'>, writeMs: number): number {
  return Math.min(...save.map(({ seconds, changes }) => Math.max(1000 * seconds, changes * writeMs)));
}
