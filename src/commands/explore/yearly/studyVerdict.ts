/** The verdict of a yearly study: whether some variant meets the requirements, and each compared target does. */

import { COMMAND_EVIDENCE } from '../../../analysis/verdict/evidence.ts';
import { refutingInputOf } from '../../../domain/verdict/notChecked.ts';
import {
  type CheckStatus,
  decideVerdict,
  isStartFailure,
  type KnownFailure,
  type Verdict,
} from '../../../domain/verdict/verdict.ts';
import { titleOf } from '../shared/settingValues.ts';
import type { Answer } from '../shared/studyResult.ts';
import { failureWith } from '../shared/variantFailure.ts';
import { comparedVariantsOf } from './comparedTargets.ts';
import type { SampledVariant, StudyStatistics } from './statistics.ts';

function statusOf(stats: StudyStatistics, end: Answer['end']): CheckStatus {
  const isMissed = (candidate: SampledVariant) =>
    stats.requirementResults(candidate).some(({ verdict }) => verdict === 'missed');
  if (end === 'stopped') return 'unexercised';
  if (stats.candidates.every(isMissed) || comparedVariantsOf(stats).some(isMissed)) return 'failed';
  // More runs cannot help if `test` fails all variants that are left.
  return end === 'firm' || (stats.hasRunAllFaults && stats.best === null) ? 'passed' : 'unexercised';
}

/** Null without requirements, unless a failure is known. */
export function studyVerdictOf(
  stats: StudyStatistics,
  end: Answer['end'],
  knownFailures: readonly KnownFailure[],
): Verdict | null {
  if (stats.study.requirements.length === 0)
    return knownFailures.length === 0 ? null : decideVerdict([{ status: 'passed' }], knownFailures);
  const unknown = stats.candidates.flatMap(({ variant }) => refutingInputOf(variant.scenario.deployment));
  return decideVerdict([{ status: statusOf(stats, end), isRequested: true }], [...knownFailures, ...unknown]);
}

/** Judges the leading variants rather than the files, because a variant may repair an error, or cause one. */
export async function knownFailuresOfStudy(stats: StudyStatistics): Promise<KnownFailure[]> {
  const leading = new Set([...comparedVariantsOf(stats), stats.best ?? stats.bestOf(stats.candidates)]);
  const text = stats.study.timelineError;
  const failures: KnownFailure[] = text ? [COMMAND_EVIDENCE.timelineNotRun.warn(text)] : [];
  for (const candidate of leading) {
    if (candidate?.test === undefined) continue;
    const { failure, advice, knownFailures } = candidate.test;
    const own = [...(await knownFailures())];
    if (failure !== null && !own.some((each) => isStartFailure(each) || each.mayRefute === 'any'))
      own.unshift({ ...COMMAND_EVIDENCE.failedTest.warn(failure), ...(await advice?.()) });
    const name = `“${titleOf(candidate.variant, stats.study.varied)}”`;
    failures.push(...own.map((each) => (stats.study.isComparison ? failureWith(name, each) : each)));
  }
  return failures;
}
