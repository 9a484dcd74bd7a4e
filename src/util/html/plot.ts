/**
 * Static SVG charts. Each is rendered twice, for desktop and for phone widths, so that its text keeps its
 * size.
 */
import type { Axis } from './axis.ts';
import { type HtmlContent, html, type Markup } from './markup.ts';

export interface ChartFrame {
  readonly isNarrow: boolean;
  readonly width: number;
  readonly height: number;
  /** Convert a position on an axis, from 0 to 1, to pixels. */
  x(fraction: number): number;
  y(fraction: number): number;
}

interface Heights {
  readonly wide: number;
  readonly narrow: number;
}

export const CHART_WIDTHS = { wide: 800, narrow: 350 } as const;

const LEFT = 48;
const TOP = 32;
const BOTTOM = 48;

function frameOf(isNarrow: boolean, heights: Heights): ChartFrame {
  const width = isNarrow ? CHART_WIDTHS.narrow : CHART_WIDTHS.wide;
  const height = isNarrow ? heights.narrow : heights.wide;
  return {
    isNarrow,
    width,
    height,
    x: (fraction) => LEFT + fraction * (width - LEFT),
    y: (fraction) => height - BOTTOM - fraction * (height - BOTTOM - TOP),
  };
}

/** Renders both sizes of a chart. `label` describes it in one sentence for screen readers. */
export function renderChart(
  label: string,
  heights: Heights,
  draw: (frame: ChartFrame) => HtmlContent,
): Markup {
  return html`${[false, true].map((isNarrow) => {
    const frame = frameOf(isNarrow, heights);
    return html`
<svg class="${isNarrow ? 'narrow' : 'wide'}" viewBox="0 0 ${frame.width} ${frame.height}" role="img" aria-label="${label}">${draw(frame)}</svg>`;
  })}`;
}

export const roundPixels = (value: number) => Math.round(value * 10) / 10;

export function svgText(
  x: number,
  y: number,
  label: string,
  anchor: Anchor = 'start',
  className = '',
): Markup {
  return html`<text x="${roundPixels(x)}" y="${roundPixels(y)}" text-anchor="${anchor}" class="${className}">${label}</text>`;
}

/**
 * Draws grid lines and tick labels. `titles` holds the y axis title, drawn at the top, and the x axis title,
 * drawn at the bottom.
 */
export function renderAxes(
  { x, y, width, height }: ChartFrame,
  xAxis: Axis,
  yAxis: Axis,
  titles: [string, string],
): Markup {
  const last = xAxis.ticks.length - 1;
  return html`${yAxis.ticks.map(({ value, text: label }) => {
    const at = roundPixels(y(yAxis.at(value)));
    return html`<line x1="${LEFT}" x2="${width}" y1="${at}" y2="${at}" stroke="var(--line)"/>${svgText(LEFT - 10, at + 4, label, 'end')}`;
  })}${xAxis.ticks.map(({ value, text: label }, index) => {
    const at = x(xAxis.at(value));
    return svgText(at, height - BOTTOM + 22, label, index === last && at > width - 24 ? 'end' : 'middle');
  })}${svgText(0, 14, titles[0])}${svgText(width, height - 4, titles[1], 'end')}`;
}

type Anchor = 'start' | 'middle' | 'end';

export interface BoundingBox {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

export interface LabelPosition {
  readonly x: number;
  readonly y: number;
  readonly anchor: Anchor;
}

export const CHAR_WIDTH = 7.4;

export function labelBoxOf({ x, y, anchor }: LabelPosition, label: string, scale = 1): BoundingBox {
  const width = label.length * CHAR_WIDTH * scale;
  const left = anchor === 'start' ? x : anchor === 'end' ? x - width : x - width / 2;
  return { left, right: left + width, top: y - 11 * scale, bottom: y + 3 * scale };
}

function overlaps(a: BoundingBox, b: BoundingBox): boolean {
  return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
}

/** Shifts a label horizontally so that it stays inside the plot area. */
function shiftInside(position: LabelPosition, { left, right }: BoundingBox, width: number): LabelPosition {
  return { ...position, x: position.x + Math.max(0, LEFT - left) - Math.max(0, right - width) };
}

/**
 * Returns the first candidate position at which a label overlaps nothing, and reserves that space. Null if
 * none is free.
 */
export type LabelPlacer = (
  label: string,
  candidates: readonly LabelPosition[],
  scale?: number,
) => LabelPosition | null;

export function createLabelPlacer({ width, height }: ChartFrame, taken: readonly BoundingBox[]): LabelPlacer {
  const boxes = [...taken];
  return (label, candidates, scale = 1) => {
    for (const candidate of candidates) {
      const position = shiftInside(candidate, labelBoxOf(candidate, label, scale), width);
      const box = labelBoxOf(position, label, scale);
      const isInside =
        box.left >= LEFT && box.right <= width && box.top >= 8 && box.bottom <= height - BOTTOM;
      if (!isInside || boxes.some((other) => overlaps(box, other))) continue;
      boxes.push(box);
      return position;
    }
    return null;
  };
}
