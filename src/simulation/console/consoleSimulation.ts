/** Creates a simulation for interactive use: a started cluster with logs and practically unlimited time. */

import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { Simulation } from '../run/simulation.ts';

/** One year: longer than any session, yet exactly representable in microseconds. */
const DURATION_US = 365 * 86_400_000_000;

const MODE = { literalTicks: false, keepsLogs: true } as const;

/** Returns the scenario's cluster at time zero, without the scenario's timeline and expectations. */
export function createConsoleSimulation(
  { scenario, ...prepared }: PreparedRun,
  seed: number,
  notStarted: ReadonlySet<string> = new Set(),
): Simulation {
  const openEnded = { ...scenario, timeline: [], expect: [], durationUs: DURATION_US };
  const simulation = new Simulation({ ...prepared, isDeployment: false, scenario: openEnded }, seed, {
    ...MODE,
    notStarted,
  });
  simulation.runTo(0);
  return simulation;
}
