/** Tells the known failures of a study that concern a variant from those that the current files have anyway. */

import { NOT_CHECKED_RULE } from '../../../domain/deployment/allowedRules.ts';
import { ruleOfId } from '../../../domain/deployment/ids.ts';
import { SURVIVES_RESTARTS } from '../../../domain/scenario/operations.ts';
import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { isApplicationFailure, isStartFailure, type KnownFailure } from '../../../domain/verdict/verdict.ts';
import { paragraphOf } from '../../../util/text/clauses.ts';
import { decapitalizeWord } from '../../../util/text/format.ts';
import { EVIDENCE, gatherEvidence } from '../../../verdict/evidence.ts';
import { isFollowUpFailure } from '../../../verdict/followUpFailures.ts';

export interface StudyFailure extends KnownFailure {
  /** Set if the current files have it too, and it does not bear on the question. */
  readonly isOfFiles?: true;
  /** Set if only some variants have it: their names, as in `text`. */
  readonly variantNames?: string;
}

/** True if the files show it without a run. */
export const isInFiles = ({ source }: KnownFailure): boolean =>
  ['check', 'snapshot', 'input'].includes(source);

/** False for what the compared runs have shown, and for what may refute the answer. */
export function isBesideQuestion(failure: KnownFailure): boolean {
  const { code, required, mayRefute, ineffectiveAction, allow } = failure;
  if (required || mayRefute || ineffectiveAction || isStartFailure(failure) || isFollowUpFailure(failure))
    return false;
  return (
    isInFiles(failure) ||
    isApplicationFailure(failure) ||
    code === SURVIVES_RESTARTS ||
    ruleOfId(allow) === NOT_CHECKED_RULE
  );
}

export function codesInFilesOf(prepared: PreparedRun): string[] {
  const rows = [EVIDENCE.resources, EVIDENCE.lint, EVIDENCE.uncheckedInput];
  return gatherEvidence('test', { prepared }, rows).map(({ code }) => code);
}

export const failureOfFiles = (failure: KnownFailure): StudyFailure => ({ ...failure, isOfFiles: true });

/** For a failure that only some variants have. */
export function failureWith(names: string, failure: KnownFailure): StudyFailure {
  const [first, ...others] = failure.sentences ?? [failure.text];
  const withNames = (text: string): string => `With ${names}, ${decapitalizeWord(text)}`;
  const lead = typeof first === 'string' ? withNames(first) : { ...first, main: withNames(first!.main) };
  return {
    ...failure,
    variantNames: names,
    text: paragraphOf([lead, ...others]),
    sentences: failure.sentences && [lead, ...others],
  };
}
