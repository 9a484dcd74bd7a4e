/** Checks out a git revision, or its merge base, in a temporary folder. The repository itself is left unchanged. */

import { type SpawnSyncReturns, spawnSync } from 'node:child_process';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  realpathSync,
  rmSync,
  statSync,
  symlinkSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join, relative, sep } from 'node:path';
import { EnvironmentError } from '../environmentError.ts';

export interface Checkout {
  readonly root: string;
  /** The root of the working tree. */
  readonly top: string;
  readonly commit: string;
  /** False in a shallow clone that lacks the merge base. The revision itself is then checked out. */
  readonly isMergeBase: boolean;
  /** The path in the checkout of a file of the working tree, under its former name if git shows it as renamed. */
  pathOf(path: string): string;
  /** Whether the file is in a submodule whose former commit this clone lacks. */
  isInMissingSubmodule(path: string): boolean;
  isIgnored(path: string): boolean;
  remove(): void;
}

function runGit(
  folder: string,
  args: readonly string[],
  variables: Record<string, string> = {},
): SpawnSyncReturns<string> {
  const env = { ...process.env, ...variables };
  // A hook of a linked worktree gets GIT_DIR alone, with which git takes any folder for the top.
  if (env.GIT_WORK_TREE === undefined) delete env.GIT_DIR;
  return spawnSync('git', args, { cwd: folder, env, encoding: 'utf8', maxBuffer: Infinity });
}

/** Git's other messages may quote a URL, or the output of a filter. */
const KNOWN_ERROR =
  /not a git repository|dubious ownership|must be run in a work tree|failed to unpack tree object|unable to read sha1 file of \S+ \([\da-f]+\)|unable to read \w+|smudge filter \w+ failed|could not fetch|No space left on device|Permission denied/;

function reasonOf({ error, stderr, status }: SpawnSyncReturns<string>): string {
  if (error !== undefined) return 'git cannot be started';
  return KNOWN_ERROR.exec(stderr)?.[0] ?? `git exits with status ${status}`;
}

/** Null if git fails, or is not installed. */
function git(folder: string, args: readonly string[]): string | null {
  const { status, stdout } = runGit(folder, args);
  return status === 0 ? stdout.replace(/\n$/, '') : null;
}

/** They are no part of the change. A folder is linked, because it may be as large as `node_modules`. */
function addIgnoredFiles(top: string, root: string): void {
  const listed = git(top, ['ls-files', '-z', '--others', '--ignored', '--exclude-standard', '--directory']);
  for (const name of (listed ?? '').split('\0').filter(Boolean)) {
    const [from, to] = [top, root].map((folder) => join(folder, name.replace(/\/$/, ''))) as [string, string];
    try {
      const stat = statSync(from);
      if (existsSync(to) || !(stat.isDirectory() || stat.isFile())) continue;
      mkdirSync(dirname(to), { recursive: true });
      if (stat.isDirectory()) symlinkSync(from, to, 'junction');
      else copyFileSync(from, to);
    } catch {
      // A container may own the file. If the baseline needs it, loading names it.
    }
  }
}

/** The repositories that may have the revision. The superproject pins a submodule, unless the user works on a branch in that. */
function repositoriesOf(folder: string): string[] {
  const result = runGit(folder, ['rev-parse', '--show-toplevel']);
  if (result.status !== 0)
    throw new EnvironmentError(
      `error: --baseline names no file or folder, and no git revision can be read: ${reasonOf(result)}\nFix: Check the baseline out in a folder, and pass that to --baseline.`,
    );
  const top = result.stdout.replace(/\n$/, '');
  const parent = git(top, ['rev-parse', '--show-superproject-working-tree']);
  if (!parent) return [top];
  const isOwn =
    git('.', ['rev-parse', '--show-toplevel']) === top && git(top, ['symbolic-ref', '--quiet', 'HEAD']);
  return isOwn ? [top, ...repositoriesOf(parent)] : [...repositoriesOf(parent), top];
}

