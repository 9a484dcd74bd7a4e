/** A collapsible table with the data of a chart, for screen readers and for exact values. */
import type { VariantAnswer } from '../../../analysis/study/studyResult.ts';
import { html, type Markup, prose } from '../../../util/html/markup.ts';
import { renderTable } from '../../../util/html/table.ts';

interface DataRow {
  readonly variant: VariantAnswer;
  readonly texts: readonly string[];
}

/** Marks up a variant name so that lines wrap only at its commas. */
export function variantNameMarkup(name: string): Markup {
  return html`${name.split(', ').map((part, index) => html`${index === 0 ? null : ', '}<span class="word">${part}</span>`)}`;
}

export function dataTable(
  caption: string,
  heads: readonly string[],
  rows: readonly DataRow[],
  summary = 'The same in figures',
): Markup {
  return html`<details><summary>${summary}</summary>${renderTable({
    caption,
    heads: ['', ...heads],
    rows: rows.map(({ variant, texts }) => ({
      head: variantNameMarkup(variant.name),
      isPicked: variant.isRecommended,
      cells: texts.map((text) => ({ content: prose(text) })),
    })),
  })}</details>`;
}
