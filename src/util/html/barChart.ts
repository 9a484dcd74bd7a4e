/** A chart of rows, each with a stacked bar and a dot for every sample. */

import { wrap } from '../text/wrap.ts';
import { type AxisUnit, axisOf } from './axis.ts';
import { html, type Markup } from './markup.ts';
import { CHAR_WIDTH, CHART_WIDTHS, renderChart, roundPixels, svgText } from './plot.ts';

export interface BarRow {
  readonly name: string;
  /** Its figures in words. */
  readonly text: string;
  /** Parts of one `kind` have one colour in all rows. */
  readonly parts: readonly { readonly kind: string; readonly value: number; readonly title: string }[];
  readonly dots: readonly { readonly value: number; readonly isHollow: boolean; readonly title: string }[];
}

const COLOURS = [1, 2, 3, 4, 5].map((index) => `var(--part-${index})`);
const OTHER_COLOUR = 'var(--muted)';
const LINE_HEIGHT = 18;
const PLOT_HEIGHT = 42;
const INSET = 4;
/** Equal samples would hide each other on one line. */
const DOT_LINES = 4;

/** The kinds that get a colour, the largest first. */
function mainKindsOf(rows: readonly BarRow[]): string[] {
  const parts = rows.flatMap((row) => row.parts).sort((a, b) => b.value - a.value);
  return [...new Set(parts.map(({ kind }) => kind))].slice(0, COLOURS.length);
}

/** Draws from the top down. */
class BarDrawing {
  readonly shapes: Markup[] = [];
  height = 0;
  readonly #width: number;
  readonly #kinds: readonly string[];
  readonly #axis: ReturnType<typeof axisOf>;

  constructor(rows: readonly BarRow[], unit: AxisUnit, width: number) {
    const ends = rows.flatMap(({ parts, dots }) => [
      parts.reduce((sum, { value }) => sum + value, 0),
      ...dots.map(({ value }) => value),
    ]);
    // One value gives a linear axis, on which alone the parts of a bar add up.
    const axis = axisOf([ends.reduce((a, b) => Math.max(a, b), 1)], unit, Math.max(4, width / 100));
    this.#axis = { ...axis, ticks: axis.ticks.filter(({ value }) => Number.isInteger(value)) };
    this.#width = width;
    this.#kinds = mainKindsOf(rows);
    for (const row of rows) {
      this.#addLabel(row);
      this.#addPlot(row);
    }
    this.#addTicks();
    for (const [index, kind] of this.#kinds.entries()) this.#addKey(kind, COLOURS[index]!);
    if (rows.some(({ parts }) => parts.some(({ kind }) => !this.#kinds.includes(kind))))
      this.#addKey('the rest', OTHER_COLOUR);
  }

  #x(value: number): number {
    return roundPixels(INSET + this.#axis.at(value) * (this.#width - 2 * INSET));
  }

  #addText(text: string, left: number, className = ''): void {
    const length = Math.floor((this.#width - left) / CHAR_WIDTH);
    // A path can be longer than a line.
    const piece = new RegExp(`.{1,${length}}`, 'gu');
    for (const line of wrap(text, length).flatMap((each) => each.match(piece) ?? [])) {
      this.height += LINE_HEIGHT;
      this.shapes.push(svgText(left, this.height, line, 'start', className));
    }
  }

  #addLabel({ name, text }: BarRow): void {
    this.#addText(name, INSET, 'name');
    if ((name.length + text.length + 4) * CHAR_WIDTH > this.#width) this.#addText(text, INSET);
    else this.shapes.push(svgText(this.#width - INSET, this.height, text, 'end'));
  }

  #addPlot({ parts, dots }: BarRow): void {
    const top = this.height + 8;
    for (const { value } of this.#axis.ticks)
      this.shapes.push(html`<path d="M${this.#x(value)} ${top}v${PLOT_HEIGHT}" stroke="var(--line)"/>`);
    let sum = 0;
    for (const { kind, value, title } of parts) {
      const left = this.#x(sum);
      sum += value;
      const fill = COLOURS[this.#kinds.indexOf(kind)] ?? OTHER_COLOUR;
      this.shapes.push(
        html`<rect x="${left}" y="${top}" width="${roundPixels(this.#x(sum) - left)}" height="18" fill="${fill}"><title>${title}</title></rect>`,
      );
    }
    for (const [index, { value, isHollow, title }] of dots.entries())
      this.shapes.push(
        html`<circle cx="${this.#x(value)}" cy="${top + 25 + 4 * (index % DOT_LINES)}" r="2.5" fill="var(${isHollow ? '--bg' : '--ink'})" stroke="var(--ink)" opacity=".6"><title>${title}</title></circle>`,
      );
    this.height = top + PLOT_HEIGHT + 4;
  }

  #addTicks(): void {
    for (const { value, text } of this.#axis.ticks)
      this.shapes.push(
        svgText(this.#x(value), this.height + 14, text, this.#axis.at(value) > 0.95 ? 'end' : 'middle'),
      );
    this.height += 26;
  }

  #addKey(text: string, fill: string): void {
    this.shapes.push(html`<rect x="${INSET}" y="${this.height + 7}" width="12" height="12" fill="${fill}"/>`);
    this.#addText(text, INSET + 20);
    this.height += 4;
  }
}

export function renderBarChart(label: string, rows: readonly BarRow[], unit: AxisUnit): Markup {
  const wide = new BarDrawing(rows, unit, CHART_WIDTHS.wide);
  const narrow = new BarDrawing(rows, unit, CHART_WIDTHS.narrow);
  const heights = { wide: wide.height, narrow: narrow.height };
  return renderChart(label, heights, ({ isNarrow }) => (isNarrow ? narrow : wide).shapes);
}
