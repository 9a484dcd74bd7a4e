/** The terminal, Markdown and CSV reports of a study with named faults or a range. */

import {
  type CauseAndFix,
  causeAndFixLines,
  causeAndFixTexts,
  rowLines,
} from '../../../../cli/causeAndFix.ts';
import { assumptionItems, footerLines } from '../../../../cli/footer.ts';
import { type Headline, noteLines } from '../../../../cli/screen.ts';
import { afterOptions, afterText } from '../../../../domain/runResult/followUpText.ts';
import { alignColumns } from '../../../../util/text/columns.ts';
import { csvCell, escapeLine, escapeMarkdown, markdownCode } from '../../../../util/text/escapes.ts';
import type { Paint } from '../../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, wrap } from '../../../../util/text/wrap.ts';
import { worstAfterRun } from '../../../../verdict/followUpFailures.ts';
import type { FaultAnswer, FaultVariant } from '../../shared/faultAnswer.ts';
import {
  allowIdsOfStudy,
  failuresOfQuestion,
  qualificationsOf,
  remarkLines,
  remarkTexts,
  studyHeadlineOf,
  withVerdict,
} from '../../shared/report/remarks.ts';
import { hasTypicalRuns } from '../comparison.ts';
import { bordersLimit, failedExampleOf } from '../failedExample.ts';
import { fullNameOf } from '../sentences.ts';
import { unequalPassesOf } from '../unequalPasses.ts';
import { extentItems, figureColumnsOf, legendOf, MARKS, shownVerdictOf, tableOf } from './columns.ts';

const BAR_WIDTH = 20;
const MIN_ROWS = 4;
/** A long list makes the report longer, and does not displace its notes. */
const MIN_LIST_NOTE_LINES = 4;
const COLOURS = { PASS: 'green', FAIL: 'red', INCONCLUSIVE: 'yellow' } as const;

/** Keeps all of a list. Of a range it keeps the limits, the current value, those that the answer names and the ends, and thins out the values that are closest together. */
function mainVariants({ variants, searched }: FaultAnswer, count: number): FaultVariant[] {
  const shown = [...variants];
  if (searched === null) return shown;
  const named = unequalPassesOf(variants).flatMap(({ worst, best }) => [worst.variant, best.variant]);
  const weightOf = (variant: FaultVariant, index: number): number => {
    if (bordersLimit(variant, variants)) return 3;
    if (variant.isCurrent || named.includes(variant)) return 2;
    const [low, high] = [shown[index - 1]?.value ?? 0, shown[index + 1]?.value ?? 0];
    return low < high ? 1 - low / high : 1;
  };
  while (shown.length > count) {
    const weights = shown.map(weightOf);
    shown.splice(weights.lastIndexOf(Math.min(...weights)), 1);
  }
  return shown;
}

/** The rows with a bar of the typical downtime, if there is room. The legend of the bars is their head. */
function withDowntimeBars(table: string[][], variants: readonly FaultVariant[]): string[][] {
  if (!hasTypicalRuns(variants)) return table;
  const medians = variants.map(({ figures }) => figures[0]!.median!);
  const longestMs = Math.max(...medians.map(({ value }) => value!));
  const bars = medians.map(({ value, parts }) => {
    const detectionMs = parts.find(({ condition }) => condition === 'detection')?.value ?? 0;
    const detection = '█'.repeat(Math.round((BAR_WIDTH * detectionMs) / Math.max(1, longestMs)));
    return detection.padEnd(Math.ceil(BAR_WIDTH * (value! / longestMs)), '▒');
  });
  const cells = ['█ detection ▒ rest', ...bars];
  const wider = table.map((row, index) => [...row, cells[index]!]);
  const fits = alignColumns(wider, 3).every(({ length }) => length <= PAGE_WIDTH - 2);
  return fits && longestMs > 0 ? wider : table;
}

