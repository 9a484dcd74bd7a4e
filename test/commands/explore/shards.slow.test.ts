import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { readResults } from '../../../src/commands/explore/jobs/readResults.ts';
import { withResultCache } from '../../../src/commands/explore/jobs/resultCache.ts';
import {
  countRuns,
  findMissingJobs,
  fixedJobsOf,
  jobsOfShard,
  runShard,
} from '../../../src/commands/explore/yearly/shards.ts';
import { PRESETS } from '../../../src/experiment/faults/yearlyRates.ts';
import { InputError } from '../../../src/util/parsing/diagnostic.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';
import { exampleStudy } from './exampleStudy.ts';
import { inProcessExecutor } from './inProcessExecutor.ts';

describe('1 master, 2 replicas, 3 Sentinels, a sharded study', () => {
  const faults = PRESETS['cloud-vm']!.filter(({ name }) => name === 'stall');
  const study = exampleStudy(['down-after-milliseconds=1s,5s'], { faults }, 60);
  const jobs = fixedJobsOf(study);
  const shards = [1, 2, 3].map((part) => jobsOfShard(jobs, { part, of: 3 }));

  test('each job is in exactly one shard, and all variants get the same runs of each fault', () => {
    expect(
      shards
        .flat()
        .map(({ key }) => key)
        .sort(),
    ).toEqual(jobs.map(({ key }) => key).sort());
    const sizes = shards.map(({ length }) => length);
    expect(Math.max(...sizes) - Math.min(...sizes)).toBeLessThanOrEqual(1);
    const [one, other] = [...new Set(jobs.map(({ cluster }) => cluster))].map((variantCluster) =>
      jobs
        .filter(({ cluster }) => cluster === variantCluster)
        .map(({ fault, first, count }) => [fault, first, count]),
    );
    expect(one).toEqual(other);
  });

  test('the shard files cover all jobs, and the jobs of a missing file are detected', async () => {
    const files = shards.map((_, index) => join(temporaryFolder(), `part-${index + 1}.jsonl`));
    for (const [index, part] of shards.entries()) {
      const executor = withResultCache(inProcessExecutor, files[index]!);
      const runs = await runShard(part, executor, new AbortController().signal, () => {});
      expect(runs).toBe(countRuns(part));
    }
    expect(findMissingJobs(readResults(files), jobs)).toEqual([]);
    expect(findMissingJobs(readResults(files.slice(1)), jobs)).toEqual(shards[0]);
  });

  test('a file that holds no study results is rejected with the line number', () => {
    const file = join(temporaryFolder(), 'other.jsonl');
    writeFileSync(file, '{"key":"00ff","outcomes":[]}\n{"schema":"sentinelsim/run/1"}\n');
    expect(() => readResults([file])).toThrow(InputError);
    expect(() => readResults([file])).toThrow(`${file}:2:1: error: this line is not a study result`);
  });
});
