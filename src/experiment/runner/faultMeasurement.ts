/**
 * Measures the cost of a fault (downtime, lost writes and so on), from its start until the cluster is healthy
 * again. A long fault is simulated only until the cluster reaches a steady state; the cost of the last
 * simulated seconds is then extrapolated to the rest.
 */

import type { WriteRecord } from '../../../models/client/state.ts';
import { bitsOf } from '../../../models/random.ts';
import { type RedisState, whyWritesRefused } from '../../../models/redis/index.ts';
import { snapshotIntervalMs } from '../../../models/redis/longRunning.ts';
import { FAILOVER_IN_PROGRESS, O_DOWN } from '../../../models/sentinel/flags.ts';
import { maxMasterSetting } from '../../domain/deployment/deployment.ts';
import { STORED_AFTER_MS } from '../../domain/metrics/earlierWrites.ts';
import { countFalseFailovers, promotionsOf } from '../../domain/metrics/runMetrics.ts';
import { splitBrainMs } from '../../domain/metrics/splitBrain.ts';
import {
  type Gap,
  gapsEndingAfter,
  longestOutageMs,
  totalOutageMs,
} from '../../domain/metrics/writeOutage.ts';
import { gapResolutionUs } from '../../domain/runResult/measureClient.ts';
import { podRepairMs } from '../../domain/scenario/podActionTime.ts';
import type { Action, Scenario } from '../../domain/scenario/scenario.ts';
import { recoveryMs } from '../../domain/scenario/timeSpans.ts';
import type { Experiment } from '../../simulation/faults/experiment.ts';
import {
  hasMasterFlag,
  hasStartingPod,
  isRecovered,
  isWritable,
} from '../../simulation/run/clusterHealth.ts';
import { isLoadingOrSyncing } from '../../simulation/run/clusterStartup.ts';
import { gapsSoFar } from '../../simulation/run/idleTime.ts';
import { firstMaster } from '../../simulation/run/masterGroups.ts';
import { currentMaster, processOf, runningRedis, singleMaster } from '../../simulation/run/nodeRoles.ts';
import { lostInitialKeysOf } from '../../simulation/run/nodeViews.ts';
import { loopDetectorOf } from '../../simulation/run/resyncWait.ts';
import type { Simulation } from '../../simulation/run/simulation.ts';
import { InputError } from '../../util/parsing/diagnostic.ts';
import { SECOND_US } from '../../util/time.ts';
import { podReactionMs } from '../faults/podFaults.ts';
import { APP_CLIENT_NAME, type FaultInjection } from '../faults/studyInjections.ts';
import {
  awaitsKeepAliveFailure,
  isBlockedOnDeadPeer,
  isLeavingOldMaster,
  isRetransmitting,
  lostWriteTimesUs,
} from './clientProbes.ts';
import { otherTimersUs, skipWait } from './longWaits.ts';
import type { Outcome } from './outcome.ts';
import { rdbOnlyServers } from './rdbSnapshots.ts';
import { isReplicaReadable } from './replicaReads.ts';
import { type CostFunction, SkippedTime } from './skippedTime.ts';

/** The polling interval for the cluster state. */
const STEP_US = SECOND_US;
export const DAY_US = 86_400 * SECOND_US;
/**
 * Every effect of a fault has begun this long after down-after-milliseconds and min-replicas-max-lag expire.
 */
const SETTLING_MS = 5000;
/** The length of steady state that is simulated to measure its cost. */
const WINDOW_US = 5 * SECOND_US;
/** Packet loss is random, so measuring its cost needs a longer window. */
const LOSSY_WINDOW_US = 60 * SECOND_US;
/**
 * Time to wait for the old master's demotion, which comes about ten seconds after the Sentinels switch
 * masters.
 */
const DEMOTION_WAIT_US = 16 * SECOND_US;
/** Full resyncs that are still running after this time are assumed never to finish. */
const MAX_RESYNC_US = 6 * 3600 * SECOND_US;
/** The kernel drops a connection this long after the last reply from a dead peer (tcp_retries2). */
const TCP_TIMEOUT_US = 924_600_000;
/** The assumed time until an operator restores writes if the cluster does not recover by itself. */
export const MANUAL_RECOVERY_MS = 30 * 60_000;

