/** A cluster in order, with all the time that somebody at a console may want. */

import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { Simulation } from '../run/simulation.ts';

/** Longer than anybody types; the last microsecond is still an exact number. */
const DURATION_US = 365 * 86_400_000_000;

const MODE = { literalTicks: false, keepsLogs: true } as const;

/** The cluster at time zero of its scenario, of which nothing but what is built is taken: what happens, the console does. */
export function consolePlay({ scenario, ...prepared }: PreparedRun, seed: number): Simulation {
  const ours = { ...scenario, timeline: [], expect: [], durationUs: DURATION_US };
  const play = new Simulation({ ...prepared, isDeployment: false, scenario: ours }, seed, MODE);
  play.runTo(0);
  return play;
}
