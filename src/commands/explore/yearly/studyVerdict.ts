/** The verdict of a yearly study: whether some variant meets the requirements, and each compared target does. */

import { union } from 'es-toolkit';
import { unlessAllowed } from '../../../domain/verdict/acceptance.ts';
import { refutingInputOf, unreadFilesOf } from '../../../domain/verdict/notChecked.ts';
import {
  type CheckStatus,
  decideVerdict,
  isStartFailure,
  type KnownFailure,
  type Verdict,
} from '../../../domain/verdict/verdict.ts';
import { COMMAND_EVIDENCE } from '../../../verdict/evidence.ts';
import { titleOf } from '../shared/settingValues.ts';
import {
  codesInFilesOf,
  failureOfFiles,
  failureWith,
  isBesideQuestion,
  isInFiles,
  type StudyFailure,
} from '../shared/studyFailures.ts';
import type { Answer } from '../shared/studyResult.ts';
import { comparedVariantsOf } from './comparedTargets.ts';
import type { SampledVariant, StudyStatistics } from './statistics.ts';
import { failsFurtherCheck, type VariantTest } from './testVariant.ts';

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

async function failuresOfVariant({
  failure,
  check,
  failedChecks,
  advice,
  knownFailures,
}: VariantTest): Promise<KnownFailure[]> {
  const own = await knownFailures();
  if (failure === null || own.some((each) => isStartFailure(each) || each.mayRefute === 'any'))
    return [...own];
  const checks = union([check!], (await failedChecks?.()) ?? []);
  return [{ ...COMMAND_EVIDENCE.failedTest.warn(failure, checks), ...(await advice?.()) }, ...own];
}

/** The same failure of the current files. Undefined if they lack it, or if a requirement is about it. */
async function sharedFailureOf(
  failure: KnownFailure,
  candidate: SampledVariant,
  current: SampledVariant,
): Promise<KnownFailure | undefined> {
  const { test, variant } = candidate;
  const isOfTest = failure.code === 'test-fails';
  if (isOfTest ? test!.missed !== undefined : !isBesideQuestion(failure)) return undefined;
  if (candidate === current) return failure;
  if (variant.path !== current.variant.path) return undefined;
  if (isInFiles(failure)) {
    const codes = codesInFilesOf({ ...current.variant, isDeployment: false });
    return codes.includes(failure.code) ? failure : undefined;
  }
  if (current.test === undefined) return undefined;
  if (isOfTest && (!test!.isShared || (await failsFurtherCheck(test!, current.test)))) return undefined;
  return (await failuresOfVariant(current.test)).find(({ code }) => code === failure.code);
}

/** Judges the leading variants rather than the files, because a variant may repair an error, or cause one. */
export async function knownFailuresOfStudy(stats: StudyStatistics): Promise<StudyFailure[]> {
  const { timelineError, varied, isComparison } = stats.study;
  const leading = new Set([...comparedVariantsOf(stats), stats.best ?? stats.bestOf(stats.candidates)]);
  const current = stats.candidates.find(({ variant }) => variant.isCurrent) ?? stats.candidates[0]!;
  const failures: StudyFailure[] = timelineError
    ? unlessAllowed(current.variant.scenario.deployment, [
        COMMAND_EVIDENCE.timelineNotRun.warn(timelineError),
      ])
    : [];
  for (const candidate of leading) {
    if (candidate?.test === undefined) continue;
    const name = `“${titleOf(candidate.variant, varied)}”`;
    const { deployment } = candidate.variant.scenario;
    for (const failure of unlessAllowed(deployment, await failuresOfVariant(candidate.test))) {
      const shared = await sharedFailureOf(failure, candidate, current);
      if (shared === undefined)
        failures.push(isComparison || candidate !== current ? failureWith(name, failure) : failure);
      else if (!failures.some((each) => each.isOfFiles && each.allow === failure.allow))
        failures.push(failureOfFiles({ ...shared, allow: failure.allow }));
    }
  }
  if (failures.some(({ isUnreadFile }) => isUnreadFile)) return failures;
  return [...failures, ...unreadFilesOf(current.variant.scenario.deployment).map(failureOfFiles)];
}
