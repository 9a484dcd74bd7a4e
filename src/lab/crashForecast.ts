/** Whether the cluster of the sandbox would survive the next crash, by the trial that `run` makes. */

import { judgeNextCrash, obstacleOfNextCrash, type Simulation } from './simulatorApi.ts';

export interface CrashForecast {
  readonly master: string;
  readonly survives: boolean;
  /** The condition for a write that would stay unmet. */
  readonly obstacle?: string | undefined;
}

/**
 * Null if `run` would try no crash, or a command was not simulated.
 * @param simulation A run that has ended. It is advanced.
 */
export function crashForecastOf(simulation: Simulation): CrashForecast | null {
  if (simulation.cluster.scenario.deployment.sentinels.length === 0) return null;
  const worst = judgeNextCrash(simulation, null);
  const next = worst?.other ?? worst;
  if (!next?.trial || worst!.unsimulatedCommands) return null;
  const { master } = next.trial;
  if (next.survives) return { master, survives: true };
  return { master, survives: false, obstacle: obstacleOfNextCrash(simulation, next)?.text };
}
