/** Names that earlier releases exported from `study.ts`. */

export type {
  /** @deprecated Use `JobExecutor`. */
  JobExecutor as Player,
} from './commands/explore/jobs/jobs.ts';
export {
  /** @deprecated Use `createLocalExecutor`. */
  createLocalExecutor as onCores,
} from './commands/explore/jobs/localExecutor.ts';
export {
  /** @deprecated Use `runJob`. */
  runJob as playJob,
} from './commands/explore/jobs/runJob.ts';
export type {
  /** @deprecated Use `YearFigureDescription`. */
  YearFigureDescription as YearFigureWords,
} from './commands/explore/shared/studyResult.ts';
export type {
  /** @deprecated Use `ExploreOptions`. */
  ExploreOptions as Exploring,
} from './commands/explore/yearly/explore.ts';
export type {
  /** @deprecated Use `DurationDistribution`. */
  DurationDistribution as Length,
} from './experiment/faults/durationDistributions.ts';
export type {
  /** @deprecated Use `RateScope`. */
  RateScope as Per,
  /** @deprecated Use `StudyFaultKind`. */
  StudyFaultKind as MishapName,
  /** @deprecated Use `YearlyFault`. */
  YearlyFault as Fault,
} from './experiment/faults/yearlyRates.ts';
