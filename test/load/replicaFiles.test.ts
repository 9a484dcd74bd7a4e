import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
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
  expect(out + err).not.toContain('only-in-this-file');
});

const leftOut = (folder) =>
  loadDeployment(folder).notes.filter(({ notChecked }) => notChecked === 'setup-file');

test('a file of a replica that repeats the name of a service is not checked', () => {
  const { folder, file } = withOptions('');
  writeFileSync(file, readFileSync(file, 'utf8').replace('copy-2', 'copy-1'));
  expect(leftOut(folder).map(({ at }) => at.file)).toEqual([file]);
});

test('a broken file without a replica is ignored', () => {
  const { folder } = withOptions('');
  writeFileSync(join(folder, 'cache-compose.yml'), 'services:\n  cache: { image: redis, ports: [\n');
  expect(leftOut(folder)).toEqual([]);
});

test('ten replicas may have ten files', () => {
  const { folder, file } = withOptions('');
  for (let copy = 3; copy <= 10; copy++)
    writeFileSync(
      join(folder, `replica-${copy}-compose.yml`),
      readFileSync(file, 'utf8').replace('copy-2', `copy-${copy}`),
    );
  expect(loadDeployment(folder).redis).toHaveLength(11);
});

test.each([
  ['\n    env_file: missing.env', false],
  [' --maxmemory plenty', true],
])('if the only replica has "%s", a missing replica is an error: %s', async (options, isError) => {
  const { folder } = withOptions(options);
  rmSync(join(folder, 'replica-1-compose.yml'));
  const { findings } = JSON.parse((await runCli(['check', folder, '--json'])).out);
  expect(findings.some(({ rule }) => rule === 'no-replica')).toBe(isError);
});

test('a failed run names the file that it was made without', async () => {
  const { folder, file } = withOptions('');
  writeFileSync(file, readFileSync(file, 'utf8').replace('copy-2', 'copy-1'));
  const { out } = await runCli(['run', '.', '--change', 'min-replicas-to-write=2'], { cwd: folder });
  expect(out).toMatch(/^FAIL/);
  expect(out).toContain(basename(file));
});

test('replicas are counted only if no file of a replica is left out', async () => {
  const { folder, file } = withOptions('\n    frobnicate: 1');
  const countsReplicas = async () => {
    const { findings } = JSON.parse((await runCli(['check', folder, '--json'])).out);
    return findings.some(({ rule }) => rule === 'single-replica');
  };
  expect(await countsReplicas()).toBe(false);
  rmSync(file);
  expect(await countsReplicas()).toBe(true);
});
