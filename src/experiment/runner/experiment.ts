/** Injects faults into a simulation, and advances it until its outcome is known. */

import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { Action } from '../../domain/scenario/scenario.ts';
import { applyAction } from '../../simulation/run/applyAction.ts';
import type { SimulationMode } from '../../simulation/run/cluster.ts';
import { loopDetectorOf, resyncWaitOf } from '../../simulation/run/resyncWait.ts';
import { Simulation } from '../../simulation/run/simulation.ts';
import { resolveGroups, timelineEndUs } from '../../simulation/run/timeline.ts';
import { SECOND_US } from '../../util/time.ts';
import type { Fault } from '../faults/catalogue.ts';
import { isSteady } from './steadyState.ts';

/** Ends a run as soon as its outcome is known. Times are in µs after time zero. */
export interface EarlyStop {
  /** Run to this instant before the first step. Default: now. */
  readonly fromUs?: number;
  /** Stop here at the latest. Default: the end of the scenario. */
  readonly untilUs?: number;
  readonly stepUs: number;
  /** Called after every step, including the last. */
  stopWhen(): boolean;
}

export class Experiment {
  readonly simulation: Simulation;

  constructor(prepared: PreparedRun, seed: number, mode?: SimulationMode) {
    this.simulation = new Simulation(prepared, seed, mode);
  }

  /** Runs to the end of the scenario. */
  run(): Simulation {
    this.simulation.runTo();
    return this.simulation;
  }

  runUntil({ fromUs, untilUs = Number.POSITIVE_INFINITY, stepUs, stopWhen }: EarlyStop): Simulation {
    const { simulation } = this;
    const endUs = Math.min(untilUs, simulation.endUs);
    if (fromUs !== undefined) simulation.runTo(fromUs);
    while (simulation.nowUs < endUs) {
      simulation.runTo(Math.min(endUs, simulation.nowUs + stepUs));
      if (stopWhen()) break;
    }
    return simulation;
  }

  /** Runs to the end of the scenario, or until the cluster has fully recovered from its last action, or never will. */
  runUntilSteady(): Simulation {
    const { simulation } = this;
    const isLooping = loopDetectorOf(simulation);
    const wait = resyncWaitOf(simulation);
    const stopWhen = () => isSteady(simulation) || isLooping() || wait?.isOver() === true;
    let fromUs = timelineEndUs(simulation) + SECOND_US;
    if (simulation.nowUs > fromUs) {
      // A continued run looks at the same instants as one from the start, so that both stop at the same time.
      fromUs += SECOND_US * Math.ceil((simulation.nowUs - fromUs) / SECOND_US);
      simulation.runTo(fromUs);
      if (stopWhen()) return simulation;
    }
    return this.runUntil({ fromUs, stepUs: SECOND_US, stopWhen });
  }

  /** Applies actions in the next microsecond. They join the timeline, so the run can be saved and replayed. */
  inject(actions: readonly Action[]): void {
    const atUs = this.simulation.nowUs + 1;
    for (const verb of actions) this.simulation.add({ atUs, verb });
    this.simulation.runTo(atUs);
  }

  /** Runs to just before time zero. The returned function goes back there, so that many faults share one start-up. */
  checkpoint(): () => void {
    this.simulation.runTo(-1);
    return this.simulation.checkpoint();
  }

  /** Schedules a fault without adding it to the timeline. `forUs`: null if it never ends. */
  injectUnrecorded({ begin, end }: Fault, atUs: number, forUs: number | null = null): void {
    const { simulation } = this;
    const apply = (actions: readonly Action[]): void => {
      for (const action of actions)
        applyAction(simulation.cluster, resolveGroups(simulation, action), action);
    };
    simulation.at(atUs, () => {
      apply(begin);
      if (forUs !== null) simulation.at(atUs + forUs, () => apply(end));
    });
  }
}
