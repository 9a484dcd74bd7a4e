/** Follows which version of the deployment each node runs. That is part of the world's state, so it can be rewound. */

import type { RedisSpec } from '../../../models/redis/spec.ts';
import type { SentinelSpec } from '../../../models/sentinel/state.ts';
import type { AnyConfig } from '../../domain/deployment/config/configChanges.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { mixVersions, type NextVersion } from '../../domain/scenario/nextVersion.ts';
import type { World } from '../../engine/world.ts';
import type { Program } from '../../engine/worldPlan.ts';

export type CurrentDeployment = (world: World) => Deployment;

/** The result is the same object for the same replaced nodes, so what is derived from it can be memoized. */
export function followVersions(deployment: Deployment, next: NextVersion | undefined): CurrentDeployment {
  if (next === undefined) return () => deployment;
  const mixtures = new Map<string, Deployment>();
  return ({ state }) => {
    const replaced = state.processes.filter(({ isReplaced }) => isReplaced).map(({ name }) => name);
    const key = replaced.join();
    if (!mixtures.has(key)) mixtures.set(key, mixVersions(deployment, next.deployment, replaced));
    return mixtures.get(key)!;
  };
}

/** The nodes run the next version from their next start. */
export function markReplaced({ state }: World, nodes: readonly string[]): void {
  for (const process of state.processes) if (nodes.includes(process.name)) process.isReplaced = true;
}

/** The configs of a server or Sentinel in the first and in the next version. */
export function configVersionsOf({ spec, nextSpec = spec }: Program): [AnyConfig, AnyConfig] {
  return [(spec as RedisSpec | SentinelSpec).config, (nextSpec as RedisSpec | SentinelSpec).config];
}
