/** What git knows of the changes and of the tests. */

import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import type { TestTree } from './selectTests.ts';

/** Undefined if git fails. */
function git(...args: string[]): string | undefined {
  const { status, stdout } = spawnSync('git', args, { encoding: 'utf8', maxBuffer: 1 << 26 });
  return status === 0 ? stdout : undefined;
}

const pathsFrom = (...args: string[]): string[] =>
  git(...args)!
    .split('\0')
    .filter(Boolean);

/** Undefined if git knows no such commit. */
export function resolveCommit(name: string): string | undefined {
  return git('rev-parse', '--verify', '--quiet', '--short', '--end-of-options', `${name}^{commit}`)?.trim();
}

/** The commit at which the current branch left `main`. */
export function branchPoint(): string {
  const commit = git('merge-base', 'HEAD', 'origin/main') ?? git('merge-base', 'HEAD', 'main');
  return commit?.trim() ?? 'HEAD';
}

/** With those that are not committed or not yet added. A moved file counts under both of its paths. */
export function filesChangedSince(commit: string): string[] {
  return [
    ...pathsFrom('diff', '-z', '--name-only', '--no-renames', commit, '--'),
    ...pathsFrom('ls-files', '-z', '--others', '--exclude-standard'),
  ].sort();
}

const RELATIVE_IMPORT = /(?<=from ')\.[^']+/g;

function importsOf(file: string): string[] {
  const paths = readFileSync(file, 'utf8').match(RELATIVE_IMPORT) ?? [];
  return paths.map((path) => posix.join(posix.dirname(file), path));
}

export function readTestTree(): TestTree {
  const listed = pathsFrom('ls-files', '-z', '--cached', '--others', '--exclude-standard', 'test');
  const files = listed.filter((file) => existsSync(file));
  const imports = new Map(
    files.filter((file) => file.endsWith('.ts')).map((file) => [file, importsOf(file)]),
  );
  function importersOf(helper: string): string[] {
    const reached = new Set([helper]);
    // The loop also visits the files that it adds.
    for (const imported of reached) {
      for (const [file, paths] of imports) if (paths.includes(imported)) reached.add(file);
    }
    return [...reached].slice(1);
  }
  return { files, importersOf };
}
