import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { prepare } from '../../src/load/prepare.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

const cli = (...args: string[]) =>
  spawnSync(process.execPath, ['dist/cli.js', ...args], { encoding: 'utf8' });

const PASSWORD = prepare('examples/redis-ha').scenario.deployment.redis[0].config.requirepass;

function exportedPage(...args: string[]): string {
  const folder = temporaryFolder();
  const { status, stdout } = cli('lab', ...args, '--export', join(folder, 'lab.html'));
  expect(status).toBe(0);
  expect(stdout).toMatch(/^Wrote /);
  expect(readdirSync(folder)).toEqual(['lab.html']);
  return readFileSync(join(folder, 'lab.html'), 'utf8');
}

test('without a target, the page holds every lesson and no password', () => {
  const page = exportedPage();
  const lessons = readdirSync('examples/lessons').filter((each) => each.endsWith('.md'));
  for (const index of lessons.keys()) expect(page).toContain(`"lessons/${index + 1}.js":`);
  expect(page).not.toContain(PASSWORD);
});

test('with a deployment or its run result, the page holds that run, but no lesson and no password', () => {
  const result = join(temporaryFolder(), 'run.json');
  writeFileSync(result, cli('run', 'examples/redis-ha', '--json').stdout);
  for (const target of ['examples/redis-ha', result]) {
    const page = exportedPage(target);
    expect(page).toContain('redis-replica-1');
    expect(page).not.toContain(PASSWORD);
    expect(page).not.toMatch(/"lessons\/\d/);
  }
});

test('options apply to the example, and remove the question from a lesson that they change', () => {
  expect(exportedPage('--seed', '4242')).toMatch(/seed\\+":4242/);
  const lesson = 'examples/lessons/02-quorum.md';
  expect(exportedPage(lesson)).toContain('votes from a majority of all Sentinels that it knows');
  expect(exportedPage(lesson, '--change', 'quorum=2')).not.toContain(
    'votes from a majority of all Sentinels that it knows',
  );
});

test('a path that cannot be written exits with 2 and leaves nothing behind', () => {
  const folder = temporaryFolder();
  mkdirSync(join(folder, 'folder.html'));
  writeFileSync(join(folder, 'file'), '');
  for (const name of ['missing/lab.html', 'folder.html', 'file/lab.html', `${'x'.repeat(300)}.html`]) {
    const { status, stderr } = cli('lab', '--export', join(folder, name));
    expect(status).toBe(2);
    expect(stderr).toContain('error: cannot write');
    expect(readdirSync(folder, { recursive: true }).sort()).toEqual(['file', 'folder.html']);
  }
});
