/**
 * Splits a study into shards. Independent machines run one shard each, and one machine merges the results.
 */

import type { Job, JobExecutor } from '../jobs/jobs.ts';
import type { CachedResults } from '../jobs/readResults.ts';
import type { Study } from '../shared/studyDefinition.ts';
import { AdaptiveSampler } from './adaptiveSampler.ts';

/** Shard number `part` (from 1) of `of` shards. */
export interface Shard {
  readonly part: number;
  readonly of: number;
}

/** All jobs of the study, planned up front without adaptive sampling. */
export function fixedJobsOf(study: Study): readonly Job[] {
  return new AdaptiveSampler({ ...study, isFixed: true }).next().map(({ job }) => job);
}

/** Assigns jobs round-robin in key order. Keys are hashes, so long and short jobs are spread evenly. */
export function jobsOfShard(jobs: readonly Job[], { part, of }: Shard): readonly Job[] {
  const keys = jobs.map(({ key }) => key).sort();
  const shardKeys = new Set(keys.filter((_, index) => index % of === part - 1));
  return jobs.filter(({ key }) => shardKeys.has(key));
}

export const countRuns = (jobs: readonly Job[]) => jobs.reduce((sum, { count }) => sum + count, 0);

export function findMissingJobs(results: CachedResults, jobs: readonly Job[]): readonly Job[] {
  return jobs.filter(({ key }) => !results.has(key));
}

/** Runs the jobs of a shard. Returns the number of finished runs, including cached ones. */
export async function runShard(
  jobs: readonly Job[],
  executor: JobExecutor,
  stop: AbortSignal,
  progress: (runs: number) => void,
): Promise<number> {
  let runs = 0;
  for await (const { outcomes } of executor.play(jobs, stop)) {
    runs += outcomes.length;
    progress(runs);
  }
  return runs;
}
