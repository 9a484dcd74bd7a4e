/** Measures one build in child processes. Processor time is used because a busy machine distorts it less. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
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
  const args = ['--import', 'tsx', 'scripts/record.ts', scenario, '--quiet'];
  const startMs = performance.now();
  const { status, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  if (status !== 0) throw failure(args, stderr);
  return performance.now() - startMs;
}
