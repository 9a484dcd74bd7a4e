/**
 * Creates the job executor of a study: local cores or a remote queue, reusing results that are already
 * stored.
 */
import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { onCores } from '../../analysis/study/cores.ts';
import type { JobExecutor } from '../../analysis/study/jobs.ts';
import { jobsOf, missingIn, runsOfJobs } from '../../analysis/study/parts.ts';
import { onQueue } from '../../analysis/study/queue/player.ts';
import { type Results, readResults, remembering } from '../../analysis/study/store.ts';
import type { Study } from '../../analysis/study/study.ts';
import { count } from '../../util/text/numbers.ts';
import type { ExploreRequest } from './arguments/exploreArguments.ts';
import { complainOnce, type Output } from './printing.ts';
import { UsageError } from './usageError.ts';

/**
 * Reads shard result files, and warns about runs of this study that none of them contains.
 * @throws UsageError if no result belongs to this study.
 */
function readShardResults(study: Study, files: readonly string[], output: Output): Results {
  const results = readResults(files);
  const jobs = jobsOf(study);
  const missing = missingIn(results, jobs);
  if (missing.length === jobs.length)
    throw new UsageError(
      'error: --from: no result in these files is of this study\n' +
        'All parts need the same options, the same files and the same version of sentinelsim.',
    );
  if (missing.length > 0)
    complainOnce(output)(`${count(runsOfJobs(missing), 'run')} are in none of these files: played here`);
  return results;
}

/** Opens the executor. Results are stored in the file `name` in the `--out` folder. */
export async function openPlayer(
  study: Study,
  { out, workers, on, from }: ExploreRequest,
  name: string,
  worker: URL,
  output: Output,
  stop: AbortSignal,
): Promise<JobExecutor> {
  const shardResults = from === undefined ? new Map() : readShardResults(study, from, output);
  // Not recursive, because a recursive mkdir under /proc never returns.
  if (!existsSync(out)) mkdirSync(out);
  const executor =
    on === undefined
      ? onCores(worker, workers ?? null)
      : await onQueue(on, study.build, complainOnce(output), stop);
  return remembering(executor, join(out, name), shardResults);
}
