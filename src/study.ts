/**
 * The library entry point `sentinelsim/study`. A study compares variants of a configuration by their yearly
 * downtime and lost writes or under named faults, as `sentinelsim explore` does.
 */

export { type FaultStudyOptions, type StudyOptions, studyOf } from './commands/explore/defineStudy.ts';
export type { Job, JobExecutor, JobResult } from './commands/explore/jobs/jobs.ts';
export { createLocalExecutor } from './commands/explore/jobs/localExecutor.ts';
export { runJob } from './commands/explore/jobs/runJob.ts';
export type {
  FaultAnswer,
  FaultVariant,
  JudgedThreshold,
  PassingRange,
  WorstFigure,
} from './commands/explore/shared/faultAnswer.ts';
export type {
  FaultStudy,
  Study,
  StudyRequirement as RequiredOfStudy,
  Variant,
} from './commands/explore/shared/studyDefinition.ts';
export type {
  Advice,
  Answer,
  ComparedFigure,
  Comparison,
  Decision,
  Estimate,
  FaultShare,
  FigureChange,
  JudgedRequirement,
  Outages,
  RequirementVerdict,
  SingleFaultFigures,
  StudyFault,
  StudyRequirement,
  StudySetup,
  VariantAnswer,
  WorstRun,
  YearFigureDescription,
  YearFigures,
} from './commands/explore/shared/studyResult.ts';
export type { StudySetting } from './commands/explore/shared/studySetting.ts';
export { type ExploreOptions, explore } from './commands/explore/yearly/explore.ts';
export {
  type Exploring,
  type Fault,
  type Length,
  type MishapName,
  onCores,
  type Per,
  type Player,
  playJob,
  type YearFigureWords,
} from './deprecatedStudy.ts';
export type { DurationDistribution } from './experiment/faults/durationDistributions.ts';
export type { RateScope, StudyFaultKind, YearlyFault } from './experiment/faults/yearlyRates.ts';
export { PRESETS } from './experiment/faults/yearlyRates.ts';
export type { Outcome, YearFigure } from './experiment/runner/outcome.ts';
