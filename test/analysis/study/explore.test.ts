import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { Answer } from '../../../src/analysis/study/answer.ts';
import { explore } from '../../../src/analysis/study/explore.ts';
import type { JobExecutor } from '../../../src/analysis/study/jobs.ts';
import { remembering } from '../../../src/analysis/study/store.ts';
import type { Study } from '../../../src/analysis/study/study.ts';
import { runJob } from '../../../src/analysis/study/work.ts';
import { PRESETS } from '../../../src/experiment/faults/yearlyRates.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';
import { studyOf } from './asking.ts';
import { inOrder } from './players.ts';

const stop = new AbortController().signal;

/** Plays in this process, the last job first. */
function backwards(): JobExecutor & { played: number } {
  const player = {
    played: 0,
    async *play(jobs: Parameters<JobExecutor['play']>[0]) {
      for (const job of jobs.toReversed()) {
        player.played++;
        yield runJob(job);
      }
    },
    close: async () => {},
  };
  return player;
}

async function answerTo(study: Study, player: JobExecutor): Promise<Answer> {
  let last: Answer | null = null;
  for await (const answer of explore(study, { player, stop })) last = answer;
  return last!;
}

describe('1 master, 2 replicas, 3 Sentinels, down-after-milliseconds 1 s or 5 s', () => {
  const faults = PRESETS['cloud-vm']!.filter(({ name }) => name === 'stall');
  const study = studyOf(['down-after-milliseconds=1s,5s'], { faults }, 100);

  test('the answer depends neither on the order of the results nor on a kill in the middle', async () => {
    const file = join(temporaryFolder(), 'results.jsonl');
    const answer = await answerTo(study, remembering(inOrder, file));
    expect(await answerTo(study, backwards())).toEqual(answer);
    const bytes = readFileSync(file, 'utf8');
    writeFileSync(file, bytes.slice(0, bytes.length / 2));
    const rest = backwards();
    expect(await answerTo(study, remembering(rest, file))).toEqual(answer);
    expect(rest.played).toBeGreaterThan(0);
    appendFileSync(file, '{"key":"torn');
    const none = backwards();
    expect(await answerTo(study, remembering(none, file))).toEqual(answer);
    expect(none.played).toBe(0);
  });

  test('5 s is what the deployment has, and has fewer needless failovers', async () => {
    const { variants, recommended } = await answerTo(study, inOrder);
    const [fast, slow] = variants;
    expect(slow!.isCurrent).toBe(true);
    expect(fast!.year.needless.value).toBeGreaterThan(slow!.year.needless.value);
    expect(recommended).toBe('5 s');
  });

  test('no variant meets what is required: the closest is named, and by how much it misses', async () => {
    const impatient = studyOf(
      ['down-after-milliseconds=1s,5s'],
      { faults, require: ['downtime within 1s'] },
      100,
    );
    const { sentences, recommended } = await answerTo(impatient, inOrder);
    expect(recommended).toBeNull();
    expect(sentences).toHaveLength(2);
    expect(sentences[0]).toBe('No variant meets what is required.');
    expect(sentences[1]).toMatch(/^1 s comes closest: it misses “downtime within 1s” by \d\S* s\.$/);
  });
});
