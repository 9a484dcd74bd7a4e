/** A job executor that uses all cores of this machine. */
import { Workers } from '../../../experiment/pool/workers.ts';
import { mustBeAwaited } from '../../../library/awaitedCalls.ts';
import { distFile } from '../../../util/distFile.ts';
import type { Job, JobExecutor, JobResult } from './jobs.ts';
import { runJob } from './runJob.ts';

/** Creates the task handler of an `explore` worker process (`src/worker.ts`). */
export const createStudyTaskHandler = () => runJob;

/**
 * @param worker module of the worker processes; if the file does not exist, all jobs run in this process
 * @param maxProcesses null for one process per core
 * @param inProcessMs how long jobs run in this process before workers start
 */
export function createWorkerExecutor(
  worker: URL,
  maxProcesses: number | null = null,
  inProcessMs = 0,
): JobExecutor {
  const workers = new Workers<Job, JobResult>(
    runJob,
    { name: 'explore', data: null },
    worker,
    maxProcesses,
    inProcessMs,
  );
  return {
    isLocal: true,
    play: (jobs, stop) => workers.results(jobs, stop),
    close: () => mustBeAwaited('executor.close', Promise.resolve(workers.close())),
  };
}

/** Runs jobs on all cores. */
export function createLocalExecutor(...more: never[]): JobExecutor {
  if (more.length > 0) throw new TypeError('createLocalExecutor takes no arguments.');
  return createWorkerExecutor(distFile('worker.js'));
}
