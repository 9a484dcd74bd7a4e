/**
 * The assumptions section of a study page: the yearly faults with their sources, and all other assumptions.
 */

import { html, type Markup, prose } from '../../../../util/html/markup.ts';
import { renderSection } from '../../../../util/html/reportPage.ts';
import { type HtmlRow, renderTable } from '../../../../util/html/table.ts';
import { formatYearlyCount } from '../../../../util/text/formatEstimates.ts';
import type { Answer, FaultShare, StudyFault } from '../../shared/studyResult.ts';
import { estimateText } from './figureTexts.ts';
import { excludedFaultsText } from './textDetails.ts';
import { featuredVariantOf } from './variantRows.ts';

export const ASSUMPTIONS_ANCHOR = 'assumptions';

const SOURCE_TEXTS: Readonly<Record<StudyFault['basis'], (source: string) => string>> = {
  measured: (source) => `Measured: ${source}`,
  derived: (source) => `Derived: ${source}`,
  assumed: (source) => `Assumed: ${source}`,
  yours: () => 'From your fault rates',
};

interface FaultShareRow {
  readonly fault: StudyFault;
  readonly share: FaultShare;
}

function faultRowsOf(answer: Answer): FaultShareRow[] {
  const { shares } = featuredVariantOf(answer);
  return answer.faults
    .map((fault, index) => ({ fault, share: shares[index]! }))
    .sort((a, b) => b.share.year.withoutWrites.value - a.share.year.withoutWrites.value);
}

function rateMarkup({ inAll, per, perYear }: StudyFault): Markup {
  const each =
    inAll === perYear
      ? null
      : html`<small>${prose(`${perYear} per ${per.replace('machine', 'host')}`)}</small>`;
  return html`${formatYearlyCount(inAll)}${each}`;
}

function rowOf({ fault, share }: FaultShareRow): HtmlRow {
  const { label, about, length, source, basis } = fault;
  return {
    head: html`<b>${label}</b> ${about === label ? null : prose(about)}<small>${prose(SOURCE_TEXTS[basis](source))}</small>`,
    cells: [
      { content: rateMarkup(fault) },
      { content: prose(length) },
      { content: prose(estimateText(share.year.withoutWrites, 'ms')) },
    ],
  };
}

function faultTable(caption: string, faultRows: readonly FaultShareRow[]): Markup {
  return renderTable({
    caption,
    isRuled: true,
    heads: ['', 'Times per year', 'Duration', 'Write downtime per year'],
    rows: faultRows.map(rowOf),
  });
}

export function assumptionsSection(answer: Answer): Markup {
  const featured = featuredVariantOf(answer);
  const faultRows = faultRowsOf(answer);
  const compared = faultRows.filter(({ fault }) => !fault.isApart);
  return renderSection(
    {
      title: 'Assumptions',
      id: ASSUMPTIONS_ANCHOR,
      about: `The faults of one year, ordered by the write downtime that they cause in the variant “${featured.title}”. Use --faults to set your own rates.`,
    },
    faultTable('The faults of a year', compared),
    excludedFaultsText(answer).map((text) => html`<p style="margin-top:24px">${prose(text)}</p>`),
    html`<ul class="columns" style="margin-top:28px">${answer.assumptions.map((text) => html`<li>${prose(text)}</li>`)}</ul>`,
  );
}
