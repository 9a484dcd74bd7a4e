import type { ServerLimits } from '../../../models/redis/spec.ts';
import type { RedisNode } from '../../domain/deployment/deployment.ts';
import { keyLayoutOf } from '../../domain/scenario/keyLayout.ts';
import { memoryLimitsOf } from '../../domain/scenario/resourceShortages.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';

/** In a session, Docker enforces the memory limit, so that `docker inspect` and the timeline show the kill. */
export function serverLimitsOf(scenario: Scenario, node: RedisNode, isSession: boolean): ServerLimits {
  const { config, memoryLimit, diskLimit, dataFolder } = node;
  const keyLayout = keyLayoutOf(scenario, node);
  if (scenario.dataset.assumed) return { dataFolder, keyLayout };
  // The lab downloads the forecast only if it is called.
  const needsForecast =
    scenario.dataset.keys > 0 &&
    (memoryLimit !== undefined ||
      config.maxmemoryBytes > 0 ||
      config.maxmemoryPolicy.startsWith('volatile') ||
      scenario.workload?.expiringPercent !== undefined);
  return {
    diskBytes: diskLimit?.bytes,
    dataFolder,
    keyLayout,
    ...(needsForecast ? memoryLimitsOf(scenario, node) : { memoryBytes: memoryLimit?.bytes }),
    ...(isSession && { memoryBytes: undefined }),
  };
}
