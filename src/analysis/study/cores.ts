/** Plays jobs on all cores of this machine. */
import { Workers } from '../../experiment/pool/workers.ts';
import type { Job, JobExecutor, JobResult } from './jobs.ts';
import { runJob } from './work.ts';

/** What a process does under the name `study` (`src/ui/cli/worker.ts`). */
export const playing = () => runJob;

/** `worker`: the module of a process; without such a file this one plays everything. `most` processes; null: one a core. */
export function onCores(worker: URL, most: number | null = null): JobExecutor {
  const workers = new Workers<Job, JobResult>(runJob, { name: 'study', data: null }, worker, most, 0);
  return {
    play: (jobs, stop) => workers.results(jobs, stop),
    close: async () => workers.close(),
  };
}
