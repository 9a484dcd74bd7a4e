/**
 * One run of a study: a fault from its beginning until the cluster is in order again. A long fault is played only until nothing
 * changes any more; what its last stretch costs goes on for the rest of it.
 */

import type { WriteRecord } from '../../../models/client/state.ts';
import { bitsOf } from '../../../models/random.ts';
import { type RedisState, redisView } from '../../../models/redis/index.ts';
import { greatest } from '../../domain/deployment/deployment.ts';
import { gapsOf } from '../../domain/document/clients.ts';
import { failoverTimeMs, needlessOf, promotionsOf } from '../../domain/metrics/figures.ts';
import { type Gap, gapsEndingAfter, longestOutageMs, totalOutageMs } from '../../domain/metrics/outage.ts';
import { twoMastersMs } from '../../domain/metrics/twoMasters.ts';
import { preparedFrom } from '../../domain/scenario/preparedRun.ts';
import type { Action, Scenario } from '../../domain/scenario/scenario.ts';
import { firstMaster } from '../../simulation/run/groups.ts';
import { isHealthy, isSeenBySentinels } from '../../simulation/run/health.ts';
import { currentMaster, processOf, runningRedis, singleMaster } from '../../simulation/run/roles.ts';
import type { Simulation } from '../../simulation/run/simulation.ts';
import { isCopying } from '../../simulation/run/start.ts';
import { memoize } from '../../util/memoize.ts';
import { SECOND_US } from '../../util/time.ts';
import { APPLICATION, type FaultInjection } from '../faults/injections.ts';
import { hasRecentAck, isBlockedOnDeadPeer, lostWriteTimesUs } from './clientProbes.ts';
import { savedEveryMs, serversWithDumpAlone } from './dumps.ts';
import { Experiment } from './experiment.ts';
import type { Outcome } from './outcome.ts';
import { isReplicaReadable } from './readers.ts';
import { type Cost, Skipped } from './skipped.ts';

/** The state is looked at so often; whoever has not written for so long does not write. */
const STEP_US = SECOND_US;
const DAY_US = 86_400 * SECOND_US;
/** What a fault changes, it has begun to change so long after down-after-milliseconds and min-replicas-max-lag. */
const SETTLING_MS = 5000;
/** Of a fault that changes nothing any more so much is played, to see what it costs. */
const STRETCH_US = 5 * SECOND_US;
/** Packets get lost at random: it takes longer to see what that costs. */
const LOSSY_STRETCH_US = 60 * SECOND_US;
/** Sentinels tell a server that it is no master any more some ten seconds after they agree on another. */
const ROLES_US = 16 * SECOND_US;
/** For an election that has to be repeated, and for a replica to ask for a copy. */
const RECOVERY_MS = 120_000;
/** Whoever still copies after so long will do so for ever. */
const COPIES_US = 6 * 3600 * SECOND_US;
/** So long after an application last heard of a machine that is gone, the kernel gives its connection up (tcp_retries2). */
const KERNEL_PATIENCE_US = 924_600_000;
/** Where a cluster does not come back by itself, a person makes it write again after so long. */
export const MENDED_AFTER_MS = 30 * 60_000;

interface Patience {
  /** Nothing of a long fault is skipped; the results hardly depend on it. */
  readonly playsAll?: boolean;
}

export function measureFault(
  scenario: Scenario,
  blows: readonly FaultInjection[],
  seed: number,
  patience: Patience = {},
): Outcome {
  return new Episode(scenario, seed, patience).outcome(blows);
}

/** The same run as a timeline, to be played again. */
export function timelineOf(
  scenario: Scenario,
  blows: readonly FaultInjection[],
  seed: number,
): Pick<Scenario, 'timeline' | 'durationUs'> {
  const episode = new Episode(scenario, seed);
  episode.outcome(blows);
  return episode.timeline;
}

/** The same for all runs of a variant, so that they share what follows from it. */
const openEnded = memoize((scenario: Scenario) => preparedFrom({ ...scenario, durationUs: DAY_US }));

class Episode {
  readonly #experiment: Experiment;
  readonly #play: Simulation;
  readonly #master: string;
  readonly #patience: Patience;
  readonly #settledAfterUs: number;
  readonly #retriedAfterUs: number;
  readonly #skipped = new Skipped();
  /** Spans in milliseconds. */
  readonly #unreadable: Gap[] = [];

