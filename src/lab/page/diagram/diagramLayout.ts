/**
 * Lays out the cluster diagram in rows: Sentinels, servers, clients. Each node is a card that holds its labels, and
 * messages travel only in the gaps between the cards, so that nothing crosses a label.
 */
import { clamp } from 'es-toolkit';
import type { Scenario } from '../../../domain/scenario/scenario.ts';
import { columnsOf } from '../../diagramColumns.ts';
import type { SelectableDomain } from '../../failureDomains.ts';

export type Point = readonly [number, number];
type DiagramRowKind = 'sentinel' | 'server' | 'client';

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export interface NodePosition extends Box {
  readonly name: string;
  readonly kind: DiagramRowKind;
  readonly row: number;
}

export interface DiagramLayout {
  readonly width: number;
  readonly height: number;
  /** Whether the cards are too narrow for labels beside the symbols. Short labels then stand below them. */
  readonly isCompact: boolean;
  readonly places: ReadonlyMap<string, NodePosition>;
  readonly frames: readonly (Box & { readonly domain: SelectableDomain })[];
  /** The vertical extent of each row's labels. */
  readonly rows: readonly { readonly top: number; readonly bottom: number }[];
  /** The height of the gap below a row of Sentinels or servers. */
  readonly gap: number;
  /** The x coordinates beside the columns, where a message can pass a row. */
  readonly gutters: readonly number[];
  /** The height that all rows need at the smallest scale. */
  readonly minHeightPx: number;
}

const MIN_WIDE_COLUMN = 205;
const FULL_COLUMN = 285;
const MAX_COLUMN = 330;
const MAX_CARD_WIDTH = 260;
const FRAME_TITLE_HEIGHT = 22;
const MARGIN = 6;
const [MIN_GAP, USUAL_GAP, MAX_GAP] = [44, 80, 125];
const NARROW_WIDTH_PX = 600;
const [NARROW_ARROW_GAP, MAX_ARROW_GAP] = [112, 170];
/** As a fraction of the gap between two rows. */
export const ARC_DEPTH = 0.75;
/** A smaller scale would draw labels below 13 px. */
const MIN_SCALE = 1;
const CARD_HEIGHTS = {
  wide: { sentinel: 58, server: 62, client: 44 },
  compact: { sentinel: 70, server: 76, client: 40 },
} as const;

interface DiagramRow {
  readonly kind: DiagramRowKind;
  /** Each node with its column, which may be a fraction in the last row. */
  readonly cells: { readonly name: string; readonly column: number }[];
}

/** Clients without a host go under the columns that have no client, or else into a row of their own. */
function rowsOf(
  { columns, spans }: ReturnType<typeof columnsOf>,
  remoteClients: readonly string[],
  columnCount: number,
  last: readonly string[],
): DiagramRow[] {
  const rows = (['sentinel', 'server', 'client'] as const).map(
    (kind): DiagramRow => ({
      kind,
      cells: columns.flatMap(({ [kind]: name }, column) => (name === undefined ? [] : { name, column })),
    }),
  );
  const local = rows[2]!.cells;
  const sharesFrame = (a: number, b: number) =>
    a === b || spans.some(({ from, to }) => from <= Math.min(a, b) && Math.max(a, b) < to);
  const free = [...columns.keys()].filter((index) => !local.some(({ column }) => sharesFrame(column, index)));
  if (local.length > 0 && remoteClients.length <= free.length)
    local.push(...remoteClients.map((name, index) => ({ name, column: free[index]! })));
  else
    for (let first = 0; first < remoteClients.length; first += columnCount) {
      const names = remoteClients.slice(first, first + columnCount);
      const spare = columnCount - names.length;
      const start = names.every((name) => last.includes(name)) ? spare : spare / 2;
      rows.push({
        kind: 'client',
        cells: names.map((name, index) => ({ name, column: start + index })),
      });
    }
  return rows.filter(({ cells }) => cells.length > 0);
}

interface LayoutOptions {
  /** In pixels per SVG unit. */
  readonly maxScale: number;
  readonly hasFrames: boolean;
  /** Whether the gaps must hold the labels of arrows. */
  readonly hasArrows?: boolean;
  /** These nodes and clients move to the right edge. */
  readonly last?: readonly string[] | undefined;
  isShown(node: string): boolean;
}