export interface MeasureOptions {
  /** Simulate a long fault in full instead of extrapolating. The results barely differ. */
  readonly simulatesInFull?: boolean;
  /** Extrapolate only after down-after-milliseconds has passed, however long that is. */
  readonly simulatesWaits?: boolean;
}

export class FaultMeasurement {
  readonly #experiment: Experiment;
  readonly #simulation: Simulation;
  readonly #master: string;
  readonly #options: MeasureOptions;
  readonly #settledAfterUs: number;
  readonly #retriedAfterUs: number;
  readonly #downAfterUs: number;
  readonly #otherTimersUs: number;
  readonly #skipped = new SkippedTime();
  /** The intervals without a readable replica, in ms. */
  readonly #readOutages: Gap[] = [];
  /** When the client was last seen writing to both the old and the new master. */
  #leavingAtUs = Number.NEGATIVE_INFINITY;
  #firstFaultUs: number | undefined;

  constructor(experiment: Experiment, options: MeasureOptions = {}) {
    this.#options = options;
    this.#experiment = experiment;
    this.#simulation = experiment.simulation;
    const { deployment } = this.#simulation.cluster.scenario;
    this.#master = firstMaster(deployment);
    const lagSec = Math.max(
      ...deployment.redis.map(({ config }) =>
        config.minReplicasToWrite === 0 ? 0 : config.minReplicasMaxLagSec,
      ),
    );
    const downAfterMs = maxMasterSetting(deployment, 'downAfterMs');
    this.#downAfterUs = 1000 * downAfterMs;
    this.#otherTimersUs =
      options.simulatesInFull || options.simulatesWaits
        ? Infinity
        : otherTimersUs(this.#simulation.cluster.scenario);
    this.#settledAfterUs = 1000 * (Math.max(1000 * lagSec, downAfterMs) + SETTLING_MS);
    this.#retriedAfterUs = this.#settledAfterUs + 2000 * maxMasterSetting(deployment, 'failoverTimeoutMs');
  }

  outcome(injections: readonly FaultInjection[]): Outcome {
    this.#simulation.runTo(0);
    this.#ageSnapshots();
    let hasRecovered = true;
    for (const injection of injections) {
      this.#inject(injection);
      hasRecovered = injection.isFinal ? this.#isReplaced() : this.#recover(injection);
    }
    return this.#computeOutcome(hasRecovered);
  }

  get timeline(): Pick<Scenario, 'timeline' | 'durationUs'> {
    const { timeline, nowUs } = this.#simulation;
    const withWaits = (us: number) => us + this.#skipped.waitedUs(0, us);
    return {
      timeline: timeline.entries.map((entry) => ({ ...entry, atUs: withWaits(entry.atUs) })),
      durationUs: withWaits(nowUs),
    };
  }

  /**
   * Gives the RDB snapshots a random age before the fault, because a restart loses all writes since the last
   * snapshot.
   */
  #ageSnapshots(): void {
    const simulation = this.#simulation;
    const { deployment, clients } = simulation.cluster.scenario;
    const servers = rdbOnlyServers(deployment);
    if (servers.length === 0) return;
    const names = servers.map(({ name }) => name);
    this.#experiment.inject([{ do: 'command', target: names, words: ['BGSAVE'] }]);
    this.#runUntil(() => runningRedis(simulation.cluster).every(({ state }) => state.child === null));
    const fromUs = simulation.nowUs;
    const everyMs = snapshotIntervalMs(servers[0]!.config, clients[0]!.writeUs! / 1000);
    const random = (bitsOf(simulation.cluster.world.plan.seed, 'dumps/age') >>> 0) / 0x100000000;
    simulation.runTo(fromUs + WINDOW_US);
    this.#skipped.add({ fromUs, toUs: simulation.nowUs, byUs: Math.round(1000 * everyMs * random) });
    this.#runUntil(() => true);
  }

