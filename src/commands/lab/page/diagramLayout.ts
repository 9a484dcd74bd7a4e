/**
 * Lays out the cluster diagram: Sentinels on top, servers in the middle, clients at the bottom. Positions are
 * fixed during a run.
 */
import type { Scenario } from '../../../domain/scenario/scenario.ts';
import { columnsOf } from '../diagramColumns.ts';
import type { FailureDomain } from '../failureDomains.ts';
import { textWidth } from './textWidth.ts';

export type Point = readonly [number, number];
export type NodeKind = 'sentinel' | 'server' | 'client';

export interface NodePosition {
  readonly name: string;
  readonly kind: NodeKind;
  readonly x: number;
  readonly y: number;
  /** The radius of a server or Sentinel, or half the width of a client's box. */
  readonly radius: number;
  /** The x coordinate at which the node's labels must end. */
  readonly right: number;
}

interface Frame {
  readonly domain: FailureDomain;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export interface Layout {
  readonly width: number;
  readonly height: number;
  /** Pixels per SVG unit. */
  readonly scale: number;
  /**
   * Whether the columns are too narrow for labels beside the nodes. Short labels are then drawn below them.
   */
  readonly isCompact: boolean;
  /** Font size of labels in the compact layout, in SVG units. */
  readonly fontSize: number;
  readonly places: ReadonlyMap<string, NodePosition>;
  readonly frames: readonly Frame[];
  /** The height that all rows need at the smallest scale. */
  readonly minHeightPx: number;
}

const MIN_WIDE_COLUMN = 215;
const MAX_COLUMN = 340;
const FRAME_TITLE_HEIGHT = 22;
export const CLIENT_FONT_SIZE = 13;
const TOP_MARGIN = 12;
/** The least height of a row. In the compact layout it includes the labels below the node. */
const ROW_HEIGHTS = {
  wide: { sentinel: 68, server: 76, client: 46 },
  compact: { sentinel: 92, server: 96, client: 62 },
} as const;
/** Minimum and maximum pixels per SVG unit. */
export type ScaleRange = readonly [number, number];
export const NORMAL_SCALE_RANGE: ScaleRange = [0.92, 1.4];
export const FULL_SCREEN_SCALE_RANGE: ScaleRange = [0.92, 2.4];
const clamp = (value: number, min: number, max: number) => Math.min(max, Math.max(min, value));

export function layoutOf(scenario: Scenario, pixels: Point, scales: ScaleRange): Layout {
  const { columns, spans } = columnsOf(scenario);
  const scale = clamp(Math.min(pixels[0] / 880, pixels[1] / 410), ...scales);
  const [width, height] = [pixels[0] / scale, pixels[1] / scale];
  const pitch = Math.min(MAX_COLUMN, width / columns.length);
  const isCompact = pitch < MIN_WIDE_COLUMN;
  const levels = Math.max(0, ...spans.map(({ depth }) => depth + 1));
  const inset = Math.min(6, pitch / 30);
  const columnWidth = pitch - 2 * levels * inset;

  const heights = ROW_HEIGHTS[isCompact ? 'compact' : 'wide'];
  const rows = (['sentinel', 'server', 'client'] as const).filter((kind) =>
    columns.some((column) => column[kind] !== undefined),
  );
  const remoteClients = scenario.clients.filter(({ name }) => !columns.some(({ client }) => client === name));
  const rowsHeight = rows.reduce(
    (sum, kind) => sum + heights[kind],
    remoteClients.length > 0 ? heights.client : 0,
  );
  const serverTitleHeight = spans.some(({ row }) => row === 'server') ? FRAME_TITLE_HEIGHT + inset : 0;
  const framesHeight = TOP_MARGIN + serverTitleHeight + levels * (FRAME_TITLE_HEIGHT + inset);
  const stretch = clamp((height - framesHeight) / rowsHeight, 1, 1.8);

  const places = new Map<string, NodePosition>();
  let top = TOP_MARGIN + levels * FRAME_TITLE_HEIGHT;
  const add = (name: string, kind: NodeKind, left: number, cellWidth: number) => {
    const radius = radiusOf(name, kind, isCompact, cellWidth);
    const x = left + (isCompact ? cellWidth / 2 : Math.max(38, radius + 8));
    const labelHeight = !isCompact ? 0 : kind === 'client' ? 18 : 34;
    const y = top + (heights[kind] * stretch - labelHeight) / 2;
    places.set(name, { name, kind, x, y, radius, right: left + cellWidth });
  };
  const rowTops = new Map<NodeKind, number>();
  for (const kind of rows) {
    if (kind === 'server') top += serverTitleHeight;
    rowTops.set(kind, top);
    for (const [index, { [kind]: name }] of columns.entries())
      if (name !== undefined) add(name, kind, index * pitch + levels * inset, columnWidth);
    top += heights[kind] * stretch;
  }
  top += levels * inset;
  const frames = spans.map(({ domain, depth, from, to, row }): Frame => {
    const margin = (depth + 1) * inset;
    const [y, bottom] =
      row === undefined
        ? [TOP_MARGIN + depth * FRAME_TITLE_HEIGHT, top - margin]
        : [rowTops.get(row)! - FRAME_TITLE_HEIGHT, rowTops.get(row)! + heights[row] * stretch];
    return {
      domain,
      x: from * pitch + margin,
      y,
      width: (to - from) * pitch - 2 * margin,
      height: bottom - y,
    };
  });
  const clientPitch = Math.min(Math.max(pitch, MIN_WIDE_COLUMN), width / remoteClients.length);
  const clientsLeft = Math.max(0, (pitch * columns.length - clientPitch * remoteClients.length) / 2);
  for (const [index, { name }] of remoteClients.entries())
    add(name, 'client', clientsLeft + index * clientPitch + levels * inset, clientPitch - 2 * levels * inset);

  const fontSize = clamp(columnWidth / 10, 11.5, 14);
  const minHeightPx = Math.ceil((framesHeight + rowsHeight) * scales[0]);
  return { width, height, scale, isCompact, fontSize, places, frames, minHeightPx };
}

function radiusOf(name: string, kind: NodeKind, isCompact: boolean, cellWidth: number): number {
  if (kind === 'client')
    return Math.min(cellWidth * (isCompact ? 0.48 : 0.3), textWidth(name, CLIENT_FONT_SIZE) / 2 + 10);
  const [wide, compact] = kind === 'server' ? [27, 22] : [22, 18];
  return isCompact ? Math.min(compact, cellWidth * 0.42) : wide;
}

/** The route between two nodes, as a quadratic Bézier curve with the control point `bend`. */
export interface Route {
  readonly from: Point;
  readonly bend: Point;
  readonly to: Point;
}

const edgeOf = ({ kind, radius }: NodePosition) =>
  kind === 'client' ? 20 : radius + (kind === 'server' ? 4 : 5);

/** Nodes in the same row are connected by an arc above the row, all others by a straight line. */
export function routeBetween(a: NodePosition, b: NodePosition, { isCompact }: Layout): Route {
  const [radiusA, radiusB] = [edgeOf(a), edgeOf(b)];
  if (a.kind === b.kind && a.y === b.y) {
    const distance = Math.abs(b.x - a.x);
    const side = Math.sign(b.x - a.x);
    const isFar = distance > (isCompact ? 170 : 400);
    const [out, up] = isFar ? [0.25, 0.97] : [0.72, 0.69];
    const rise = Math.min(isCompact ? 62 : 84, distance * 0.115 + radiusA + 10);
    return {
      from: [a.x + side * radiusA * out, a.y - radiusA * up],
      bend: [(a.x + b.x) / 2, a.y - rise - (isCompact && isFar ? 8 : 0)],
      to: [b.x - side * radiusB * out, b.y - radiusB * up],
    };
  }
  const distance = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const [ux, uy] = [(b.x - a.x) / distance, (b.y - a.y) / distance];
  const from: Point = [a.x + ux * radiusA, a.y + uy * radiusA];
  const to: Point = [b.x - ux * radiusB, b.y - uy * radiusB];
  return { from, bend: [(from[0] + to[0]) / 2, (from[1] + to[1]) / 2], to };
}

export function pointOn({ from, bend, to }: Route, fraction: number): Point {
  const rest = 1 - fraction;
  const mix = (a: number, b: number, c: number) =>
    rest * rest * a + 2 * rest * fraction * b + fraction * fraction * c;
  return [mix(from[0], bend[0], to[0]), mix(from[1], bend[1], to[1])];
}

export function svgPathOf({ from, bend, to }: Route): string {
  return `M${from.join()}Q${bend.join()} ${to.join()}`;
}
