import { Workers } from '../../experiment/pool/workers.ts';
import { type Output, startProgress } from './printing.ts';

/** What is to be done with each seed: here by `perform`, in other processes under its name there (`worker.ts`). */
export interface SeedWork<Data, Result> {
  readonly name: string;
  readonly data: Data;
  readonly perform: (data: Data) => (seed: number) => Result;
}

/** Does it with consecutive seeds on all cores, with a bar on a terminal. Results come in the order of the seeds. */
export async function* playSeeds<Data, Result>(
  { name, data, perform }: SeedWork<Data, Result>,
  { seed, runs }: { readonly seed: number; readonly runs: number },
  worker: URL,
  output: Output,
  interrupted: AbortSignal,
): AsyncGenerator<Result> {
  const workers = new Workers(perform(data), { name, data }, worker);
  const progress = startProgress(output, runs);
  const seeds = Array.from({ length: runs }, (_, place) => seed + place);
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
