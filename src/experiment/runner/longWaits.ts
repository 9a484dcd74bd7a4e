/**
 * Skips the part of a long down-after-milliseconds in which the Sentinels only wait. The clock stays, and their
 * unanswered PINGs become older instead. So a skip begins only when the other timers have had time to expire.
 */

import type { RedisConfig } from '../../../models/redis/config/config.ts';
import type { MonitoredMaster } from '../../../models/sentinel/config.ts';
import { FAILOVER_IN_PROGRESS, MASTER, O_DOWN, S_DOWN, SLAVE } from '../../../models/sentinel/flags.ts';
import { type Instance, type Link, linkOf, type SentinelState } from '../../../models/sentinel/state.ts';
import { silentSinceUs } from '../../../models/sentinel/subjectiveDown.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import type { Cluster } from '../../simulation/run/cluster.ts';
import { hasMasterFlag } from '../../simulation/run/clusterHealth.ts';
import { isLoadingOrSyncing } from '../../simulation/run/clusterStartup.ts';
import { runningSentinels } from '../../simulation/run/nodeRoles.ts';
import type { Simulation } from '../../simulation/run/simulation.ts';
import { SECOND_US } from '../../util/time.ts';

/** A skip ends this long before an SDOWN, so that connections that look half-open are renewed first. */
const LEAD_US = 5 * SECOND_US;
/** A younger PING may still be answered. */
const SILENT_US = 10 * SECOND_US;
const TILT_SEC = 30;
/** Covers the longest back-off of a container that keeps failing. */
const CONTAINER_BACK_OFF_SEC = 330;
/** For the effects of a timer, and a window in which to measure them. */
const MARGIN_SEC = 10;

/**
 * For each setting that is a time, whether it is a timer that must expire before a skip, because the Sentinels could
 * otherwise see its effect later than they should.
 */
type Timers<Config> = Readonly<Record<Extract<keyof Config, `${string}${'Sec' | 'Ms'}`>, boolean>>;

const SERVER_TIMERS: Timers<RedisConfig> = {
  replTimeoutSec: true,
  minReplicasMaxLagSec: true,
  timeoutSec: true,
  replPingReplicaPeriodSec: false,
  replBacklogTtlSec: false,
  replDisklessSyncDelaySec: false,
  shutdownTimeoutSec: false,
};
const MASTER_TIMERS: Timers<MonitoredMaster> = {
  masterRebootDownAfterMs: true,
  downAfterMs: false,
  failoverTimeoutMs: false,
};

function timersSecOf<Config>(config: Config, timers: Timers<Config>): number[] {
  return Object.entries(timers).flatMap(([field, isTimer]) =>
    isTimer ? Number(config[field as keyof Config] ?? 0) / (field.endsWith('Ms') ? 1000 : 1) : [],
  );
}

/** How long a cluster must be unchanged before a skip. Infinite under a load, which fills buffers all the time. */
export function otherTimersUs({ deployment, workload }: Scenario): number {
  if (workload?.loadBytesPerSecond) return Number.POSITIVE_INFINITY;
  const timersSec = [
    deployment.containerSetup === undefined ? TILT_SEC : CONTAINER_BACK_OFF_SEC,
    ...deployment.redis.flatMap(({ config }) => timersSecOf(config, SERVER_TIMERS)),
    ...deployment.sentinels.flatMap(({ config }) =>
      config.masters.flatMap((each) => timersSecOf(each, MASTER_TIMERS)),
    ),
  ];
  return SECOND_US * (Math.max(...timersSec) + MARGIN_SEC);
}

function isQuiet({ cluster, recorder }: Simulation, forUs: number): boolean {
  const latest = recorder.announcements.findLast(({ event }) => /^[+-]/.test(event));
  return (
    cluster.world.nowUs - (latest?.atUs ?? 0) >= forUs &&
    !hasMasterFlag(cluster, O_DOWN | FAILOVER_IN_PROGRESS) &&
    !isLoadingOrSyncing(cluster)
  );
}

const isSilent = (link: Link, nowUs: number): boolean =>
  silentSinceUs(link) !== 0 && nowUs - silentSinceUs(link) >= SILENT_US;
const saysReplica = ({ flags, roleReported }: Instance): boolean =>
  (flags & MASTER) !== 0 && roleReported === SLAVE;
const instancesOf = ({ instances }: SentinelState): Instance[] => instances.filter((each) => each !== null);

function timeToNextSdownUs(cluster: Cluster): number {
  const timesUs = runningSentinels(cluster).flatMap(({ state }) => {
    const nowUs = cluster.world.nowUs + state.clockOffsetUs;
    return instancesOf(state).flatMap((instance) => {
      const link = linkOf(state, instance);
      const sinceUs = [
        isSilent(link, nowUs) ? silentSinceUs(link) : [],
        saysReplica(instance) ? instance.roleReportedUs : [],
      ].flat();
      return (instance.flags & S_DOWN) !== 0
        ? []
        : sinceUs.map((us) => us + 1000 * instance.downAfterMs - nowUs);
    });
  });
  return Math.min(...timesUs);
}

function age(state: SentinelState, nowUs: number, byUs: number): void {
  for (const instance of instancesOf(state).filter(saysReplica)) instance.roleReportedUs -= byUs;
  for (const link of new Set(instancesOf(state).map((instance) => linkOf(state, instance)))) {
    if (!isSilent(link, nowUs)) continue;
    if (link.actPingUs !== 0) link.actPingUs -= byUs;
    if (nowUs - link.lastPongUs >= SILENT_US) link.lastPongUs -= byUs;
    link.lastAvailUs -= byUs;
  }
  state.dueStale = true;
}

/** Skips at most `maxUs` if no Sentinel has reported anything for `quietUs`, and returns the skipped time. */
export function skipWait(simulation: Simulation, quietUs: number, maxUs: number): number {
  const { cluster } = simulation;
  if (maxUs < 2 * LEAD_US || !isQuiet(simulation, quietUs)) return 0;
  const byUs = SECOND_US * Math.floor((Math.min(maxUs, timeToNextSdownUs(cluster)) - LEAD_US) / SECOND_US);
  if (byUs < LEAD_US) return 0;
  for (const { state } of runningSentinels(cluster))
    age(state, cluster.world.nowUs + state.clockOffsetUs, byUs);
  return byUs;
}
