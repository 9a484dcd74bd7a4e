import { startConsoleSimulation } from '../../src/addons/runbooks/console/consoleSimulation.ts';
import type { PreparedRun } from '../../src/domain/scenario/preparedRun.ts';
import type { Simulation } from '../../src/simulation/run/simulation.ts';

/** A cluster for interactive use, at time zero. */
export function createConsoleSimulation(prepared: PreparedRun, seed: number): Simulation {
  const simulation = startConsoleSimulation(prepared, seed);
  simulation.runTo(0);
  return simulation;
}
