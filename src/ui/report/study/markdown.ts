/** The answer of a study for a comment on a pull request. */
import type { Answer } from '../../../analysis/study/answer.ts';
import { count } from '../../../util/text/numbers.ts';
import { yearlyText } from '../../../util/text/yearlyNumbers.ts';
import { estimateText } from './text.ts';

const cell = (text: string) => text.replaceAll('|', '\\|');
const row = (cells: readonly string[]) => `| ${cells.map(cell).join(' | ')} |`;

/** What differs from the reference for sure; nothing where the interval holds zero. */
function changeText(answer: Answer, place: number, figure: Answer['figures'][number]): string {
  const change = answer.variants[place]!.difference?.[figure.name];
  if (change === undefined || change.high === null || (change.low <= 0 && change.high >= 0)) return '';
  return ` (${change.value > 0 ? '+' : '−'}${yearlyText(Math.abs(change.value), figure.unit)})`;
}

export function studyMarkdown(answer: Answer): string {
  const { sentences, figures, variants, requirements, turns, runs, command } = answer;
  const marks = { met: '✓', missed: '✗', open: '?' } as const;
  const [first = '', ...others] = sentences;
  return [
    `**${first}** ${others.join(' ')}`.trim(),
    '',
    row(['a year', ...figures.map(({ label }) => label), ...requirements.map(({ text }) => text)]),
    row(['---', ...figures.map(() => '---:'), ...requirements.map(() => ':---:')]),
    ...variants.map(({ name, isRecommended, year, requirements: judged }, place) =>
      row([
        isRecommended ? `**${name}**` : name,
        ...figures.map(
          (figure) => estimateText(year[figure.name], figure.unit) + changeText(answer, place, figure),
        ),
        ...judged.map(({ verdict }) => marks[verdict]),
      ]),
    ),
    '',
    ...(turns === null ? [] : [turns, '']),
    `${count(runs, 'run')}, 95 % intervals. Again: \`${command}\``,
  ].join('\n');
}
