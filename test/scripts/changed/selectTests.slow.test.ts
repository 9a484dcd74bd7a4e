import { execFileSync, spawnSync } from 'node:child_process';
import { renameSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { readTestTree } from '../../../scripts/changed/repository.ts';
import { selectTests, slowTestsOf } from '../../../scripts/changed/selectTests.ts';
import { writeFiles } from '../../support/inputFiles.ts';

const tree = readTestTree();
const pathsFor = (...files) => selectTests(files, tree).choices.map(({ path }) => path);

test.each([
  ['src/commands/run/report/new.ts', ['test/commands/run/report']],
  ['src/cli/newFolder/deeper/new.ts', ['test/cli']],
  ['properties/records/new.ts', ['test/properties']],
  ['models/sentinel/new.ts', ['test/conformance']],
  ['src/engine/new.ts', ['test/conformance']],
  ['src/simulation/run/new.ts', ['test/simulation/run', 'test/conformance']],
  ['src/simulation/conditions/README.md', ['test/docs']],
  ['src/lint/rules/new.ts', ['test/lint']],
  ['src/lint/edit/new.ts', ['test/diagnosis/repair']],
  ['src/main.ts', ['test/cli']],
  ['src/index.ts', ['test/compatibility']],
  ['package.json', ['test/package']],
  ['action.yml', ['test/compatibility']],
  ['test/deployments/new/README.md', ['test/load/deploymentFixtures.slow.test.ts']],
  ['examples/basic/new.conf', ['test/examples']],
  ['test/cli/savedOutputs/new.txt', ['test/cli']],
  ['test/docs/links.slow.test.ts', ['test/docs/links.slow.test.ts']],
  ['test/docs/deleted.slow.test.ts', []],
  ['test/tiers.test.ts', []],
  ['LICENSE', []],
])('a change to %s chooses %j', (file, paths) => {
  expect(pathsFor(file)).toEqual(paths);
});

test('a shared helper chooses the slow tests that import it', () => {
  const chosen = slowTestsOf(selectTests(['test/support/share.ts'], tree));
  expect(chosen).toContain('test/support/share.slow.test.ts');
  expect(chosen).toContain('test/diagnosis/laws.slow.test.ts');
  expect(chosen).not.toContain('test/docs/links.slow.test.ts');
});

test('a shared helper chooses the slow tests that import it through another helper', () => {
  const chosen = slowTestsOf(selectTests(['test/support/sharedFolder.ts'], tree));
  expect(chosen).toContain('test/package/installed.slow.test.ts');
});

test('the command lists committed, moved, edited and new files, and refuses an unknown commit', () => {
  const tests = ['a', 'b', 'c', 'd', 'untouched'].map((name) => [`test/${name}/x.slow.test.ts`, '']);
  const cwd = writeFiles({
    ...Object.fromEntries(tests),
    'src/a/x.ts': 'a',
    'src/b/y.ts': '',
    'src/c/x.ts': '',
  });
  const git = (...args) =>
    execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@b', ...args], { cwd });
  git('init', '--quiet', '--initial-branch', 'main');
  git('add', '.');
  git('commit', '--quiet', '--message', 'first');
  git('switch', '--quiet', '--create', 'work');
  renameSync(join(cwd, 'src/a/x.ts'), join(cwd, 'src/b/x.ts'));
  git('add', '.');
  git('commit', '--quiet', '--message', 'second');
  writeFileSync(join(cwd, 'src/c/x.ts'), 'edited');
  writeFileSync(join(cwd, 'test/d/helper.ts'), '');
  writeFileSync(join(cwd, 'notes.txt'), '');
  const list = (...args) =>
    spawnSync(resolve('node_modules/.bin/tsx'), [resolve('scripts/changed/main.ts'), '--list', ...args], {
      cwd,
      encoding: 'utf8',
    });

  const { stdout } = list();
  expect(stdout.match(/^ {2}test\/\w+/gm)).toEqual(['  test/a', '  test/b', '  test/c', '  test/d']);
  expect(stdout).toContain('No slow test mirrors notes.txt.');
  expect(list('HEAD').stdout.match(/^ {2}test\/\w+/gm)).toEqual(['  test/c', '  test/d']);
  expect(list('nothing')).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('no commit "nothing"'),
  });
});
