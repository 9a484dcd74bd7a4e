/** The HTML tables of a study: the yearly costs of each variant, and which requirements it meets. */
import type {
  Answer,
  Estimate,
  VariantAnswer,
  YearFigureDescription,
} from '../../../analysis/study/studyResult.ts';
import { type HtmlContent, html, type Markup, prose } from '../../../util/html/markup.ts';
import { renderSection } from '../../../util/html/reportPage.ts';
import { type Cell, renderTable } from '../../../util/html/table.ts';
import { formatMs, pluralize } from '../../../util/text/format.ts';
import { formatWithMargin, formatYearlyValue } from '../../../util/text/formatEstimates.ts';
import { dataTable, variantNameMarkup } from './dataTable.ts';
import { estimateText } from './text.ts';

/**
 * The row heading of a variant. The note "as it is now" marks the unchanged configuration; it is omitted when
 * several deployments are compared, since all of them are unchanged.
 */
function rowHeading({ name, isRecommended, isCurrent, settings }: VariantAnswer): HtmlContent {
  const showsCurrent = isCurrent && settings.length > 0;
  const notes = [...(isRecommended ? ['recommended'] : []), ...(showsCurrent ? ['as it is now'] : [])];
  return html`${variantNameMarkup(name)}${notes.length === 0 ? null : html` <small>${notes.join(', ')}</small>`}`;
}

/** Shows a difference only if it is statistically significant. */
function differenceMarkup(difference: Estimate, { unit }: YearFigureDescription): Markup | null {
  const { value, low, high } = difference;
  if (high === null || (low <= 0 && high >= 0)) return null;
  const label = `${formatYearlyValue(Math.abs(value), unit)} ${value > 0 ? 'more' : 'less'}`;
  return html`<small class="${value > 0 ? 'bad' : 'good'}">${prose(label)}</small>`;
}

const MAX_FAULTS = 5;

/** The table of write downtime by fault, for the faults that cost any variant the most. */
function downtimeByFaultTable({ variants, faults }: Answer): Markup {
  const costs = faults
    .map(({ name, isApart }, index) => ({
      name,
      index,
      ms: isApart ? 0 : Math.max(...variants.map(({ shares }) => shares[index]!.year.withoutWrites.value)),
    }))
    .filter(({ ms }) => ms > 0)
    .sort((a, b) => b.ms - a.ms)
    .slice(0, MAX_FAULTS);
  return dataTable(
    'Time without writes in a year, by fault',
    costs.map(({ name }) => name),
    variants.map((variant) => ({
      variant,
      texts: costs.map(({ index }) => estimateText(variant.shares[index]!.year.withoutWrites, 'ms')),
    })),
    'Which faults stop the writes',
  );
}

function signedText({ value, low, high }: Estimate, { unit }: YearFigureDescription): string {
  if (value === 0 && low === 0) return '0';
  const intervalWidth = (high ?? value) - low;
  return `${value < 0 ? '−' : '+'}${formatWithMargin(Math.abs(value), intervalWidth / 2, unit)}`;
}

function differencesTable({ variants, figures, reference }: Answer): Markup | null {
  if (variants.length === 1) return null;
  return dataTable(
    `Differences from ${reference} in a year`,
    figures.map(({ label }) => label),
    variants.flatMap((variant) => {
      const { difference } = variant;
      if (difference === null) return [];
      return [{ variant, texts: figures.map((figure) => signedText(difference[figure.name], figure)) }];
    }),
    'All differences with their intervals',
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
    head: 'all data gone',
    happens: ({ emptied }) => emptied.value > 0,
    cell: ({ emptied }) => prose(`${estimateText(emptied, 'count')} times`),
  },
  {
    head: 'mended by hand',
    happens: ({ stuck }) => stuck > 0,
    cell: ({ stuck, runs }) => html`${stuck}<small>of ${pluralize(runs, 'run')}</small>`,
  },
];

export function yearlyCostsSection(answer: Answer): Markup {
  const { figures, variants, reference } = answer;
  const optionalColumns = OPTIONAL_COLUMNS.filter(({ happens }) => variants.some(happens));
  const differenceNote =
    variants.length === 1
      ? ''
      : ` The second line is the difference from ${reference}, where it is certain: all variants meet the same faults with the same luck.`;
  return renderSection(
    { title: 'What a year costs', about: `Each figure with its 95 % interval.${differenceNote}` },
    renderTable({
      caption: 'What each variant costs in a year',
      heads: [
        '',
        ...figures.map(({ label, meaning }) => html`<span title="${meaning}">${label}</span>`),
        ...optionalColumns.map(({ head }) => head),
      ],
      rows: variants.map((variant) => ({
        head: rowHeading(variant),
        isPicked: variant.isRecommended,
        cells: [
          ...figures.map((figure) => ({ content: figureMarkup(variant, figure) })),
          ...optionalColumns.map(({ cell }) => ({ content: cell(variant) })),
        ],
      })),
    }),
    downtimeByFaultTable(answer),
    differencesTable(answer),
  );
}

export function requirementsSection({ requirements: required, variants }: Answer): Markup | null {
  if (required.length === 0) return null;
  const isUndecided = variants.some((variant) =>
    variant.requirements.some(({ verdict }) => verdict === 'open'),
  );
  return renderSection(
    {
      title: 'Against the requirements',
      about: `They were set before the runs.${isUndecided ? ' A question mark: too few runs to be certain.' : ''}`,
    },
    renderTable({
      caption: 'Which variant meets which requirement',
      heads: ['', ...required.map(({ text, about }) => html`${about}<b>${text}</b>`)],
      rows: variants.map((variant) => ({
        head: rowHeading(variant),
        isPicked: variant.isRecommended,
        cells: variant.requirements.map(({ verdict, observed }, index): Cell => {
          const { unit, isYearly } = required[index]!;
          if (observed === null) return { verdict, content: 'not measured' };
          const isDuration = unit === 'ms' && !isYearly;
          return {
            verdict,
            content: prose(isDuration ? formatMs(observed.value) : formatYearlyValue(observed.value, unit)),
          };
        }),
      })),
    }),
  );
}
