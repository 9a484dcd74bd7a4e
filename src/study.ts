/**
 * The library entry point `sentinelsim/study`. A study compares variants of a configuration by their yearly
 * downtime and lost writes or under named faults, as `sentinelsim explore` does.
 */

export { type FaultStudyOptions, type StudyOptions, studyOf } from './commands/explore/defineStudy.ts';
export type { Job, JobExecutor, JobResult } from './commands/explore/jobs/jobs.ts';
export { createLocalExecutor } from './commands/explore/jobs/localExecutor.ts';
export { runJob } from './commands/explore/jobs/runJob.ts';
export type { FaultAnswer } from './commands/explore/shared/faultAnswer.ts';
export type { FaultStudy, Study } from './commands/explore/shared/studyDefinition.ts';
export type { Answer } from './commands/explore/shared/studyResult.ts';
export { type ExploreOptions, explore } from './commands/explore/yearly/explore.ts';
export { PRESETS, type YearlyFault } from './experiment/faults/yearlyRates.ts';
