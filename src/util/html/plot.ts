/** Pictures without a script: each is drawn for a screen and for a phone, so that its text keeps its size. */
import type { Axis } from './axis.ts';
import { html, type Markup, type Piece } from './markup.ts';

export interface Frame {
  readonly isNarrow: boolean;
  readonly width: number;
  readonly height: number;
  /** The places of both axes' values, in pixels. */
  x(share: number): number;
  y(share: number): number;
}

interface Size {
  readonly wide: number;
  readonly narrow: number;
}

const LEFT = 48;
const TOP = 32;
const BOTTOM = 48;

function frameOf(isNarrow: boolean, heights: Size): Frame {
  const width = isNarrow ? 350 : 800;
  const height = isNarrow ? heights.narrow : heights.wide;
  return {
    isNarrow,
    width,
    height,
    x: (share) => LEFT + share * (width - LEFT),
    y: (share) => height - BOTTOM - share * (height - BOTTOM - TOP),
  };
}

/** `label` tells in a sentence what there is to see. */
export function picture(label: string, heights: Size, draw: (frame: Frame) => Piece): Markup {
  return html`${[false, true].map((isNarrow) => {
    const frame = frameOf(isNarrow, heights);
    return html`
<svg class="${isNarrow ? 'narrow' : 'wide'}" viewBox="0 0 ${frame.width} ${frame.height}" role="img" aria-label="${label}">${draw(frame)}</svg>`;
  })}`;
}

export const pixels = (value: number) => Math.round(value * 10) / 10;

export function text(x: number, y: number, words: string, anchor: Anchor = 'start', look = ''): Markup {
  return html`<text x="${pixels(x)}" y="${pixels(y)}" text-anchor="${anchor}" class="${look}">${words}</text>`;
}

/** What the two axes tell stands above the first and below the second. */
export function axes(
  { x, y, width, height }: Frame,
  across: Axis,
  up: Axis,
  words: [string, string],
): Markup {
  const last = across.ticks.length - 1;
  return html`${up.ticks.map(({ value, text: words }) => {
    const at = pixels(y(up.at(value)));
    return html`<line x1="${LEFT}" x2="${width}" y1="${at}" y2="${at}" stroke="var(--line)"/>${text(LEFT - 10, at + 4, words, 'end')}`;
  })}${across.ticks.map(({ value, text: words }, place) => {
    const at = x(across.at(value));
    return text(at, height - BOTTOM + 22, words, place === last && at > width - 24 ? 'end' : 'middle');
  })}${text(0, 14, words[0])}${text(width, height - 4, words[1], 'end')}`;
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

const SIGN_WIDTH = 7.4;

export function boxOf({ x, y, anchor }: Spot, words: string, scale = 1): Box {
  const width = words.length * SIGN_WIDTH * scale;
  const left = anchor === 'start' ? x : anchor === 'end' ? x - width : x - width / 2;
  return { left, right: left + width, top: y - 11 * scale, bottom: y + 3 * scale };
}

function meet(a: Box, b: Box): boolean {
  return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
}

/** Words that would stand out at a side are moved in. */
function movedIn(spot: Spot, { left, right }: Box, width: number): Spot {
  return { ...spot, x: spot.x + Math.max(0, LEFT - left) - Math.max(0, right - width) };
}

/** Finds the first spot where words cover nothing; then they are in the way of the next. */
export type Placer = (words: string, spots: readonly Spot[], scale?: number) => Spot | null;

export function placer({ width, height }: Frame, taken: readonly Box[]): Placer {
  const boxes = [...taken];
  return (words, spots, scale = 1) => {
    for (const wished of spots) {
      const spot = movedIn(wished, boxOf(wished, words, scale), width);
      const box = boxOf(spot, words, scale);
      const isInside =
        box.left >= LEFT && box.right <= width && box.top >= 8 && box.bottom <= height - BOTTOM;
      if (!isInside || boxes.some((other) => meet(box, other))) continue;
      boxes.push(box);
      return spot;
    }
    return null;
  };
}
