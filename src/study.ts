/**
 * The library entry point `sentinelsim/study`. A study compares variants of a configuration by their yearly
 * downtime and lost writes, as `sentinelsim explore` does.
 */

export { type StudyOptions, studyOf } from './analysis/study/defineStudy.ts';
export type {
  /** @deprecated Use `ExploreOptions`. */
  ExploreOptions as Exploring,
} from './analysis/study/explore.ts';
export { type ExploreOptions, explore } from './analysis/study/explore.ts';
export type {
  Job,
  JobExecutor,
  /** @deprecated Use `JobExecutor`. */
  JobExecutor as Player,
  JobResult,
} from './analysis/study/jobs.ts';
export {
  createLocalExecutor,
  /** @deprecated Use `createLocalExecutor`. */
  createLocalExecutor as onCores,
} from './analysis/study/localExecutor.ts';
export {
  runJob,
  /** @deprecated Use `runJob`. */
  runJob as playJob,
} from './analysis/study/runJob.ts';
export type {
  Study,
  StudyRequirement as RequiredOfStudy,
  Variant,
} from './analysis/study/studyDefinition.ts';
export type * from './analysis/study/studyResult.ts';
export type {
  /** @deprecated Use `YearFigureDescription`. */
  YearFigureDescription as YearFigureWords,
} from './analysis/study/studyResult.ts';
export type {
  DurationDistribution,
  /** @deprecated Use `DurationDistribution`. */
  DurationDistribution as Length,
} from './experiment/faults/durationDistributions.ts';
export type {
  RateScope,
  /** @deprecated Use `RateScope`. */
  RateScope as Per,
  StudyFaultKind,
  /** @deprecated Use `StudyFaultKind`. */
  StudyFaultKind as MishapName,
  YearlyFault,
  /** @deprecated Use `YearlyFault`. */
  YearlyFault as Fault,
} from './experiment/faults/yearlyRates.ts';
export { PRESETS } from './experiment/faults/yearlyRates.ts';
export type { Outcome, YearFigure } from './experiment/runner/outcome.ts';
