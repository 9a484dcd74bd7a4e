import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadDeployment } from '../../src/load/loadDeployment.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

test.each([
  ['', []],
  [' --maxmemory plenty', ['setup-file']],
])('a nearby file of a replica with the options "%s" leaves %j not checked', (options, items) => {
  const folder = temporaryFolder();
  cpSync('test/deployments/a-file-for-each-replica', folder, { recursive: true });
  const file = join(folder, 'replica-2-compose.yml');
  writeFileSync(file, readFileSync(file, 'utf8').replace('main 6379', `main 6379${options}`));
  const notes = loadDeployment(folder).notes.filter(({ at }) => at.file === file);
  expect(notes.flatMap(({ notChecked }) => notChecked ?? [])).toEqual(items);
});