/** Moves the settings of long names into the head, with a column for each. */
function withSettingColumns(table: string[][], variants: readonly FaultVariant[]): string[][] {
  const first = variants.at(-1)!.varied;
  const isNamedByValues = ({ name, varied }: FaultVariant): boolean =>
    name === 'current' || name === varied?.map(({ title }) => title).join(', ');
  if (!hasTypicalRuns(variants) || first === undefined || !variants.every(isNamedByValues)) return table;
  const heads = first.map(({ name = '' }) => name);
  const rows = variants.map(({ varied, isCurrent, currentValues }) => {
    const texts = varied?.map(({ text }) => text) ?? heads.flatMap((head) => currentValues?.[head] ?? []);
    if (texts.length < heads.length) return heads.map(() => 'current');
    return isCurrent ? texts.with(-1, `${texts.at(-1)} (current)`) : texts;
  });
  return [heads, ...rows].map((cells, index) => [...cells, ...table[index]!.slice(1)]);
}

/** In a range, the first figure is also drawn as a bar. */
function chartLines(
  answer: FaultAnswer,
  variants: readonly FaultVariant[],
  paint: Paint,
  isVerbose: boolean,
): string[] {
  const table = withDowntimeBars(withSettingColumns(tableOf(answer, variants), variants), variants);
  const [column] = figureColumnsOf(answer);
  const values = variants.map((each) => column!.of(each).value ?? 0);
  const width = Math.max(...table.slice(1).map((row) => row[1]!.length));
  const room = Math.max(5, Math.min(BAR_WIDTH, PAGE_WIDTH - 3 - alignColumns(table, 3)[0]!.length));
  for (const [index, row] of answer.searched === null ? [] : table.slice(1).entries())
    row[1] = `${row[1]!.padStart(width)} ${'█'.repeat(Math.ceil((room * values[index]!) / Math.max(1, ...values)))}`;
  const [head, ...rows] = alignColumns(table, 3);
  const nameWidth = Math.max(...table.map(([name]) => name!.length)) + 3;
  const rowOf = ({ verdict, failure, briefFailure, requirements }: FaultVariant, row: string) => {
    // Unless a threshold is missed, the figures of a failed variant can look harmless. A comparison tells each failure.
    const showsFigures =
      verdict !== 'FAIL' ||
      isVerbose ||
      hasTypicalRuns(variants) ||
      requirements.some((each) => each.verdict === 'missed' && each.limit !== null);
    const text = showsFigures ? row : row.slice(0, nameWidth) + escapeLine(briefFailure ?? failure!);
    return `${paint[COLOURS[verdict]](MARKS[verdict])} ${text}`;
  };
  return [paint.dim(`  ${head}`), ...variants.map((each, index) => rowOf(each, rows[index]!))];
}

const variantText = (variant: FaultVariant): string =>
  variant.isCurrent ? 'the current configuration' : fullNameOf(variant);

/** Of the variant that is worst off in a further fault. */
function afterRowOf({ variants }: FaultAnswer): string[] {
  const variant = worstAfterRun(variants);
  if (variant === undefined) return [];
  const text = `With ${variantText(variant)}: ${afterText(variant, false)}`;
  return rowLines('After', { text, options: afterOptions(variant) });
}

/** Of the variant that fails, or else of the check that fails beside the thresholds. */
export function causeAndFixOfStudy(answer: FaultAnswer): CauseAndFix {
  const failed = answer.variants.find(({ explainedRun }) => explainedRun?.cause);
  if (failed === undefined) return { cause: failuresOfQuestion(answer)[0]?.cause };
  const { seed, cause, fix } = failed.explainedRun!;
  return { cause: `With ${variantText(failed)} (seed ${seed}): ${cause}`, fixes: fix ? [fix] : [] };
}

function headlineOfStudy(answer: FaultAnswer, paint: Paint): Headline {
  const { variants } = answer;
  const [result = '', ...notes] = answer.sentences;
  const parts = { verdict: shownVerdictOf(answer), result };
  if (hasTypicalRuns(variants) && variants.every(({ failure }) => failure === null))
    return studyHeadlineOf(answer, { ...parts, notes }, paint);
  return studyHeadlineOf(answer, { ...parts, reason: notes[0], notes: notes.slice(1) }, paint);
}

