/**
 * What a second process buys: the same studies with --workers 1 and 2. Writes JSON. `npx tsx bench/workers.ts [runs of a variant...]`; it
 * wants the machine for itself. A machine's speed drifts by more than the difference that is asked for, so both calls take turns, and
 * each is stopped while the other plays.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

const RUNS = process.argv.length > 2 ? process.argv.slice(2).map(Number) : [500];
const VARY = ['down-after-milliseconds=1s,2s,3s,5s,10s,20s', 'failover-timeout=10s,30s,60s,180s'];
/** Of two workers; one has twice as long, so that both come as far in a turn. */
const TURN_MS = 500;

/** Not those that were asked for: a study plays whole rounds, and always the first. */
function runsIn(out: string): number {
  const lines = readFileSync(join(out, 'results.jsonl'), 'utf8').trim().split('\n');
  return lines.reduce((sum, line) => sum + (JSON.parse(line) as { outcomes: unknown[] }).outcomes.length, 0);
}

/** A call that goes on for a turn whenever it is told to. `--shard 1/1` plays all runs, whatever the results are. */
function callOf(runs: number, workers: number) {
  const out = mkdtempSync(join(tmpdir(), 'sentinelsim-'));
  const vary = VARY.flatMap((text) => ['--vary', text]);
  const extent = ['--runs', String(runs), '--shard', '1/1', '--workers', String(workers), '--out', out];
  const words = ['dist/cli.js', 'explore', 'examples/redis-ha', ...vary, ...extent, '--quiet'];
  // A group of its own, which its workers are stopped with.
  const child = spawn(process.execPath, words, { stdio: 'ignore', detached: true });
  const signal = (name: NodeJS.Signals) => child.exitCode === null && process.kill(-child.pid!, name);
  signal('SIGSTOP');
  const ended = once(child, 'exit').then(([status]) => {
    if (status === 0) call.runs = runsIn(out);
    rmSync(out, { recursive: true });
    if (status !== 0) throw new Error(`node ${words.join(' ')} ended with ${status}: has dist/ been built?`);
  });
  const call = {
    runs: 0,
    seconds: 0,
    isDone: () => child.exitCode !== null,
    async turn(): Promise<void> {
      const startedAt = performance.now();
      signal('SIGCONT');
      await Promise.race([ended, sleep((2 * TURN_MS) / workers)]);
      signal('SIGSTOP');
      call.seconds += (performance.now() - startedAt) / 1000;
    },
  };
  return call;
}

const rounded = (value: number) => Number(value.toFixed(2));

const results = [];
for (const runs of RUNS) {
  const [one, two] = [callOf(runs, 1), callOf(runs, 2)];
  while (!one.isDone() || !two.isDone()) for (const call of [one, two]) if (!call.isDone()) await call.turn();
  results.push({
    runs: two.runs,
    oneSeconds: rounded(one.seconds),
    twoSeconds: rounded(two.seconds),
    ratio: rounded(one.seconds / two.seconds),
  });
}
process.stdout.write(`${JSON.stringify({ node: process.version, results }, null, 2)}\n`);
