/**
 * The assumptions section of a study page: the yearly faults with their sources, and all other assumptions.
 */
import type { Answer, FaultShare, StudyFault, VariantAnswer } from '../../../analysis/study/studyResult.ts';
import { html, type Markup, prose } from '../../../util/html/markup.ts';
import { renderSection } from '../../../util/html/reportPage.ts';
import { type Row, renderTable } from '../../../util/html/table.ts';
import { formatYearlyCount } from '../../../util/text/formatEstimates.ts';
import { estimateText } from './text.ts';

export const ASSUMPTIONS_ANCHOR = 'rests-on';

const SOURCE_TEXTS: Readonly<Record<StudyFault['basis'], (source: string) => string>> = {
  measured: (source) => `Measured: ${source}`,
  derived: (source) => `Derived: ${source}`,
  assumed: (source) => `Assumed: ${source}`,
  yours: () => 'Your own figures',
};

interface FaultRow {
  readonly fault: StudyFault;
  readonly share: FaultShare;
}

/**
 * The variant whose figures are shown: the recommended one or, if none is recommended, the baseline that the
 * others are compared with.
 */
export function featuredVariantOf({ variants, reference }: Answer): VariantAnswer {
  return (
    variants.find(({ isRecommended }) => isRecommended) ?? variants.find(({ name }) => name === reference)!
  );
}

function faultRowsOf(answer: Answer): FaultRow[] {
  const { shares } = featuredVariantOf(answer);
  return answer.faults
    .map((fault, index) => ({ fault, share: shares[index]! }))
    .sort((a, b) => b.share.year.withoutWrites.value - a.share.year.withoutWrites.value);
}

function rateMarkup({ inAll, per, perYear }: StudyFault): Markup {
  const each = inAll === perYear ? null : html`<small>${prose(`${perYear} for each ${per}`)}</small>`;
  return html`${formatYearlyCount(inAll)}${each}`;
}

/** Shows how long a fault lasts: the median, with the duration of its rare long cases below. */
function durationMarkup(length: string): Markup {
  const [median = '', ...rare] = length.split(', ');
  return html`${prose(median)}${rare.length === 0 ? null : html`<small>${prose(rare.join(', '))}</small>`}`;
}

function rowOf({ fault, share }: FaultRow): Row {
  const { name, about, length, source, basis } = fault;
  return {
    head: html`<b>${name}</b> ${prose(about)}<small>${prose(SOURCE_TEXTS[basis](source))}</small>`,
    cells: [
      { content: rateMarkup(fault) },
      { content: durationMarkup(length) },
      { content: prose(estimateText(share.year.withoutWrites, 'ms')) },
    ],
  };
}

function faultTable(caption: string, faultRows: readonly FaultRow[]): Markup {
  return renderTable({
    caption,
    isRuled: true,
    heads: ['', 'times a year', 'lasts', 'stops writes for'],
    rows: faultRows.map(rowOf),
  });
}

export function assumptionsSection(answer: Answer): Markup {
  const { turns, assumptions, application } = answer;
  const featured = featuredVariantOf(answer);
  const faultRows = faultRowsOf(answer);
  const compared = faultRows.filter(({ fault }) => !fault.isApart);
  const excluded = faultRows.filter(({ fault }) => fault.isApart);
  const writes = `The writes are those of ${application.name}, ${application.writesPerSecond} a second.`;
  const notes = [...(turns === null ? [] : [html`<b>${prose(turns)}</b>`]), writes, ...assumptions];
  return renderSection(
    {
      title: 'What this rests on',
      id: ASSUMPTIONS_ANCHOR,
      about: `This happens to the cluster in a year, and stops the writes for so long with “${featured.name}”; what costs most comes first. Replace what you know better with --faults.`,
    },
    faultTable('The faults of a year', compared),
    excluded.length === 0
      ? null
      : html`<p style="margin-top:24px">These hit every variant alike, and are not in the figures above:</p>${faultTable('Faults that no variant helps against', excluded)}`,
    html`<ul class="columns" style="margin-top:28px">${notes.map((text) => html`<li>${typeof text === 'string' ? prose(text) : text}</li>`)}</ul>`,
  );
}
