import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadDeployment } from '../../src/load/loadDeployment.ts';
import { runCli } from '../support/cli.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

function withOptions(options) {
  const folder = temporaryFolder();
  cpSync('test/deployments/a-file-for-each-replica', folder, { recursive: true });
  const file = join(folder, 'replica-2-compose.yml');
  writeFileSync(file, readFileSync(file, 'utf8').replace('main 6379', `main 6379${options}`));
  return { folder, file };
}

test.each([
  ['', []],
  [' --maxmemory plenty', ['setup-file']],
  [` --masterauth \${PASSWORD:?}`, ['setup-file']],
  [': [', ['setup-file']],
  ['\n    env_file: missing.env', ['setup-file']],
])('a nearby file of a replica with the options "%s" leaves %j not checked', (options, items) => {
  const { folder, file } = withOptions(options);
  const notes = loadDeployment(folder).notes.filter(({ at }) => at.file === file && at.line > 1);
  expect(notes.flatMap(({ notChecked }) => notChecked ?? [])).toEqual(items);
});

test('a file that is left out hides no error of the others, and shows no password', async () => {
  const { folder } = withOptions(' --masterauth only-in-this-file --maxmemory plenty');
  const { status, out, err } = await runCli(['check', folder, '--verbose']);
  expect(status).toBe(1);
  expect(out).toContain('data-loss-on-restart');
  expect(out).toContain('--masterauth');
  expect(out + err).not.toContain('only-in-this-file');
});
