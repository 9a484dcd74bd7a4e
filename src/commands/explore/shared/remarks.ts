/** A remark is a known failure of the files or of a client library. Every report tells it below its table. */

import { causeAndFixTexts } from '../../../cli/causeAndFix.ts';
import { linesText } from '../../../cli/positionText.ts';
import {
  type Headline,
  type HeadlineParts,
  headlineOf,
  knownFailureTexts,
  labelledText,
} from '../../../cli/screen.ts';
import { causeAndFixOfFailure } from '../../../cli/testAdvice.ts';
import type { Verdict } from '../../../domain/verdict/verdict.ts';
import { firstOfEach } from '../../../util/sorted.ts';
import { formatList, pluralize, withoutFullStop } from '../../../util/text/format.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, wrap } from '../../../util/text/wrap.ts';
import { isInFiles, type StudyFailure } from './studyFailures.ts';

interface Study {
  readonly knownFailures?: readonly StudyFailure[] | undefined;
  readonly warnsOfRuns?: true;
}

const isOfLibrary = ({ source }: StudyFailure): boolean => source === 'library';

const isRemark = (failure: StudyFailure): boolean => failure.isOfFiles === true || isOfLibrary(failure);

const remarksOf = ({ knownFailures = [] }: Study): StudyFailure[] => knownFailures.filter(isRemark);

/** Those that a report tells with its answer. */
export const failuresOfQuestion = ({ knownFailures = [] }: Study): StudyFailure[] =>
  knownFailures.filter((each) => !isRemark(each));

export const hasOnlyRemarks = (study: Study): boolean =>
  remarksOf(study).length > 0 && failuresOfQuestion(study).length === 0;

function remarkText(remark: StudyFailure): string {
  const { code, text, at, application } = remark;
  return [
    ...(code === 'test-fails' ? ['The files fail sentinelsim test.'] : []),
    application && at ? `${withoutFullStop(text)} (${linesText([at])}).` : text,
    ...causeAndFixTexts(causeAndFixOfFailure(remark)),
  ].join(' ');
}

/** Each remark with its advice. */
export const remarkTexts = (study: Study): string[] => remarksOf(study).map(remarkText);

/** The rows `Warning`. Unless verbose: one for a library, one for the files, and the number of the others. */
export function remarkLines(study: Study, isVerbose: boolean): string[] {
  const remarks = remarksOf(study);
  const shown = isVerbose ? remarks : firstOfEach(remarks, isOfLibrary);
  const others = remarks.filter((each) => !shown.includes(each));
  const texts = shown.map(remarkText);
  if (others.length > 0) {
    const where = others.every(isInFiles) ? 'sentinelsim check' : '--verbose';
    texts.push(`${texts.pop()} ${where} shows ${pluralize(others.length, 'more problem')}.`);
  }
  return texts.flatMap((text) => labelledText('Warning', text));
}

/** Stands beside a WARN, unless the answer has a reason of its own. `verdict` is the one that the report prints. */
function remarkReasonTexts(study: Study, verdict: Verdict | null): string[] {
  if (verdict !== 'WARN' || study.warnsOfRuns || !hasOnlyRemarks(study)) return [];
  const remarks = remarksOf(study);
  const libraries = new Set(remarks.filter(isOfLibrary).map(({ code }) => `the client ${code}`));
  const count = remarks.filter((each) => !isOfLibrary(each)).length;
  const subjects =
    count === 0 ? [...libraries] : [...libraries, `${pluralize(count, 'problem')} of the files`];
  return [`The WARN is for ${formatList(subjects)} (see below).`];
}

/** What follows the first sentence in Markdown and on a page, without a repeat of that sentence. */
export function qualificationsOf(
  study: Study & { readonly sentences: readonly string[] },
  verdict: Verdict | null,
): string[] {
  const texts = [...remarkReasonTexts(study, verdict), ...knownFailureTexts(failuresOfQuestion(study))];
  return texts.filter((text) => text !== study.sentences[0]);
}

export const withVerdict = (verdict: Verdict | null, sentence: string): string =>
  verdict === null ? sentence : `${verdict}: ${sentence}`;

export function studyHeadlineOf(
  study: Study,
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
