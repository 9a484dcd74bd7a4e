/** A remark is a known failure that a study was not asked about. Every report tells it below its table. */

import { uniqBy } from 'es-toolkit';
import { acceptSentences } from '../../../../cli/acceptRow.ts';
import { causeAndFixTexts } from '../../../../cli/causeAndFix.ts';
import { linesText } from '../../../../cli/positionText.ts';
import {
  type Headline,
  type HeadlineParts,
  headlineOf,
  knownFailureTexts,
  labelledText,
} from '../../../../cli/screen.ts';
import { causeAndFixOfFailure } from '../../../../cli/testAdvice.ts';
import { idsToAllow, RUN_RULES } from '../../../../domain/verdict/acceptance.ts';
import type { Verdict } from '../../../../domain/verdict/verdict.ts';
import { formatList, pluralize, withoutFullStop } from '../../../../util/text/format.ts';
import type { Paint } from '../../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, wrap } from '../../../../util/text/wrap.ts';
import { isBesideQuestion, isInFiles, type StudyFailure } from '../studyFailures.ts';

interface StudyWarnings {
  readonly verdict?: Verdict | null;
  readonly knownFailures?: readonly StudyFailure[] | undefined;
  readonly warnsOfRuns?: true;
}

/** In the order of a report. */
const SUBJECTS = ['unread-file', 'failed-test', 'variant', 'library', 'files'] as const;

/** Undefined for a failure of the question. */
function subjectOf(failure: StudyFailure): (typeof SUBJECTS)[number] | undefined {
  if (failure.isUnreadFile) return 'unread-file';
  if (failure.source === 'library') return 'library';
  if (failure.isOfFiles) return failure.code === 'test-fails' ? 'failed-test' : 'files';
  return isBesideQuestion(failure) ? 'variant' : undefined;
}

const remarksOf = ({ knownFailures = [] }: StudyWarnings): StudyFailure[] =>
  SUBJECTS.flatMap((subject) => knownFailures.filter((each) => subjectOf(each) === subject));

/** Those that a report tells with its answer. */
export const failuresOfQuestion = ({ knownFailures = [] }: StudyWarnings): StudyFailure[] =>
  knownFailures.filter((each) => subjectOf(each) === undefined);

/** False if all known failures are of the files or of a library. */
export const warnsOfVariants = ({ knownFailures = [] }: StudyWarnings): boolean =>
  knownFailures.map(subjectOf).some((subject) => subject === undefined || subject === 'variant');

function remarkText(remark: StudyFailure): string {
  const { text, at, application } = remark;
  return [
    ...(subjectOf(remark) === 'failed-test' ? ['The files fail sentinelsim test.'] : []),
    application && at ? `${withoutFullStop(text)} (${linesText([at])}).` : text,
    ...causeAndFixTexts(causeAndFixOfFailure(remark)),
  ].join(' ');
}

export function allowIdsOfStudy({ verdict, knownFailures = [], warnsOfRuns }: StudyWarnings): string[] {
  return idsToAllow(verdict, [...(warnsOfRuns ? [{ allow: RUN_RULES.worseVariant }] : []), ...knownFailures]);
}

/** Each remark with its advice, and how to accept all reasons for a WARN. */
export const remarkTexts = (study: StudyWarnings): string[] => [
  ...remarksOf(study).map(remarkText),
  ...acceptSentences(allowIdsOfStudy(study)),
];

function warningRowsOf(shown: readonly StudyFailure[], all: readonly StudyFailure[]): string[] {
  const others = all.filter((each) => !shown.includes(each));
  const texts = shown.map(remarkText);
  if (others.length > 0) {
    const isChecked = others.every((each) => each.isOfFiles && isInFiles(each));
    const where = isChecked ? 'sentinelsim check' : '--verbose';
    texts.push(`${texts.pop()} ${where} shows ${pluralize(others.length, 'more problem')}.`);
  }
  return texts.flatMap((text) => labelledText('Warning', text));
}

/** The rows `Warning`: all without a limit, or else the first of each subject, as far as they fit. One is always shown. */
export function remarkLines(study: StudyWarnings, maxLines: number): string[] {
  const all = remarksOf(study);
  const shown = maxLines === Infinity ? all : uniqBy(all, subjectOf);
  while (shown.length > 1 && warningRowsOf(shown, all).length > maxLines) shown.pop();
  return warningRowsOf(shown, all);
}

function subjectText(remark: StudyFailure): string {
  if (subjectOf(remark) === 'library') return `the client ${remark.code}`;
  return remark.isOfFiles || remark.isUnreadFile ? 'the files' : (remark.variantNames ?? 'the change');
}

/** Stands beside a WARN, unless the answer has a reason of its own. `verdict` is the one that the report prints. */
function remarkReasonTexts(study: StudyWarnings, verdict: Verdict | null): string[] {
  const remarks = remarksOf(study);
  const hasOwnReason = study.warnsOfRuns || failuresOfQuestion(study).length > 0;
  if (verdict !== 'WARN' || hasOwnReason || remarks.length === 0) return [];
  const subjects = formatList([...new Set(remarks.map(subjectText))]);
  return [`The WARN is for ${remarks.length === 1 ? 'a problem' : 'problems'} with ${subjects} (see below).`];
}

/** What follows the first sentence in Markdown and on a page, without a repeat of that sentence. */
export function qualificationsOf(
  study: StudyWarnings & { readonly sentences: readonly string[] },
  verdict: Verdict | null,
): string[] {
  const texts = [...remarkReasonTexts(study, verdict), ...knownFailureTexts(failuresOfQuestion(study))];
  return texts.filter((text) => text !== study.sentences[0]);
}

export const withVerdict = (verdict: Verdict | null, sentence: string): string =>
  verdict === null ? sentence : `${verdict}: ${sentence}`;

export function studyHeadlineOf(
  study: StudyWarnings,
  parts: Omit<HeadlineParts, 'knownFailures'>,
  paint: Paint,
): Headline {
  const { lines, rest } = headlineOf({ ...parts, knownFailures: failuresOfQuestion(study) }, paint);
  const indent = ' '.repeat('WARN  '.length);
  const reason = remarkReasonTexts(study, parts.verdict).flatMap((text) =>
    wrap(text, PAGE_WIDTH - indent.length),
  );
  return { lines: [...lines, ...reason.map((line) => indent + line)], rest };
}
