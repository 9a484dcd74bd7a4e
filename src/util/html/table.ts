/** Tables that are read on a phone too: there the head of a row stands above its figures. */
import { html, type Markup, type Piece } from './markup.ts';

export interface Cell {
  readonly content: Piece;
  readonly verdict?: 'met' | 'missed' | 'open';
}

export interface Row {
  readonly head: Piece;
  readonly cells: readonly Cell[];
  /** The one to take. */
  readonly isPicked?: boolean;
}

export interface Table {
  /** For those who do not see the page. */
  readonly caption: string;
  /** The first stands above the heads of rows. */
  readonly heads: readonly Piece[];
  readonly rows: readonly Row[];
  /** Lines between rows, for rows of several lines. */
  readonly isRuled?: boolean;
}

const SIGNS = { met: '✓', missed: '✗', open: '?' } as const;

function cellMarkup({ content, verdict }: Cell): Markup {
  if (verdict === undefined) return html`<td role="cell">${content}</td>`;
  return html`<td role="cell" class="${verdict}">${content}<i title="${verdict}">${SIGNS[verdict]}</i></td>`;
}

/** The roles are written out because a browser forgets them where a row is laid out as a grid. */
export function table({ caption, heads, rows, isRuled = false }: Table): Markup {
  return html`<table role="table" class="${isRuled ? 'ruled' : 'plain'}" style="--figures:${heads.length - 1}">
<caption>${caption}</caption>
<thead role="rowgroup"><tr role="row">${heads.map((head) => html`<th role="columnheader" scope="col">${head}</th>`)}</tr></thead>
<tbody role="rowgroup">${rows.map(
    ({ head, cells, isPicked = false }) => html`
<tr role="row"${isPicked ? html` class="pick"` : null}><th role="rowheader" scope="row">${head}</th>${cells.map(cellMarkup)}</tr>`,
  )}
</tbody>
</table>`;
}
