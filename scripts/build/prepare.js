/**
 * The npm `prepare` script. Builds the package, unless no source has changed since the last build: npm runs
 * `prepare` not only on install, but also on the first `npx sentinelsim` in a checkout.
 *
 * Written in plain JavaScript, because `npm install --global` from a git repository (which pre-commit uses)
 * runs this file before any dependency is installed.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, realpathSync, rmSync, statSync, writeFileSync } from 'node:fs';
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

// esbuild is written in Go, whose default of 100 makes it spend much of a build collecting garbage.
const env = { GOGC: '400', ...process.env, npm_config_global: 'false' };

/**
 * Does nothing after a failure.
 * @param {string[]} args
 */
async function npm(...args) {
  if (process.exitCode) return;
  const [status] = await once(spawn(`npm ${args.join(' ')}`, { stdio: 'inherit', shell: true, env }), 'exit');
  process.exitCode ||= status ?? 1;
}

/**
 * Each script's last output marks its completion.
 * @param {string} script
 * @param {string} lastOutput
 */
async function runIfOutdated(script, lastOutput) {
  if (modifiedMs(lastOutput) < Math.max(...SOURCES.map(newestMs))) await npm('run', script);
}

// npm does not run `prepack` for an install from git, so that script cannot emit the declarations.
const isForAnotherProject =
  ['pack', 'publish', 'link'].includes(process.env.npm_command ?? '') ||
  realpathSync(process.env.npm_config_local_prefix ?? '.') !== realpathSync('.');

if (!existsSync('node_modules/tsx')) await npm('ci', '--include=dev', '--ignore-scripts');
const isForSlowTests = process.argv.includes('--slow-tests');
// npm links the workspace before it has installed the libraries, so the link does not show a complete install.
const INSTALL_MARKER = 'node_modules/.slow-libraries-installed';
if (isForSlowTests && !['node_modules/sentinelsim-slow-libraries', INSTALL_MARKER].every(existsSync)) {
  rmSync(INSTALL_MARKER, { force: true });
  await npm(
    'install',
    '--workspaces',
    '--include-workspace-root',
    '--include=dev',
    '--ignore-scripts',
    '--no-save',
  );
  if (!process.exitCode) writeFileSync(INSTALL_MARKER, '');
}
await runIfOutdated('build', 'dist/testing.cjs');
// In a checkout, the command line builds the lab when it first needs it.
if (isForAnotherProject || isForSlowTests)
  await Promise.all([
    runIfOutdated('build:package-lab', 'dist/lab/index.html'),
    runIfOutdated('build:types', 'dist/testing.d.cts'),
  ]);
