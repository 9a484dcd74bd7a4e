/**
 * A running simulation: a pure function of a prepared scenario, a seed and what is done by hand, which joins the timeline. So the
 * way back to an instant is another play of `prepared` and `seed`, and another future is one more entry. Times are microseconds
 * after time zero, as in a timeline.
 */
import type { Emitter } from 'mitt';
import { EVENTS } from '../../../models/events.ts';
import { bitsOf, within } from '../../../models/random.ts';
import type { FinalView, RunDocument } from '../../domain/document/runDocument.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { Action, TimelineEntry } from '../../domain/scenario/scenario.ts';
import type { WorldEvents } from '../../engine/world.ts';
import type { ActionResult } from './applyAction.ts';
import { type Cluster, createCluster, processesOf, type SimulationMode } from './cluster.ts';
import { FailoverTest } from './failoverTest.ts';
import { viewsOf } from './finalViews.ts';
import { LazyDocument } from './lazyDocument.ts';
import { Recorder } from './recorder.ts';
import { clientStartUs, type SimulationContext } from './simulationContext.ts';
import { namesOutOfSync, startDataNodes, startSentinels } from './start.ts';
import { Timeline } from './timeline.ts';

const DEFAULT_MODE: SimulationMode = { literalTicks: false };

export class Simulation implements SimulationContext {
  readonly seed: number;
  readonly cluster: Cluster;
  readonly recorder: Recorder;
  readonly timeline: Timeline;
  readonly zeroUs: number;
  readonly sentinelsStartUs: number;
  /** The built-in failover test, when a deployment alone is played, or a scenario asks for it. */
  readonly test: FailoverTest | null;
  readonly #prepared: PreparedRun;
  /** What is to be done at an instant; the events of the world carry its place here. */
  readonly #acts: (() => void)[] = [];

  /** Brings the cluster up; it stands at the start of the Sentinels, before time zero. */
  constructor(prepared: PreparedRun, seed: number, mode = DEFAULT_MODE) {
    const { scenario, isDeployment } = prepared;
    this.#prepared = prepared;
    this.seed = seed;
    this.cluster = createCluster(scenario, seed, mode);
    const { world } = this.cluster;
    const carryOut = (act: number) => this.#acts[act]!();
    world.onAction = carryOut;
    this.recorder = new Recorder(world);
    const late = startDataNodes(this.cluster);
    this.sentinelsStartUs = world.nowUs;
    startSentinels(this.cluster);
    this.zeroUs = world.nowUs + within(bitsOf(seed, 'settle'), scenario.settleUs);
    if (late.length > 0) this.at(0, () => this.#tellOfLate(late));
    this.timeline = new Timeline(this);
    this.#startClients();
    this.test = isDeployment || scenario.failoverTest ? new FailoverTest(this) : null;
  }

  /** What this play is a function of, beside the seed: the scenario with everything that was done by hand. */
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

  /** Hears what happens, from now on. */
  get bus(): Emitter<WorldEvents> {
    return this.cluster.world.bus;
  }

  /** Handles everything up to and including this instant, or to the end. */
  runTo(atUs: number = this.endUs): void {
    this.cluster.world.runUntil(this.zeroUs + Math.min(atUs, this.endUs));
  }

  /** Handles the next event; false when the run is over. */
  step(): boolean {
    const { world } = this.cluster;
    if (world.nextUs - this.zeroUs <= this.endUs) return world.step();
    this.runTo();
    return false;
  }

  /** Does this at the next instant; gives what came of it, unless the run is over. */
  do(verb: Action): ActionResult | undefined {
    const entry = { atUs: this.nowUs + 1, verb };
    this.add(entry);
    while (this.timeline.deedOf(entry) === undefined && this.step());
    return this.timeline.deedOf(entry);
  }

  /** One more entry of the timeline, at an instant still to come. */
  add(entry: TimelineEntry): void {
    if (entry.atUs <= this.nowUs) throw new RangeError('the past is changed by playing it again');
    this.timeline.add(entry);
  }

  /** Calls `act` at this instant, before everything else of it. It may look at everything, and should change nothing. */
  at(atUs: number, act: () => void): void {
    this.#acts.push(act);
    this.cluster.world.scheduleAction(this.zeroUs + atUs, this.#acts.length - 1);
  }

  /** How a node sees the cluster now; a Sentinel has a view for each master. */
  look(node: string): readonly FinalView[] {
    return viewsOf(this.cluster, node);
  }

  /** What is read of the run's document is worked out then: for a play that stands still, and is let go soon. */
  get said(): LazyDocument {
    return new LazyDocument(this, this.timeline);
  }

  /** The run up to now. */
  document(): RunDocument {
    return this.said.toPlain();
  }

  /** The run begins without those that never are in sync, and says why, by what they last complained of. */
  #tellOfLate(names: readonly string[]): void {
    const { world, processByName } = this.cluster;
    for (const name of namesOutOfSync(this.cluster).filter((each) => names.includes(each))) {
      const said = this.recorder.announcements.filter(({ node }) => node === name);
      const last = said.findLast(({ event }) => EVENTS[event].level === 'warning') ?? said.at(-1);
      const why = last === undefined ? [] : [EVENTS[last.event].meaning, last.message];
      world.announce(processByName.get(name)!, world.nowUs, 'not-in-sync', why.filter(Boolean).join(': '));
    }
  }

  #startClients(): void {
    const { world, scenario, processByName } = this.cluster;
    for (const client of scenario.clients) {
      for (const name of processesOf(client)) {
        const process = processByName.get(name);
        if (process === undefined) continue;
        this.at(clientStartUs(this, client) - this.zeroUs, () => world.start(process));
      }
    }
  }
}
