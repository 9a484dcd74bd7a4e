/** `npm run bench`: measures this checkout and an earlier commit in turns, and prints a table of ratios. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism, cpus, tmpdir } from 'node:os';
import { join } from 'node:path';
import { Command, Option } from 'commander';
import { integerParser } from '../src/cli/options/integerOptions.ts';
import { BenchError, buildCheckout, buildCommit, LAST_RELEASE } from './comparison/builds.ts';
import { checkCounts, countsOf } from './comparison/counts.ts';
import { isCountable, realRunMs, warmInstructions } from './comparison/measure.ts';
import { growthOf, ONE_MINUTE, WARM_RUN, type Workload, workloadsOf } from './comparison/workloads.ts';

interface Options {
  readonly against: string;
  readonly rounds: number;
  readonly quick?: true;
  readonly counts?: true;
  readonly share?: number;
  readonly write?: true;
  readonly instructions?: true;
}

type Figures = Record<string, number>;

/** Returns the figures of each build. The builds take turns at going first, because a machine's speed drifts. */
function measureRound(workloads: readonly Workload[], builds: readonly string[], round: number): Figures[] {
  const sides = builds.map((build) => ({ build, figures: {} as Figures }));
  for (const workload of workloads)
    for (const { build, figures } of round % 2 === 0 ? sides : sides.toReversed()) {
      const measured = workload(build);
      Object.assign(figures, measured);
      const [title, value] = Object.entries(measured)[0]!;
      if (builds.length > 1) process.stderr.write(`  ${title}: ${figureText(value)} in ${build}\n`);
    }
  return sides.map(({ figures }) => ({ ...figures, ...growthOf(figures) }));
}

function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  return (sorted[(sorted.length - 1) >> 1]! + sorted[sorted.length >> 1]!) / 2;
}

/** Counts keep all their digits. */
const figureText = (value: number): string =>
  (Number.isInteger(value) ? value : Number(value.toPrecision(3))).toLocaleString('en');

function tableOf(rounds: readonly (readonly Figures[])[], against: string | null): string[] {
  const hasRange = rounds.length > 1;
  const head = [
    '',
    'this checkout',
    ...(against === null ? [] : [against, 'ratio']),
    ...(hasRange ? ['range'] : []),
  ];
  const rows = Object.keys(rounds[0]![0]!).map((title) => {
    const figureOf = (side: number) => figureText(median(rounds.map((sides) => sides[side]![title]!)));
    if (against === null) return [title, figureOf(0)];
    const ratios = rounds.map(([own, other]) => other![title]! / own![title]!);
    const range = [Math.min(...ratios), Math.max(...ratios)].map((ratio) => ratio.toFixed(2)).join(' to ');
    return [title, figureOf(0), figureOf(1), median(ratios).toFixed(2), ...(hasRange ? [range] : [])];
  });
  return [head, ...rows].map(
    ([title, ...cells]) => title!.padEnd(34) + cells.map((cell) => cell.padStart(15)).join(''),
  );
}

function realProcessesLine(inputs: string, simulatedMs: number): string {
  const realMs = realRunMs(join(inputs, ONE_MINUTE));
  if (realMs === null)
    return 'Not run on real processes: redis-server and redis-sentinel must be on the PATH.';
  return `The failover of "one warm run" takes ${figureText(realMs / 1000)} s on real processes, ${figureText(realMs / simulatedMs)} times as long.`;
}

function bench(
  jsonFile: string | undefined,
  { against, rounds: roundCount, quick }: Options,
  scratch: string,
): void {
  const others = quick ? [] : [buildCommit(against)];
  const builds = [buildCheckout(), ...others];
  // The examples of the earlier commit are the ones that both builds can read.
  const inputs = builds.at(-1)!;
  const workloads = workloadsOf(inputs, scratch, quick === true);
  const rounds = Array.from({ length: quick ? 1 : roundCount }, (_, round) => {
    if (!quick) process.stderr.write(`Round ${round + 1} of ${roundCount}\n`);
    return measureRound(workloads, builds, round);
  });
  const machine = `${availableParallelism()} × ${cpus()[0]?.model}, Node ${process.version}`;
  const method = quick
    ? 'Processor time of single runs, in processes that are not warm.'
    : `Processor time, median of ${roundCount}. A ratio above 1 means that this checkout needs less.`;
  process.stdout.write(`${[machine, method, '', ...tableOf(rounds, quick ? null : against)].join('\n')}\n`);
  const counts =
    quick || !builds.every(isCountable) ? [] : builds.map((build) => countsOf(build, inputs, scratch));
  if (counts.length > 0) process.stdout.write(`\n${tableOf([counts], against).join('\n')}\n`);
  if (jsonFile !== undefined)
    writeFileSync(jsonFile, `${JSON.stringify({ machine, builds, rounds, counts }, null, 2)}\n`);
  if (quick) return;
  process.stdout.write(`\n${realProcessesLine(inputs, median(rounds.map(([own]) => own![WARM_RUN]!)))}\n`);
}

function compareInstructions(against: string): void {
  const other = buildCommit(against);
  const sides = [buildCheckout(), other].map((build) => ({
    'one warm run (instructions)': Math.round(warmInstructions(build, join(other, ONE_MINUTE))),
  }));
  process.stdout.write(`${tableOf([sides], against).join('\n')}\n`);
}

new Command('npm run bench --')
  .argument('[file]', 'also write the figures of every round to this file, as JSON')
  .option('--against <commit>', 'the commit to compare with; it is built once, in ~/.cache', LAST_RELEASE)
  .option('--rounds <n>', 'measurements of each figure', integerParser(1, 100), 3)
  .option('--quick', 'check that the benchmark works: single runs, without analyses or another commit')
  .option('--counts', 'only count runs and events, and fail if bench/counts.md has other figures')
  .addOption(new Option('--write', 'update bench/counts.md').implies({ counts: true }).conflicts('share'))
  .option('--share <n>', 'with --counts, chooses one of the long analyses', integerParser(0, 2 ** 32))
  .option('--instructions', 'only count the instructions of a warm run; needs valgrind and some minutes')
  .action((file: string | undefined, options: Options) => {
    const scratch = mkdtempSync(join(tmpdir(), 'sentinelsim-bench-'));
    try {
      if (options.counts)
        process.exitCode = checkCounts(buildCheckout(), scratch, options.write === true, options.share)
          ? 0
          : 1;
      else if (options.instructions) compareInstructions(options.against);
      else bench(file, options, scratch);
    } catch (error) {
      if (!(error instanceof BenchError)) throw error;
      process.stderr.write(`error: ${error.message}\n`);
      process.exitCode = 2;
    } finally {
      rmSync(scratch, { recursive: true });
    }
  })
  .parse();
