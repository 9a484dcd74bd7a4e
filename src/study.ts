/**
 * The library entry point `sentinelsim/study`. A study compares variants of a configuration by their yearly
 * downtime and lost writes or under named faults, as `sentinelsim explore` does.
 */

export { type FaultStudyOptions, type StudyOptions, studyOf } from './commands/explore/defineStudy.ts';
export { type ExploreOptions, explore } from './commands/explore/explore.ts';
export type {
  FaultAnswer,
  FaultVariant,
  JudgedThreshold,
  PassingRange,
  WorstFigure,
} from './commands/explore/faults/faultAnswer.ts';
export type { Job, JobExecutor, JobResult } from './commands/explore/jobs.ts';
export { createLocalExecutor } from './commands/explore/localExecutor.ts';
export { runJob } from './commands/explore/runJob.ts';
export type {
  FaultStudy,
  Study,
  StudyRequirement as RequiredOfStudy,
  Variant,
} from './commands/explore/studyDefinition.ts';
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
} from './commands/explore/studyResult.ts';
export type { StudySetting } from './commands/explore/studySetting.ts';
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
