/**
 * Static SVG charts. Each is rendered twice, for desktop and for phone widths, so that its text keeps its
 * size.
 */
import type { Axis } from './axis.ts';
import { html, type Markup, type Piece } from './markup.ts';

export interface Frame {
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

const LEFT = 48;
const TOP = 32;
const BOTTOM = 48;

function frameOf(isNarrow: boolean, heights: Heights): Frame {
  const width = isNarrow ? 350 : 800;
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
export function picture(label: string, heights: Heights, draw: (frame: Frame) => Piece): Markup {
  return html`${[false, true].map((isNarrow) => {
    const frame = frameOf(isNarrow, heights);
    return html`
<svg class="${isNarrow ? 'narrow' : 'wide'}" viewBox="0 0 ${frame.width} ${frame.height}" role="img" aria-label="${label}">${draw(frame)}</svg>`;
  })}`;
}

export const pixels = (value: number) => Math.round(value * 10) / 10;

export function text(x: number, y: number, label: string, anchor: Anchor = 'start', className = ''): Markup {
  return html`<text x="${pixels(x)}" y="${pixels(y)}" text-anchor="${anchor}" class="${className}">${label}</text>`;
}

/**
 * Draws grid lines and tick labels. `titles` holds the y axis title, drawn at the top, and the x axis title,
 * drawn at the bottom.
 */
export function axes(
  { x, y, width, height }: Frame,
  xAxis: Axis,
  yAxis: Axis,
  titles: [string, string],
): Markup {
  const last = xAxis.ticks.length - 1;
  return html`${yAxis.ticks.map(({ value, text: label }) => {
    const at = pixels(y(yAxis.at(value)));
    return html`<line x1="${LEFT}" x2="${width}" y1="${at}" y2="${at}" stroke="var(--line)"/>${text(LEFT - 10, at + 4, label, 'end')}`;
  })}${xAxis.ticks.map(({ value, text: label }, index) => {
    const at = x(xAxis.at(value));
    return text(at, height - BOTTOM + 22, label, index === last && at > width - 24 ? 'end' : 'middle');
  })}${text(0, 14, titles[0])}${text(width, height - 4, titles[1], 'end')}`;
}

type Anchor = 'start' | 'middle' | 'end';

export interface Box {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

export interface Spot {
  readonly x: number;
  readonly y: number;
  readonly anchor: Anchor;
}

const CHAR_WIDTH = 7.4;

export function boxOf({ x, y, anchor }: Spot, label: string, scale = 1): Box {
  const width = label.length * CHAR_WIDTH * scale;
  const left = anchor === 'start' ? x : anchor === 'end' ? x - width : x - width / 2;
  return { left, right: left + width, top: y - 11 * scale, bottom: y + 3 * scale };
}

function overlaps(a: Box, b: Box): boolean {
  return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
}

/** Shifts a label horizontally so that it stays inside the plot area. */
function shiftInside(position: Spot, { left, right }: Box, width: number): Spot {
  return { ...position, x: position.x + Math.max(0, LEFT - left) - Math.max(0, right - width) };
}

/**
 * Returns the first candidate position at which a label overlaps nothing, and reserves that space. Null if
 * none is free.
 */
export type Placer = (label: string, candidates: readonly Spot[], scale?: number) => Spot | null;

export function placer({ width, height }: Frame, taken: readonly Box[]): Placer {
  const boxes = [...taken];
  return (label, candidates, scale = 1) => {
    for (const candidate of candidates) {
      const position = shiftInside(candidate, boxOf(candidate, label, scale), width);
      const box = boxOf(position, label, scale);
      const isInside =
        box.left >= LEFT && box.right <= width && box.top >= 8 && box.bottom <= height - BOTTOM;
      if (!isInside || boxes.some((other) => overlaps(box, other))) continue;
      boxes.push(box);
      return position;
    }
    return null;
  };
}
