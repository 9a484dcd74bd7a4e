/** Caches job results on disk as JSON lines, so that a stopped or killed study can resume. */
import { existsSync, readFileSync } from 'node:fs';
import { appendToFile, writeFile } from '../../../util/files/writeFiles.ts';
import { isUtf16 } from '../../../util/parsing/decodeText.ts';
import { VERSION } from '../../../util/version.ts';
import type { Job, JobExecutor, JobResult } from './jobs.ts';
import { type CachedResults, readResults } from './readResults.ts';

/**
 * Reads the cache, and leaves the file ready for new results: in UTF-8, and without an incomplete last line from
 * a kill.
 */
function openCache(file: string): CachedResults {
  if (!existsSync(file)) return new Map();
  const cached = readResults([file]);
  const bytes = readFileSync(file);
  if (isUtf16(bytes) || (bytes.length > 0 && bytes.at(-1) !== 0x0a)) {
    writeFile(file, [...cached.values()].map((line) => `${line}\n`).join(''));
  }
  return cached;
}

const buildLabelOf = (build: string) => `${VERSION}+${build.slice(0, 8)}`;

/** Says which other builds wrote some of the results. Null if this build wrote them all. */
export function describeOtherBuilds(results: CachedResults, build: string): string | null {
  const own = buildLabelOf(build);
  const labels = new Set([...results.values()].map((line): unknown => JSON.parse(line).build));
  labels.delete(own);
  if (labels.size === 0) return null;
  // Earlier builds wrote no label.
  const names = [...labels]
    .slice(0, 3)
    .map((label) => (typeof label === 'string' ? label : 'an earlier one'));
  return `another build of sentinelsim (${names.join(', ')}; this is ${own})`;
}

function lineOf({ key, outcomes }: JobResult, build: string): string {
  return `${JSON.stringify({ key, outcomes, build: buildLabelOf(build) })}\n`;
}

/**
 * Wraps an executor with a cache. Jobs with a result in `file` or `others` are not run again, and new results
 * are appended to `file`.
 */
export function withResultCache(
  executor: JobExecutor,
  file: string,
  others: CachedResults = new Map(),
  build = '',
): JobExecutor {
  const cached = openCache(file);
  async function* play(jobs: readonly Job[], stop: AbortSignal): AsyncGenerator<JobResult> {
    const uncached: Job[] = [];
    for (const job of jobs) {
      const line = cached.get(job.key) ?? others.get(job.key);
      const result = line === undefined ? undefined : (JSON.parse(line) as JobResult);
      if (result?.outcomes.length === job.count) yield { key: result.key, outcomes: result.outcomes };
      else uncached.push(job);
    }
    for await (const result of executor.play(uncached, stop)) {
      appendToFile(file, lineOf(result, build));
      yield result;
    }
  }
  return { isLocal: executor.isLocal === true, play, close: () => executor.close() };
}
