/** Studies as a library: `sentinelsim/study`. */

export type * from './analysis/study/answer.ts';
export { onCores } from './analysis/study/cores.ts';
export { type Exploring, explore } from './analysis/study/explore.ts';
export type { Job, JobResult, Player } from './analysis/study/jobs.ts';
export type { Study, StudyRequirement as RequiredOfStudy, Variant } from './analysis/study/study.ts';
export { type StudyOptions, studyOf } from './analysis/study/studyOf.ts';
export { playJob } from './analysis/study/work.ts';
export type { Fault, MishapName, Per } from './experiment/faults/faults.ts';
export { PRESETS } from './experiment/faults/faults.ts';
export type { Length } from './experiment/faults/lengths.ts';
export type { Outcome, YearFigure } from './experiment/runner/outcome.ts';
