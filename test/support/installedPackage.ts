/** The packed package, installed outside the checkout once for all test files of a run. */
import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { splitCommandLine } from '../../src/input/compose/parser/commandLine.ts';
import { runCli } from './cli.ts';
import { sharedFolder } from './sharedFolder.ts';
import { temporaryFolder } from './temporaryFolder.ts';

/** The environment without what npm and vitest add, which would lead a nested call back to the checkout. */
export const USER_ENV = {
  ...Object.fromEntries(
    Object.entries(process.env).filter(
      ([name]) =>
        !/^(npm_(config_local_prefix|package_|lifecycle_|command)|INIT_CWD|VITEST|NODE_ENV|FORCE_COLOR)/.test(
          name,
        ),
    ),
  ),
  NO_COLOR: '1',
};

const npm = (cwd, ...args) =>
  execFileSync('npm', args, { cwd, encoding: 'utf8', env: USER_ENV, stdio: 'pipe' });

export function npmInstall(folder, ...packages) {
  if (!existsSync(join(folder, 'package.json'))) writeFileSync(join(folder, 'package.json'), '{}');
  npm(folder, 'install', '--no-audit', '--no-fund', '--prefer-offline', ...packages);
}

const sharedInstallation = () =>
  sharedFolder('installed', (folder) => {
    const tarball = npm('.', 'pack', '--silent', '--ignore-scripts', '--pack-destination', folder).trim();
    // The optional peers must not conflict with the versions that a project already has.
    npmInstall(folder, `./${tarball}`, 'vitest@4', 'fast-check@4', 'ioredis@5', 'bullmq@5', '@types/node@20');
  });

/** Returns the path of the tarball. */
export async function packedProduct(): Promise<string> {
  const folder = await sharedInstallation();
  return join(
    folder,
    readdirSync(folder).find((name) => name.endsWith('.tgz')),
  );
}

/** Returns a new empty project that has sentinelsim, vitest, fast-check and ioredis. Install nothing else in it. */
export async function installedProject(): Promise<string> {
  const folder = await sharedInstallation();
  const project = temporaryFolder();
  writeFileSync(join(project, 'package.json'), '{}');
  symlinkSync(join(folder, 'node_modules'), join(project, 'node_modules'));
  return project;
}

/** The project's test files then share one warm process, with the garbage collection of our own tests. */
export function tuneVitest(project) {
  const execArgv = ['--max-semi-space-size=64', '--no-allocation-site-pretenuring', '--no-parallel-scavenge'];
  const test = { isolate: false, maxWorkers: 1, execArgv };
  writeFileSync(join(project, 'vitest.config.mjs'), `export default ${JSON.stringify({ test })};`);
}

/** Runs a line that calls sentinelsim. The installed command would spend most of a long call warming up. */
export async function runInProcess(command, project, expectedStatus = 0) {
  const { words } = splitCommandLine(command);
  const { status, out, err } = await runCli(words.slice(words.indexOf('sentinelsim') + 1), { cwd: project });
  expect(status, `${command}\n${out}${err}`).toBe(expectedStatus);
  return out.trimEnd();
}
