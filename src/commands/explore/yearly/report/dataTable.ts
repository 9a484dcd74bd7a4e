/** A collapsible table with the data of a chart, for screen readers and for exact values. */

import { html, type Markup, prose } from '../../../../util/html/markup.ts';
import { renderTable } from '../../../../util/html/table.ts';
import type { Answer, VariantAnswer } from '../../shared/studyResult.ts';
import { isNumbered, shortName } from './chartLabels.ts';
import { statusOf } from './variantRows.ts';

interface DataRow {
  readonly variant: VariantAnswer;
  readonly texts: readonly string[];
}

/** Names a variant with all its settings, after the number under which the charts show it. */
export function variantHeading(answer: Answer, variant: VariantAnswer): Markup {
  const number = isNumbered(answer) ? `${shortName(answer, variant)} ` : '';
  const status = statusOf(answer, variant);
  const note = status === '' || status === variant.title ? null : html` <small>${status}</small>`;
  return html`${number}${prose(variant.title)}${note}`;
}

export function dataTable(
  answer: Answer,
  caption: string,
  heads: readonly string[],
  rows: readonly DataRow[],
  summary = 'Data table',
): Markup {
  return html`<details><summary>${summary}</summary>${renderTable({
    caption,
    heads: ['', ...heads],
    rows: rows.map(({ variant, texts }) => ({
      head: variantHeading(answer, variant),
      isPicked: variant.isRecommended,
      cells: texts.map((text) => ({ content: prose(text) })),
    })),
  })}</details>`;
}
