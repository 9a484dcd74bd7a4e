/** The packed package, installed outside the checkout once for all test files of a run. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, inject } from 'vitest';
import { splitCommandLine } from '../../src/input/compose/parser/commandLine.ts';
import { runCli } from './cli.ts';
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

/** Returns the error, or '' on success. */
function install(folder) {
  try {
    const tarball = npm('.', 'pack', '--silent', '--ignore-scripts', '--pack-destination', folder).trim();
    // The optional peers must not conflict with the versions that a project already has.
    npmInstall(folder, `./${tarball}`, 'vitest@4', 'fast-check@4', 'ioredis@5', 'bullmq@5', '@types/node@20');
    return '';
  } catch (error) {
    return String(error);
  }
}

async function sharedInstallation(): Promise<string> {
  const folder = join(inject('sharedFolder'), 'installed');
  const [errorFile, doneFile] = [join(folder, 'error'), join(folder, 'done')];
  const isFirst = mkdirSync(folder, { recursive: true }) !== undefined;
  if (isFirst) {
    writeFileSync(errorFile, install(folder));
    writeFileSync(doneFile, '');
  }
  while (!existsSync(doneFile)) await sleep(200);
  const error = readFileSync(errorFile, 'utf8');
  if (error !== '') throw new Error(error);
  return folder;
}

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

/** Runs a line that calls sentinelsim. The installed command would spend most of a long call warming up. */
export async function runInProcess(command, project, expectedStatus = 0) {
  const { words } = splitCommandLine(command);
  const { status, out, err } = await runCli(words.slice(words.indexOf('sentinelsim') + 1), { cwd: project });
  expect(status, `${command}\n${out}${err}`).toBe(expectedStatus);
  return out.trimEnd();
}