function nextStepsOf({ variants }: FaultAnswer, hasPage: boolean): string[] {
  const example = failedExampleOf(variants);
  if (example !== undefined) return [example.explainedRun?.command ?? example.command];
  const replays = variants.flatMap(({ otherEndings }) => otherEndings?.command ?? []).slice(0, 1);
  if (!hasPage) return [...replays, '--html report.html (writes a report with charts)'];
  return [...replays, ...variants.map(({ command }) => command)].slice(0, 1);
}

export function faultStudyText(answer: FaultAnswer, paint: Paint, maxLines: number, hasPage = false): string {
  const { variants, searched } = answer;
  const { lines: head, rest } = headlineOfStudy(answer, paint);
  const footer = footerLines({
    assumptions: answer.setup,
    alsoAssumes: extentItems(answer),
    allowIds: allowIdsOfStudy(answer),
    next: nextStepsOf(answer, hasPage),
  });
  const advice = [...afterRowOf(answer), ...causeAndFixLines(causeAndFixOfStudy(answer))];
  // Two blank lines, the heads, and a legend of up to two lines.
  const freeLines = maxLines - head.length - advice.length - footer.length - 5;
  const minRows = searched === null ? variants.length : MIN_ROWS;
  const minNoteLines = Math.min(noteLines(rest).length, MIN_LIST_NOTE_LINES);
  const remarks = remarkLines(answer, freeLines - minRows - minNoteLines);
  const noteRoom = freeLines - remarks.length - minRows;
  const note = [
    ...noteLines(rest, Math.max(searched === null ? MIN_LIST_NOTE_LINES : 1, noteRoom)),
    ...remarks,
  ];
  const shown = mainVariants(answer, freeLines - note.length);
  const hidden =
    shown.length < variants.length ? ` --verbose shows ${variants.length - shown.length} more.` : '';
  const legend = wrap(legendOf(answer) + hidden, PAGE_WIDTH).map((line) => paint.dim(line));
  return [
    ...head,
    '',
    ...(shown.length === 0
      ? []
      : [...chartLines(answer, shown, paint, maxLines === Infinity), ...legend, '']),
    ...advice,
    ...note,
    ...footer,
  ].join('\n');
}

export function faultStudyMarkdown(answer: FaultAnswer): string {
  const verdict = shownVerdictOf(answer);
  const [first, ...others] = answer.sentences
    .toSpliced(1, 0, ...qualificationsOf(answer, verdict))
    .map(escapeMarkdown);
  const [heads, ...rows] = tableOf(answer).map((row) => row.map(escapeMarkdown));
  const table = [
    ['', ...heads!],
    ['---', ...heads!.map(() => '---')],
    ...rows.map((row, index) => [MARKS[answer.variants[index]!.verdict], ...row]),
  ];
  return [
    [`**${withVerdict(verdict, first!)}**`, ...others].join(' '),
    table.map((cells) => `| ${cells.join(' | ')} |`).join('\n'),
    legendOf(answer),
    ...causeAndFixTexts(causeAndFixOfStudy(answer)).map(escapeMarkdown),
    ...remarkTexts(answer).map((text) => `Warning: ${escapeMarkdown(text)}`),
    `Assumes: ${escapeMarkdown([...assumptionItems(answer.setup), ...extentItems(answer)].join(' · '))}`,
    `Reproduce: ${markdownCode(answer.command)}`,
  ].join('\n\n');
}

export function faultStudyCsv(answer: FaultAnswer): string {
  const columns = figureColumnsOf(answer);
  const rows = answer.variants.flatMap((variant) =>
    columns.map(({ of }) => {
      const { label, unit, value, isLowerBound } = of(variant);
      return [
        variant.configuration,
        variant.value,
        variant.verdict,
        variant.runs,
        label,
        unit,
        value,
        isLowerBound ? 'yes' : 'no',
      ];
    }),
  );
  const heads = ['variant', 'value', 'verdict', 'runs', 'figure', 'unit', 'worst', 'lower bound'];
  return [heads, ...rows].map((row) => row.map(csvCell).join(',')).join('\n');
}
