/** Servers with save points and no append-only file: a restart brings back what their latest dump holds. */
import type { RedisConfig } from '../../../models/redis/config.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';

export function serversWithDumpAlone({ redis }: Deployment): Deployment['redis'] {
  return redis.filter(({ config }) => !config.appendonly && config.save.length > 0);
}

/** At this pace the first of the save points is due again after so long. */
export function savedEveryMs({ save }: Pick<RedisConfig, 'save'>, writeMs: number): number {
  return Math.min(...save.map(({ seconds, changes }) => Math.max(1000 * seconds, changes * writeMs)));
}