  /** Runs at least one step, and notes the steps after which no replica is readable. */
  #runUntil(isDone: () => boolean, untilUs = () => Number.POSITIVE_INFINITY): void {
    const simulation = this.#simulation;
    let fromUs = simulation.nowUs;
    const stopWhen = (): boolean => {
      const toUs = simulation.nowUs;
      if (!isReplicaReadable(simulation.cluster, APP_CLIENT_NAME))
        this.#readOutages.push([fromUs / 1000, toUs / 1000]);
      fromUs = toUs;
      return isDone();
    };
    while (simulation.nowUs < Math.min(untilUs(), simulation.endUs)) {
      simulation.runTo(Math.min(untilUs(), simulation.endUs, simulation.nowUs + STEP_US));
      if (stopWhen()) return;
    }
  }

  /** Skips what is left of down-after-milliseconds since `changedAtUs`, if nothing else goes on. Returns the skipped time. */
  #skipWait(changedAtUs: number, endUs: number): number {
    const { nowUs, cluster } = this.#simulation;
    if (nowUs - changedAtUs < this.#otherTimersUs) return 0;
    // A library may be waiting for the kernel to drop its connection.
    const mayChange = this.#isWriting()
      ? this.#hasGapWithin(WINDOW_US)
      : cluster.scenario.clients[0]!.library !== undefined && this.#blockedForUs() > 0;
    const leftUs = Math.min(endUs - nowUs, this.#downAfterUs - this.#elapsedUs(changedAtUs));
    const byUs = mayChange ? 0 : skipWait(this.#simulation, this.#otherTimersUs, leftUs);
    if (byUs > 0) this.#skipped.add({ fromUs: nowUs - WINDOW_US, toUs: nowUs, byUs, isWait: true });
    return byUs;
  }

  #elapsedUs(sinceUs: number): number {
    return this.#simulation.nowUs - sinceUs + this.#skipped.waitedUs(sinceUs);
  }

  #inject({ begin, end, forMs, isFinal, timeline }: FaultInjection): void {
    const simulation = this.#simulation;
    const startUs = simulation.nowUs;
    let endUs = startUs + 1000 * forMs;
    for (const { atUs, verb } of timeline ?? []) simulation.add({ atUs: startUs + 1 + atUs, verb });
    this.#experiment.inject(begin);
    this.#requireRunningClient();
    const windowUs = this.#windowUs(begin);
    const maySkip = !this.#options.simulatesInFull && timeline === undefined;
    this.#firstFaultUs ??= startUs;
    let changedAtUs = startUs + 1000 * podReactionMs({ begin }, simulation.cluster.scenario.deployment);
    this.#runUntil(
      () => {
        if (isFinal && this.#isReplaced()) return true;
        if (!maySkip || simulation.nowUs + STEP_US >= endUs) return false;
        // A failed keepalive probe can unblock the client, so the steady state begins only after it.
        if (this.#isBlocked() && awaitsKeepAliveFailure(simulation.cluster, APP_CLIENT_NAME))
          changedAtUs = Math.max(changedAtUs, simulation.nowUs);
        if (windowUs === WINDOW_US) endUs -= this.#skipWait(changedAtUs, endUs);
        if (!this.#isSettled(this.#elapsedUs(changedAtUs), windowUs)) return false;
        const skippedUs = Math.min(
          endUs - simulation.nowUs,
          this.#isBlocked() && this.#hasWritableReplacement() ? this.#blockedForUs() : DAY_US * 365,
        );
        this.#skipped.add({ fromUs: simulation.nowUs - windowUs, toUs: simulation.nowUs, byUs: skippedUs });
        return true;
      },
      () => endUs,
    );
    this.#experiment.inject(end);
  }

  /** A client that lost power has no record of its writes, so nothing can be measured. */
  #requireRunningClient(): void {
    const { cluster } = this.#simulation;
    if (processOf(cluster, APP_CLIENT_NAME).state !== null) return;
    const { at } = cluster.scenario.deployment.redis.find(({ name }) => name === this.#master)!;
    throw new InputError([
      {
        severity: 'error',
        at,
        message: 'could not simulate a host failure, because the client runs on the same host as the nodes',
        found: '',
        expected: '',
        hint: 'remove at from the client, so that it runs on a host of its own',
      },
    ]);
  }

  #windowUs(actions: readonly Action[]): number {
    return actions.some((action) => action.do === 'network') ? LOSSY_WINDOW_US : WINDOW_US;
  }

  get #writer(): WriteRecord {
    return processOf(this.#simulation.cluster, APP_CLIENT_NAME).state as WriteRecord;
  }

  #isWriting(): boolean {
    return isWritable(this.#simulation.cluster);
  }

  /** True if a new master accepts the client's writes. */
  #isReplaced(): boolean {
    const master = singleMaster(this.#simulation.cluster, this.#master);
    return master !== null && master !== this.#master && this.#isWriting();
  }

  /** True if nothing will change until the fault ends or the kernel drops the client's connection. */
  #isSettled(elapsedUs: number, windowUs: number): boolean {
    const { cluster, nowUs } = this.#simulation;
    if (isLeavingOldMaster(cluster, APP_CLIENT_NAME)) this.#leavingAtUs = nowUs;
    if (elapsedUs < this.#settledAfterUs + windowUs) return false;
    if (nowUs - this.#leavingAtUs <= windowUs + STEP_US) return false;
    if (this.#awaitsOwnTimeout()) return false;
    // A library that has just ended minutes of retries needs a window without them.
    if (elapsedUs < TCP_TIMEOUT_US && this.#isWriting() && this.#hasGapWithin(windowUs, this.#retriedAfterUs))
      return false;
    // A failover that is unfinished by now never finishes, e.g. if a Sentinel cannot write its config file.
    if (elapsedUs >= 2 * this.#retriedAfterUs) return true;
    if (hasMasterFlag(this.#simulation.cluster, FAILOVER_IN_PROGRESS)) return false;
    if (this.#awaitsDemotion()) return false;
    if (!this.#isWriting() && hasStartingPod(cluster)) return false;
    // A window that contains the end of an outage would extrapolate that outage to the whole fault.
    if (this.#isWriting()) return windowUs === LOSSY_WINDOW_US || !this.#hasGapWithin(windowUs);
    if (this.#isBlocked()) return true;
    return !hasMasterFlag(this.#simulation.cluster, O_DOWN) || elapsedUs >= this.#retriedAfterUs + windowUs;
  }

  /**
   * True while an old master may still await demotion to a replica. Extrapolating now would wrongly assume
   * that it accepts writes until the fault ends.
   */
  #awaitsDemotion(): boolean {
    const { nowUs } = this.#simulation.cluster.world;
    const last = this.#simulation.recorder.announcements.findLast(({ event }) => event === '+switch-master');
    return last !== undefined && nowUs - last.atUs < DEMOTION_WAIT_US;
  }

  #hasGapWithin(windowUs: number, minLengthUs = 0): boolean {
    const { zeroUs, nowUs } = this.#simulation;
    const gaps = gapsSoFar(this.#simulation.cluster, this.#writer, zeroUs);
    return gapsEndingAfter(gaps, (nowUs - windowUs) / 1000).some(
      ([from, to]) => 1000 * (to - from) > minLengthUs,
    );
  }

  /**
   * True if the client waits for a dead peer while a timer of its own is running, or if its library may still be
   * retrying. Whether that frees it is unknown, so the run goes on, at most until the kernel drops the connection.
   */
  #awaitsOwnTimeout(): boolean {
    const { cluster } = this.#simulation;
    return (
      !this.#isWriting() &&
      (isRetransmitting(cluster, APP_CLIENT_NAME) || cluster.scenario.clients[0]!.library !== undefined) &&
      !this.#isBlocked() &&
      this.#hasWritableReplacement() &&
      this.#blockedForUs() > 0
    );
  }

  #isBlocked(): boolean {
    return isBlockedOnDeadPeer(this.#simulation.cluster, APP_CLIENT_NAME);
  }

  /** True if a client that gave up its dead connection could write to a new master. */
  #hasWritableReplacement(): boolean {
    const { cluster } = this.#simulation;
    const master = runningRedis(cluster).find(({ name }) => name === currentMaster(cluster));
    return master !== undefined && master.name !== this.#master && whyWritesRefused(master.state) === null;
  }

  #blockedForUs(): number {
    const lastUs = this.#writer.ackedAtUs.at(-1) ?? this.#simulation.zeroUs;
    return Math.max(0, lastUs + TCP_TIMEOUT_US - this.#simulation.cluster.world.nowUs);
  }

  /** Runs until the cluster is healthy. Returns false if it does not recover in time. */
  #recover(fault: FaultInjection): boolean {
    const simulation = this.#simulation;
    const idleUs =
      this.#retriedAfterUs +
      1000 *
        (recoveryMs(simulation.cluster.scenario, 'resyncRequest') +
          podRepairMs(fault, simulation.cluster.scenario.deployment));
    const startUs = simulation.nowUs;
    const isLooping = loopDetectorOf(simulation);
    const latestUs = startUs + MAX_RESYNC_US;
    let untilUs = simulation.nowUs + idleUs;
    this.#runUntil(() => {
      if (isLoadingOrSyncing(simulation.cluster)) untilUs = Math.min(latestUs, simulation.nowUs + idleUs);
      if (isRecovered(simulation.cluster) || isLooping()) return true;
      untilUs -= this.#skipWait(startUs, untilUs);
      return simulation.nowUs >= untilUs;
    });
    return isRecovered(simulation.cluster);
  }

  #computeOutcome(hasRecovered: boolean): Outcome {
    const { zeroUs, nowUs } = this.#simulation;
    const measured = gapsEndingAfter(gapsSoFar(this.#simulation.cluster, this.#writer, zeroUs), 0);
    const gaps = measured.map((gap) =>
      this.#skipped.withoutOverlap(gap, (2 * gapResolutionUs(this.#writer.writeUs!)) / 1000),
    );
    const manualRecoveryMs = this.#isWriting() ? 0 : MANUAL_RECOVERY_MS;
    const extrapolate = (cost: CostFunction) => this.#skipped.totalCost(nowUs / 1000, cost);
    const withoutWrites = manualRecoveryMs + extrapolate((from, to) => totalOutageMs.within(gaps, from, to));
    const withoutReplicas = extrapolate((from, to) => totalOutageMs.within(this.#readOutages, from, to));
    // Lost writes that were acknowledged just before the fault are counted at time zero, so that they add to
    // the fault's cost.
    const lostAtMs = this.#lostAtUs().map((us) => Math.max(0, us - zeroUs) / 1000);
    const lost = extrapolate((from, to) => lostAtMs.filter((t) => t >= from && t < to).length);
    const longest = longestOutageMs.extrapolated(gaps, this.#skipped.skips);
    const run = this.#simulation.said;
    const isReplaced = this.#simulation.recorder.announcements.some(
      ({ event, message, atUs }) => event === 'role-changed' && message === 'master' && atUs > zeroUs,
    );
    const figures = {
      withoutWrites,
      withoutReplicas,
      lost,
      downtime: longest + manualRecoveryMs,
      isStuck: !hasRecovered,
      isEmptied: this.#hasLostAllData(),
      ...this.#endFlags(),
    };
    if (!isReplaced) return { ...figures, needless: 0, twoMasters: 0, failover: null };
    const [first] = promotionsOf(run);
    return {
      ...figures,
      needless: countFalseFailovers(run),
      twoMasters: splitBrainMs(run),
      failover: first === undefined ? null : this.#skipped.failoverTimeMs(first, run),
    };
  }

  #endFlags(): Pick<Outcome, 'isRolledBack' | 'isUnwritable'> {
    const { cluster, zeroUs } = this.#simulation;
    const hasPods = cluster.scenario.deployment.kubernetes !== undefined;
    const storedUntilUs = zeroUs + (this.#firstFaultUs ?? 0) - 1000 * STORED_AFTER_MS;
    return {
      ...(this.#lostAtUs().some((atUs) => atUs < storedUntilUs) ? { isRolledBack: true } : {}),
      ...(!hasPods || this.#isWriting() ? {} : { isUnwritable: true }),
    };
  }

  get #finalMaster(): RedisState | undefined {
    const { cluster } = this.#simulation;
    const name = singleMaster(cluster, this.#master) ?? currentMaster(cluster);
    return runningRedis(cluster).find((node) => node.name === name)?.state;
  }

  #hasLostAllData(): boolean {
    const { scenario } = this.#simulation.cluster;
    const master = this.#finalMaster;
    return master !== undefined && lostInitialKeysOf(master, scenario) > 0;
  }

  /** The acknowledgement times of the writes that the final master does not have. */
  #lostAtUs(): number[] {
    const master = this.#finalMaster;
    return master === undefined ? [] : lostWriteTimesUs(this.#writer, master);
  }
}
