/**
 * Jobs: the units of work of a study. A job is plain JSON data and its result is a pure function of the job,
 * so any machine can run it. An executor (process pool, queue, remote machine) needs only this file.
 */
import type { Outcome } from '../../../experiment/runner/outcome.ts';

/** A batch of runs of one variant under one fault. */
export interface Job {
  /** Hex hash of the other fields and the simulator version. Jobs with equal keys have equal results. */
  readonly key: string;
  /** The cluster and its client, serialized with `serializeCluster`. Identical for all jobs of a variant. */
  readonly cluster: string;
  /** The serialized fault. Identical for all jobs of a fault. */
  readonly fault: string;
  /** The seed of the study. Run `n` derives the same seed from it in every variant. */
  readonly seed: number;
  /** The job covers the runs `first` to `first + count - 1` of this variant and fault. */
  readonly first: number;
  readonly count: number;
}

export interface JobResult {
  /** The key of the job. */
  readonly key: string;
  /** One outcome per run, in run order. */
  readonly outcomes: readonly Outcome[];
}

/**
 * Runs jobs. `play` may yield results in any order, and ends early without an error when `stop` is aborted.
 */
export interface JobExecutor {
  /** Set if jobs are neither stored nor sent to another machine. Other executors get them without secrets. */
  readonly isLocal?: boolean;
  play(jobs: readonly Job[], stop: AbortSignal): AsyncIterable<JobResult>;
  close(): Promise<void>;
}
