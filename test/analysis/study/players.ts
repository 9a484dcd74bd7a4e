/** Players for studies that need no other processes. */
import type { Player } from '../../../src/analysis/study/jobs.ts';
import { playJob } from '../../../src/analysis/study/work.ts';

export const inOrder: Player = {
  async *play(jobs) {
    for (const job of jobs) yield playJob(job);
  },
  close: async () => {},
};
