/**
 * A running simulation. It is a pure function of a prepared scenario, a seed and any manual actions, which
 * are added to the timeline. To return to an earlier instant, simulate `prepared` again with the same `seed`;
 * to branch, add a timeline entry. Times are in microseconds after time zero, as in a timeline.
 */

import type { Emitter } from 'mitt';
import { EVENTS } from '../../../models/events.ts';
import { bitsOf, within } from '../../../models/random.ts';
import type { NextCrash } from '../../domain/runResult/nextCrash.ts';
import type { FinalView, RunDocument } from '../../domain/runResult/runDocument.ts';
import { absentAtStart } from '../../domain/scenario/absentNodes.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { Action, Scenario, TimelineEntry } from '../../domain/scenario/scenario.ts';
import {
  asDerived,
  defaultDurationUs,
  extendedRunLength,
  hasDerivedDuration,
  settlingUsOf,
} from '../../domain/scenario/timeSpans.ts';
import type { WorldEvents } from '../../engine/world.ts';
import { assertHeapHasRoom } from '../../util/heapGuard.ts';
import { memoize } from '../../util/memoize.ts';
import { SECOND_US } from '../../util/time.ts';
import type { ActionResult } from './applyAction.ts';
import { timeAwaitedEntries } from './awaitedEvents.ts';
import { clientReachOf } from './clientReach.ts';
import { type Cluster, createCluster, type SimulationMode } from './cluster.ts';
import { namesOutOfSync, startDataNodes, startSentinels } from './clusterStartup.ts';
import { dataHistoryOf } from './dataHistory.ts';
import { Recorder } from './eventRecorder.ts';
import { FailoverTest } from './failoverTest.ts';
import { recordIdleTime } from './idleTime.ts';
import { LazyDocument } from './lazyRunResult.ts';
import { connectionNamesOf } from './machineLayout.ts';
import { setAbsent } from './membership.ts';
import { judgeNextCrash } from './nextCrash.ts';
import { detailedViewsOf } from './nodeViews.ts';
import { addOomRestarts } from './oomRestarts.ts';
import { outageWaitOf } from './outageWait.ts';
import { copyOfRun, type Simulate } from './referenceRun.ts';
import { resyncWaitOf } from './resyncWait.ts';
import { clientStartUs, type SimulationContext } from './simulationContext.ts';
import { constructSteadyState } from './steadyStart.ts';
import { Timeline } from './timeline.ts';
import { isStandIn } from './trialClients.ts';
import { startWriteLoad } from './writeLoad.ts';

const DEFAULT_MODE: SimulationMode = { literalTicks: false };

/** The run in which each entry that waits for an event has the time at which it acts with this seed. A derived duration includes them. */
export function withEventTimes(prepared: PreparedRun, seed: number, mode = DEFAULT_MODE): PreparedRun {
  const { scenario } = prepared;
  if (scenario.timeline.every(({ after }) => after === undefined)) return prepared;
  const timeline = scenario.timeline.filter(({ after }) => after === undefined);
  const absent = absentAtStart(scenario);
  const trial = new Simulation({ ...prepared, scenario: { ...scenario, timeline } }, seed, {
    ...mode,
    absent,
  });
  const timed = timeAwaitedEntries(scenario.timeline, trial);
  return { ...prepared, scenario: { ...trial.prepared.scenario, timeline: timed } };
}

export const simulatorFor =
  (seed: number, mode = DEFAULT_MODE): Simulate<Simulation> =>
  (prepared, absent) =>
    new Simulation(prepared, seed, { ...mode, absent });

const nextCrashesOf = memoize((_: PreparedRun) => new Map<number, NextCrash | undefined>());

/** What one more crash would cost after this run. Undefined without a Sentinel. */
export function nextCrashOfRun(prepared: PreparedRun, seed: number): NextCrash | undefined {
  if (prepared.scenario.deployment.sentinels.length === 0) return undefined;
  const [known, simulate] = [nextCrashesOf(prepared), simulatorFor(seed)];
  if (!known.has(seed)) known.set(seed, judgeNextCrash(copyOfRun(prepared, simulate), simulate));
  return known.get(seed);
}

export class Simulation implements SimulationContext {
  readonly seed: number;
  readonly cluster: Cluster;
  readonly recorder: Recorder;
  readonly timeline: Timeline;
  readonly zeroUs: number;
  readonly sentinelsStartUs: number;
  /**
   * The built-in failover test. Null unless the input is a bare deployment or the scenario asks for the test.
   */
  readonly test: FailoverTest | null;
  #prepared: PreparedRun;
  /** Scheduled callbacks. The world's action events refer to them by index. */
  readonly #callbacks: (() => void)[] = [];
  #outageWait: (() => boolean) | null = null;

