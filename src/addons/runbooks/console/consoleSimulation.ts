/** Creates a simulation for interactive use: a started cluster with logs and practically unlimited time. */

import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import type { SimulationMode } from '../../../simulation/run/cluster.ts';
import { Simulation } from '../../../simulation/run/simulation.ts';

/** One year: longer than any session, yet exactly representable in microseconds. */
const DURATION_US = 365 * 86_400_000_000;

const MODE = { literalTicks: false, keepsLogs: true } as const;

/** Returns the scenario's cluster before time zero, without the scenario's timeline and expectations. */
export function startConsoleSimulation(
  { scenario, ...prepared }: PreparedRun,
  seed: number,
  mode: Pick<SimulationMode, 'notStarted' | 'containerSetup'> = {},
): Simulation {
  const openEnded = { ...scenario, timeline: [], expect: [], durationUs: DURATION_US };
  return new Simulation({ ...prepared, isDeployment: false, scenario: openEnded }, seed, {
    ...MODE,
    ...mode,
  });
}
