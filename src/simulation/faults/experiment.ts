/** Injects faults into a simulation, and advances it until its outcome is known. */

import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { Action } from '../../domain/scenario/scenario.ts';
import { applyAction } from '../run/applyAction.ts';
import type { SimulationMode } from '../run/cluster.ts';
import { Simulation } from '../run/simulation.ts';
import { resolveGroups } from '../run/timeline.ts';
import type { Fault } from './catalogue.ts';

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