  constructor(scenario: Scenario, seed: number, patience: Patience = {}) {
    this.#patience = patience;
    const { deployment } = scenario;
    this.#experiment = new Experiment(openEnded(scenario), seed);
    this.#play = this.#experiment.simulation;
    this.#master = firstMaster(deployment);
    const lagSec = Math.max(
      ...deployment.redis.map(({ config }) =>
        config.minReplicasToWrite === 0 ? 0 : config.minReplicasMaxLagSec,
      ),
    );
    const downAfterMs = greatest(deployment, 'downAfterMs');
    this.#settledAfterUs = 1000 * (Math.max(1000 * lagSec, downAfterMs) + SETTLING_MS);
    this.#retriedAfterUs = this.#settledAfterUs + 2000 * greatest(deployment, 'failoverTimeoutMs');
  }

  outcome(blows: readonly FaultInjection[]): Outcome {
    this.#play.runTo(0);
    this.#letDumpsAge();
    let isInOrder = true;
    for (const blow of blows) {
      this.#strike(blow);
      isInOrder = blow.isFinal ? this.#isReplaced() : this.#recover();
    }
    return this.#measured(isInOrder);
  }

  get timeline(): Pick<Scenario, 'timeline' | 'durationUs'> {
    return { timeline: this.#play.timeline.entries, durationUs: this.#play.nowUs };
  }

  /** A fault finds dumps as old as luck has it, and a restart loses what was written since. */
  #letDumpsAge(): void {
    const play = this.#play;
    const { deployment, clients } = play.cluster.scenario;
    const servers = serversWithDumpAlone(deployment);
    if (servers.length === 0) return;
    const names = servers.map(({ name }) => name);
    this.#experiment.inject([{ do: 'command', target: names, words: ['BGSAVE'] }]);
    this.#runUntil(() => runningRedis(play.cluster).every(({ state }) => state.child === null));
    const fromUs = play.nowUs;
    const everyMs = savedEveryMs(servers[0]!.config, clients[0]!.writeUs! / 1000);
    const luck = (bitsOf(play.cluster.world.plan.seed, 'dumps/age') >>> 0) / 0x100000000;
    play.runTo(fromUs + STRETCH_US);
    this.#skipped.add({ fromUs, toUs: play.nowUs, byUs: Math.round(1000 * everyMs * luck) });
    this.#runUntil(() => true);
  }

