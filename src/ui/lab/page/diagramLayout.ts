/**
 * Lays out the cluster diagram: Sentinels on top, servers in the middle, clients at the bottom. Positions are
 * fixed during a run.
 */
import type { Scenario } from '../../../domain/scenario/scenario.ts';

export type Point = readonly [number, number];
export type NodeKind = 'sentinel' | 'server' | 'client';

export interface NodePosition {
  readonly name: string;
  readonly kind: NodeKind;
  readonly x: number;
  readonly y: number;
  /** The radius of a server or Sentinel, or half the width of a client's box. */
  readonly radius: number;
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
  /** Distance between two columns. */
  readonly columnWidth: number;
  /** Font size of labels in the compact layout, in SVG units. */
  readonly fontSize: number;
  readonly places: ReadonlyMap<string, NodePosition>;
}

const MIN_WIDE_COLUMN = 215;
const MIN_CLIENT_COLUMN = 60;
/** Minimum and maximum pixels per SVG unit. */
export type ScaleRange = readonly [number, number];
export const NORMAL_SCALE_RANGE: ScaleRange = [0.92, 1.4];
export const FULL_SCREEN_SCALE_RANGE: ScaleRange = [0.92, 2.4];
const clamp = (value: number, min: number, max: number) => Math.min(max, Math.max(min, value));

export function layoutOf({ deployment, clients }: Scenario, pixels: Point, scales: ScaleRange): Layout {
  const sentinels = deployment.sentinels.map(({ name }) => name);
  const masters = deployment.redis.filter(({ config }) => config.replicaof === null);
  const replicas = deployment.redis.filter(({ config }) => config.replicaof !== null);
  const servers = [...masters, ...replicas].map(({ name }) => name);
  const columns = Math.max(sentinels.length, servers.length, 1);
  const scale = clamp(Math.min(pixels[0] / 880, pixels[1] / 390), ...scales);
  const [width, height] = [pixels[0] / scale, pixels[1] / scale];
  const isTight = (width - 78) / columns < MIN_WIDE_COLUMN;
  const columnWidth = isTight
    ? width / columns
    : Math.min(340, (width - 78 - 210) / Math.max(1, columns - 1));
  const first = isTight ? columnWidth / 2 : 78;
  const rows = isTight
    ? [height < 330 ? 46 : 70, height * (height < 330 ? 0.47 : 0.52), height - 48]
    : [height < 360 ? 74 : 84, height * 0.55, height - 36];
  const [sentinelRadius, serverRadius] = isTight
    ? [
        clamp(columnWidth / 7, Math.min(17, columnWidth / 2 - 4), 23),
        clamp(columnWidth / 5.5, Math.min(20, columnWidth / 2 - 2), 30),
      ]
    : [23, height < 360 ? 28 : 32];
  const places = new Map<string, NodePosition>();
  const add = (names: readonly string[], kind: NodeKind, y: number, reach: number) => {
    names.forEach((name, column) => {
      places.set(name, { name, kind, x: first + column * columnWidth, y, radius: reach });
    });
  };
  add(sentinels, 'sentinel', rows[0]!, sentinelRadius);
  add(servers, 'server', rows[1]!, serverRadius);
  const taken = new Set<number>();
  // If the columns are narrower than a client's box, spread the clients evenly instead of aligning them with
  // columns.
  const isCrowded = columnWidth < MIN_CLIENT_COLUMN;
  const sortedClients = [...clients].sort((a, b) => Number(b.at !== null) - Number(a.at !== null));
  for (const [index, { name, at }] of sortedClients.entries()) {
    const hostColumn = Math.max(servers.indexOf(at ?? ''), sentinels.indexOf(at ?? ''));
    const preferred = hostColumn >= 0 ? hostColumn : Math.floor((columns - 1) / 2);
    const column = nearestFree(preferred, taken, columns);
    taken.add(column);
    const reach = name.length * (isTight ? 4 : 4.5) + (isTight ? 10 : 16);
    const y = rows[2]! - (isTight ? 16 : 0);
    const x = isCrowded ? (width * (index + 1)) / (clients.length + 1) : first + column * columnWidth;
    places.set(name, { name, kind: 'client', x, y, radius: reach });
  }
  return {
    width,
    height,
    scale,
    isCompact: isTight,
    columnWidth,
    fontSize: clamp(columnWidth / 10, 11.5, 15),
    places,
  };
}

function nearestFree(preferred: number, taken: ReadonlySet<number>, columns: number): number {
  for (let distance = 0; distance <= columns; distance++) {
    for (const column of [preferred + distance, preferred - distance])
      if (column >= 0 && column < columns && !taken.has(column)) return column;
  }
  return preferred;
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
