/**
 * `sentinelsim explore --shard`: runs one shard of a study and writes its results to a file that `--from` can
 * merge.
 */
import { join } from 'node:path';
import { jobsOf, jobsOfPart, type Part, playPart, runsOfJobs } from '../../../analysis/study/parts.ts';
import type { Study } from '../../../analysis/study/study.ts';
import { count } from '../../../util/text/numbers.ts';
import type { ExploreRequest } from '../arguments/exploreArguments.ts';
import { openPlayer } from '../players.ts';
import { type Output, printText, startProgress } from '../printing.ts';
import { EXIT_HELD, EXIT_INTERRUPTED } from './runCommand.ts';

export async function shardCommand(
  study: Study,
  part: Part,
  request: ExploreRequest,
  worker: URL,
  output: Output,
  stop: AbortSignal,
): Promise<number> {
  const name = `part-${part.part}-of-${part.of}.jsonl`;
  const jobs = jobsOfPart(jobsOf(study), part);
  const executor = await openPlayer(study, request, name, worker, output, stop);
  const progress = startProgress(output, runsOfJobs(jobs));
  try {
    const runs = await playPart(jobs, executor, stop, progress.update);
    progress.clear();
    printText(output, `${join(request.out, name)}: ${count(runs, 'run')}, part ${part.part} of ${part.of}`);
  } finally {
    await executor.close();
  }
  return stop.aborted ? EXIT_INTERRUPTED : EXIT_HELD;
}
