/** The figures of a picture, for who does not see it or wants to know exactly. */
import type { VariantAnswer } from '../../../analysis/study/answer.ts';
import { html, type Markup, prose } from '../../../util/html/markup.ts';
import { table } from '../../../util/html/table.ts';

interface Line {
  readonly variant: VariantAnswer;
  readonly texts: readonly string[];
}

/** Broken at commas alone. */
export function wholeName(name: string): Markup {
  return html`${name.split(', ').map((part, place) => html`${place === 0 ? null : ', '}<span class="word">${part}</span>`)}`;
}

export function figuresTable(
  caption: string,
  heads: readonly string[],
  lines: readonly Line[],
  summary = 'The same in figures',
): Markup {
  return html`<details><summary>${summary}</summary>${table({
    caption,
    heads: ['', ...heads],
    rows: lines.map(({ variant, texts }) => ({
      head: wholeName(variant.name),
      isPicked: variant.isRecommended,
      cells: texts.map((text) => ({ content: prose(text) })),
    })),
  })}</details>`;
}
