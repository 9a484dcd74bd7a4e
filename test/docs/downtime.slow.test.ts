import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { LISTED_FAULTS } from '../../src/domain/scenario/faultTable.ts';
import { WRITE_CONDITIONS } from '../../src/simulation/conditions/writeConditions.ts';
import { expectGoldenFile } from '../support/golden.ts';

const PAGE = new URL('../../docs/reference/downtime.md', import.meta.url);
const HEADINGS = {
  always: 'The client',
  failover: 'While the master must be replaced',
  serving: 'While the master serves',
};

test('the manual lists the conditions for a write', () => {
  const page = readFileSync(PAGE, 'utf8');
  const [old] = /(?<=## The conditions\n\n).*/s.exec(page);
  const lines = Object.entries(WRITE_CONDITIONS).flatMap(([group, rows]) => [
    `### ${HEADINGS[group]}`,
    '',
    '| name | a write waits because |',
    '|---|---|',
    ...rows.map(({ name, text }) => `| \`${name}\` | ${text} |`),
    '',
  ]);
  expectGoldenFile(PAGE, page.replace(old, lines.join('\n')));
});

test('the what-if guide names each fault of --help', () => {
  const guide = readFileSync('docs/what-if.md', 'utf8');
  expect(LISTED_FAULTS.filter(([name]) => !guide.includes(`\`${name}\``))).toEqual([]);
});
