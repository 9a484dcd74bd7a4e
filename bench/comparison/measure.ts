/** Measures one build in child processes. Processor time is used because a busy machine distorts it less. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { BenchError } from './builds.ts';

const failure = (args: readonly string[], stderr: string) =>
  new BenchError(`node ${args.join(' ')} failed:\n${stderr.trim()}`);

/** The shell's `times` counts a command together with its worker processes. Its second line has their times. */
const TIMED = '"$@" >/dev/null; status=$?; times; exit $status';
const HIGHEST_VERDICT_STATUS = 1;

/** The processor time of a command in ms. It runs in a new folder below `scratch`, so that it finds no stored results. */
export function commandMs(build: string, args: readonly string[], scratch: string): number {
  const nodeArgs = [join(build, 'dist/cli.js'), ...args];
  const { status, stdout, stderr } = spawnSync('sh', ['-c', TIMED, 'sh', process.execPath, ...nodeArgs], {
    cwd: mkdtempSync(join(scratch, 'run-')),
    env: { ...process.env, LC_ALL: 'C' },
    encoding: 'utf8',
  });
  if (status === null || status > HIGHEST_VERDICT_STATUS) throw failure(nodeArgs, stderr);
  const times = [...stdout.split('\n')[1]!.matchAll(/(\d+)m([\d.]+)s/g)];
  return times.reduce(
    (sum, [, minutes, seconds]) => sum + 60_000 * Number(minutes) + 1000 * Number(seconds),
    0,
  );
}

/** Commits before the command line was split into chunks cannot be counted. */
export const isCountable = (build: string): boolean => existsSync(join(build, 'dist/chunks'));

export function countWork(
  build: string,
  args: readonly string[],
  scratch: string,
): { runs: number; events: number } {
  const cwd = mkdtempSync(join(scratch, 'run-'));
  const file = join(cwd, 'counts.json');
  const nodeArgs = [resolve('bench/comparison/countWork.js'), build, file, ...args];
  const { status, stderr } = spawnSync(process.execPath, nodeArgs, { cwd, encoding: 'utf8' });
  if (status === null || status > HIGHEST_VERDICT_STATUS || !existsSync(file))
    throw failure(nodeArgs, stderr);
  return JSON.parse(readFileSync(file, 'utf8'));
}

const CACHEGRIND = [
  '--tool=cachegrind',
  '--cache-sim=no',
  '--smc-check=all-non-file',
  '--cachegrind-out-file=/dev/null',
];
const WARM_UP_RUNS = 300;
const COUNTED_RUNS = 200;

/** The instructions of one warm run. The difference of two processes leaves the start-up out. */
export function warmInstructions(build: string, scenario: string): number {
  const instructionsOf = (runs: number): number => {
    const args = ['--predictable', 'bench/comparison/fixedRuns.js', build, scenario, String(runs)];
    const { error, status, stderr } = spawnSync('valgrind', [...CACHEGRIND, process.execPath, ...args], {
      encoding: 'utf8',
    });
    if (error !== undefined) throw new BenchError('--instructions needs valgrind on the PATH');
    const count = /I\s+refs:\s+([\d,]+)/.exec(stderr)?.[1];
    if (status !== 0 || count === undefined) throw failure(args, stderr);
    return Number(count.replaceAll(',', ''));
  };
  return (instructionsOf(WARM_UP_RUNS + COUNTED_RUNS) - instructionsOf(WARM_UP_RUNS)) / COUNTED_RUNS;
}

export function warmRuns(
  build: string,
  scenario: string,
  seconds: number,
): { runMs: number; peakMb: number } {
  const args = ['bench/comparison/warmRuns.js', build, scenario, String(seconds)];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  if (status !== 0) throw failure(args, stderr);
  return JSON.parse(stdout);
}

/** The elapsed time of a scenario on real processes in ms. Null if Redis is not installed. */
export function realRunMs(scenario: string): number | null {
  if (['redis-server', 'redis-sentinel'].some((program) => spawnSync(program, ['--version']).error))
    return null;
  const args = ['--import', 'tsx', 'scripts/record/main.ts', scenario, '--quiet'];
  const startMs = performance.now();
  const { status, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  if (status !== 0) throw failure(args, stderr);
  return performance.now() - startMs;
}
