/** Formats the result of a study as Markdown, for a pull request comment. */
import type { Answer } from '../../../analysis/study/studyResult.ts';
import { pluralize } from '../../../util/text/format.ts';
import { formatYearlyValue } from '../../../util/text/formatEstimates.ts';
import { estimateText } from './text.ts';

const escapeCell = (text: string) => text.replaceAll('|', '\\|');
const tableRow = (cells: readonly string[]) => `| ${cells.map(escapeCell).join(' | ')} |`;

/** The difference from the reference variant. Empty if its confidence interval includes zero. */
function changeText(answer: Answer, index: number, figure: Answer['figures'][number]): string {
  const change = answer.variants[index]!.difference?.[figure.name];
  if (change === undefined || change.high === null || (change.low <= 0 && change.high >= 0)) return '';
  return ` (${change.value > 0 ? '+' : '−'}${formatYearlyValue(Math.abs(change.value), figure.unit)})`;
}

export function studyMarkdown(answer: Answer): string {
  const { sentences, figures, variants, requirements, turns, runs, command } = answer;
  const marks = { met: '✓', missed: '✗', open: '?' } as const;
  const [first = '', ...others] = sentences;
  return [
    `**${first}** ${others.join(' ')}`.trim(),
    '',
    tableRow(['a year', ...figures.map(({ label }) => label), ...requirements.map(({ text }) => text)]),
    tableRow(['---', ...figures.map(() => '---:'), ...requirements.map(() => ':---:')]),
    ...variants.map(({ name, isRecommended, year, requirements: results }, index) =>
      tableRow([
        isRecommended ? `**${name}**` : name,
        ...figures.map(
          (figure) => estimateText(year[figure.name], figure.unit) + changeText(answer, index, figure),
        ),
        ...results.map(({ verdict }) => marks[verdict]),
      ]),
    ),
    '',
    ...(turns === null ? [] : [turns, '']),
    `${pluralize(runs, 'run')}, 95 % intervals. Again: \`${command}\``,
  ].join('\n');
}
