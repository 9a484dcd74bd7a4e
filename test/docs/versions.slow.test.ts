/** Checks docs/reference/versions.md against the table of versions. `UPDATE_GOLDEN=1` rewrites its table. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { formatVersion } from '../../src/domain/deployment/versions/serverVersion.ts';
import { seriesOf } from '../../src/domain/deployment/versions/versions.ts';
import {
  FEATURES,
  type Feature,
  FIRST_VALKEY_VERSION,
} from '../../src/domain/deployment/versions/versionTable.ts';
import { expectGoldenFile } from '../support/golden.ts';

const FILE = new URL('../../docs/reference/versions.md', import.meta.url);
const PAGE = readFileSync(FILE, 'utf8');

function cellOf(first: string, until: string | undefined): string {
  if (first === '') return 'no';
  return until === undefined ? `from ${first}` : `from ${first}, before ${until}`;
}

function rowOf({ text, redis, valkey, until }: Feature): string {
  return `| ${text} | ${cellOf(redis, until)} | ${valkey === FIRST_VALKEY_VERSION ? 'all' : cellOf(valkey, until)} |`;
}

test('the table of differences is current', () => {
  const table = ['| difference | Redis | Valkey |', '|---|---|---|', ...Object.values(FEATURES).map(rowOf)];
  expectGoldenFile(
    FILE,
    PAGE.replace(/(<!-- generated: features -->\n).*?(<!-- end -->)/s, `$1\n${table.join('\n')}\n\n$2`),
  );
});

test('it names the newest known versions', () => {
  const newest = (['redis', 'valkey'] as const).map((product) =>
    formatVersion(seriesOf({ product, version: [] })),
  );
  expect(PAGE).toContain(`newest known: ${newest.join(' or ')}`);
});
