/** Ends the extra wait for resyncs as soon as more time would change nothing. */

import type { RedisState } from '../../../models/redis/index.ts';
import { RESYNC_LOOP_LENGTH } from '../../domain/metrics/resyncs.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { hasDataOrLoad } from '../../domain/scenario/snapshotCosts.ts';
import { minDurationUs, WAITS_MS } from '../../domain/scenario/timeSpans.ts';
import { SECOND_US } from '../../util/time.ts';
import type { Cluster } from './cluster.ts';
import { isHealthy } from './clusterHealth.ts';
import { isLoadingOrSyncing } from './clusterStartup.ts';
import { runningRedis } from './nodeRoles.ts';
import type { SimulationContext } from './simulationContext.ts';
import { type Timeline, timelineEndUs } from './timeline.ts';
import { laggingReplicasOf } from './writeLoad.ts';

interface ResyncWaitContext extends SimulationContext {
  readonly prepared: PreparedRun;
  readonly timeline: Timeline;
  readonly nowUs: number;
  readonly endUs: number;
}

/** For clients, proxies and probes to notice that the cluster is in sync. */
const IN_SYNC_US = 30 * SECOND_US;

/**
 * The returned function is true once a server begins yet another full resync or load after several that failed,
 * although all faults have ended. It reads each event once.
 */
export function loopDetectorOf(simulation: ResyncWaitContext): () => boolean {
  const { cluster, zeroUs, recorder } = simulation;
  if (!hasDataOrLoad(cluster.scenario)) return () => false;
  const fromUs = zeroUs + timelineEndUs(simulation);
  /** Loads by server, and full resyncs by master and replica. */
  const attempts = new Map<string, number>();
  const count = (key: string): unknown => attempts.set(key, (attempts.get(key) ?? 0) + 1);
  const logs = [recorder.announcements, recorder.resyncEvents].map((events) => ({ events, read: 0 }));
  return () => {
    for (const log of logs) {
      for (; log.read < log.events.length; log.read++) {
        const { atUs, node, event, message } = log.events[log.read]!;
        if (atUs < fromUs) continue;
        if (event === 'loaded') attempts.delete(node);
        else if (event === 'loading') count(node);
        else if (event === 'full-resync-needed') count(`${node} ${message.split(' ')[0]}`);
      }
    }
    return Math.max(...attempts.values()) > RESYNC_LOOP_LENGTH && !isHealthy(cluster);
  };
}

const isSavingOrSending = ({ save, replicas }: RedisState): boolean =>
  save !== undefined || replicas.some(({ phase }) => phase !== 'online');

function isMovingData(cluster: Cluster): boolean {
  return (
    isLoadingOrSyncing(cluster) ||
    runningRedis(cluster).some(
      ({ name, state }) => isSavingOrSending(state) || laggingReplicasOf(cluster, name).length > 0,
    )
  );
}

export interface ResyncWait {
  /** Call `isOver` about once a second from this instant on. */
  readonly fromUs: number;
  isOver(): boolean;
}

/** Null if the run has no such wait. It is over when the cluster is in sync, in a loop, or stuck without moving any data. */
export function resyncWaitOf(simulation: ResyncWaitContext): ResyncWait | null {
  const { cluster, endUs } = simulation;
  const { scenario } = simulation.prepared;
  const { deployment } = scenario;
  const minUs = minDurationUs(scenario);
  if (minUs >= endUs) return null;
  const earliestUs = Math.max(minUs, timelineEndUs(simulation) + 1000 * WAITS_MS.timeline(deployment));
  const stuckUs = 1000 * (WAITS_MS.extended(deployment) + WAITS_MS.failoverAndRepair(deployment));
  const fromUs = Math.max(simulation.nowUs, earliestUs - IN_SYNC_US);
  let [movedUs, unhealthyUs] = [fromUs, fromUs];
  const isLooping = loopDetectorOf(simulation);
  const isOver = (): boolean => {
    const { nowUs } = simulation;
    if (nowUs <= fromUs) return false;
    if (isMovingData(cluster)) movedUs = nowUs;
    if (movedUs === nowUs || !isHealthy(cluster)) unhealthyUs = nowUs;
    return (
      nowUs >= earliestUs && (nowUs - unhealthyUs >= IN_SYNC_US || nowUs - movedUs >= stuckUs || isLooping())
    );
  };
  return { fromUs, isOver };
}
