/** A study in parts, for machines that do not know of each other: each plays its own, and one puts them together. */
import type { Job, JobExecutor } from './jobs.ts';
import { AdaptiveSampler } from './race.ts';
import type { Results } from './store.ts';
import type { Study } from './study.ts';

/** Part 2 of 8. */
export interface Part {
  readonly part: number;
  readonly of: number;
}

/** All that a study without decisions on the way plays. */
export function jobsOf(study: Study): readonly Job[] {
  return new AdaptiveSampler({ ...study, isFixed: true }).next().map(({ job }) => job);
}

/** Dealt out in the order of their keys, which is as good as shuffled: long and short ones are spread evenly. */
export function jobsOfPart(jobs: readonly Job[], { part, of }: Part): readonly Job[] {
  const keys = jobs.map(({ key }) => key).sort();
  const own = new Set(keys.filter((_, place) => place % of === part - 1));
  return jobs.filter(({ key }) => own.has(key));
}

export const runsOfJobs = (jobs: readonly Job[]) => jobs.reduce((sum, { count }) => sum + count, 0);

export function missingIn(results: Results, jobs: readonly Job[]): readonly Job[] {
  return jobs.filter(({ key }) => !results.has(key));
}

/** The number of runs that were played or known. */
export async function playPart(
  jobs: readonly Job[],
  player: JobExecutor,
  stop: AbortSignal,
  progress: (runs: number) => void,
): Promise<number> {
  let runs = 0;
  for await (const { outcomes } of player.play(jobs, stop)) {
    runs += outcomes.length;
    progress(runs);
  }
  return runs;
}
