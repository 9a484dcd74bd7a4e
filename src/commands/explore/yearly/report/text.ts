/** Formats the result of a study for a terminal: the verdict, a table of the variants, and the footer. */

import { footerLines } from '../../../../cli/footer.ts';
import { type Headline, SCREEN_LINES } from '../../../../cli/screen.ts';
import { knownAdviceLines } from '../../../../cli/testAdvice.ts';
import { capitalize, formatList, pluralize } from '../../../../util/text/format.ts';
import { shellQuote } from '../../../../util/text/shellCommand.ts';
import type { Paint } from '../../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, wrap } from '../../../../util/text/wrap.ts';
import {
  allowIdsOfStudy,
  failuresOfQuestion,
  remarkLines,
  studyHeadlineOf,
} from '../../shared/report/remarks.ts';
import type { Answer, VariantAnswer } from '../../shared/studyResult.ts';
import { changesText, scopeOf } from '../changeTexts.ts';
import { VERDICT_MARKS } from './figureTexts.ts';
import { shownYearVerdictOf } from './shownVerdict.ts';
import { singleFaultLegend } from './singleFaultColumns.ts';
import { GOAL_LEAD, goalOption, studyAssumptions } from './studyFooter.ts';
import { studyTableLines } from './terminalTable.ts';
import { detailLines, excludedFaultsText, turningRateText } from './textDetails.ts';
import {
  bestTradeOffs,
  byImportance,
  essentialCount,
  featuredVariantOf,
  inTableOrder,
  worseVariantTexts,
} from './variantRows.ts';

const MAX_ROWS = 10;
const MAX_REMARK_LINES = 10;

interface StudyTextOptions {
  readonly isVerbose?: boolean;
  /** The lines that are left for the default report. */
  readonly maxLines?: number;
}

const paragraphs = (texts: readonly string[]) => texts.flatMap((text) => wrap(text, PAGE_WIDTH));
const spaced = (lines: readonly string[]) => (lines.length === 0 ? [] : [...lines, '']);

function studyHeadline(answer: Answer, paint: Paint, isVerbose: boolean): Headline {
  const { sentences, recommended } = answer;
  // The last sentence repeats the row of the recommended variant.
  const isRepeated = !isVerbose && recommended !== null && sentences.length > 1;
  const [result = '', ...notes] = isRepeated ? sentences.slice(0, -1) : sentences;
  if (!isVerbose && answer.decision !== 'trade-off') notes.push(...turningRateText(answer));
  return studyHeadlineOf(answer, { verdict: shownYearVerdictOf(answer), result, notes }, paint);
}

const MARK_MEANINGS = { met: 'met', missed: 'missed', open: 'undecided (too few runs)' } as const;

function legendText(rows: readonly VariantAnswer[]): string[] {
  const used = new Set(rows.flatMap(({ requirements }) => requirements.map(({ verdict }) => verdict)));
  const items = (['met', 'missed', 'open'] as const)
    .filter((verdict) => used.has(verdict))
    .map((verdict) => `${VERDICT_MARKS[verdict]} ${MARK_MEANINGS[verdict]}`);
  return items.length === 0 ? [] : [items.join(', ')];
}

/** For each requirement, how many variants meet it, miss it or are undecided. */
function requirementTexts({ requirements, variants }: Answer): string[] {
  if (variants.length === 1) return [];
  return requirements.map((requirement, index) => {
    const counts = (['met', 'missed', 'open'] as const).flatMap((verdict) => {
      const { length } = variants.filter((variant) => variant.requirements[index]!.verdict === verdict);
      return length === 0 ? [] : [`${verdict === 'open' ? 'undecided for' : `${verdict} by`} ${length}`];
    });
    const isMissedInTest = variants.some(
      (variant) => variant.testFailure !== undefined && variant.requirements[index]!.verdict === 'missed',
    );
    return `“${requirement.text}”${isMissedInTest ? '' : scopeOf([requirement])} is ${formatList(counts)} of the ${variants.length} variants.`;
  });
}

