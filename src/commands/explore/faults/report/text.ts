/** The terminal, Markdown and CSV reports of a study with named faults or a range. */

import { assumptionItems, footerLines } from '../../../../cli/footer.ts';
import { briefLine, headlineOf, knownFailureTexts, noteLines } from '../../../../cli/screen.ts';
import { knownAdviceLines } from '../../../../cli/testAdvice.ts';
import { alignColumns } from '../../../../util/text/columns.ts';
import { csvCell, escapeMarkdown, markdownCode } from '../../../../util/text/escapes.ts';
import type { Paint } from '../../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, wrap } from '../../../../util/text/wrap.ts';
import type { FaultAnswer, FaultVariant } from '../../shared/faultAnswer.ts';
import { bordersLimit, extentItems, figureColumnsOf, legendOf, MARKS, tableOf } from './columns.ts';

const BAR_WIDTH = 20;
const MIN_FAILURE_WIDTH = 32;
const MIN_ROWS = 4;
const COLOURS = { PASS: 'green', FAIL: 'red', INCONCLUSIVE: 'yellow' } as const;

/** Keeps the limits, the current value and the ends, and thins out the values that are closest together. */
function mainVariants({ variants }: FaultAnswer, count: number): FaultVariant[] {
  const shown = [...variants];
  const weightOf = (variant: FaultVariant, index: number): number => {
    if (bordersLimit(variant, variants)) return 3;
    if (variant.isCurrent) return 2;
    if (variant.value === null) return Number(variant.verdict === 'PASS');
    const [low, high] = [shown[index - 1]?.value ?? 0, shown[index + 1]?.value ?? 0];
    return low < high ? 1 - low / high : 1;
  };
  while (shown.length > count) {
    const weights = shown.map(weightOf);
    shown.splice(weights.lastIndexOf(Math.min(...weights)), 1);
  }
  return shown;
}

/** In a range, the first figure is also drawn as a bar. */
function chartLines(
  answer: FaultAnswer,
  variants: readonly FaultVariant[],
  paint: Paint,
  isVerbose: boolean,
): string[] {
  const table = tableOf(answer, variants);
  const [column] = figureColumnsOf(answer);
  const values = variants.map((each) => column!.of(each).value ?? 0);
  const width = Math.max(...table.slice(1).map((row) => row[1]!.length));
  const room = Math.max(5, Math.min(BAR_WIDTH, PAGE_WIDTH - 3 - alignColumns(table, 3)[0]!.length));
  for (const [index, row] of answer.searched === null ? [] : table.slice(1).entries())
    row[1] = `${row[1]!.padStart(width)} ${'█'.repeat(Math.ceil((room * values[index]!) / Math.max(1, ...values)))}`;
  const [head, ...rows] = alignColumns(table, 3);
  const nameWidth = Math.max(...table.map(([name]) => name!.length)) + 3;
  const rowOf = ({ verdict, failure, requirements }: FaultVariant, row: string) => {
    // Unless a threshold is missed, the figures of a failed variant can look harmless.
    const showsFigures =
      verdict !== 'FAIL' ||
      isVerbose ||
      requirements.some((each) => each.verdict === 'missed' && each.limit !== null);
    const text = showsFigures
      ? row
      : row.slice(0, nameWidth) +
        briefLine(failure!, Math.max(MIN_FAILURE_WIDTH, PAGE_WIDTH - 2 - nameWidth));
    return `${paint[COLOURS[verdict]](MARKS[verdict])} ${text}`;
  };
  return [paint.dim(`  ${head}`), ...variants.map((each, index) => rowOf(each, rows[index]!))];
}

/** The answer, what qualifies it, then the details. */
export function sentencesOf({ sentences: [first, ...others], knownFailures }: FaultAnswer): string[] {
  return [first!, ...knownFailureTexts(knownFailures), ...others];
}

export function faultStudyText(answer: FaultAnswer, paint: Paint, maxLines: number): string {
  const { verdict, variants, knownFailures } = answer;
  const [result = '', reason, ...notes] = answer.sentences;
  const { lines: head, rest } = headlineOf({ verdict, result, knownFailures, reason, notes }, paint);
  const failed = variants.filter(({ failure }) => failure !== null);
  const example = failed.find((each) => bordersLimit(each, variants)) ?? failed[0];
  const footer = footerLines({
    assumptions: answer.setup,
    alsoAssumes: extentItems(answer),
    next: [example?.command ?? '--html report.html (writes a report with charts)'],
  });
  // Two blank lines, the heads, and a legend of up to two lines.
  const freeLines = maxLines - head.length - footer.length - 5;
  const advice = knownAdviceLines(answer);
  const note = [...advice, ...noteLines(rest, Math.max(1, freeLines - MIN_ROWS - advice.length))];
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
    ...note,
    ...footer,
  ].join('\n');
}

export function faultStudyMarkdown(answer: FaultAnswer): string {
  const [first, ...others] = sentencesOf(answer).map(escapeMarkdown);
  const [heads, ...rows] = tableOf(answer).map((row) => row.map(escapeMarkdown));
  const table = [
    ['', ...heads!],
    ['---', ...heads!.map(() => '---')],
    ...rows.map((row, index) => [MARKS[answer.variants[index]!.verdict], ...row]),
  ];
  return [
    [`**${answer.verdict}: ${first}**`, ...others].join(' '),
    table.map((cells) => `| ${cells.join(' | ')} |`).join('\n'),
    legendOf(answer),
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
