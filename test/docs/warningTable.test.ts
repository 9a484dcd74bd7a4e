import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { COMMAND_EVIDENCE, EVIDENCE, ROWS } from '../../src/analysis/verdict/evidence.ts';
import { expectGoldenFile } from '../support/golden.ts';

const PAGE = new URL('../../docs/reference/checks.md', import.meta.url);

test('the manual lists the rows of the table of evidence', () => {
  const reasons = [...new Set(ROWS.flatMap(({ skippedBy }) => skippedBy.map(([reason]) => reason)))];
  const skipText = ([reason, ...callers]) => `${callers.join(', ')} (${reasons.indexOf(reason) + 1})`;
  const lines = [
    '| when | left out by |',
    '|---|---|',
    ...ROWS.map(({ when, skippedBy }) => `| ${when} | ${skippedBy.map(skipText).join('; ')} |`),
    ...Object.values(COMMAND_EVIDENCE).map(({ when }) => `| ${when} | all others |`),
    '',
    ...reasons.map((reason, index) => `${index + 1}. ${reason}`),
  ];
  const page = readFileSync(PAGE, 'utf8');
  const [old] = /^\| when \| left out by .*?\n\n1\. .*?(?=\n\n)/ms.exec(page);
  expectGoldenFile(PAGE, page.replace(old, lines.join('\n')));
});

test('check takes only the applications, so every other row says why not', () => {
  expect(ROWS.filter(({ skippedBy }) => !skippedBy.flat().includes('check'))).toEqual([
    EVIDENCE.applications,
  ]);
});