/** Includes the submodules. Returns the folders of the repositories that could not be checked out, with git's reasons. */
function checkOut(top: string, commit: string, root: string, indexFile: string): [string, string][] {
  mkdirSync(root, { recursive: true });
  rmSync(indexFile, { force: true });
  for (const args of [
    ['read-tree', '--no-recurse-submodules', commit],
    ['checkout-index', '--all', `--prefix=${root}/`],
  ]) {
    const result = runGit(top, ['-c', 'core.sparseCheckout=false', ...args], { GIT_INDEX_FILE: indexFile });
    if (result.status !== 0) return [[root, reasonOf(result)]];
  }
  const entries = git(top, ['ls-tree', '-rz', commit]) ?? '';
  const missing = entries.split('\0').flatMap((entry) => {
    const [, pinned, name] = /^160000 commit (\w+)\t(.*)/s.exec(entry) ?? [];
    return pinned && name ? checkOut(join(top, name), pinned, join(root, name), indexFile) : [];
  });
  addIgnoredFiles(top, root);
  return missing;
}

/** The present name of each renamed file → its former one. */
function renamesSince(top: string, commit: string): Map<string, string> {
  const listed =
    git(top, ['diff', '-z', '--name-status', '--find-renames', '--diff-filter=R', commit, '--']) ?? '';
  return new Map(
    [...listed.matchAll(/R\d+\0([^\0]+)\0([^\0]+)/g)].map(([, from, to]) => [join(to!), join(from!)]),
  );
}

function commitOf(repository: string, revision: string): string | null {
  return git(repository, ['rev-parse', '--verify', '--quiet', '--end-of-options', `${revision}^{commit}`]);
}

/** Null if the repository of `folder` has no such revision. */
export function checkOutMergeBase(folder: string, revision: string): Checkout | null {
  const top = repositoriesOf(folder).find((each) => commitOf(each, revision));
  if (top === undefined) return null;
  const commit = commitOf(top, revision)!;
  const mergeBase = git(top, ['merge-base', commit, 'HEAD']);
  return checkoutOf(top, revision, mergeBase ?? commit, mergeBase !== null);
}

/** Null if `folder` is in no repository that has the commit. */
export function checkOutCommit(folder: string, commit: string): Checkout | null {
  if (git(folder, ['rev-parse', '--show-toplevel']) === null) return null;
  const top = repositoriesOf(folder).find((each) => commitOf(each, commit));
  return top === undefined ? null : checkoutOf(top, commit, commit, false);
}

function checkoutOf(top: string, revision: string, commit: string, isMergeBase: boolean): Checkout {
  const temporary = mkdtempSync(join(tmpdir(), 'sentinelsim-'));
  const remove = (): void => rmSync(temporary, { recursive: true, force: true });
  // Compose names a project after its folder.
  const root = join(temporary, 'tree', basename(top));
  const missing = new Map(checkOut(top, commit, root, join(temporary, 'index')));
  if (missing.has(root)) {
    remove();
    throw new EnvironmentError(
      `error: git cannot check out ${revision}: ${missing.get(root)}\nFix: Check it out in a folder, and pass that to --baseline.`,
    );
  }
  // The readers find the root of a project by this folder.
  mkdirSync(join(root, '.git'), { recursive: true });
  const renames = renamesSince(top, commit);
  const real = (path: string): string =>
    existsSync(path) ? realpathSync(path) : join(real(dirname(path)), basename(path));
  const inTree = (path: string): string =>
    relative(
      realpathSync(top),
      statSync(path, { throwIfNoEntry: false })?.isDirectory()
        ? real(path)
        : join(real(dirname(path)), basename(path)),
    );
  const pathOf = (path: string): string => {
    const name = inTree(path);
    return name.startsWith(`..${sep}`) ? path : join(root, renames.get(name) ?? name);
  };
  return {
    root,
    top,
    commit,
    isMergeBase,
    pathOf,
    isInMissingSubmodule: (path) => [...missing.keys()].some((each) => pathOf(path).startsWith(each + sep)),
    isIgnored: (path) =>
      existsSync(path) && git(top, ['check-ignore', '--quiet', '--', inTree(path)]) !== null,
    remove,
  };
}
