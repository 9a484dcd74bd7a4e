/**
 * Runs a study: simulates the variants of a deployment under a year of faults, in batches, and ranks them.
 */

import { setImmediate } from 'node:timers/promises';
import { limitOf } from '../../../experiment/requirements/evaluateRequirement.ts';
import { mustBeIterated } from '../../../library/awaitedCalls.ts';
import { distFile } from '../../../util/distFile.ts';
import { interruptibly } from '../../../util/interruptibly.ts';
import {
  aBoolean,
  aFunction,
  anObject,
  aString,
  aWholeNumber,
  checkOptions,
  expecting,
  isRecord,
  type OptionChecks,
} from '../../../util/parsing/options.ts';
import { withGoalResult } from '../goal/goalYear.ts';
import type { JobExecutor, JobResult } from '../jobs/jobs.ts';
import { createLocalExecutor } from '../jobs/localExecutor.ts';
import { assertRunsWithoutFiles, withoutPasswords } from '../jobs/storedJobs.ts';
import type { FaultAnswer } from '../shared/faultAnswer.ts';
import type { FaultStudy, Study } from '../shared/studyDefinition.ts';
import type { Answer } from '../shared/studyResult.ts';
import { AdaptiveSampler } from './adaptiveSampler.ts';
import { buildStudyResult } from './buildStudyResult.ts';
import { comparedVariantsOf } from './comparedTargets.ts';
import { measureSingleFaults } from './singleFaultFigures.ts';
import type { SampledVariant } from './statistics.ts';
import { knownFailuresOfStudy } from './studyVerdict.ts';
import { rejectedOf } from './summary.ts';
import { isSharedFailure, testVariant } from './testVariant.ts';
import { withTimelineResult } from './timelines.ts';
import { saveWorstRun } from './worstRun.ts';

export interface ExploreOptions {
  /** The executor that runs the jobs; the caller must close it. Default: all cores of this machine. */
  readonly player?: JobExecutor;
  /** Gives `player` the scripts and passwords as they are. A deployment with scripts needs it, unless `player` is local. */
  readonly withSecrets?: boolean | undefined;
  /** The number of processes for named faults, ranges and timelines. Default: one per core. */
  readonly workers?: number | undefined;
  /** Ends the study early. The last result then covers the runs so far. */
  readonly stop?: AbortSignal;
  /** Called after every job with the total number of finished runs. */
  readonly progress?: (runs: number) => void;
  /** Folder for the worst run of each variant. Null: no files are written. */
  readonly folder?: string | null;
}

const OPTIONS: OptionChecks<ExploreOptions> = {
  player: anObject,
  withSecrets: aBoolean,
  workers: aWholeNumber(1),
  stop: anObject,
  progress: aFunction,
  folder: aString,
};

const NEVER_ABORTED = new AbortController().signal;

/** The most runs that a study can need. Its first batch may exceed the run limit. */
export function maxRunsOf(study: Study): number {
  return Math.max(minRunsOf(study), study.runs * study.variants.length);
}

/** The runs of the first batch, after which many studies are conclusive. */
export function minRunsOf(study: Study): number {
  return new AdaptiveSampler(study).next().reduce((sum, { job }) => sum + job.count, 0);
}

/** Tests the variants that the result rests on. True if another is then the best, and may need more runs. */
async function testLeadingVariants(sampler: AdaptiveSampler, stop: AbortSignal): Promise<boolean> {
  const first = sampler.best;
  const nextUntested = () =>
    [sampler.best, ...comparedVariantsOf(sampler)].find((each) => each !== null && each.test === undefined);
  for (let next = nextUntested(); next && !stop.aborted; next = nextUntested())
    next.test = await testVariant(next.variant, sampler.study, stop);
  if (sampler.best === first || sampler.best === null) return false;
  sampler.reopen();
  return true;
}

/** Tests the current configuration if the question is about it, or if it may share the failure of a variant. */
async function testCurrent(
  { current, candidates, study }: AdaptiveSampler,
  stop: AbortSignal,
): Promise<void> {
  const failed = candidates.flatMap((each) => (each !== current && each.test?.failure ? each.test : []));
  const isAsked = study.isAboutCurrent && study.requirements.length > 0;
  if (current === null || study.goalSearch || stop.aborted || (failed.length === 0 && !isAsked)) return;
  if (!study.timelines) current.test ??= await testVariant(current.variant, study, stop);
  for (const test of failed) test.isShared = current.test && (await isSharedFailure(test, current.test));
}

