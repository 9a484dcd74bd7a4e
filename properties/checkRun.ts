/** One simulation, and a verdict of every property on it. */

import type { EventName } from '../models/events.ts';
import type { RunDocument } from '../src/domain/document/runDocument.ts';
import type { PreparedRun } from '../src/domain/scenario/preparedRun.ts';
import type { SimulationEvent } from '../src/engine/world.ts';
import { Experiment } from '../src/experiment/runner/experiment.ts';
import type { RunResult } from '../src/simulation/run/simulate.ts';
import type { Simulation } from '../src/simulation/run/simulation.ts';
import { beginInsideArena } from './insideArena.ts';
import { Interference } from './interference.ts';
import type { CheckContext, Checker, Property, Verdict } from './property.ts';

const PROBE_EVERY_US = 1_000_000;

export interface Judgement {
  readonly property: Property;
  readonly verdict: Verdict;
}

export interface JudgedRun extends Pick<RunResult, 'simulatedMs' | 'handledEvents'> {
  readonly judgements: readonly Judgement[];
}

/** The document is made when it is first read. */
export interface CheckedRun extends RunResult, JudgedRun {}

/** Stands between the run and its checkers, to test them: it may pass on what it likes. */
export type Between = (
  announcement: SimulationEvent,
  context: CheckContext,
  hear: (heard: SimulationEvent) => void,
) => void;

/** A checker of each property on a play that has not gone on yet. */
export class Inspection {
  readonly context: CheckContext;
  readonly #properties: readonly Property[];
  readonly #checkers: readonly Checker[];
  readonly #listeners = new Map<EventName, Checker[]>();

  constructor(play: Simulation, properties: readonly Property[], between: Between | null = null) {
    const { prepared, seed, cluster, zeroUs, bus } = play;
    const interference = new Interference(cluster.world);
    const lookAt = (atUs: number, look: () => void) => play.at(atUs - zeroUs, look);
    const context = { prepared, seed, cluster, zeroUs, interference, lookAt };
    this.context = context;
    this.#properties = properties;
    this.#checkers = properties.map((property) => this.#begin(property));
    const hear = (announcement: SimulationEvent) => this.hear(announcement);
    const listen =
      between === null ? hear : (announcement: SimulationEvent) => between(announcement, context, hear);
    if (properties.length > 0) bus.on('announce', listen);
    this.#followActions(play);
    this.#probe(play);
  }

  /** Passes an announcement on to those that want to hear it. */
  hear(announcement: SimulationEvent): void {
    const checkers = this.#listeners.get(announcement.event);
    if (checkers === undefined) return;
    for (const checker of checkers) checker.announced(announcement);
  }

  judge(run: RunDocument): Judgement[] {
    return this.#properties.map((property, place) => ({
      property,
      verdict: this.#checkers[place]!.end(run),
    }));
  }

  #begin(property: Property): Checker {
    const checker = beginInsideArena(property, this.context);
    for (const event of property.hears) {
      const checkers = this.#listeners.get(event);
      if (checkers === undefined) this.#listeners.set(event, [checker]);
      else checkers.push(checker);
    }
    return checker;
  }

  #followActions({ bus, cluster }: Simulation): void {
    const { interference } = this.context;
    const acted = this.#checkers.filter((checker) => checker.acted !== undefined);
    bus.on('acted', () => {
      interference.look();
      for (const checker of acted) checker.acted!(cluster.world.nowUs);
    });
  }

  #probe(play: Simulation): void {
    const { world } = play.cluster;
    const probed = this.#checkers.filter((checker) => checker.probed !== undefined);
    if (probed.length === 0) return;
    let us = 0;
    const next = () => {
      if (us < play.endUs) play.at(us, probe);
      us += PROBE_EVERY_US;
    };
    const probe = () => {
      for (const checker of probed) checker.probed!(world.nowUs);
      next();
    };
    next();
  }
}

/** Plays the run as `simulate` does, with a checker of each property on it. */
export function checkRun(prepared: PreparedRun, seed: number, properties: readonly Property[]): CheckedRun {
  const experiment = new Experiment(prepared, seed);
  const play = experiment.simulation;
  const judged = judgePlay(experiment, properties);
  let document: RunDocument | null = null;
  return {
    ...judged,
    get document() {
      document ??= play.document();
      return document;
    },
    get tests() {
      return play.test?.verdicts(this.document) ?? [];
    },
  };
}

/** As {@link checkRun}, for searches: nothing is left of the run but its judgements. */
export function judgeRun(prepared: PreparedRun, seed: number, properties: readonly Property[]): JudgedRun {
  return judgePlay(new Experiment(prepared, seed), properties);
}

function judgePlay(experiment: Experiment, properties: readonly Property[]): JudgedRun {
  const inspection = new Inspection(experiment.simulation, properties);
  const play = experiment.run();
  const { world } = play.cluster;
  const judgements = inspection.judge(play.said);
  return { judgements, simulatedMs: world.nowUs / 1000, handledEvents: world.handled };
}
