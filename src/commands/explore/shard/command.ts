/**
 * `sentinelsim explore --shard`: runs one shard of a study and writes its results to a file that `--from` can
 * merge.
 */

import { join } from 'node:path';
import { EXIT_INTERRUPTED, EXIT_OK } from '../../../cli/exitStatus.ts';
import { createWarnOnce, type Output, printText, startProgress } from '../../../cli/printing.ts';
import { pluralize } from '../../../util/text/format.ts';
import type { ExploreRequest } from '../arguments.ts';
import type { Study } from '../shared/studyDefinition.ts';
import { openExecutor } from '../studyExecutor.ts';
import { countRuns, fixedJobsOf, jobsOfShard, runShard, type Shard } from '../yearly/shards.ts';

export async function shardCommand(
  study: Study,
  part: Shard,
  request: ExploreRequest,
  worker: URL,
  output: Output,
  stop: AbortSignal,
): Promise<number> {
  const name = `part-${part.part}-of-${part.of}.jsonl`;
  const jobs = jobsOfShard(fixedJobsOf(study), part);
  const executor = await openExecutor(study, request, name, worker, createWarnOnce(output), stop);
  const progress = startProgress(output, countRuns(jobs));
  try {
    const runs = await runShard(jobs, executor, stop, progress.update);
    progress.clear();
    printText(
      output,
      `Saved ${pluralize(runs, 'run')} of part ${part.part}/${part.of} to ${join(request.out, name)}`,
    );
  } finally {
    await executor.close();
  }
  return stop.aborted ? EXIT_INTERRUPTED : EXIT_OK;
}