/** True if the table would show more writes lost in a partition than a threshold allows that is not marked as missed. */
function losesTooMuchInPartition(sampler: AdaptiveSampler, candidate: SampledVariant): boolean {
  const results = sampler.requirementResults(candidate);
  return sampler.study.requirements.some(
    ({ expectation, isYearly, percentile }, index) =>
      expectation.kind === 'lostWrites' &&
      !isYearly &&
      percentile === null &&
      results[index]!.verdict !== 'missed' &&
      (candidate.singleFaults?.partitionLostWrites ?? 0) > limitOf(expectation)!,
  );
}

/** A study with named faults or a range has one result, and uses only `workers`, `stop` and `progress`. */
export function explore(study: FaultStudy, options?: ExploreOptions): AsyncGenerator<FaultAnswer>;
/** Yields an interim result after each batch of jobs, and the final result last. */
export function explore(study: Study, options?: ExploreOptions): AsyncGenerator<Answer>;
export function explore(
  study: Study | FaultStudy,
  options: ExploreOptions = {},
): AsyncGenerator<Answer | FaultAnswer> {
  expecting(
    'the result of studyOf',
    (value) => isRecord(value) && ('variants' in value || 'configurations' in value),
  )(study, 'explore: the study');
  checkOptions('explore', options, OPTIONS);
  return mustBeIterated('explore', answersOf(study, options));
}

async function* answersOf(
  study: Study | FaultStudy,
  options: ExploreOptions,
): AsyncGenerator<Answer | FaultAnswer> {
  const { stop = NEVER_ABORTED, progress, workers, folder = null } = options;
  let runs = 0;
  const runFaults = async (faultStudy: FaultStudy) =>
    (await import('../faults/runFaultStudy.ts')).runFaultStudy(faultStudy, {
      worker: distFile('worker.js'),
      workers,
      stop,
      onRun: () => progress?.(++runs),
    });
  if ('configurations' in study) {
    yield await runFaults(study);
    return;
  }
  const executor = options.player ?? createLocalExecutor();
  const sendsFiles = executor.isLocal === true || options.withSecrets === true;
  if (!sendsFiles) assertRunsWithoutFiles(study.variants.map(({ scenario }) => scenario));
  const sampler = new AdaptiveSampler(study);
  const deadline = performance.now() + (study.timeMs ?? Number.POSITIVE_INFINITY);
  const isOver = () => stop.aborted || performance.now() >= deadline;
  try {
    const timelines = study.timelines && (await runFaults(study.timelines));
    for (const [index, { failure, verdict }] of (timelines?.variants ?? []).entries())
      if (verdict === 'FAIL')
        sampler.candidates[index]!.test = { failure: { main: failure! }, knownFailures: async () => [] };
    do {
      for (let planned = sampler.next(); planned.length > 0; planned = sampler.next()) {
        const results = new Map<string, JobResult>();
        const jobs = planned.map(({ job }) => (sendsFiles ? job : withoutPasswords(job)));
        for await (const result of executor.play(jobs, stop)) {
          results.set(result.key, result);
          runs += result.outcomes.length;
          progress?.(runs);
        }
        sampler.addResults(planned, results);
        if (isOver()) break;
        yield buildStudyResult(sampler, { end: 'underway', worstRunOf: () => null });
      }
    } while (!study.goalSearch && (await testLeadingVariants(sampler, stop)) && !isOver());
    for (const candidate of sampler.candidates) {
      // Lets the handler of Ctrl-C run.
      await setImmediate();
      if (!stop.aborted)
        candidate.singleFaults = await interruptibly(() =>
          measureSingleFaults(candidate.variant.scenario, study.seed),
        );
    }
    for (const candidate of study.goalSearch || timelines ? [] : sampler.candidates)
      if (!stop.aborted && losesTooMuchInPartition(sampler, candidate))
        candidate.test ??= await testVariant(candidate.variant, study, stop);
    await testCurrent(sampler, stop);
    const knownFailures = stop.aborted || timelines ? [] : await knownFailuresOfStudy(sampler);
    const rejected = sampler.best && rejectedOf(sampler, sampler.bestOf(sampler.candidates))?.test;
    if (rejected && !stop.aborted) rejected.cause = (await rejected.advice?.())?.cause;
    const year = buildStudyResult(sampler, {
      end: stop.aborted ? 'stopped' : sampler.isConclusive ? 'firm' : 'budget',
      worstRunOf: (candidate) => saveWorstRun(sampler, candidate, folder),
      knownFailures,
    });
    if (study.goalSearch) yield withGoalResult(year, study, study.goalSearch);
    else yield timelines ? withTimelineResult(year, timelines) : year;
  } finally {
    if (options.player === undefined) await executor.close();
  }
}
