/** Checks out the merge base of a git revision in a temporary folder. The repository itself is left unchanged. */

import { spawnSync } from 'node:child_process';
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
import { basename, dirname, join, relative } from 'node:path';
import { UsageError } from '../../../cli/usageError.ts';

export interface Checkout {
  readonly root: string;
  /** False in a shallow clone that lacks the merge base. The revision itself is then checked out. */
  readonly isMergeBase: boolean;
  /** The path in the checkout of a file of the working tree. */
  pathOf(path: string): string;
  isIgnored(path: string): boolean;
  remove(): void;
}

/** Null if git fails, or is not installed. */
function git(folder: string, args: readonly string[], variables: Record<string, string> = {}): string | null {
  const env = { ...process.env, ...variables };
  const { status, stdout } = spawnSync('git', args, {
    cwd: folder,
    env,
    encoding: 'utf8',
    maxBuffer: Infinity,
  });
  return status === 0 ? stdout.replace(/\n$/, '') : null;
}

/** They are no part of the change. A folder is linked, because it may be as large as `node_modules`. */
function addIgnoredFiles(top: string, root: string): void {
  const listed = git(top, ['ls-files', '-z', '--others', '--ignored', '--exclude-standard', '--directory']);
  for (const name of (listed ?? '').split('\0').filter(Boolean)) {
    const [from, to] = [top, root].map((folder) => join(folder, name.replace(/\/$/, ''))) as [string, string];
    const stat = statSync(from, { throwIfNoEntry: false });
    if (existsSync(to) || !(stat?.isDirectory() || stat?.isFile())) continue;
    try {
      mkdirSync(dirname(to), { recursive: true });
      if (stat.isDirectory()) symlinkSync(from, to, 'junction');
      else copyFileSync(from, to);
    } catch {
      // A container may own the file. If the baseline needs it, loading names it.
    }
  }
}

/** Null if `folder` is in no repository, or that has no such revision. */
export function checkOutMergeBase(folder: string, revision: string): Checkout | null {
  const top = git(folder, ['rev-parse', '--show-toplevel']);
  const commit =
    top && git(top, ['rev-parse', '--verify', '--quiet', '--end-of-options', `${revision}^{commit}`]);
  if (!top || !commit) return null;
  const mergeBase = git(top, ['merge-base', commit, 'HEAD']);
  const temporary = mkdtempSync(join(tmpdir(), 'sentinelsim-'));
  const remove = (): void => rmSync(temporary, { recursive: true, force: true });
  // Compose names a project after its folder.
  const root = join(temporary, 'tree', basename(top));
  const index = { GIT_INDEX_FILE: join(temporary, 'index') };
  mkdirSync(root, { recursive: true });
  if (
    git(top, ['read-tree', mergeBase ?? commit], index) === null ||
    git(top, ['checkout-index', '--all', '--ignore-skip-worktree-bits', `--prefix=${root}/`], index) === null
  ) {
    remove();
    throw new UsageError(
      `error: git cannot check out ${revision}\nFix: Check it out in a folder, and pass that to --baseline.`,
    );
  }
  addIgnoredFiles(top, root);
  const inTree = (path: string): string =>
    relative(realpathSync(top), join(realpathSync(dirname(path)), basename(path)));
  return {
    root,
    isMergeBase: mergeBase !== null,
    pathOf: (path) => join(root, inTree(path)),
    isIgnored: (path) =>
      existsSync(path) && git(top, ['check-ignore', '--quiet', '--', inTree(path)]) !== null,
    remove,
  };
}
