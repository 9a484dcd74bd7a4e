/** The lengths of faults, waits and runs, derived from the cluster's timers, data and hooks. */

import { type Deployment, maxMasterSetting } from '../deployment/deployment.ts';
import { placementOf } from '../deployment/placement.ts';
import { isOperation, platformOf } from './operations.ts';
import { podRepairMs } from './podActionTime.ts';
import { actionDurationUs, type Scenario, type TimelineEntry } from './scenario.ts';
import { hasDataOrLoad, resyncWaitMs } from './snapshotCosts.ts';

/** Time for an election, and for all replicas to switch to the new master. */
const FAILOVER_MARGIN_MS = 20_000;
export const MAX_FAULT_MS = 600_000;
/** From the end of down-after-milliseconds until an undisputed leader has promoted a replica. */
export const PROMOTION_MS = 3000;
export const MIN_RUN_MS = 60_000;

const downAfterMs = (deployment: Deployment): number => maxMasterSetting(deployment, 'downAfterMs');
const failoverTimeoutMs = (deployment: Deployment): number =>
  maxMasterSetting(deployment, 'failoverTimeoutMs');

/** How long the Sentinels run before time zero. If `settleUs` is too short for an early action, it ends with that action. */
export function settlingUsOf({ timeline }: Scenario, settleUs: number): number {
  const leadUs = timeline.reduce((longest, { atUs }) => Math.max(longest, -atUs), 0);
  return leadUs > settleUs ? settleUs + leadUs : settleUs;
}

/** From a fault of the master to the end of a failover whose first election succeeds. */
export function promptFailoverMs(deployment: Deployment): number {
  return downAfterMs(deployment) + 5000;
}

/** However high down-after-milliseconds is, a longer outage is a failure. */
const MAX_TOLERATED_OUTAGE_MS = 580_000;

function twiceDownAfterMs(deployment: Deployment): number {
  const downAfterSec = Math.max(1, Math.ceil(downAfterMs(deployment) / 1000));
  return Math.min(MAX_TOLERATED_OUTAGE_MS, 2000 * downAfterSec);
}

/** Enough for a failover. */
export function toleratedOutageMs(deployment: Deployment): number {
  return Math.max(twiceDownAfterMs(deployment), twiceDownAfterMs(deployment) / 2 + PROMOTION_MS);
}

/** Sentinel's delay before a second failover attempt. */
export function retryMs(deployment: Deployment): number {
  return Math.min(MAX_FAULT_MS, 2 * failoverTimeoutMs(deployment));
}

/** Long enough for a failover; if `isExtended`, for a second attempt too. */
export function longFaultMs(deployment: Deployment, isExtended: boolean): number {
  const extraMs = isExtended ? retryMs(deployment) : 0;
  return Math.min(MAX_FAULT_MS, twiceDownAfterMs(deployment) + FAILOVER_MARGIN_MS + extraMs);
}

/** What Kubernetes repairs by itself has no duration, but may need this time for a failover. */
export function selfRepairingFaultMs(deployment: Deployment, isExtended: boolean): number {
  const extraMs = isExtended ? retryMs(deployment) : 0;
  return Math.min(MAX_FAULT_MS, downAfterMs(deployment) + extraMs);
}

/** The longest random fault, and the time in which such faults begin, before {@link randomFaultScale} applies. */
export const RANDOM_FAULT_MS = 25_000;
export const RANDOM_WINDOW_MS = 30_000;

/** The factor with which more than half of the random faults outlast down-after-milliseconds. */
export function randomFaultScale(deployment: Deployment): number {
  return Math.ceil((toleratedOutageMs(deployment) + 5000) / RANDOM_FAULT_MS);
}

/** The same for `forAllFaults`, where two thirds of the faults outlast it. */
export function applicationFaultScale(deployment: Deployment): number {
  return Math.ceil((3 * downAfterMs(deployment)) / RANDOM_FAULT_MS) || 1;
}

/** Covers TILT, the delays before roles are corrected, link timeouts and three failover attempts with all their waits. */
export function convergenceMs(deployment: Deployment): number {
  return 90_000 + 2 * downAfterMs(deployment) + 10 * failoverTimeoutMs(deployment);
}

/** How long an empty cluster gets, by what is awaited. */
export const WAITS_MS = {
  /** A returning node is reconfigured after ten seconds, and then resyncs. */
  restart: () => 30_000,
  /** The last action of a timeline may be a restart, or cause a failover. */
  timeline: (deployment) => Math.max(30_000, downAfterMs(deployment) + FAILOVER_MARGIN_MS),
  /** After a fault has ended, Sentinels may also be in TILT for 30 s. */
  repair: () => 60_000,
  failoverAndRepair: (deployment) => downAfterMs(deployment) + 60_000,
  secondAttempt: (deployment) =>
    Math.min(MAX_FAULT_MS, downAfterMs(deployment) + retryMs(deployment) + 45_000),
  thirdAttempt: (deployment) => downAfterMs(deployment) + 5 * failoverTimeoutMs(deployment) + 120_000,
  /** An attempt and two retries, or as much of them as fits in two hours. */
  secondRetry: (deployment) =>
    Math.min(7_200_000, downAfterMs(deployment) + 4 * failoverTimeoutMs(deployment) + 45_000),
  /** A replica notices a dead link only after repl-timeout, and a full resync may fail once. */
  resyncRequest: () => 120_000,
  /** Before a cluster is reported as not recovering. */
  extended: (deployment) => Math.max(300_000, retryMs(deployment) + 60_000),
} satisfies Record<string, (deployment: Deployment) => number>;

export type Recovery = keyof typeof WAITS_MS;

