import { PAGE_WIDTH, withLabelColumn, wrap } from '../../../../util/text/wrap.ts';

const LABEL_WIDTH = 18;

export function debriefText(rows: readonly (readonly [label: string, text: string])[]): string {
  return rows
    .flatMap(([label, text]) => withLabelColumn(label, wrap(text, PAGE_WIDTH - LABEL_WIDTH), LABEL_WIDTH))
    .map((line) => `${line}\n`)
    .join('');
}
