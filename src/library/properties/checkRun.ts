/** Runs one simulation with property checkers attached and collects their verdicts. */

import type { EventName } from '../../../models/events.ts';
import { InterferenceTracker } from '../../../properties/definition/interferenceTracker.ts';
import type {
  CheckContext,
  Checker,
  CheckerVerdict,
  Property,
} from '../../../properties/definition/property.ts';
import { knownViolationOf } from '../../domain/deployment/versions/versions.ts';
import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import type { KnownFailure } from '../../domain/verdict/verdict.ts';
import type { SimulationEvent } from '../../engine/world.ts';
import type { ClusterTarget } from '../../load/clusterTarget.ts';
import { Experiment } from '../../simulation/faults/experiment.ts';
import type { RunResult } from '../../simulation/run/simulate.ts';
import type { Simulation } from '../../simulation/run/simulation.ts';
import { expecting, isRecord, listOf } from '../../util/parsing/options.ts';
import { notCheckedIn } from '../notCheckedIn.ts';
import { readRunArguments } from '../simulation.ts';
import { withNamedErrors } from './checkErrors.ts';
import { createGuardedChecker } from './guardedChecker.ts';

export const aProperty = expecting(
  'a result of defineProperty or an entry of catalogue',
  (value) => isRecord(value) && 'begin' in value,
);

const PROBE_INTERVAL_US = 1_000_000;

export interface PropertyResult {
  readonly property: Property;
  readonly verdict: CheckerVerdict;
}

export interface EvaluatedRun extends Pick<RunResult, 'simulatedMs' | 'handledEvents'> {
  /** What is not checked in this run. */
  readonly knownFailures: readonly KnownFailure[];
  readonly judgements: readonly PropertyResult[];
}

/** Verdicts together with the run result. `document` is built on first access. */
export interface CheckedRun extends RunResult, EvaluatedRun {}

/**
 * Intercepts events on their way from the simulation to the checkers, so that tests can drop, alter or add
 * events.
 */
export type EventInterceptor = (
  simEvent: SimulationEvent,
  context: CheckContext,
  dispatch: (forwarded: SimulationEvent) => void,
) => void;

/** Attaches one checker per property to a simulation that has not advanced yet. */
export class CheckerSet {
  readonly context: CheckContext;
  readonly #properties: readonly Property[];
  readonly #checkers: readonly Checker[];
  /** The indexes of the checkers that subscribe to each event, in ascending order. */
  readonly #listeners = new Map<EventName, readonly number[]>();

  constructor(
    simulation: Simulation,
    properties: readonly Property[],
    interceptor: EventInterceptor | null = null,
  ) {
    const { prepared, seed, cluster, zeroUs, bus } = simulation;
    const interference = new InterferenceTracker(cluster.world);
    const lookAt = (atUs: number, callback: () => void) => simulation.at(atUs - zeroUs, callback);
    const context = { prepared, seed, cluster, zeroUs, interference, lookAt };
    this.context = context;
    this.#properties = properties;
    this.#checkers = properties.map((property, index) => this.#createChecker(property, index, simulation));
    const dispatch = (simEvent: SimulationEvent) => this.dispatch(simEvent);
    const listener =
      interceptor === null
        ? dispatch
        : (simEvent: SimulationEvent) => interceptor(simEvent, context, dispatch);
    if (properties.length > 0) bus.on('announce', listener);
    this.#subscribeToActions(simulation);
    this.#scheduleProbes(simulation);
  }

  /** Passes an event to the checkers that subscribe to it. */
  dispatch(simEvent: SimulationEvent): void {
    const indexes = this.#listeners.get(simEvent.event);
    if (indexes === undefined) return;
    for (const index of indexes) this.#checkers[index]!.announced(simEvent);
  }

  evaluate(run: RunDocument): PropertyResult[] {
    return this.#properties.map((property, index) => {
      const verdict = this.#checkers[index]!.end(run);
      const known =
        verdict.violation && knownViolationOf(property.name, this.context.prepared.scenario.deployment);
      return {
        property,
        verdict: known ? { ...verdict, violation: `${verdict.violation}. ${known}` } : verdict,
      };
    });
  }

  #createChecker(property: Property, index: number, simulation: Simulation): Checker {
    const subscribe = (event: EventName): void => {
      const indexes = this.#listeners.get(event) ?? [];
      if (!indexes.includes(index))
        this.#listeners.set(
          event,
          [...indexes, index].sort((a, b) => a - b),
        );
    };
    for (const event of property.hears) subscribe(event);
    return createGuardedChecker(withNamedErrors(property), { subscribe, ...this.context }, simulation);
  }

  #subscribeToActions({ bus, cluster }: Simulation): void {
    const { interference } = this.context;
    const actionCheckers = this.#checkers.filter((checker) => checker.acted !== undefined);
    bus.on('acted', () => {
      interference.look();
      for (const checker of actionCheckers) checker.acted!(cluster.world.nowUs);
    });
  }

  #scheduleProbes(simulation: Simulation): void {
    const { world } = simulation.cluster;
    const probeCheckers = this.#checkers.filter((checker) => checker.probed !== undefined);
    if (probeCheckers.length === 0) return;
    let us = 0;
    const scheduleNext = () => {
      if (us < simulation.endUs) simulation.at(us, probe);
      us += PROBE_INTERVAL_US;
    };
    const probe = () => {
      for (const checker of probeCheckers) checker.probed!(world.nowUs);
      scheduleNext();
    };
    scheduleNext();
  }
}

/** Runs the scenario as `simulate` does, and checks each property against the run. */
export function checkRun(target: ClusterTarget, seed: number, properties: readonly Property[]): CheckedRun {
  const experiment = new Experiment(readRunArguments('checkRun', target, seed), seed);
  const simulation = experiment.simulation;
  const evaluated = evaluateExperiment(experiment, properties);
  let document: RunDocument | null = null;
  return {
    ...evaluated,
    get document() {
      document ??= simulation.document();
      return document;
    },
    get tests() {
      return simulation.test?.verdicts(this.document) ?? [];
    },
  };
}

/**
 * Like {@link checkRun}, but returns only the verdicts and run counters, with no run result. Used when
 * searching many runs for a counterexample.
 */
export function evaluateRun(
  target: ClusterTarget,
  seed: number,
  properties: readonly Property[],
): EvaluatedRun {
  return evaluateExperiment(new Experiment(readRunArguments('evaluateRun', target, seed), seed), properties);
}

/** Runs an experiment that has not advanced yet to its end. */
function evaluateExperiment(experiment: Experiment, properties: readonly Property[]): EvaluatedRun {
  listOf(aProperty)(properties, 'properties');
  const checkerSet = new CheckerSet(experiment.simulation, properties);
  const simulation = experiment.run();
  const { world } = simulation.cluster;
  const judgements = checkerSet.evaluate(simulation.said);
  return {
    judgements,
    simulatedMs: world.nowUs / 1000,
    handledEvents: world.handled,
    knownFailures: notCheckedIn(simulation),
  };
}
