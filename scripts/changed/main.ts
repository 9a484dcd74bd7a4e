/** `npm run test:changed`: the static checks, the quick tier, and the slow tests that mirror the changes. */

import { spawnSync } from 'node:child_process';
import { Command } from 'commander';
import { pluralize } from '../../src/util/text/format.ts';
import { branchPoint, filesChangedSince, readTestTree, resolveCommit } from './repository.ts';
import { type Selection, selectTests, slowTestsOf } from './selectTests.ts';

const MAX_NAMED_FILES = 3;

const print = (line: string): boolean => process.stdout.write(`${line}\n`);

function namesText(files: readonly string[]): string {
  const named = files.slice(0, MAX_NAMED_FILES).join(', ');
  return files.length > MAX_NAMED_FILES ? `${named} and ${files.length - MAX_NAMED_FILES} more` : named;
}

function selectionLines({ choices, unmatched }: Selection): string[] {
  const lines = choices.map(({ path, slowTests, changedFiles }) => {
    if (slowTests[0] === path) return `  ${path}`;
    return `  ${path} (${pluralize(slowTests.length, 'file')}), for ${namesText(changedFiles)}`;
  });
  if (unmatched.length > 0) lines.push(`No slow test mirrors ${namesText(unmatched)}.`);
  return lines;
}

/** Ends this process if the script fails. */
function runScript(name: string, args: readonly string[] = []): void {
  const npm = process.env.npm_execpath;
  if (npm === undefined) program.error('Start this script with: npm run test:changed', { exitCode: 2 });
  const { status } = spawnSync(process.execPath, [npm, 'run', name, '--', ...args], { stdio: 'inherit' });
  if (status !== 0) program.error(`\nFailed: npm run ${name}`);
}

const program: Command = new Command('npm run test:changed --')
  .argument('[commit]', 'test the changes since this commit (default: where the branch left main)')
  .option('--list', 'say what would run, and run nothing')
  .parse();

const [name = branchPoint()] = program.args;
const commit = resolveCommit(name);
if (commit === undefined)
  program.error(`git knows no commit "${name}". Name one such as HEAD~3 or main.`, { exitCode: 2 });

const changedFiles = filesChangedSince(commit);
const selection = selectTests(changedFiles, readTestTree());
const slowTests = slowTestsOf(selection);
const chosen = `npm run check, the quick tier and ${pluralize(slowTests.length, 'slow test file')}`;
print(`${pluralize(changedFiles.length, 'file')} changed since ${commit}. Chosen: ${chosen}.`);
for (const line of selectionLines(selection)) print(line);

if (!program.opts().list) {
  runScript('check');
  runScript('test');
  if (slowTests.length > 0) runScript('test:slow', slowTests);
  print(`\nPassed: ${chosen}.`);
}
