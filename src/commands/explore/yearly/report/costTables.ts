/** The HTML tables of a study: the yearly costs of each variant, and which requirements it meets. */

import { type HtmlContent, html, type Markup, prose } from '../../../../util/html/markup.ts';
import { renderSection } from '../../../../util/html/reportPage.ts';
import { type Cell, renderTable } from '../../../../util/html/table.ts';
import { capitalize, pluralize } from '../../../../util/text/format.ts';
import { formatWithMargin, formatYearlyValue } from '../../../../util/text/formatEstimates.ts';
import type { Answer, Estimate, VariantAnswer, YearFigureDescription } from '../../shared/studyResult.ts';
import { isNumbered, shortName } from './chartLabels.ts';
import { dataTable, variantHeading } from './dataTable.ts';
import { estimateText, observedText, orderedFigures } from './figureTexts.ts';
import { singleFaultColumns, singleFaultLegend } from './singleFaultColumns.ts';
import { identityColumns, inTableOrder, statusOf } from './variantRows.ts';

const referenceTitle = ({ variants, reference }: Answer) =>
  variants.find(({ name }) => name === reference)!.title;

/** Shows a difference only if it is statistically significant. */
function differenceMarkup(difference: Estimate, { unit }: YearFigureDescription): Markup | null {
  const { value, low, high } = difference;
  if (high === null || (low <= 0 && high >= 0)) return null;
  const label = `${formatYearlyValue(Math.abs(value), unit)} ${value > 0 ? 'more' : unit === 'ms' ? 'less' : 'fewer'}`;
  return html`<small class="${value > 0 ? 'bad' : 'good'}">${prose(label)}</small>`;
}

const MAX_FAULTS = 5;

/** The table of write downtime by fault, for the faults that cost any variant the most. */
function downtimeByFaultTable(answer: Answer): Markup {
  const { variants, faults } = answer;
  const costs = faults
    .map(({ label, isApart }, index) => ({
      label,
      index,
      ms: isApart ? 0 : Math.max(...variants.map(({ shares }) => shares[index]!.year.withoutWrites.value)),
    }))
    .filter(({ ms }) => ms > 0)
    .sort((a, b) => b.ms - a.ms)
    .slice(0, MAX_FAULTS);
  return dataTable(
    answer,
    'Write downtime per year by fault',
    costs.map(({ label }) => label),
    inTableOrder(answer).map((variant) => ({
      variant,
      texts: costs.map(({ index }) => estimateText(variant.shares[index]!.year.withoutWrites, 'ms')),
    })),
    'Write downtime by fault',
  );
}

function signedText({ value, low, high }: Estimate, { unit }: YearFigureDescription): string {
  if (value === 0 && low === 0) return '0';
  const intervalWidth = (high ?? value) - low;
  return `${value < 0 ? '−' : '+'}${formatWithMargin(Math.abs(value), intervalWidth / 2, unit)}`;
}

function differencesTable(answer: Answer): Markup | null {
  const [variants, figures] = [inTableOrder(answer), orderedFigures(answer)];
  if (variants.length === 1) return null;
  return dataTable(
    answer,
    `Differences per year from ${referenceTitle(answer)}`,
    figures.map(({ label }) => capitalize(label)),
    variants.flatMap((variant) => {
      const { difference } = variant;
      if (difference === null) return [];
      return [{ variant, texts: figures.map((figure) => signedText(difference[figure.name], figure)) }];
    }),
    'All differences with confidence intervals',
  );
}

function figureMarkup({ year, difference }: VariantAnswer, figure: YearFigureDescription): Markup {
  const estimate = prose(estimateText(year[figure.name], figure.unit));
  return html`${estimate}${difference && differenceMarkup(difference[figure.name], figure)}`;
}

interface OptionalColumn {
  readonly head: string;
  happens(variant: VariantAnswer): boolean;
  cell(variant: VariantAnswer): HtmlContent;
}

/**
 * Columns for rare outcomes, such as the loss of all data. Each is shown only if its outcome occurred in some
 * variant.
 */
