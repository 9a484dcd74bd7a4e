/** Responsive HTML tables. On a phone, each row's header is shown above its cells. */
import { type HtmlContent, html, type Markup } from './markup.ts';

export interface Cell {
  readonly content: HtmlContent;
  readonly verdict?: 'met' | 'missed' | 'open';
}

export interface HtmlRow {
  readonly head: HtmlContent;
  readonly cells: readonly Cell[];
  /** Highlights the row as the recommended choice. */
  readonly isPicked?: boolean;
}

export interface Table {
  /** Read by screen readers; not visible. */
  readonly caption: string;
  /** Column headers. The first belongs to the column of row headers. */
  readonly heads: readonly HtmlContent[];
  readonly rows: readonly HtmlRow[];
  /** Draws lines between rows, which helps when rows span several lines. */
  readonly isRuled?: boolean;
  /** Set if the cells hold sentences instead of figures. They are left-aligned, and stacked on a phone. */
  readonly isText?: boolean;
}

const VERDICT_SYMBOLS = { met: '✓', missed: '✗', open: '?' } as const;

function cellMarkup({ content, verdict }: Cell): Markup {
  if (verdict === undefined) return html`<td role="cell">${content}</td>`;
  return html`<td role="cell" class="${verdict}">${content}<i title="${verdict}">${VERDICT_SYMBOLS[verdict]}</i></td>`;
}

/** ARIA roles are explicit because browsers drop table semantics when a row is laid out as a grid. */
export function renderTable({ caption, heads, rows, isRuled = false, isText = false }: Table): Markup {
  return html`<table role="table" class="${isRuled ? 'ruled' : 'plain'}${isText ? ' text' : ''}" style="--figures:${heads.length - 1}">
<caption>${caption}</caption>
<thead role="rowgroup"><tr role="row">${heads.map((head) => html`<th role="columnheader" scope="col">${head}</th>`)}</tr></thead>
<tbody role="rowgroup">${rows.map(
    ({ head, cells, isPicked = false }) => html`
<tr role="row"${isPicked ? html` class="pick"` : null}><th role="rowheader" scope="row">${head}</th>${cells.map(cellMarkup)}</tr>`,
  )}
</tbody>
</table>`;
}
