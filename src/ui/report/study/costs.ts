/** What each variant costs in a year, and whether it keeps to what is required. */
import type { Answer, Estimate, VariantAnswer, YearFigureWords } from '../../../analysis/study/answer.ts';
import { html, type Markup, type Piece, prose } from '../../../util/html/markup.ts';
import { section } from '../../../util/html/page.ts';
import { type Cell, table } from '../../../util/html/table.ts';
import { count, span } from '../../../util/text/numbers.ts';
import { withReach, yearlyText } from '../../../util/text/yearlyNumbers.ts';
import { figuresTable, wholeName } from './figuresTable.ts';
import { estimateText } from './text.ts';

/** Where deployments are compared, each is as it is. */
function headOf({ name, isRecommended, isCurrent, settings }: VariantAnswer): Piece {
  const isNow = isCurrent && settings.length > 0;
  const notes = [...(isRecommended ? ['recommended'] : []), ...(isNow ? ['as it is now'] : [])];
  return html`${wholeName(name)}${notes.length === 0 ? null : html` <small>${notes.join(', ')}</small>`}`;
}

/** Only what is sure: the same faults with the same luck cost more, or less. */
function differenceText(difference: Estimate, { unit }: YearFigureWords): Markup | null {
  const { value, low, high } = difference;
  if (high === null || (low <= 0 && high >= 0)) return null;
  const words = `${yearlyText(Math.abs(value), unit)} ${value > 0 ? 'more' : 'less'}`;
  return html`<small class="${value > 0 ? 'bad' : 'good'}">${prose(words)}</small>`;
}

const MOST_FAULTS = 5;

/** Why variants differ: the faults that cost any of them most. */
function byFault({ variants, faults }: Answer): Markup {
  const costs = faults
    .map(({ name, isApart }, place) => ({
      name,
      place,
      ms: isApart ? 0 : Math.max(...variants.map(({ shares }) => shares[place]!.year.withoutWrites.value)),
    }))
    .filter(({ ms }) => ms > 0)
    .sort((a, b) => b.ms - a.ms)
    .slice(0, MOST_FAULTS);
  return figuresTable(
    'Time without writes in a year, by fault',
    costs.map(({ name }) => name),
    variants.map((variant) => ({
      variant,
      texts: costs.map(({ place }) => estimateText(variant.shares[place]!.year.withoutWrites, 'ms')),
    })),
    'Which faults stop the writes',
  );
}

function signedText({ value, low, high }: Estimate, { unit }: YearFigureWords): string {
  if (value === 0 && low === 0) return '0';
  const reach = (high ?? value) - low;
  return `${value < 0 ? '−' : '+'}${withReach(Math.abs(value), reach / 2, unit)}`;
}

function differences({ variants, figures, reference }: Answer): Markup | null {
  if (variants.length === 1) return null;
  return figuresTable(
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

function figureMarkup({ year, difference }: VariantAnswer, figure: YearFigureWords): Markup {
  const estimate = prose(estimateText(year[figure.name], figure.unit));
  return html`${estimate}${difference && differenceText(difference[figure.name], figure)}`;
}

interface Rarity {
  readonly head: string;
  happens(variant: VariantAnswer): boolean;
  cell(variant: VariantAnswer): Piece;
}

/** Columns only where it happened to some variant. */
const RARITIES: readonly Rarity[] = [
  {
    head: 'all data gone',
    happens: ({ emptied }) => emptied.value > 0,
    cell: ({ emptied }) => prose(`${estimateText(emptied, 'count')} times`),
  },
  {
    head: 'mended by hand',
    happens: ({ stuck }) => stuck > 0,
    cell: ({ stuck, runs }) => html`${stuck}<small>of ${count(runs, 'run')}</small>`,
  },
];

export function yearCosts(answer: Answer): Markup {
  const { figures, variants, reference } = answer;
  const rarities = RARITIES.filter(({ happens }) => variants.some(happens));
  const compared =
    variants.length === 1
      ? ''
      : ` The second line is the difference from ${reference}, where it is certain: all variants meet the same faults with the same luck.`;
  return section(
    { title: 'What a year costs', about: `Each figure with its 95 % interval.${compared}` },
    table({
      caption: 'What each variant costs in a year',
      heads: [
        '',
        ...figures.map(({ label, meaning }) => html`<span title="${meaning}">${label}</span>`),
        ...rarities.map(({ head }) => head),
      ],
      rows: variants.map((variant) => ({
        head: headOf(variant),
        isPicked: variant.isRecommended,
        cells: [
          ...figures.map((figure) => ({ content: figureMarkup(variant, figure) })),
          ...rarities.map(({ cell }) => ({ content: cell(variant) })),
        ],
      })),
    }),
    byFault(answer),
    differences(answer),
  );
}

export function requirements({ requirements: required, variants }: Answer): Markup | null {
  if (required.length === 0) return null;
  const isOpen = variants.some((variant) => variant.requirements.some(({ verdict }) => verdict === 'open'));
  return section(
    {
      title: 'Against the requirements',
      about: `They were set before the runs.${isOpen ? ' A question mark: too few runs to be certain.' : ''}`,
    },
    table({
      caption: 'Which variant meets which requirement',
      heads: ['', ...required.map(({ text, about }) => html`${about}<b>${text}</b>`)],
      rows: variants.map((variant) => ({
        head: headOf(variant),
        isPicked: variant.isRecommended,
        cells: variant.requirements.map(({ verdict, observed }, place): Cell => {
          const { unit, isYearly } = required[place]!;
          if (observed === null) return { verdict, content: 'not measured' };
          const isSpan = unit === 'ms' && !isYearly;
          return {
            verdict,
            content: prose(isSpan ? span(observed.value) : yearlyText(observed.value, unit)),
          };
        }),
      })),
    }),
  );
}