/** The wait for recovery after a fault of `faultMs`, including the time to resync the data. */
export function recoveryMs(scenario: Scenario, awaited: Recovery, faultMs = 0): number {
  return WAITS_MS[awaited](scenario.deployment) + resyncWaitMs(scenario, faultMs);
}

export type RunLength = Pick<Scenario, 'durationUs' | 'resyncWait' | 'derivedDurationUs'>;

export const hasDerivedDuration = ({ durationUs, derivedDurationUs }: RunLength): boolean =>
  derivedDurationUs === durationUs;

/** Lets the run go on beyond this length while a write outage may still end. */
export const asDerived = <Length extends RunLength>(length: Length): Length => ({
  ...length,
  derivedDurationUs: length.durationUs,
});

/** Splits a derived duration into what an empty, idle cluster gets, and the extra wait for resyncs. */
export function runLengthOf(scenario: Scenario, durationUsOf: (scenario: Scenario) => number): RunLength {
  const untilUs = durationUsOf(scenario);
  const length = { durationUs: untilUs, ...(scenario.derivedDurationUs && { derivedDurationUs: undefined }) };
  if (!hasDataOrLoad(scenario)) return length;
  const fromUs = durationUsOf({ ...scenario, dataset: { keys: 0, valueBytes: 0 }, workload: {} });
  return { ...length, resyncWait: { fromUs, untilUs } };
}

/** The earliest end of a run. */
export function minDurationUs({ durationUs, resyncWait }: RunLength): number {
  return resyncWait?.untilUs === durationUs ? resyncWait.fromUs : durationUs;
}

/** At least as long as the scenario, and as the derived duration. */
export function extendedRunLength(
  scenario: Scenario,
  durationUsOf: (scenario: Scenario) => number,
): RunLength {
  return runLengthOf(scenario, (each) =>
    Math.max(each === scenario ? scenario.durationUs : minDurationUs(scenario), durationUsOf(each)),
  );
}

/** How long a command blocks its server. */
export function sleepMs(words: readonly unknown[]): number {
  return 1000 * Number(/^debug sleep (\d*\.?\d+)$/i.exec(words.join(' '))?.[1] ?? 0);
}

/** How long a command makes its server hold back the commands of clients. */
function clientPauseMs(words: readonly string[]): number {
  return Number(/^(?:client pause|failover\b.* timeout) (\d+)/i.exec(words.join(' '))?.[1] ?? 0);
}

export function entryEndUs({ atUs, verb }: TimelineEntry): number {
  if (verb.do !== 'command') return atUs + (actionDurationUs(verb) ?? 0);
  return atUs + Math.round(1000 * (sleepMs(verb.words) + clientPauseMs(verb.words)));
}

/** A rolling restart gives each node at least this long, in which the Sentinels exchange a hello. */
export const OPERATION_PAUSE_MS = 3000;

/** From the last container's exit until Docker starts containers again. */
export const REBOOT_MS = 60_000;

/** How long the platform may work on an action: to replace pods, or to take the steps of an operation. */
export function platformWorkMs({ verb }: TimelineEntry, scenario: Scenario): number {
  const { deployment } = scenario;
  if (!isOperation(verb.do)) return podRepairMs({ begin: [verb] }, deployment);
  if (platformOf(deployment) === 'pods')
    return podRepairMs({ begin: [{ do: 'rollout', target: [] }] }, deployment);
  const { redis, sentinels } = deployment;
  const rebootsMs = verb.do === 'rolling-reboot' ? placementOf(deployment).hosts.length * REBOOT_MS : 0;
  const resyncsMs =
    verb.do === 'restart' || verb.do === 'recreate' ? 0 : redis.length * recoveryMs(scenario, 'restart');
  return [...redis, ...sentinels].reduce(
    (sum, { stopGraceMs }) => sum + stopGraceMs + OPERATION_PAUSE_MS,
    resyncsMs + rebootsMs,
  );
}

/** Until the actions, rolling updates and hooks have ended, and the cluster has had time to recover. */
export function defaultDurationUs(scenario: Scenario, awaited: Recovery = 'timeline'): number {
  // Entries wait for their events one after the other. Until a run gives their times, each event counts as immediate.
  let actedUs = -Infinity;
  const endsUs = scenario.timeline.map((entry) => {
    if (entry.after) actedUs = Math.max(actedUs, entry.atUs) + entry.after.delayUs;
    const endUs = entryEndUs(entry.after ? { ...entry, atUs: actedUs } : entry);
    return endUs + 1_000_000 * Math.ceil(platformWorkMs(entry, scenario) / 1000);
  });
  if (endsUs.length === 0) return 1000 * MIN_RUN_MS;
  const endUs = Math.max(0, ...endsUs);
  return Math.max(1000 * MIN_RUN_MS, endUs + 1000 * recoveryMs(scenario, awaited, endUs / 1000));
}

/** When the last action has ended, and the platform has had the time for its work on all of them. */
export function settledMs(scenario: Scenario): number {
  const { timeline } = scenario;
  const lastMs = Math.ceil(Math.max(0, ...timeline.map(entryEndUs)) / 1000);
  return lastMs + Math.max(0, ...timeline.map((entry) => platformWorkMs(entry, scenario)));
}

/** Long enough for the `convergence` property, unless that takes over `maxMs`. */
export function convergenceDurationUs(scenario: Scenario, maxMs = MAX_FAULT_MS): number {
  const { timeline, deployment } = scenario;
  const lastMs = Math.ceil(Math.max(0, ...timeline.map(entryEndUs)) / 1000);
  const limitMs = Math.max(maxMs - lastMs, WAITS_MS.extended(deployment));
  return (
    1000 *
    (settledMs(scenario) +
      resyncWaitMs(scenario, lastMs) +
      Math.min(limitMs, convergenceMs(deployment) + 1000))
  );
}
