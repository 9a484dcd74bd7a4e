/** Studies as a library: `sentinelsim/study`. */

export type * from './analysis/study/answer.ts';
export { onCores } from './analysis/study/cores.ts';
export { type Exploring, explore } from './analysis/study/explore.ts';
export type {
  Job,
  JobExecutor,
  /** @deprecated Use `JobExecutor`. */
  JobExecutor as Player,
  JobResult,
} from './analysis/study/jobs.ts';
export type { Study, StudyRequirement as RequiredOfStudy, Variant } from './analysis/study/study.ts';
export { type StudyOptions, studyOf } from './analysis/study/studyOf.ts';
export {
  runJob,
  /** @deprecated Use `runJob`. */
  runJob as playJob,
} from './analysis/study/work.ts';
export type { Length } from './experiment/faults/lengths.ts';
export type {
  Fault,
  Per,
  StudyFaultKind,
  /** @deprecated Use `StudyFaultKind`. */
  StudyFaultKind as MishapName,
} from './experiment/faults/yearlyRates.ts';
export { PRESETS } from './experiment/faults/yearlyRates.ts';
export type { Outcome, YearFigure } from './experiment/runner/outcome.ts';
