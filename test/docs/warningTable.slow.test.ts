import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { COMMAND_EVIDENCE, EVIDENCE, ROWS } from '../../src/verdict/evidence.ts';
import { expectGoldenFile } from '../support/golden.ts';

const PAGE = new URL('../../docs/reference/checks.md', import.meta.url);

test('the manual lists the rows of the table of evidence', () => {
  const lines = [...ROWS, ...Object.values(COMMAND_EVIDENCE)].map(({ when }) => `- ${when}\n`);
  const page = readFileSync(PAGE, 'utf8');
  const [old] = /(?<=<!-- warnings -->\n).*?(?=<!-- \/warnings -->)/s.exec(page);
  expectGoldenFile(PAGE, page.replace(old, lines.join('')));
});

test('check takes only the applications, so every other row says why not', () => {
  expect(ROWS.filter(({ skippedBy }) => !skippedBy.flat().includes('check'))).toEqual([
    EVIDENCE.applications,
  ]);
});
