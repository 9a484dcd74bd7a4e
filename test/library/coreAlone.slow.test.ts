import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../support/temporaryFolder.ts';

const CORE = /^(models|src\/(util|engine|domain|simulation))\/|^src\/library\/basicCluster\.ts$/;

test('the core alone runs a failover, and loads no reader, lint rule or platform', () => {
  // V8's coverage lists every script that the process has loaded, also through a dynamic import.
  const folder = temporaryFolder();
  const output = execFileSync(process.execPath, ['--import', 'tsx', 'test/library/coreFailover.ts'], {
    encoding: 'utf8',
    env: { ...process.env, NODE_V8_COVERAGE: folder },
  });
  const root = `${pathToFileURL('.').href}/`;
  const loaded = readdirSync(folder)
    .flatMap((file) => JSON.parse(readFileSync(join(folder, file), 'utf8')).result)
    .map(({ url }) => url.replace(root, ''))
    .filter((file) => /^(src|models|properties)\//.test(file));

  expect(
    JSON.parse(output)
      .map(({ node }) => node)
      .sort(),
  ).toEqual(['sentinel-1', 'sentinel-2', 'sentinel-3']);
  expect(loaded).toContain('models/sentinel/election.ts');
  expect(loaded.filter((file) => !CORE.test(file))).toEqual([]);
});