export function layoutOf(
  scenario: Scenario,
  [widthPx, heightPx]: Point,
  { maxScale, hasFrames, hasArrows, last = [], isShown }: LayoutOptions,
): DiagramLayout {
  const { columns, spans } = columnsOf(scenario, isShown, hasFrames, last);
  const remoteClients = scenario.clients
    .map(({ name }) => name)
    .filter((name) => isShown(name) && !columns.some(({ client }) => client === name));
  const columnCount = Math.max(1, columns.length);
  const rows = rowsOf({ columns, spans }, remoteClients, columnCount, last);
  const isCompact = widthPx / MIN_SCALE / columnCount < MIN_WIDE_COLUMN;
  const cardHeights = CARD_HEIGHTS[isCompact ? 'compact' : 'wide'];
  const levels = Math.max(0, ...spans.map(({ depth }) => depth + 1));
  // A pod with one node has its title directly above that node.
  const titleHeights = rows.map(
    ({ kind }, index) =>
      FRAME_TITLE_HEIGHT * (index === 0 ? levels : Number(spans.some(({ row }) => row === kind))),
  );
  const fixedHeight = rows.reduce(
    (sum, { kind }, index) => sum + titleHeights[index]! + cardHeights[kind],
    (2 + levels) * MARGIN,
  );
  // Below a last row of servers or Sentinels, only their arcs need room.
  const gapCount = Math.max(ARC_DEPTH, rows.length - 1 + (rows.at(-1)?.kind === 'client' ? 0 : ARC_DEPTH));
  const fullWidth = columnCount * (isCompact ? FULL_COLUMN / 2 : FULL_COLUMN);
  const scale = clamp(
    Math.min(widthPx / fullWidth, heightPx / (fixedHeight + gapCount * USUAL_GAP)),
    MIN_SCALE,
    maxScale,
  );
  const [width, height] = [widthPx / scale, heightPx / scale];
  // A narrow diagram has room for those labels only above one another.
  const minGap = hasArrows && widthPx < NARROW_WIDTH_PX ? NARROW_ARROW_GAP : MIN_GAP;
  const gap = clamp((height - fixedHeight) / gapCount, minGap, hasArrows ? MAX_ARROW_GAP : MAX_GAP);
  const pitch = Math.min(MAX_COLUMN, width / columnCount);
  const left = (width - pitch * columnCount) / 2;
  const inset = Math.min(MARGIN, pitch / 40);
  const cardWidth = Math.min(MAX_CARD_WIDTH, pitch - 2 * (levels + 1) * inset);

  const places = new Map<string, NodePosition>();
  let next = MARGIN + Math.max(0, height - fixedHeight - gapCount * gap) / 2;
  const extents = rows.map(({ kind, cells }, row) => {
    const [top, y] = [next, next + titleHeights[row]!];
    for (const { name, column } of cells) {
      const x = left + (column + 0.5) * pitch - cardWidth / 2;
      places.set(name, { name, kind, row, x, y, width: cardWidth, height: cardHeights[kind] });
    }
    next = y + cardHeights[kind] + gap;
    return { top, bottom: next - gap };
  });
  const frames = spans.map(({ domain, depth, from, to, row }) => {
    const names = columns
      .slice(from, to)
      .flatMap((column) => (row === undefined ? Object.values(column) : column[row]));
    const cards = names.flatMap((name) => places.get(name ?? '') ?? []);
    const y =
      row === undefined ? extents[0]!.top + depth * FRAME_TITLE_HEIGHT : cards[0]!.y - FRAME_TITLE_HEIGHT;
    const bottom = Math.max(...cards.map((card) => card.y + card.height)) + (levels - depth) * MARGIN;
    const margin = (depth + 1) * inset;
    return {
      domain,
      x: left + from * pitch + margin,
      y,
      width: (to - from) * pitch - 2 * margin,
      height: bottom - y,
    };
  });
  const gutters = Array.from({ length: columnCount + 1 }, (_, index) => left + index * pitch);
  const minHeightPx = Math.ceil((fixedHeight + gapCount * minGap) * MIN_SCALE);
  return { width, height, isCompact, places, frames, rows: extents, gap, gutters, minHeightPx };
}
