import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { jobsOf, jobsOfPart, missingIn, playPart, runsOfJobs } from '../../../src/analysis/study/parts.ts';
import { readResults, remembering } from '../../../src/analysis/study/store.ts';
import { PRESETS } from '../../../src/experiment/faults/yearlyRates.ts';
import { InputError } from '../../../src/util/parsing/diagnostic.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';
import { studyOf } from './asking.ts';
import { inOrder } from './players.ts';

describe('1 master, 2 replicas, 3 Sentinels, a study in parts', () => {
  const faults = PRESETS['cloud-vm']!.filter(({ name }) => name === 'stall');
  const study = studyOf(['down-after-milliseconds=1s,5s'], { faults }, 60);
  const jobs = jobsOf(study);
  const parts = [1, 2, 3].map((part) => jobsOfPart(jobs, { part, of: 3 }));

  test('each job is in one part, and all variants meet the same runs of each fault', () => {
    expect(
      parts
        .flat()
        .map(({ key }) => key)
        .sort(),
    ).toEqual(jobs.map(({ key }) => key).sort());
    const sizes = parts.map(({ length }) => length);
    expect(Math.max(...sizes) - Math.min(...sizes)).toBeLessThanOrEqual(1);
    const [one, other] = [...new Set(jobs.map(({ cluster }) => cluster))].map((own) =>
      jobs.filter(({ cluster }) => cluster === own).map(({ fault, first, count }) => [fault, first, count]),
    );
    expect(one).toEqual(other);
  });

  test('the files of the parts have all of it, and what one lacks is known', async () => {
    const files = parts.map((_, place) => join(temporaryFolder(), `part-${place + 1}.jsonl`));
    for (const [place, part] of parts.entries()) {
      const player = remembering(inOrder, files[place]!);
      const runs = await playPart(part, player, new AbortController().signal, () => {});
      expect(runs).toBe(runsOfJobs(part));
    }
    expect(missingIn(readResults(files), jobs)).toEqual([]);
    expect(missingIn(readResults(files.slice(1)), jobs)).toEqual(parts[0]);
  });

  test('a file of something else is told with its line', () => {
    const file = join(temporaryFolder(), 'other.jsonl');
    writeFileSync(file, '{"key":"00ff","outcomes":[]}\n{"schema":"sentinelsim/run/1"}\n');
    expect(() => readResults([file])).toThrow(InputError);
    expect(() => readResults([file])).toThrow(`${file}:2:1: error: this is no result of a study`);
  });
});