  /** Runs at least one step, and notes the steps after which no replica is readable. */
  #runUntil(isDone: () => boolean, untilUs = Number.POSITIVE_INFINITY): void {
    const simulation = this.#play;
    let fromUs = simulation.nowUs;
    const stopWhen = (): boolean => {
      const toUs = simulation.nowUs;
      if (!isReplicaReadable(simulation.cluster, APPLICATION))
        this.#unreadable.push([fromUs / 1000, toUs / 1000]);
      fromUs = toUs;
      return isDone();
    };
    this.#experiment.runUntil({ untilUs, stepUs: STEP_US, stopWhen });
  }

  #strike({ begin, end, forMs, isFinal, timeline }: FaultInjection): void {
    const play = this.#play;
    const beganUs = play.nowUs;
    const endsUs = beganUs + 1000 * forMs;
    for (const { atUs, verb } of timeline ?? []) play.add({ atUs: beganUs + 1 + atUs, verb });
    this.#experiment.inject(begin);
    const stretchUs = this.#stretchUs(begin);
    const maySkip = !this.#patience.playsAll && timeline === undefined;
    this.#runUntil(() => {
      if (isFinal && this.#isReplaced()) return true;
      if (!maySkip || play.nowUs + STEP_US >= endsUs) return false;
      if (!this.#isSettled(play.nowUs - beganUs, stretchUs)) return false;
      const byUs = Math.min(endsUs - play.nowUs, this.#isBlocked() ? this.#blockedForUs() : DAY_US * 365);
      this.#skipped.add({ fromUs: play.nowUs - stretchUs, toUs: play.nowUs, byUs });
      return true;
    }, endsUs);
    this.#experiment.inject(end);
  }

  #stretchUs(verbs: readonly Action[]): number {
    return verbs.some((verb) => verb.do === 'network') ? LOSSY_STRETCH_US : STRETCH_US;
  }

  get #writer(): WriteRecord {
    return processOf(this.#play.cluster, APPLICATION).state as WriteRecord;
  }

  /** The last write was acknowledged less than a step ago. */
  #writes(): boolean {
    return hasRecentAck(this.#play.cluster, this.#writer, STEP_US);
  }

  /** Another master takes the application's writes. */
  #isReplaced(): boolean {
    const master = singleMaster(this.#play.cluster, this.#master);
    return master !== null && master !== this.#master && this.#writes();
  }

  /** Nothing will change until the fault ends, or the kernel gives up. */
  #isSettled(lastedUs: number, stretchUs: number): boolean {
    if (lastedUs < this.#settledAfterUs + stretchUs) return false;
    // Whoever has not ended a failover by then never will: a Sentinel that cannot write its file, for one.
    if (lastedUs >= 2 * this.#retriedAfterUs) return true;
    if (isSeenBySentinels(this.#play.cluster, 'failover_in_progress')) return false;
    if (this.#awaitsRoles()) return false;
    if (this.#writes() || this.#isBlocked()) return true;
    return !isSeenBySentinels(this.#play.cluster, 'o_down') || lastedUs >= this.#retriedAfterUs + stretchUs;
  }

  /** An old master that takes writes would be thought to do so to the end. */
  #awaitsRoles(): boolean {
    const { nowUs } = this.#play.cluster.world;
    const last = this.#play.recorder.announcements.findLast(({ event }) => event === '+switch-master');
    return last !== undefined && nowUs - last.atUs < ROLES_US;
  }

  #isBlocked(): boolean {
    return isBlockedOnDeadPeer(this.#play.cluster, APPLICATION);
  }

  #blockedForUs(): number {
    const lastUs = this.#writer.ackedAtUs.at(-1) ?? this.#play.zeroUs;
    return Math.max(0, lastUs + KERNEL_PATIENCE_US - this.#play.cluster.world.nowUs);
  }

  /** Waits until all is as it should be; false when that does not happen. */
  #recover(): boolean {
    const play = this.#play;
    const idleUs = this.#retriedAfterUs + 1000 * RECOVERY_MS;
    const latestUs = play.nowUs + COPIES_US;
    let untilUs = play.nowUs + idleUs;
    this.#runUntil(() => {
      if (isCopying(play.cluster)) untilUs = Math.min(latestUs, play.nowUs + idleUs);
      return this.#isInOrder() || play.nowUs >= untilUs;
    });
    return this.#isInOrder();
  }

  #isInOrder(): boolean {
    return this.#writes() && isHealthy(this.#play.cluster, this.#master);
  }

  #measured(isInOrder: boolean): Outcome {
    const { zeroUs, nowUs } = this.#play;
    const { ackedAtUs } = this.#writer;
    const gaps = gapsEndingAfter(gapsOf(ackedAtUs, zeroUs, zeroUs, zeroUs + nowUs), 0);
    const restMs = this.#writes() ? 0 : MENDED_AFTER_MS;
    const whole = (cost: Cost) => this.#skipped.extended(nowUs / 1000, cost);
    const withoutWrites = restMs + whole((from, to) => totalOutageMs.within(gaps, from, to));
    const withoutReplicas = whole((from, to) => totalOutageMs.within(this.#unreadable, from, to));
    // What was acknowledged just before the fault is lost by it too.
    const lostAtMs = this.#lostAtUs().map((us) => Math.max(0, us - zeroUs) / 1000);
    const lost = whole((from, to) => lostAtMs.filter((t) => t >= from && t < to).length);
    const longest = longestOutageMs.extrapolated(gaps, this.#skipped.skips);
    const run = this.#play.said;
    const isReplaced = this.#play.recorder.announcements.some(
      ({ event, message, atUs }) => event === 'role-changed' && message === 'master' && atUs > zeroUs,
    );
    const figures = {
      withoutWrites,
      withoutReplicas,
      lost,
      downtime: longest + restMs,
      isStuck: !isInOrder,
      isEmptied: this.#isEmptied(),
    };
    if (!isReplaced) return { ...figures, needless: 0, twoMasters: 0, failover: null };
    const [first] = promotionsOf(run);
    return {
      ...figures,
      needless: needlessOf(run),
      twoMasters: twoMastersMs(run),
      failover: first === undefined ? null : failoverTimeMs(first, run),
    };
  }

  get #holder(): RedisState | undefined {
    const { cluster } = this.#play;
    const name = singleMaster(cluster, this.#master) ?? currentMaster(cluster);
    return runningRedis(cluster).find((node) => node.name === name)?.state;
  }

  /** Of the data set that was there from the beginning less than half is left. */
  #isEmptied(): boolean {
    const { keys } = this.#play.cluster.scenario.dataset;
    const holder = this.#holder;
    return holder !== undefined && redisView(holder).keys < keys / 2;
  }

  /** When the writes were acknowledged that the master does not have in the end. */
  #lostAtUs(): number[] {
    const holder = this.#holder;
    return holder === undefined ? [] : lostWriteTimesUs(this.#writer, holder);
  }
}
