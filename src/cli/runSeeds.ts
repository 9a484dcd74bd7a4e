/** Runs a task once per seed, spread over worker processes. */
import type { Scenario } from '../domain/scenario/scenario.ts';
import { totalCpuMsOf } from '../domain/scenario/workload.ts';
import { inProcessMsFor, Workers } from '../experiment/pool/workers.ts';
import { type Output, startProgress } from './printing.ts';

/**
 * A task to run for each seed. This process calls `perform`; worker processes look the task up by `name` in
 * `worker.ts`.
 */
export interface SeedTask<Data, Result> {
  readonly name: string;
  readonly data: Data;
  readonly perform: (data: Data) => (seed: number) => Result;
  /** What the runs simulate, for an estimate of their time. */
  readonly scenarios: readonly Scenario[];
}

/**
 * Runs the task for consecutive seeds on all cores, with a progress bar on a terminal. Yields results in seed
 * order.
 */
export async function* runSeeds<Data, Result>(
  { name, data, perform, scenarios }: SeedTask<Data, Result>,
  { seed, runs }: { readonly seed: number; readonly runs: number },
  worker: URL,
  output: Output,
  interrupted: AbortSignal,
): AsyncGenerator<Result> {
  const inProcessMs = inProcessMsFor(totalCpuMsOf(scenarios, runs));
  const workers = new Workers(perform(data), { name, data }, worker, null, inProcessMs);
  const progress = startProgress(output, runs);
  const seeds = Array.from({ length: runs }, (_, index) => seed + index);
  let done = 0;
  try {
    for await (const result of workers.results(seeds, interrupted)) {
      yield result;
      progress.update(++done);
    }
  } finally {
    progress.clear();
    workers.close();
  }
}
