/** Builds the two sides of the comparison: this checkout, and a commit of its history. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';

/** A failure whose message tells the user what to do. */
export class BenchError extends Error {}

/** Release 0.11.0. */
export const LAST_RELEASE = 'b7df53f5';

const CACHE = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'sentinelsim-bench');

/** The output goes to standard error, so that standard output has only the table. */
function execute(folder: string, program: string, ...args: string[]): void {
  const { status } = spawnSync(program, args, { cwd: folder, stdio: ['ignore', 2, 2] });
  if (status !== 0) throw new BenchError(`${program} ${args.join(' ')} failed in ${folder}`);
}

export function buildCheckout(): string {
  execute('.', process.execPath, 'scripts/build/prepare.js');
  return process.cwd();
}

/** Returns the folder of the built commit, which is kept for later calls. */
export function buildCommit(name: string): string {
  const args = ['rev-parse', '--verify', '--quiet', '--end-of-options', `${name}^{commit}`];
  const { status, stdout } = spawnSync('git', args, { encoding: 'utf8' });
  if (status !== 0)
    throw new BenchError(
      `git does not find the commit ${name} here\nFix: In a shallow clone, run git fetch --unshallow. Or name another commit with --against, or use --quick, which needs none.`,
    );
  const commit = stdout.trim();
  const folder = join(CACHE, commit);
  const marker = join(folder, '.built');
  if (existsSync(marker)) return folder;
  process.stderr.write(`Building ${name} in ${folder}\n`);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  execute('.', 'git', 'archive', '--output', join(folder, 'source.tar'), commit);
  execute(folder, 'tar', '-xf', 'source.tar');
  execute(folder, 'npm', 'ci', '--include=dev', '--ignore-scripts', '--no-audit', '--no-fund');
  execute(folder, 'npm', 'run', 'build');
  writeFileSync(marker, '');
  return folder;
}
