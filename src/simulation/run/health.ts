/** Whether a cluster is as it should be. */
import { sentinelViews } from '../../../models/sentinel/index.ts';
import type { Cluster } from './cluster.ts';
import { namedBy, runningRedis, runningSentinels, singleMaster } from './roles.ts';
import { namesOutOfSync } from './start.ts';

/** Some Sentinel has this flag on its master. */
export function isSeenBySentinels(cluster: Cluster, flag: string): boolean {
  return runningSentinels(cluster).some(({ state }) =>
    sentinelViews(state).some(({ flags }) => flags.includes(flag)),
  );
}

/** Every node runs, one server of the group of `of` is its master and is named so by all Sentinels, and the others follow. */
export function isHealthy(cluster: Cluster, of: string): boolean {
  const { redis, sentinels } = cluster.scenario.deployment;
  const master = singleMaster(cluster, of);
  const watchers = runningSentinels(cluster);
  return (
    master !== null &&
    runningRedis(cluster).length === redis.length &&
    watchers.length === sentinels.length &&
    watchers.every((sentinel) => namedBy(cluster, sentinel) === master) &&
    namesOutOfSync(cluster).length === 0 &&
    !isSeenBySentinels(cluster, 'failover_in_progress')
  );
}
