/**
 * The work of a study in pieces that any machine can do: a job is plain JSON data, its result a pure function of it. Whoever plays
 * jobs (processes, a queue, another machine) needs this file alone.
 */
import type { Outcome } from '../../experiment/runner/outcome.ts';

/** Some runs of one variant under one kind of fault. */
export interface Job {
  /** A hash of all that follows and of the version of the simulator: equal keys have equal results. Hexadecimal. */
  readonly key: string;
  /** The cluster and its application, as text (`plainText`): the same for all jobs of a variant. */
  readonly cluster: string;
  /** What happens, as text: the same for all jobs of a fault. */
  readonly fault: string;
  /** Luck: run `n` has the same in every variant. */
  readonly seed: number;
  /** Runs `first` to `first + count - 1` of this variant and fault. */
  readonly first: number;
  readonly count: number;
}

export interface JobResult {
  /** Of the job. */
  readonly key: string;
  /** In the order of its runs. */
  readonly outcomes: readonly Outcome[];
}

/** Whoever carries out jobs. Results may come in any order; it ends early, without an error, when `stop` is given. */
export interface JobExecutor {
  play(jobs: readonly Job[], stop: AbortSignal): AsyncIterable<JobResult>;
  close(): Promise<void>;
}
