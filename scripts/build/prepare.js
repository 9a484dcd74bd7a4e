/**
 * The npm `prepare` script. Builds the package, unless no source has changed since the last build: npm runs
 * `prepare` not only on install, but also on the first `npx sentinelsim` in a checkout.
 *
 * Written in plain JavaScript, because `npm install --global` from a git repository (which pre-commit uses)
 * runs this file before any dependency is installed.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { join } from 'node:path';

const SOURCES = [
  ...['models', 'properties', 'src', 'scripts'],
  ...['package.json', 'package-lock.json', 'tsconfig.json'],
  // The lab contains the lessons, the example and the rules.
  ...['examples', 'docs/reference/protocol-rules.md'],
];

/** @param {string} path */
const modifiedMs = (path) => statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;

/**
 * @param {string} path
 * @returns {number}
 */
function newestMs(path) {
  const entries = statSync(path).isDirectory() ? readdirSync(path) : [];
  return Math.max(modifiedMs(path), ...entries.map((name) => newestMs(join(path, name))));
}

const env = { ...process.env, npm_config_global: 'false' };

/** @param {string[]} args */
const npm = (...args) =>
  spawnSync(`npm ${args.join(' ')}`, { stdio: 'inherit', shell: true, env }).status ?? 1;

/**
 * Each script's last output marks its completion.
 * @param {string} script
 * @param {string} lastOutput
 */
function runIfOutdated(script, lastOutput) {
  if (!process.exitCode && modifiedMs(lastOutput) < Math.max(...SOURCES.map(newestMs)))
    process.exitCode = npm('run', script);
}

// npm does not run `prepack` for an install from git, so that script cannot emit the declarations.
const isForAnotherProject =
  ['pack', 'publish', 'link'].includes(process.env.npm_command ?? '') ||
  realpathSync(process.env.npm_config_local_prefix ?? '.') !== realpathSync('.');

if (!existsSync('node_modules/tsx')) process.exitCode = npm('ci', '--include=dev', '--ignore-scripts');
const isForSlowTests = process.argv.includes('--slow-tests');
if (isForSlowTests && !existsSync('node_modules/sentinelsim-slow-libraries'))
  process.exitCode = npm(
    'install',
    '--workspaces',
    '--include-workspace-root',
    '--include=dev',
    '--ignore-scripts',
    '--no-save',
  );
runIfOutdated('build', 'dist/testing.cjs');
// In a checkout, the command line builds the lab when it first needs it.
if (isForAnotherProject || isForSlowTests) {
  runIfOutdated('build:package-lab', 'dist/lab/index.html');
  runIfOutdated('build:types', 'dist/testing.d.cts');
}
