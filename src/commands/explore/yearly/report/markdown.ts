/** Formats the result of a study as Markdown, for a pull request comment. */

import { causeAndFixTexts } from '../../../../cli/causeAndFix.ts';
import { escapeMarkdown, markdownCode } from '../../../../util/text/escapes.ts';
import { capitalize, pluralize } from '../../../../util/text/format.ts';
import { formatYearlyValue } from '../../../../util/text/formatEstimates.ts';
import {
  failuresOfQuestion,
  qualificationsOf,
  remarkTexts,
  withVerdict,
} from '../../shared/report/remarks.ts';
import type { Answer, VariantAnswer, YearFigureDescription } from '../../shared/studyResult.ts';
import { estimateText, observedText, orderedFigures, VERDICT_MARKS } from './figureTexts.ts';
import { shownYearVerdictOf } from './shownVerdict.ts';
import { singleFaultColumns, singleFaultLegend } from './singleFaultColumns.ts';
import { assumptionsLine, GOAL_LEAD, goalOption } from './studyFooter.ts';
import { excludedFaultsText } from './textDetails.ts';
import { identityColumns, inTableOrder, statusOf, worseVariantTexts } from './variantRows.ts';

const tableRow = (cells: readonly string[]) => `| ${cells.join(' | ')} |`;

/** The difference from the reference variant. Empty if its confidence interval includes zero. */
function changeText({ difference }: VariantAnswer, { name, unit }: YearFigureDescription): string {
  const change = difference?.[name];
  if (change === undefined || change.high === null || (change.low <= 0 && change.high >= 0)) return '';
  return ` (${change.value > 0 ? '+' : '−'}${formatYearlyValue(Math.abs(change.value), unit)})`;
}

function tableLines(answer: Answer): string[] {
  const { variants, requirements, decision } = answer;
  const identity = identityColumns(answer);
  const figures = orderedFigures(answer);
  const hasDataLoss = variants.some(({ emptied }) => emptied.value > 0);
  const measured = singleFaultColumns(answer);
  const figureHeads = [
    ...measured.map(({ head }) => head),
    ...[...figures.map(({ label }) => label), ...(hasDataLoss ? ['total data losses'] : [])].map(
      (label) => `${capitalize(label)} per year`,
    ),
    ...requirements.map(({ text }) => text),
  ];
  const rows = inTableOrder(answer).map((variant) => {
    const status = escapeMarkdown(statusOf(answer, variant));
    const cells = [
      ...[...identity, ...measured].map(({ cell }) => cell(variant)),
      ...figures.map(
        (figure) => estimateText(variant.year[figure.name], figure.unit) + changeText(variant, figure),
      ),
      ...(hasDataLoss ? [estimateText(variant.emptied, 'count')] : []),
      ...variant.requirements.map(
        (result, index) => `${observedText(result, requirements[index]!)} ${VERDICT_MARKS[result.verdict]}`,
      ),
    ];
    const isBold = variant.isRecommended && decision !== 'trade-off';
    return [isBold ? `**${status}**` : status, ...cells.map(escapeMarkdown)];
  });
  return [
    ['', ...identity.map(({ head }) => head), ...figureHeads].map(escapeMarkdown),
    ['---', ...identity.map(() => '---'), ...figureHeads.map(() => '---:')],
    ...rows,
  ].map(tableRow);
}

export function studyMarkdown(answer: Answer): string {
  const { sentences, variants, reference, goal, turns, caveats, runs, command } = answer;
  const verdict = shownYearVerdictOf(answer);
  const [reason = ''] = qualificationsOf(answer, verdict);
  const [first = '', ...others] = sentences.toSpliced(1, 0, reason).filter(Boolean).map(escapeMarkdown);
  const { title } = variants.find(({ name }) => name === reference)!;
  const differences =
    variants.length === 1 ? '' : ` Parentheses show significant differences from “${escapeMarkdown(title)}”.`;
  return [
    `**${withVerdict(verdict, first)}** ${others.join(' ')}`.trim(),
    tableLines(answer).join('\n'),
    `${pluralize(runs, 'run')}. Margins (±) are 95 % confidence intervals.${differences}`,
    ...failuresOfQuestion(answer).map(({ text, cause }) =>
      escapeMarkdown([text === reason ? '' : text, ...causeAndFixTexts({ cause })].join(' ')),
    ),
    ...(goal === null ? [] : [`${GOAL_LEAD} ${markdownCode(goalOption(goal))}`]),
    [
      ...worseVariantTexts(answer),
      ...singleFaultLegend(answer),
      ...(turns === null ? [] : [turns]),
      ...caveats,
      ...excludedFaultsText(answer),
    ]
      .map(escapeMarkdown)
      .join(' '),
    ...remarkTexts(answer).map((text) => `Warning: ${escapeMarkdown(text)}`),
    `Assumes: ${escapeMarkdown(assumptionsLine(answer))}`,
    `Reproduce: ${markdownCode(command)}`,
  ]
    .filter((paragraph) => paragraph !== '')
    .join('\n\n');
}
