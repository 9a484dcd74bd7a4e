/**
 * Measures the speed-up from a second worker process: runs the same study with --workers 1 and 2, and writes
 * JSON. Usage: `npx tsx bench/workers.ts [runs per variant...]`, on an otherwise idle machine. Machine speed
 * drifts by more than the difference being measured, so the two commands alternate, each paused while the
 * other runs.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

const RUNS = process.argv.length > 2 ? process.argv.slice(2).map(Number) : [500];
const VARY = ['down-after-milliseconds=1s,2s,3s,5s,10s,20s', 'failover-timeout=10s,30s,60s,180s'];
/**
 * Time slice of the two-worker command. The one-worker command gets twice as long, so both make similar
 * progress per slice.
 */
const TIME_SLICE_MS = 500;

/**
 * Counts the runs actually executed. This can differ from the number requested, because `explore` executes
 * runs in batches and always completes the first batch.
 */
function countRuns(out: string): number {
  const lines = readFileSync(join(out, 'results.jsonl'), 'utf8').trim().split('\n');
  return lines.reduce((sum, line) => sum + (JSON.parse(line) as { outcomes: unknown[] }).outcomes.length, 0);
}

/**
 * Starts `explore` paused; each call of `turn` resumes it for one time slice. `--shard 1/1` keeps it from
 * stopping early once the results are conclusive.
 */
function startPausedStudy(runs: number, workers: number) {
  const out = mkdtempSync(join(tmpdir(), 'sentinelsim-'));
  const vary = VARY.flatMap((text) => ['--vary', text]);
  const runOptions = ['--runs', String(runs), '--shard', '1/1', '--workers', String(workers), '--out', out];
  const args = [
    'dist/cli.js',
    'explore',
    'examples/redis-ha',
    ...vary,
    ...runOptions,
    '--quiet',
    '--fail-on',
    'never',
  ];
  // Detached into its own process group, so that its workers are paused with it.
  const child = spawn(process.execPath, args, { stdio: 'ignore', detached: true });
  const signal = (name: NodeJS.Signals) => child.exitCode === null && process.kill(-child.pid!, name);
  signal('SIGSTOP');
  const exited = once(child, 'exit').then(([status]) => {
    if (status === 0) study.runs = countRuns(out);
    rmSync(out, { recursive: true });
    if (status !== 0) throw new Error(`node ${args.join(' ')} ended with ${status}: has dist/ been built?`);
  });
  const study = {
    runs: 0,
    seconds: 0,
    isDone: () => child.exitCode !== null,
    async turn(): Promise<void> {
      const startedAt = performance.now();
      signal('SIGCONT');
      await Promise.race([exited, sleep((2 * TIME_SLICE_MS) / workers)]);
      signal('SIGSTOP');
      study.seconds += (performance.now() - startedAt) / 1000;
    },
  };
  return study;
}

const rounded = (value: number) => Number(value.toFixed(2));

const results = [];
for (const runs of RUNS) {
  const [one, two] = [startPausedStudy(runs, 1), startPausedStudy(runs, 2)];
  while (!one.isDone() || !two.isDone())
    for (const study of [one, two]) if (!study.isDone()) await study.turn();
  results.push({
    runs: two.runs,
    oneSeconds: rounded(one.seconds),
    twoSeconds: rounded(two.seconds),
    ratio: rounded(one.seconds / two.seconds),
  });
}
process.stdout.write(`${JSON.stringify({ node: process.version, results }, null, 2)}\n`);
