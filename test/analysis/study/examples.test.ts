import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { studyOf } from '../../../src/study.ts';

const FOLDER = 'examples/studies';
const INDEX = readFileSync('docs/studies.md', 'utf8').replace(/\s+/g, ' ');

/** The comment below the line for editors. */
function answerIn(text: string): string {
  const lines = text.split('\n').slice(1);
  const end = lines.findIndex((line) => !line.startsWith('# '));
  return lines
    .slice(0, end)
    .map((line) => line.slice(2))
    .join(' ');
}

test.each(readdirSync(FOLDER).filter((name) => name.endsWith('.yaml')))(
  '%s can be played, and the index has its question and its answer',
  (name) => {
    const path = join(FOLDER, name);
    const { question, variants } = studyOf(path);
    expect(variants.length).toBeGreaterThan(1);
    const answer = answerIn(readFileSync(path, 'utf8'));
    expect(answer).not.toBe('');
    expect(INDEX).toContain(`[${question}](../${path})`);
    expect(INDEX).toContain(answer);
  },
);