  /** Starts the cluster and stops at the instant when the Sentinels start, which is before time zero. */
  constructor(planned: PreparedRun, seed: number, mode = DEFAULT_MODE) {
    const prepared = withEventTimes(planned, seed, mode);
    const { scenario, isDeployment } = prepared;
    this.#prepared = prepared;
    this.seed = seed;
    this.cluster = createCluster(scenario, seed, mode);
    addOomRestarts(this.cluster);
    const { world } = this.cluster;
    const runCallback = (index: number) => this.#callbacks[index]!();
    world.onAction = runCallback;
    world.onProgress = assertHeapHasRoom;
    this.recorder = new Recorder(world);
    dataHistoryOf(this.cluster);
    const absent = mode.absent ?? absentAtStart(scenario);
    setAbsent(this.cluster, absent, true);
    const notStarted = new Set([...(mode.notStarted ?? []), ...absent]);
    const outOfSync = startDataNodes(this.cluster, notStarted);
    this.sentinelsStartUs = world.nowUs;
    this.zeroUs = world.nowUs + settlingUsOf(scenario, within(bitsOf(seed, 'settle'), scenario.settleUs));
    constructSteadyState(this);
    startSentinels(this.cluster, notStarted);
    if (outOfSync.length > 0) this.at(0, () => this.#reportOutOfSync(outOfSync));
    this.timeline = new Timeline(this);
    this.#startClients();
    recordIdleTime(this);
    startWriteLoad(this);
    this.test = isDeployment || scenario.failoverTest ? new FailoverTest(this) : null;
  }

  /**
   * The prepared scenario, including all manual actions so far. With the seed it reproduces this simulation.
   */
  get prepared(): PreparedRun {
    const { entries } = this.timeline;
    return { ...this.#prepared, scenario: { ...this.#prepared.scenario, timeline: entries } };
  }

  get nowUs(): number {
    return this.cluster.world.nowUs - this.zeroUs;
  }

  get endUs(): number {
    return this.#prepared.scenario.durationUs;
  }

  /** The event bus. Subscribers receive the events from now on. */
  get bus(): Emitter<WorldEvents> {
    return this.cluster.world.bus;
  }

  /**
   * Handles all events up to and including this instant. Default: the end of the run. Without a stated duration,
   * that waits for resyncs only as long as needed, and for an open write outage as long as it may end.
   */
  runTo(atUs = Infinity): void {
    if (atUs >= this.endUs) this.#awaitResyncs();
    do this.cluster.world.runUntil(this.zeroUs + Math.min(atUs, this.endUs));
    while (atUs > this.endUs && this.extendForOutage());
  }

  /** Adds a second to the run. False if the outcome is known, or the duration is stated. */
  extendForOutage(): boolean {
    if (this.test !== null || !hasDerivedDuration(this.#prepared.scenario)) return false;
    this.#outageWait ??= outageWaitOf(this);
    if (!this.#outageWait()) return false;
    this.#moveEnd(this.endUs + SECOND_US);
    return true;
  }

  /** Unlike `endAt`, it leaves a derived duration open to further changes. */
  #moveEnd(durationUs: number): void {
    const { scenario } = this.#prepared;
    const derived = hasDerivedDuration(scenario) && { derivedDurationUs: durationUs };
    this.#prepared = { ...this.#prepared, scenario: { ...scenario, durationUs, ...derived } };
  }

  #awaitResyncs(): void {
    const wait = resyncWaitOf(this);
    if (wait === null) return;
    for (let atUs = wait.fromUs; atUs < this.endUs; atUs += SECOND_US) {
      this.cluster.world.runUntil(this.zeroUs + atUs);
      if (!wait.isOver()) continue;
      this.#moveEnd(atUs);
      this.test?.endEarly(atUs / 1000);
    }
  }

  /** Handles the next event. Returns false if the run is over. */
  step(): boolean {
    const { world } = this.cluster;
    if (world.nextUs - this.zeroUs <= this.endUs) return world.step();
    this.runTo(this.endUs);
    return this.extendForOutage();
  }

  /** Applies an action at the next microsecond and returns its result. Undefined if the run ends first. */
  do(action: Action): ActionResult | undefined {
    const entry = { atUs: this.nowUs + 1, verb: action };
    this.add(entry);
    while (this.timeline.deedOf(entry) === undefined && this.step());
    return this.timeline.deedOf(entry);
  }

  /**
   * Adds a timeline entry.
   * @throws RangeError if its time is not in the future.
   */
  add(entry: TimelineEntry): void {
    if (entry.atUs <= this.nowUs)
      throw new RangeError('cannot add an action in the past; simulate the run again with it');
    this.timeline.add(entry);
  }

  /** Unless the duration is stated, leaves the cluster time to recover from the entries that were added. */
  extendForTimeline(): void {
    const { scenario } = this.prepared;
    if (!hasDerivedDuration(scenario)) return;
    const length = asDerived(extendedRunLength(scenario, defaultDurationUs));
    this.#prepared = { ...this.#prepared, scenario: { ...scenario, ...length } };
    this.#outageWait = null;
  }

  /** Moves the end of the run. */
  endAt(durationUs: number, resyncWait?: Scenario['resyncWait']): void {
    const { derivedDurationUs: _, ...scenario } = this.#prepared.scenario;
    this.#prepared = {
      ...this.#prepared,
      scenario: { ...scenario, durationUs, ...(resyncWait && { resyncWait }) },
    };
  }

  /**
   * Calls `act` at this instant, before all other events of that instant. `act` may read any state but should
   * not change it.
   */
  at(atUs: number, act: () => void): void {
    this.#callbacks.push(act);
    this.cluster.world.scheduleAction(this.zeroUs + atUs, this.#callbacks.length - 1);
  }

  /** Like `at`, and then again after each interval. */
  every(fromUs: number, intervalUs: number, act: () => void): void {
    const { world } = this.cluster;
    const index = this.#callbacks.length;
    this.at(fromUs, () => {
      act();
      world.scheduleAction(world.nowUs + intervalUs, index);
    });
  }

  /**
   * Returns a function that takes the simulation back to this instant, with its timeline and recorded events.
   * Observers keep what they have seen, unless it is in a state that they passed to `World.rewindable`.
   */
  checkpoint(): () => void {
    const rewindWorld = this.cluster.world.checkpoint();
    const rewindTimeline = this.timeline.checkpoint();
    const { announcements } = this.recorder;
    const [eventCount, callbackCount] = [announcements.length, this.#callbacks.length];
    const prepared = this.#prepared;
    return () => {
      this.#prepared = prepared;
      this.#outageWait = null;
      rewindWorld();
      rewindTimeline();
      announcements.length = eventCount;
      this.#callbacks.length = callbackCount;
    };
  }

  /** Returns a node's current view of the cluster. A Sentinel has one view per master. */
  look(node: string): readonly FinalView[] {
    return detailedViewsOf(this.cluster, node);
  }

  /**
   * The run result, computed lazily. Use it only if the simulation does not advance while it is read; it
   * keeps the simulation in memory.
   */
  get said(): LazyDocument {
    return new LazyDocument(this, this.timeline, () => {
      const scenario = { ...this.prepared.scenario, durationUs: this.nowUs, derivedDurationUs: undefined };
      return nextCrashOfRun({ ...this.prepared, scenario }, this.seed);
    });
  }

  /** Returns the run result up to now. */
  document(): RunDocument {
    return this.said.toPlain();
  }

  /**
   * Emits `not-in-sync` for the nodes that are still out of sync at time zero, with their last warning as the
   * reason.
   */
  #reportOutOfSync(names: readonly string[]): void {
    const { world, processByName } = this.cluster;
    for (const name of namesOutOfSync(this.cluster).filter((each) => names.includes(each))) {
      const nodeEvents = this.recorder.announcements.filter(({ node }) => node === name);
      const last = nodeEvents.findLast(({ event }) => EVENTS[event].level === 'warning') ?? nodeEvents.at(-1);
      const reason = last === undefined ? [] : [EVENTS[last.event].meaning, last.message];
      world.announce(processByName.get(name)!, world.nowUs, 'not-in-sync', reason.filter(Boolean).join(': '));
    }
  }

  #startClients(): void {
    const { world, scenario, processByName } = this.cluster;
    const reach = clientReachOf(this.cluster);
    for (const client of scenario.clients.filter((each) => !isStandIn(each))) {
      for (const name of connectionNamesOf(client, scenario.deployment)) {
        const process = processByName.get(name);
        if (process === undefined) continue;
        this.at(clientStartUs(this, client) - this.zeroUs, () => {
          world.start(process);
          reach.update();
        });
      }
    }
  }
}
