/** Says each failure once, with the variants that have it. */

import { uniqBy } from 'es-toolkit';
import { idsOf } from '../../../domain/verdict/acceptance.ts';
import type { KnownFailure } from '../../../domain/verdict/verdict.ts';
import { groupBy } from '../../../util/sorted.ts';
import type { FaultVariant } from '../shared/faultAnswer.ts';
import {
  failureOfFiles,
  failureWith,
  isBesideQuestion,
  isInFiles,
  type StudyFailure,
} from '../shared/studyFailures.ts';
import { hasTypicalRuns } from './comparison.ts';
import type { Judged } from './searchRange.ts';
import { fullNameOf } from './sentences.ts';
import type { Trial } from './trial.ts';
import { namesOf, plainNameOf } from './variantNames.ts';

/** Outages within this share of each other are the same harm. */
const SAME_OUTAGE_SHARE = 0.15;

/** The check of an outage has a time limit, and much the same outage can fall on either side of it. */
function hasSameOutage({ figures: [own] }: FaultVariant, { figures: [other] }: FaultVariant): boolean {
  if (!own?.median || !other?.median || own.isLowerBound !== other.isLowerBound) return false;
  return Math.abs(own.value! - other.value!) <= SAME_OUTAGE_SHARE * own.value!;
}

interface FailureContext {
  readonly all: readonly FaultVariant[];
  readonly current: Judged | undefined;
  /** Of the current files. */
  readonly codesInFiles: () => readonly string[];
  readonly stop: AbortSignal;
}

/** A failure that is due to some of them names those, or in a range the first. */
export async function knownFailuresIn(
  accepted: readonly Judged[],
  { all, current, codesInFiles, stop }: FailureContext,
  failuresOf = async (trial: Trial): Promise<KnownFailure[]> => trial.knownFailures(),
): Promise<StudyFailure[]> {
  const found: { failure: KnownFailure; variant: FaultVariant }[] = [];
  for (const { trial, variant } of accepted)
    if (!stop.aborted) found.push(...(await failuresOf(trial)).map((failure) => ({ failure, variant })));
  // The current configuration may share a failure although it has missed a threshold.
  const isCurrentOpen = current !== undefined && !accepted.includes(current) && !stop.aborted;
  const mayBeCharged = accepted.length > 1 && found.some(({ failure }) => !isInFiles(failure));
  const ofCurrent = isCurrentOpen && mayBeCharged ? await failuresOf(current.trial) : [];
  return [...groupBy(found, ({ failure }) => failure.code).values()].map((alike) => {
    const told = alike.find((each) => !each.failure.independentFailures?.length) ?? alike[0]!;
    const first = told.variant;
    const failure = { ...told.failure, allow: idsOf(alike.map((each) => each.failure)).join(',') };
    const isAffected = (variant: FaultVariant): boolean =>
      alike.some((each) => each.variant === variant) ||
      (failure.code === 'writes-go-on' && hasSameOutage(first, variant));
    const affected = accepted.map(({ variant }) => variant).filter(isAffected);
    const isCommon = affected.length === accepted.length;
    if (ofCurrent.some(({ allow }) => allow === failure.allow)) affected.unshift(current!.variant);
    if (isBesideQuestion(failure)) {
      const isShared = isInFiles(failure)
        ? codesInFiles().includes(failure.code)
        : isCommon || affected.some(({ isCurrent }) => isCurrent);
      if (isShared) return failureOfFiles(failure);
    } else if (isCommon) return failure;
    if (first.value === null) return failureWith(namesOf(affected, all), failure);
    const isAlsoCurrent = !first.isCurrent && affected.some(({ isCurrent }) => isCurrent);
    return failureWith(`${fullNameOf(first)}${isAlsoCurrent ? ', as with the current value' : ''}`, failure);
  });
}

/** One for each check that is the first unmet one of a listed variant, with all variants that do not meet it. */
export function failureSentences(listed: readonly Judged[]): string[] {
  const all = listed.map(({ variant }) => variant);
  const keysOf = ({ trial }: Judged): string[] =>
    trial.unmetFindings.map(({ check, verdict }) => `${verdict} ${check.name}`);
  const failed = listed.filter(({ variant }) => variant.failure !== null);
  return uniqBy(failed, (each) => keysOf(each)[0]).flatMap((first) => {
    const alike = failed
      .filter((each) => keysOf(each).includes(keysOf(first)[0]!))
      .map(({ variant }) => variant);
    const { failure, verdict } = first.variant;
    const { name, requirement } = first.trial.unmetFindings[0]!.check;
    const stopped = all.filter((each) => alike.includes(each) || hasSameOutage(first.variant, each));
    if (name === 'writes-go-on' && verdict === 'FAIL' && stopped.length > alike.length)
      return [
        `Writes stop with ${namesOf(stopped, all)}, but that fails a check only with ${namesOf(alike, all)}.`,
        `Its time limit grows with down-after-milliseconds. The failure: ${failure}.`,
      ];
    const lead = `With ${namesOf(alike, all)},`;
    if (alike.every((each) => each.failure === failure)) return `${lead} ${failure}.`;
    const example = `For example, with ${plainNameOf(first.variant)}, ${failure}.`;
    if (verdict !== 'FAIL') return [`${lead} the runs are inconclusive.`, example];
    // The table has the figures of a threshold.
    if (requirement !== null && hasTypicalRuns(all)) return `${lead} "${name}" is not met.`;
    return [`${lead} the same check fails.`, example];
  });
}
