/** The terminal and Markdown reports of a goal search. */

import { assumptionItems, footerLines } from '../../../cli/footer.ts';
import { linesText } from '../../../cli/positionText.ts';
import { clampLines, labelledText, noteLines } from '../../../cli/screen.ts';
import { fixPlaceLead } from '../../../util/parsing/diagnostic.ts';
import { alignColumns } from '../../../util/text/columns.ts';
import { escapeMarkdown, markdownCode } from '../../../util/text/escapes.ts';
import { pluralize } from '../../../util/text/format.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import type { GoalAnswer, GoalEdit } from '../shared/goalAnswer.ts';
import {
  allowIdsOfStudy,
  qualificationsOf,
  remarkLines,
  remarkTexts,
  studyHeadlineOf,
} from '../shared/report/remarks.ts';

const editText = ({ text, at }: GoalEdit): string =>
  at.length === 0 ? `${text}.` : `${text} (${fixPlaceLead(at[0]!)}${linesText(at)}).`;
const editLabelOf = ({ verdict }: GoalAnswer): string =>
  verdict === 'PASS' || verdict === 'WARN' ? 'Change' : 'Nearest';

const lackTexts = ({ commandLacks = [] }: GoalAnswer): string[] =>
  commandLacks.length === 0
    ? []
    : [`The next command lacks what you must do first: ${commandLacks.join('. ')}.`];

function tableOf({ checks, edits }: GoalAnswer): string[][] {
  const rows = checks.map(({ text, before, after, isMet }) => [
    `${isMet ? '✓' : '✗'} ${text}`,
    ...(edits.length > 0 ? [before] : []),
    after,
  ]);
  return [['  Worst run', 'Now', ...(edits.length > 0 ? ['Changed'] : [])], ...rows];
}

export function goalReportText(answer: GoalAnswer, paint: Paint, maxLines: number): string {
  const {
    verdict,
    edits,
    costs,
    sentences: [result = '', reason, ...notes],
  } = answer;
  const { lines, rest } = studyHeadlineOf(answer, { verdict, result, reason, notes }, paint);
  const [head, ...rows] = alignColumns(tableOf(answer), 3);
  const lacks = lackTexts(answer).flatMap((text) => labelledText('First', text));
  const footer = footerLines({
    assumptions: answer.setup,
    alsoAssumes: [`${pluralize(answer.runs, 'run')} in all`],
    allowIds: allowIdsOfStudy(answer),
    next: [answer.command],
  });
  const body = [
    ...lines,
    '',
    ...(rows.length === 0 ? [] : [paint.dim(head!), ...rows, '']),
    ...edits.flatMap((edit, index) => labelledText(index === 0 ? editLabelOf(answer) : '', editText(edit))),
    ...(costs.length === 0 ? [] : labelledText('Worse', costs.join(' '))),
    ...noteLines(rest),
  ];
  const ending = [...remarkLines(answer, maxLines - body.length - lacks.length - footer.length), ...lacks];
  return [...clampLines(body, maxLines - ending.length - footer.length, 0), ...ending, ...footer].join('\n');
}

export function goalMarkdown(answer: GoalAnswer): string {
  const { verdict, sentences, edits, costs } = answer;
  const [first, ...others] = sentences
    .toSpliced(1, 0, ...qualificationsOf(answer, verdict))
    .map(escapeMarkdown);
  const [head, ...rows] = tableOf(answer).map((row) => row.map((cell) => escapeMarkdown(cell.trim())));
  return [
    [`**${verdict}: ${first}**`, ...others].join(' '),
    [head!, head!.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n'),
    edits.map((edit) => `- ${editLabelOf(answer)}: ${escapeMarkdown(editText(edit))}`).join('\n'),
    escapeMarkdown(costs.join(' ')),
    ...remarkTexts(answer).map((text) => `Warning: ${escapeMarkdown(text)}`),
    `Assumes: ${escapeMarkdown(assumptionItems(answer.setup).join(' · '))}`,
    ...lackTexts(answer).map(escapeMarkdown),
    `Test it: ${markdownCode(answer.command)}`,
  ]
    .filter((text) => text !== '')
    .join('\n\n');
}