const OPTIONAL_COLUMNS: readonly OptionalColumn[] = [
  {
    head: 'Total data losses',
    happens: ({ emptied }) => emptied.value > 0,
    cell: ({ emptied }) => prose(estimateText(emptied, 'count')),
  },
  {
    head: 'Needed manual recovery',
    happens: ({ stuck }) => stuck > 0,
    cell: ({ stuck, runs }) => html`${stuck}<small>of ${pluralize(runs, 'run')}</small>`,
  },
];

/** With `hasSettingColumns` false, the row heading lists the settings instead. */
function costsTable(answer: Answer, hasSettingColumns: boolean): Markup {
  const figures = orderedFigures(answer);
  const identity = hasSettingColumns ? identityColumns(answer) : [];
  const optionalColumns = OPTIONAL_COLUMNS.filter(({ happens }) => answer.variants.some(happens));
  const shortHeading = (variant: VariantAnswer) =>
    html`${isNumbered(answer) ? `${shortName(answer, variant)} ` : null}<small>${statusOf(answer, variant)}</small>`;
  return renderTable({
    caption: 'Yearly figures of each variant',
    heads: [
      '',
      ...identity.map(({ head }) => head),
      ...figures.map(({ label, meaning }) => html`<span title="${meaning}">${capitalize(label)}</span>`),
      ...optionalColumns.map(({ head }) => head),
    ],
    rows: inTableOrder(answer).map((variant) => ({
      head: hasSettingColumns ? shortHeading(variant) : variantHeading(answer, variant),
      isPicked: variant.isRecommended,
      cells: [
        ...identity.map(({ cell }) => ({ content: prose(cell(variant)) })),
        ...figures.map((figure) => ({ content: figureMarkup(variant, figure) })),
        ...optionalColumns.map(({ cell }) => ({ content: cell(variant) })),
      ],
    })),
  });
}

export function singleFaultsSection(answer: Answer): Markup | null {
  const [legend] = singleFaultLegend(answer);
  if (legend === undefined) return null;
  const columns = singleFaultColumns(answer);
  return renderSection(
    { title: 'Figures of one fault', about: legend },
    renderTable({
      caption: 'What one fault does to each variant',
      heads: ['', ...columns.map(({ head }) => head)],
      rows: inTableOrder(answer).map((variant) => ({
        head: variantHeading(answer, variant),
        isPicked: variant.isRecommended,
        cells: columns.map(({ cell }) => ({ content: prose(cell(variant)) })),
      })),
    }),
  );
}

export function yearlyCostsSection(answer: Answer): Markup {
  const differenceNote =
    answer.variants.length === 1
      ? ''
      : ` A second line shows a significant difference from “${referenceTitle(answer)}”, measured with the same faults and seeds.`;
  return renderSection(
    { title: 'Figures per year', about: `Margins (±) are 95 % confidence intervals.${differenceNote}` },
    // A phone has no room for a column per setting.
    html`<div class="wide" style="overflow-x:auto">${costsTable(answer, true)}</div><div class="narrow">${costsTable(answer, false)}</div>`,
    downtimeByFaultTable(answer),
    differencesTable(answer),
  );
}

export function requirementsSection(answer: Answer): Markup | null {
  const { requirements: required, variants } = answer;
  if (required.length === 0) return null;
  const isUndecided = variants.some((variant) =>
    variant.requirements.some(({ verdict }) => verdict === 'open'),
  );
  return renderSection(
    {
      title: 'Thresholds',
      about: `Each cell shows the measured value.${isUndecided ? ' A question mark means that there were too few runs to decide.' : ''}`,
    },
    renderTable({
      caption: 'Which variant meets which threshold',
      heads: ['', ...required.map(({ text, about }) => html`${about}<b>${text}</b>`)],
      rows: inTableOrder(answer).map((variant) => ({
        head: variantHeading(answer, variant),
        isPicked: variant.isRecommended,
        cells: variant.requirements.map(
          (result, index): Cell => ({
            verdict: result.verdict,
            content: prose(observedText(result, required[index]!)),
          }),
        ),
      })),
    }),
  );
}
