/**
 * Simulates slow DNS failures for the hostname of a stopped container. Each lookup blocks the whole Sentinel,
 * and a Sentinel that is blocked for more than 2 s between two ticks enters TILT and starts no failover
 * (S-TILT-1, S-TILT-4).
 */

import { CONTAINER_ADDRESS_ADVICE, POD_ADDRESS_ADVICE } from '../../domain/deployment/addressAdvice.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { dependsOnFailedLookups } from '../../domain/deployment/failedLookups.ts';
import { prepareScenario } from '../../domain/scenario/preparedRun.ts';
import { crash, dnsFailure } from '../../simulation/faults/catalogue.ts';
import { Experiment } from '../../simulation/faults/experiment.ts';
import type { Cluster } from '../../simulation/run/cluster.ts';
import { failoverTestScenario } from '../../simulation/run/failoverTest.ts';
import { firstMaster } from '../../simulation/run/masterGroups.ts';
import { runningSentinels } from '../../simulation/run/nodeRoles.ts';
import { formatExactMs } from '../../util/text/format.ts';

/** The lookup durations to try: the time until a lookup fails, in ascending order. */
const LOOKUP_DURATIONS_MS = [250, 500, 1000, 2000];
/**
 * Crash times of the master after time zero, at different phases of Sentinel's 1 s and 10 s periodic tasks.
 */
const CRASH_TIMES_US = [0, 3_300_000, 6_700_000];
/**
 * Time to wait for a failover beyond down-after: long enough for one TILT period to end and an attempt to
 * follow.
 */
const FAILOVER_WAIT_US = 50_000_000;
const STEP_US = 1_000_000;

/**
 * Returns a warning that gives the lookup duration from which no failover happens. Null if stopped nodes keep
 * their hostnames, the Sentinels resolve no hostnames, or no tried duration prevents the failover.
 */
export function slowDnsWarning(deployment: Deployment): string | null {
  if (!dependsOnFailedLookups(deployment)) return null;
  const lookupMs = minBlockingLookupMs(deployment);
  if (lookupMs === null) return null;
  if (deployment.kubernetes !== undefined)
    return `The name of a pod that is gone does not resolve. If a failed lookup takes ${formatExactMs(lookupMs)}, no failover happens (in ${CRASH_TIMES_US.length} extra runs). Fix: ${POD_ADDRESS_ADVICE} Not simulated.`;
  return `Docker DNS drops a stopped container’s hostname. If a failed lookup takes ${formatExactMs(lookupMs)}, no failover happens (in ${CRASH_TIMES_US.length} extra runs). Fix: ${CONTAINER_ADDRESS_ADVICE} Not simulated.`;
}

/**
 * Returns the shortest lookup duration that prevents the failover at every crash time, or null if none does.
 * Uses binary search, since any longer lookup prevents the failover too.
 */
function minBlockingLookupMs(deployment: Deployment): number | null {
  const failsOver = createCrashTest(deployment);
  const blocksEveryFailover = (lookupMs: number) => !CRASH_TIMES_US.some((atUs) => failsOver(atUs, lookupMs));
  let first = 0;
  let last = LOOKUP_DURATIONS_MS.length;
  while (first < last) {
    const middle = (first + last) >> 1;
    if (blocksEveryFailover(LOOKUP_DURATIONS_MS[middle]!)) last = middle;
    else first = middle + 1;
  }
  return LOOKUP_DURATIONS_MS[last] ?? null;
}

/**
 * Returns a function that crashes the master and reports whether a replica is promoted. The cluster has no
 * clients and is started only once; each call rewinds to a checkpoint.
 */
function createCrashTest(deployment: Deployment): (atUs: number, lookupMs: number) => boolean {
  const target = [firstMaster(deployment)];
  const downAfterMs = Math.max(
    ...deployment.sentinels.flatMap(({ config }) => config.masters.map((master) => master.downAfterMs)),
  );
  const timeoutUs = downAfterMs * 1000 + FAILOVER_WAIT_US;
  const durationUs = Math.max(...CRASH_TIMES_US) + timeoutUs;
  const scenario = { ...failoverTestScenario(deployment), clients: [], timeline: [], durationUs };
  const experiment = new Experiment(prepareScenario(scenario), 1);
  const { simulation } = experiment;
  let isPromoted = false;
  simulation.bus.on('announce', ({ event }) => {
    isPromoted ||= event === '+promoted-slave';
  });
  const rewind = experiment.checkpoint();
  return (atUs, lookupMs) => {
    rewind();
    isPromoted = false;
    experiment.injectUnrecorded(dnsFailure(target, lookupMs * 1000), atUs);
    experiment.injectUnrecorded(crash(target), atUs);
    const endUs = atUs + timeoutUs;
    const isDecided = (): boolean =>
      isPromoted ||
      simulation.nowUs >= endUs ||
      areInTiltUntil(simulation.zeroUs + endUs, simulation.cluster);
    experiment.runUntil({ fromUs: atUs, stepUs: STEP_US, stopWhen: isDecided });
    return isPromoted;
  };
}

/**
 * True if every running Sentinel stays in TILT until `us`, so that no failover can start before then
 * (S-TILT-4).
 */
function areInTiltUntil(us: number, cluster: Cluster): boolean {
  return runningSentinels(cluster).every(
    ({ state: { tilt, tiltStartUs, clockOffsetUs, periods } }) =>
      tilt && tiltStartUs - clockOffsetUs + 1000 * periods.tiltPeriodMs >= us,
  );
}