function tradeOffTexts(answer: Answer): string[] {
  // With a single alternative, the verdict describes it.
  if (answer.variants.length === 2) return [];
  return [...bestTradeOffs(answer)].map(
    ([{ versusCurrent }, title]) => `${capitalize(title)}: ${changesText(versusCurrent!.changes)}.`,
  );
}

function nextSteps(answer: Answer, isVerbose: boolean): string[] {
  const { unusedLibrary } = answer.setup;
  const { worst } = featuredVariantOf(answer);
  const replay = `${worst?.command} (worst run)`;
  return [
    ...(isVerbose ? [] : ['--verbose (margins, fault rates, worst runs)']),
    '--html report.html',
    ...(unusedLibrary === null ? [] : [`--client ${shellQuote(unusedLibrary)} (your library)`]),
    ...(isVerbose || !worst?.command || replay.length > PAGE_WIDTH - 10 ? [] : [replay]),
  ];
}

function reportLines(
  answer: Answer,
  paint: Paint,
  rowCount: number,
  notes: readonly string[],
  remarkRoom: number,
) {
  const isVerbose = remarkRoom === Infinity;
  const { variants, goal } = answer;
  const shown = byImportance(answer).slice(0, rowCount);
  const rows = inTableOrder(answer).filter((variant) => shown.includes(variant));
  const hidden = variants.length - rows.length;
  const tableNotes = [
    ...legendText(rows),
    ...(hidden > 0 ? [`--verbose shows ${pluralize(hidden, 'more variant')}`] : []),
  ];
  const { lines, rest } = studyHeadline(answer, paint, isVerbose);
  // Only a failed test has a Cause. The Fix of a mere warning would not change the table.
  const explained = failuresOfQuestion(answer).filter(({ cause }) => cause !== undefined);
  return [
    ...spaced(lines),
    ...spaced(knownAdviceLines({ ...answer, knownFailures: explained }, isVerbose)),
    ...spaced([
      ...studyTableLines(answer, rows, paint, isVerbose),
      ...paragraphs([...singleFaultLegend(answer), tableNotes.join(' · ')]).map((line) => paint.dim(line)),
    ]),
    ...spaced([
      ...paragraphs([...rest, ...worseVariantTexts(answer, rows), ...notes]),
      ...(goal === null ? [] : [`${GOAL_LEAD} ${goalOption(goal)}`]),
    ]),
    ...(isVerbose ? detailLines(answer, paint) : []),
    ...remarkLines(answer, remarkRoom),
    ...footerLines({
      assumptions: answer.setup,
      alsoAssumes: studyAssumptions(answer),
      allowIds: allowIdsOfStudy(answer.timelines ?? answer),
      next: nextSteps(answer, isVerbose),
    }),
  ];
}

export function studyText(
  answer: Answer,
  paint: Paint,
  { isVerbose = false, maxLines = SCREEN_LINES }: StudyTextOptions = {},
): string {
  const { variants, caveats } = answer;
  const explanations = [...tradeOffTexts(answer), ...requirementTexts(answer)];
  if (isVerbose) return reportLines(answer, paint, variants.length, explanations, Infinity).join('\n');
  // To fit the screen, drop the less important rows, then the notes from the last, then the best trade-offs and the later remarks.
  let notes = [...explanations, ...caveats, ...excludedFaultsText(answer)];
  // The user has written each value of a single list, so only a grid loses rows.
  const minRows = variants.every(({ values }) => values.length === 1) ? variants.length : 2;
  let rowCount = Math.min(variants.length, Math.max(minRows, MAX_ROWS));
  for (;;) {
    const lines = reportLines(answer, paint, rowCount, notes, MAX_REMARK_LINES);
    if (lines.length <= maxLines) return lines.join('\n');
    if (notes.length === 0 && rowCount <= minRows)
      return reportLines(answer, paint, rowCount, [], 0).join('\n');
    if (rowCount > Math.max(essentialCount(answer), minRows, 3) || notes.length === 0) rowCount--;
    else notes = notes.slice(0, -1);
  }
}

/** The table that is shown while the study runs. */
export function interimTableLines(answer: Answer, paint: Paint): string[] {
  return studyTableLines(answer, byImportance(answer).slice(0, MAX_ROWS), paint);
}
