/** A job executor for tests that runs jobs in order, in this process. */
import type { JobExecutor } from '../../../src/commands/explore/jobs/jobs.ts';
import { runJob } from '../../../src/commands/explore/jobs/runJob.ts';

export const inProcessExecutor: JobExecutor = {
  async *play(jobs) {
    for (const job of jobs) yield runJob(job);
  },
  close: async () => {},
};
