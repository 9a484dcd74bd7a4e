/** The grid of nodes in `run --verbose`: one column for each node, and one row for each change. */

import { type EventContext, shortLabel } from '../../../explain/eventContext.ts';
import { formatTime } from '../../../util/text/format.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, withLabelColumn, wrap, wrapItems } from '../../../util/text/wrap.ts';
import { type GridCell, gridCellsOf } from './gridCells.ts';

const TIME_WIDTH = 10;
const GAP = '  ';
const CELL_WIDTH = 7;
const MAX_COLUMNS = 11;
/** With less room beside the columns, a note goes below its row. */
const MIN_NOTE_WIDTH = 30;
/** Changes of several nodes share a row within this time. */
const ROW_MS = 1;
/** The same change does so for longer, since each Sentinel has a tick of its own. */
const SAME_CHANGE_MS = 250;

/** The grid, after a legend of the abbreviated names. Nodes that do not fit the page get a further grid. */
export function nodeGridLines(context: EventContext, paint: Paint): string[] {
  const cells = gridCellsOf(context);
  if (cells.length === 0) return [];
  const nodes = [...context.nodeLabels.sentinels, ...context.nodeLabels.redis];
  const lines = legendLines(context, nodes);
  for (let start = 0; start < nodes.length; start += MAX_COLUMNS) {
    const columns = nodes.slice(start, start + MAX_COLUMNS);
    const own = cells.filter(({ node }) => columns.includes(node) || !nodes.includes(node));
    if (lines.length > 0) lines.push('');
    lines.push(...gridLines(context, rowsOf(own), columns, paint));
  }
  return lines;
}

function legendLines(context: EventContext, nodes: readonly string[]): string[] {
  const renamed = nodes.filter((node) => shortLabel(context, node) !== node);
  if (renamed.length === 0) return [];
  const pieces = renamed.map((node) => `${shortLabel(context, node)} ${node}`);
  return withLabelColumn('Nodes', wrapItems(pieces, PAGE_WIDTH - TIME_WIDTH), TIME_WIDTH);
}

/** A row has at most one note. */
function fitsRow(cell: GridCell, row: readonly GridCell[]): boolean {
  if (cell.note !== '' && row.some(({ note }) => note !== '' && note !== cell.note)) return false;
  const { at, label } = row[0]!;
  return cell.at - at <= (label === cell.label ? SAME_CHANGE_MS : ROW_MS);
}

function rowsOf(cells: readonly GridCell[]): GridCell[][] {
  const rows: GridCell[][] = [];
  for (const cell of cells) {
    // The cells of one node stay in order, so only a row after its last one can take the next.
    const lastOwn = rows.findLastIndex((row) => row.some(({ node }) => node === cell.node));
    const row = rows.slice(lastOwn + 1).find((each) => fitsRow(cell, each));
    if (row === undefined) rows.push([cell]);
    else row.push(cell);
  }
  return rows;
}

function gridLines(
  context: EventContext,
  rows: readonly (readonly GridCell[])[],
  columns: readonly string[],
  paint: Paint,
): string[] {
  const head = columns.map((node) => shortLabel(context, node).padEnd(CELL_WIDTH)).join(' ');
  const lines = [paint.dim(`${'time'.padStart(TIME_WIDTH)}${GAP}${head}`.trimEnd())];
  const gridWidth = TIME_WIDTH + GAP.length + columns.length * (CELL_WIDTH + 1);
  const isBeside = gridWidth + MIN_NOTE_WIDTH <= PAGE_WIDTH;
  const indent = isBeside ? gridWidth : TIME_WIDTH + GAP.length;
  const downNodes = new Set<string>();
  for (const row of rows) {
    const { at } = row[0]!;
    const note = row.find((cell) => cell.note !== '')?.note;
    const labels = columns.map((node) => {
      const cell = row.find((each) => each.node === node);
      return cellText(cell, downNodes.has(node), paint);
    });
    const notes = note === undefined ? [] : wrap(note, PAGE_WIDTH - indent);
    const beside = isBeside ? notes.shift() : undefined;
    lines.push(`${formatTime(at).padStart(TIME_WIDTH)}${GAP}${labels.join(' ')} ${beside ?? ''}`.trimEnd());
    lines.push(...notes.map((line) => ' '.repeat(indent) + line));
    for (const { node, life } of row) {
      if (life === 'ends') downNodes.add(node);
      if (life === 'begins') downNodes.delete(node);
    }
  }
  return lines;
}

/** A node without a change has a dot while it runs, and a blank while it is down. */
function cellText(cell: GridCell | undefined, isDown: boolean, paint: Paint): string {
  if (cell === undefined) return (isDown ? ' ' : paint.dim('·')) + ' '.repeat(CELL_WIDTH - 1);
  const label = cell.label.slice(0, CELL_WIDTH);
  const padding = ' '.repeat(CELL_WIDTH - label.length);
  return (cell.colour === 'plain' ? label : paint[cell.colour](label)) + padding;
}
