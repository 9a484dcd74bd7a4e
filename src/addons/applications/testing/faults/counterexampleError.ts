import type { InjectedEntry } from '../../../../domain/scenario/injectedEntry.ts';
import type { ClusterOptions } from '../arguments.ts';

/** The options with which `withCluster` repeats a run. */
export type Replay = ClusterOptions & { readonly seed: number; readonly timeline: readonly InjectedEntry[] };

/** The failure of `forAllFaults`. Its `cause` is what the body threw. */
export class CounterexampleError extends Error {
  override readonly name = 'CounterexampleError';
  /** Pass it to `withCluster` as its options to repeat the run. */
  declare readonly replay: Replay;
  /** The saved run result. Null if it could not be written. */
  declare readonly file: string | null;

  constructor(message: string, cause: unknown, replay: Replay, file: string | null) {
    super(message, { cause });
    // Not enumerable, because test runners would print them a second time.
    Object.defineProperties(this, { replay: { value: replay }, file: { value: file } });
  }
}
