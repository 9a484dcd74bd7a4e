/** A job executor for tests that runs jobs in order, in this process. */
import type { JobExecutor } from '../../../src/analysis/study/jobs.ts';
import { runJob } from '../../../src/analysis/study/runJob.ts';

export const inProcessExecutor: JobExecutor = {
  async *play(jobs) {
    for (const job of jobs) yield runJob(job);
  },
  close: async () => {},
};
