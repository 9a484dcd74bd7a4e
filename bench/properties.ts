/**
 * Benchmarks the overhead of property checking. Runs the example deployment under random faults for 60 s of
 * simulated time in total, in alternating batches: with every property that is expected to hold, and without
 * checkers. Writes JSON to stdout.
 */
import fc from 'fast-check';
import { tuneV8ForManyRuns } from '../src/cli/v8Flags.ts';
import { median } from '../src/domain/metrics/quantile.ts';
import { prepare } from '../src/load/prepare.ts';
import { catalogue, evaluateRun, runOf } from '../src/properties.ts';
import { Simulation } from '../src/simulation/run/simulation.ts';

tuneV8ForManyRuns();

const RUNS = 256;
const BATCHES = 9;
const WARM_UP_BATCHES = 8;
const SCENARIO_MS = 30_000;

const { deployment } = prepare('examples/redis-ha').scenario;
const runs = fc.sample(runOf(deployment, { durationMs: SCENARIO_MS, atEvents: false }), {
  numRuns: RUNS,
  seed: 1,
});
const properties = catalogue.filter(({ holds }) => holds);

let simulatedMs = 0;
function simulateUnchecked({ prepared, seed }: (typeof runs)[number]): Simulation {
  const simulation = new Simulation(prepared, seed);
  simulation.runTo();
  return simulation;
}

for (const run of runs) simulatedMs += simulateUnchecked(run).cluster.world.nowUs / 1000;

/** Returns the mean CPU time per run, in ms. */
function timeBatch(execute: (run: (typeof runs)[number]) => void): number {
  const before = process.cpuUsage();
  for (const run of runs) execute(run);
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000 / RUNS;
}

const checkedMs: number[] = [];
const uncheckedMs: number[] = [];
for (let batch = 0; batch < WARM_UP_BATCHES + BATCHES; batch++) {
  const withCheckersMs = timeBatch(({ prepared, seed }) => evaluateRun(prepared, seed, properties));
  const withoutCheckersMs = timeBatch(simulateUnchecked);
  if (batch < WARM_UP_BATCHES) continue;
  checkedMs.push(withCheckersMs);
  uncheckedMs.push(withoutCheckersMs);
}

const round = (value: number) => Number(value.toFixed(3));
const result = {
  benchmark:
    'random faults around the example deployment, 60 s of cluster time in all, every property that holds',
  node: process.version,
  runs: RUNS,
  batches: BATCHES,
  simulatedSeconds: Math.round(simulatedMs / RUNS / 1000),
  checked: { medianMs: round(median(checkedMs)), leastMs: round(Math.min(...checkedMs)) },
  unchecked: { medianMs: round(median(uncheckedMs)), leastMs: round(Math.min(...uncheckedMs)) },
  runsASecondAndCore: Math.round(1000 / median(checkedMs)),
  ratioToUnchecked: round(median(checkedMs.map((ms, batch) => ms / uncheckedMs[batch]!))),
};
process.stdout.write(`${JSON.stringify(result, null, 2)}\n`);
