import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import type { JobExecutor } from '../../../src/commands/explore/jobs/jobs.ts';
import { withResultCache } from '../../../src/commands/explore/jobs/resultCache.ts';
import { runJob } from '../../../src/commands/explore/jobs/runJob.ts';
import type { Study } from '../../../src/commands/explore/shared/studyDefinition.ts';
import type { Answer } from '../../../src/commands/explore/shared/studyResult.ts';
import { explore } from '../../../src/commands/explore/yearly/explore.ts';
import { PRESETS } from '../../../src/experiment/faults/yearlyRates.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';
import { exampleStudy } from './exampleStudy.ts';
import { inProcessExecutor } from './inProcessExecutor.ts';

const stop = new AbortController().signal;

/** An executor that runs jobs in this process, in reverse order, and counts them. */
function reverseExecutor(): JobExecutor & { jobCount: number } {
  const executor = {
    jobCount: 0,
    async *play(jobs: Parameters<JobExecutor['play']>[0]) {
      for (const job of jobs.toReversed()) {
        executor.jobCount++;
        yield runJob(job);
      }
    },
    close: async () => {},
  };
  return executor;
}

async function finalAnswer(study: Study, executor: JobExecutor): Promise<Answer> {
  let last: Answer | null = null;
  for await (const answer of explore(study, { player: executor, stop })) last = answer;
  return last!;
}

describe('1 master, 2 replicas, 3 Sentinels, down-after-milliseconds 1 s or 5 s', () => {
  const faults = PRESETS['cloud-vm']!.filter(({ name }) => name === 'stall');
  const study = exampleStudy(['down-after-milliseconds=1s,5s'], { faults }, 100);

  const file = join(temporaryFolder(), 'results.jsonl');
  let answer: Answer;
  beforeAll(async () => {
    answer = await finalAnswer(study, withResultCache(inProcessExecutor, file));
  });

  test('the result is the same for any job order, and after resuming from a truncated cache', {
    tags: 'long',
  }, async () => {
    const bytes = readFileSync(file, 'utf8');
    writeFileSync(file, bytes.slice(0, bytes.length / 2));
    const resumed = reverseExecutor();
    expect(await finalAnswer(study, withResultCache(resumed, file))).toEqual(answer);
    expect(resumed.jobCount).toBeGreaterThan(0);
    appendFileSync(file, '{"key":"torn');
    const fullyCached = reverseExecutor();
    expect(await finalAnswer(study, withResultCache(fullyCached, file))).toEqual(answer);
    expect(fullyCached.jobCount).toBe(0);
  });

  test('the current 5 s has fewer false failovers, but is not recommended, because test fails it', () => {
    const { variants, recommended } = answer;
    const [fast, slow] = variants;
    expect(slow!.isCurrent).toBe(true);
    expect(fast!.year.needless.value).toBeGreaterThan(slow!.year.needless.value);
    expect(slow!.testFailure).toContain(' when ');
    expect(recommended).toBeNull();
  });

  test('names the closest variant and its shortfall if no variant meets the thresholds', async () => {
    const strict = exampleStudy(
      ['down-after-milliseconds=1s,5s'],
      { faults, require: ['downtime within 1s'] },
      100,
    );
    const { sentences, recommended } = await finalAnswer(strict, withResultCache(inProcessExecutor, file));
    expect(recommended).toBeNull();
    expect(sentences).toHaveLength(2);
    expect(sentences[0]).toBe('None of the 2 variants meets the threshold after a master crash.');
    expect(sentences[1]).toMatch(
      /^“down-after-milliseconds 1 s” comes closest: it misses “downtime within 1s” by \d\S* s\.$/,
    );
  });
});
