/** The area that each side of a partition covers in the diagram, and where a message stops. */
import { clamp } from 'es-toolkit';
import type { PartitionSnapshot } from '../../../explain/trace/partitionSnapshot.ts';
import type { DiagramLayout, NodePosition, Point } from './diagramLayout.ts';
import { detoursOf, type Polyline, pointOn, routeBetween } from './routes.ts';

type CellBounds = readonly [left: number, top: number, right: number, bottom: number];

export interface SideArea {
  readonly names: readonly string[];
  readonly cells: readonly CellBounds[];
}

const middleOf = ({ x, width }: NodePosition): number => x + width / 2;

/** Each card with half of the gaps around it. Strips in the gaps join the cards that are no neighbours. */
function cellsOf(
  cards: readonly NodePosition[],
  { gutters, rows, gap, width, height }: DiagramLayout,
): CellBounds[] {
  const pitch = gutters[1]! - gutters[0]!;
  const within = (value: number, max: number): number => Math.round(clamp(value + 0.001, 1, max - 1));
  const cell = (x0: number, y0: number, x1: number, y1: number): CellBounds => [
    within(Math.min(x0, x1), width),
    within(y0, height),
    within(Math.max(x0, x1), width),
    within(y1, height),
  ];
  const below = (row: number): number => rows[row]!.bottom + gap / 2;
  const strip = (row: number, x0: number, x1: number): CellBounds =>
    cell(x0, below(row) - gap / 6, x1, below(row) + gap / 6);
  const distance = ([a, b]: readonly NodePosition[]): number =>
    Math.abs(a!.x - b!.x) / pitch + Math.abs(a!.row - b!.row);
  const cells = cards.map((card) =>
    cell(
      middleOf(card) - pitch / 2,
      rows[card.row]!.top - gap / 2,
      middleOf(card) + pitch / 2,
      below(card.row),
    ),
  );
  const joined = cards.slice(0, 1);
  while (joined.length < cards.length) {
    const pair = cards
      .filter((card) => !joined.includes(card))
      .flatMap((card) => joined.map((other): [NodePosition, NodePosition] => [card, other]))
      .sort((one, other) => distance(one) - distance(other))[0]!;
    joined.push(pair[0]);
    if (distance(pair) < 1.9) continue;
    const [a, b] = pair.sort((one, other) => one.row - other.row);
    const gutter = middleOf(a) + (b.x < a.x ? -pitch : pitch) / 2;
    // Below the servers, a strip would cross the links of the clients.
    if (a.row === b.row && a.kind === 'server' && a.row > 0)
      cells.push(strip(a.row - 1, middleOf(a), middleOf(b)));
    else if (b.row - a.row < 2) cells.push(strip(a.row, middleOf(a), middleOf(b)));
    else
      cells.push(
        strip(a.row, middleOf(a), gutter),
        cell(gutter - 3, below(a.row), gutter + 3, below(b.row - 1)),
        strip(b.row - 1, gutter, middleOf(b)),
      );
  }
  return cells;
}

/** Empty unless the partition separates nodes on display. */
export function sideAreasOf({ sides, sharedClients }: PartitionSnapshot, layout: DiagramLayout): SideArea[] {
  const shown = sides
    .map((side) => side.filter((name) => layout.places.has(name) && !sharedClients.includes(name)))
    .filter(({ length }) => length > 0);
  if (shown.length < 2) return [];
  return shown.map((names) => ({
    names,
    cells: cellsOf(
      names.map((name) => layout.places.get(name)!),
      layout,
    ),
  }));
}

export const covers = ({ cells }: SideArea, [x, y]: Point): boolean =>
  cells.some(([left, top, right, bottom]) => left <= x && x < right && top <= y && y < bottom);

export function outlineOf(area: SideArea): Polyline[] {
  const [xs, ys] = [0, 1].map((axis) =>
    [...new Set(area.cells.flatMap((cell) => [cell[axis]!, cell[axis + 2]!]))].sort((a, b) => a - b),
  ) as [number[], number[]];
  const edges: Polyline[] = [];
  for (const [column, x] of xs.entries())
    for (const [row, y] of ys.entries()) {
      const corner: Point = [x, y];
      if (covers(area, corner) !== covers(area, [x - 1, y])) edges.push([corner, [x, ys[row + 1]!]]);
      if (covers(area, corner) !== covers(area, [x, y - 1])) edges.push([corner, [xs[column + 1]!, y]]);
    }
  return edges;
}

/** False if the point is in the area of a side other than that of the node. */
export const isOnSideOf = (name: string, point: Point, areas: readonly SideArea[]): boolean =>
  areas.findLast((area) => covers(area, point))?.names.includes(name) ?? true;

/** A message or link within one side avoids the area of another, as far as a gap allows. */
export function messageRoute(
  a: NodePosition,
  b: NodePosition,
  layout: DiagramLayout,
  areas: readonly SideArea[],
  offset = 0,
): Polyline {
  const direct = routeBetween(a, b, layout, offset);
  if (!areas.some(({ names }) => names.includes(a.name) && names.includes(b.name))) return direct;
  const trespassOf = (route: Polyline): number =>
    route.filter((point) => !isOnSideOf(a.name, point, areas)).length;
  if (trespassOf(direct) === 0) return direct;
  return [...detoursOf(direct, a, b, layout), direct].sort(
    (one, other) => trespassOf(one) - trespassOf(other),
  )[0]!;
}

/** The fraction of a blocked route up to the first boundary. Without one, as on a single blocked link, it is half. */
export function stopOn(route: Polyline, [, ...enclosed]: readonly SideArea[]): number {
  const sideAt = (percent: number): number =>
    enclosed.findIndex((area) => covers(area, pointOn(route, percent / 100)));
  const own = sideAt(0);
  for (let percent = 1; percent < 100; percent++) if (sideAt(percent) !== own) return (percent - 1) / 100;
  return 0.5;
}
