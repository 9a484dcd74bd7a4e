/** Extends a run without a stated duration for as long as its write outage may still end by itself. */

import { FAILOVER_IN_PROGRESS, O_DOWN } from '../../../models/sentinel/flags.ts';
import { isRepair } from '../../domain/runResult/actions/classifyActions.ts';
import { exceededLimitOf } from '../../domain/scenario/scenarioLimits.ts';
import { recoveryMs, WAITS_MS } from '../../domain/scenario/timeSpans.ts';
import { SECOND_US } from '../../util/time.ts';
import { writeRecordsOf } from './clientLostWrites.ts';
import type { Cluster } from './cluster.ts';
import { hasMasterFlag, hasStartingPod, isWritable } from './clusterHealth.ts';
import { isLoadingOrSyncing } from './clusterStartup.ts';
import { runningRedis, runningSentinels } from './nodeRoles.ts';
import type { SimulationContext } from './simulationContext.ts';
import { type Timeline, timelineEndUs } from './timeline.ts';

interface OutageWaitContext extends SimulationContext {
  readonly timeline: Timeline;
  readonly nowUs: number;
}

/** A client that has had no error for this long is waiting, not retrying. */
export const WAITING_AFTER_US = 5 * SECOND_US;

/** True if a master runs, and a client without writes still waits for a reply or for its next retry. */
function hasWaitingClient(cluster: Cluster): boolean {
  const sinceUs = cluster.world.nowUs - WAITING_AFTER_US;
  return (
    runningRedis(cluster).some(({ state }) => state.config.replicaof === null) &&
    cluster.scenario.clients.some(
      (client) =>
        !isWritable(cluster, [client]) &&
        writeRecordsOf(cluster, client).some(({ refused }) =>
          refused.every(({ lastUs }) => lastUs < sinceUs),
        ),
    )
  );
}

function mayRecover({ cluster, timeline, nowUs }: OutageWaitContext): boolean {
  const repairedAt = timeline.actions().findLast(isRepair)?.t ?? -Infinity;
  return (
    hasMasterFlag(cluster, O_DOWN | FAILOVER_IN_PROGRESS) ||
    runningSentinels(cluster).some(({ state }) => state.tilt) ||
    hasStartingPod(cluster) ||
    hasWaitingClient(cluster) ||
    nowUs / 1000 < repairedAt + WAITS_MS.resyncRequest() - WAITS_MS.restart()
  );
}

/**
 * Call the returned function about once a second from the planned end on. It is true while the run must go on: through
 * two retries of the failover at most, and then until the roles have settled.
 */
export function outageWaitOf(simulation: OutageWaitContext): () => boolean {
  const { cluster } = simulation;
  const { scenario } = cluster;
  const limitUs = timelineEndUs(simulation) + 1000 * recoveryMs(scenario, 'secondRetry');
  let pendingUs: number | null = null;
  return () => {
    const { nowUs } = simulation;
    const isOpen = !isWritable(cluster);
    if (isOpen && nowUs >= limitUs) return false;
    const isResyncing = pendingUs !== null && nowUs < limitUs && isLoadingOrSyncing(cluster);
    if (isResyncing || (isOpen && mayRecover(simulation))) pendingUs = nowUs;
    return (
      pendingUs !== null &&
      nowUs - pendingUs < 1000 * WAITS_MS.restart() &&
      exceededLimitOf({ ...scenario, durationUs: nowUs + SECOND_US }) === null
    );
  };
}
