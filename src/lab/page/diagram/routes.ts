/** The routes of messages, which stay in the gaps between the diagram's rows and columns. */
import { ARC_DEPTH, type DiagramLayout, type NodePosition, type Point } from './diagramLayout.ts';

/** A polyline. A message takes the same time for each of its segments. */
export type Polyline = readonly Point[];

const SEGMENTS = 24;
/** Keeps a dot at the end of a route off the card. */
const CLEARANCE = 5;
const CORNER_RADIUS = 14;
/** As fractions of the gap between two rows. */
const DETOUR_LEVELS = [0.5, 0.25, 0.75];

/** A cubic Bézier curve that leaves and arrives vertically. Both control points are at the height `controlY`. */
function curve([x0, y0]: Point, controlY: number, [x1, y1]: Point): Point[] {
  return Array.from({ length: SEGMENTS + 1 }, (_, index) => {
    const t = index / SEGMENTS;
    const rest = 1 - t;
    return [x0 + (x1 - x0) * t * t * (3 - 2 * t), rest ** 3 * y0 + 3 * rest * t * controlY + t ** 3 * y1];
  });
}

const descent = (from: Point, to: Point): Point[] => curve(from, (from[1] + to[1]) / 2, to);

/** Leaves and arrives vertically, and runs level at the height `y` in between. */
function detour([x0, y0]: Point, y: number, [x1, y1]: Point): Point[] {
  const radius = Math.sign(x1 - x0) * Math.min(CORNER_RADIUS, Math.abs(x1 - x0) / 2);
  const corner = (x: number, endY: number, width: number): Point[] =>
    [0, 0.2, 0.4, 0.6, 0.8].map((t) => [x + width * t ** 3, y + (endY - y) * (1 - t) ** 2]);
  const level = Array.from(
    { length: SEGMENTS + 1 },
    (_, index): Point => [x0 + radius + ((x1 - x0 - 2 * radius) * index) / SEGMENTS, y],
  );
  return [...corner(x0, y0, radius), ...level, ...corner(x1, y1, -radius).reverse()];
}

/** Other ways between two cards than `route`: level with the middle of a gap, or near one of its edges. */
export function detoursOf(
  route: Polyline,
  a: NodePosition,
  b: NodePosition,
  { rows, gap }: DiagramLayout,
): Polyline[] {
  if (Math.abs(a.row - b.row) > 1) return [];
  const [from, to, row] = [route[0]!, route.at(-1)!, Math.min(a.row, b.row)];
  const { top, bottom } = rows[row]!;
  const below = DETOUR_LEVELS.map((level) => detour(from, bottom + gap * level, to));
  if (a.row !== b.row || row === 0) return below;
  const above = DETOUR_LEVELS.map((level) =>
    detour([from[0], top - CLEARANCE], top - gap * level, [to[0], top - CLEARANCE]),
  );
  return [...below, ...above];
}

/** `offset` moves the route aside, for a second arrow between the same cards. */
export function routeBetween(a: NodePosition, b: NodePosition, layout: DiagramLayout, offset = 0): Polyline {
  if (a.row > b.row) return routeBetween(b, a, layout, offset).toReversed();
  const { rows, gap, gutters } = layout;
  const above = (row: number, x: number): Point => [x, rows[row]!.top - CLEARANCE];
  const below = (row: number, x: number): Point => [x, rows[row]!.bottom + CLEARANCE];
  const [fromX, toX] = [a.x + a.width / 2, b.x + b.width / 2];
  if (a.row === b.row) {
    // An arc to a farther node starts nearer the middle of the card and hangs lower, so that arcs nest.
    const columns = Math.abs(toX - fromX) / (gutters[1]! - gutters[0]!);
    const shift = Math.sign(toX - fromX) * ((a.width * 0.3) / columns - offset);
    const from = below(a.row, fromX + shift);
    return curve(from, from[1] + offset + gap * (ARC_DEPTH - 0.45 / columns), below(a.row, toX - shift));
  }
  // The ends lean towards each other, so that the arrowheads at one card stay apart.
  // That of a client leans less, to stay clear of the arcs of replication.
  const lean = ((toX - fromX) / layout.width) * a.width * (b.kind === 'client' ? 0.22 : 0.45);
  const [from, to] = [below(a.row, fromX + lean + offset), above(b.row, toX - lean + offset)];
  if (b.row === a.row + 1) return descent(from, to);
  const distanceTo = (x: number) => Math.abs(x - (fromX + toX) / 2);
  const inner = gutters.length > 2 ? gutters.slice(1, -1) : gutters;
  const gutter = inner.reduce((best, x) => (distanceTo(x) < distanceTo(best) ? x : best));
  const [entry, exit] = [above(a.row + 1, gutter), below(b.row - 1, gutter)];
  return [...descent(from, entry), ...descent(entry, exit), ...descent(exit, to)];
}

export function pointOn(route: Polyline, fraction: number): Point {
  const position = fraction * (route.length - 1);
  const [[x0, y0], [x1, y1]] = [route[Math.floor(position)]!, route[Math.ceil(position)]!];
  return [x0 + (x1 - x0) * (position % 1), y0 + (y1 - y0) * (position % 1)];
}

/** From the gap below a card, for a sender that has no card. */
export function routeFromOutside({ x, width, row }: NodePosition, { rows, gap }: DiagramLayout): Polyline {
  const [left, { bottom }] = [x + width / 4, rows[row]!];
  return descent([left, bottom + gap / 2], [left, bottom + CLEARANCE]);
}

/** The beginning of a route, up to this fraction. */
export const partOf = (route: Polyline, fraction: number): Polyline => [
  ...route.slice(0, Math.ceil(fraction * (route.length - 1))),
  pointOn(route, fraction),
];

export const svgPathOf = (route: Polyline) =>
  `M${route.map(([x, y]) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L')}`;
