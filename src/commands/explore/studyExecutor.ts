/**
 * Creates the job executor of a study: local cores or a remote queue, reusing results that are already
 * stored.
 */

import { join } from 'node:path';
import { withTypicalFault } from '../../cli/longWork.ts';
import { UsageError } from '../../cli/usageError.ts';
import { totalCpuMsOf } from '../../domain/scenario/workload.ts';
import { inProcessMsFor } from '../../experiment/pool/workers.ts';
import { makeRunFolder } from '../../input/scenarioWriter/runFolder.ts';
import { assertWritableFile } from '../../util/files/writeFiles.ts';
import { pluralize } from '../../util/text/format.ts';
import type { ExploreRequest } from './arguments.ts';
import type { JobExecutor } from './jobs/jobs.ts';
import { createWorkerExecutor } from './jobs/localExecutor.ts';
import { type CachedResults, readResults } from './jobs/readResults.ts';
import { describeOtherBuilds, withResultCache } from './jobs/resultCache.ts';
import { createQueueExecutor } from './queue/queueExecutor.ts';
import type { Study } from './shared/studyDefinition.ts';
import { minRunsOf } from './yearly/explore.ts';
import { countRuns, findMissingJobs, fixedJobsOf } from './yearly/shards.ts';

/**
 * Reads shard result files, and warns about runs of this study that none of them contains.
 * @throws UsageError if no result belongs to this study.
 */
function readShardResults(
  study: Study,
  files: readonly string[],
  warn: (text: string) => void,
): CachedResults {
  const results = readResults(files);
  const jobs = fixedJobsOf(study);
  const missing = findMissingJobs(results, jobs);
  if (missing.length === 0) return results;
  const otherBuilds = describeOtherBuilds(results, study.build);
  const reason = otherBuilds === null ? '' : `\nThey have results of ${otherBuilds}, which cannot be reused.`;
  if (missing.length === jobs.length)
    throw new UsageError(
      `error: --from: these files contain no result of this study${reason}\n` +
        'Fix: Run every part with the same options, files and version of sentinelsim.',
    );
  warn(`Simulating ${pluralize(countRuns(missing), 'run')} missing from the --from files.${reason}`);
  return results;
}

function inProcessMsOf(study: Study): number {
  const scenarios = study.variants.map(({ scenario }) => withTypicalFault(scenario));
  return inProcessMsFor(totalCpuMsOf(scenarios, minRunsOf(study)));
}

/** Opens the executor. Results are stored in the file `name` in the `--out` folder. */
export async function openExecutor(
  study: Study,
  { out, workers, on, from }: ExploreRequest,
  name: string,
  worker: URL,
  warn: (text: string) => void,
  stop: AbortSignal,
): Promise<JobExecutor> {
  const shardResults = from === undefined ? new Map() : readShardResults(study, from, warn);
  makeRunFolder(out, '--out');
  assertWritableFile(join(out, name));
  const executor =
    on === undefined
      ? createWorkerExecutor(worker, workers ?? null, workers === undefined ? inProcessMsOf(study) : 0)
      : await createQueueExecutor(on, study.build, warn, stop);
  return withResultCache(executor, join(out, name), shardResults, study.build);
}
