/**
 * The library entry point `sentinelsim/study`. A study compares variants of a configuration by their yearly
 * downtime and lost writes, as `sentinelsim explore` does.
 */

export { type StudyOptions, studyOf } from './analysis/study/defineStudy.ts';
export { type ExploreOptions, explore } from './analysis/study/explore.ts';
export type { Job, JobExecutor, JobResult } from './analysis/study/jobs.ts';
export { createLocalExecutor } from './analysis/study/localExecutor.ts';
export { runJob } from './analysis/study/runJob.ts';
export type {
  Study,
  StudyRequirement as RequiredOfStudy,
  Variant,
} from './analysis/study/studyDefinition.ts';
export type * from './analysis/study/studyResult.ts';
export * from './deprecatedStudy.ts';
export type { DurationDistribution } from './experiment/faults/durationDistributions.ts';
export type { RateScope, StudyFaultKind, YearlyFault } from './experiment/faults/yearlyRates.ts';
export { PRESETS } from './experiment/faults/yearlyRates.ts';
export type { Outcome, YearFigure } from './experiment/runner/outcome.ts';
