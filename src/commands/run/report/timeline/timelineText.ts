/**
 * Renders the timeline of a run report: one row per change, one column per node, and a description on the
 * right.
 */
import { lookUp } from '../../../../../models/lookUp.ts';
import { type EventContext, shortLabel } from '../../../../analysis/explain/eventContext.ts';
import { parseInstance } from '../../../../domain/runResult/eventPayloads.ts';
import type { RunEvent } from '../../../../domain/runResult/runDocument.ts';
import { formatTime } from '../../../../util/text/format.ts';
import type { Paint } from '../../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, withLabelColumn, wrap, wrapItems } from '../../../../util/text/wrap.ts';
import { appendActionItems } from './actionFormatters.ts';
import { POD_FORMATTERS } from './podFormatters.ts';
import { REDIS_FORMATTERS } from './redisFormatters.ts';
import { SENTINEL_FORMATTERS } from './sentinelFormatters.ts';
import {
  createTimelineItem,
  mergeItems,
  type TimelineCell,
  type TimelineItem,
  type TimelineRow,
  type Tone,
} from './timelineRows.ts';

const MIN_TIME_WIDTH = 9;
const GAP = 2;
const CELL_WIDTH = 7;
const MIN_TEXT_WIDTH = 30;

/** The run's actions and events in time order, merged into rows. */
export function timelineRows(context: EventContext): TimelineRow[] {
  const items: TimelineItem[] = [];
  const { actions } = context.document;
  // A run without actions shows the deployment's start-up instead.
  const start = actions.length === 0 ? -Infinity : Math.min(0, ...actions.map((action) => action.t));
  for (const action of actions) appendActionItems(context, action, items);
  for (const event of context.document.events) {
    if (event.t >= start) appendEventItems(context, event, items);
  }
  // The sort is stable, so at equal times actions stay before the events they cause.
  items.sort((a, b) => a.at - b.at);
  return mergeItems(items);
}

function appendEventItems(context: EventContext, event: RunEvent, items: TimelineItem[]): void {
  const formatter =
    lookUp(SENTINEL_FORMATTERS, event.event) ??
    lookUp(REDIS_FORMATTERS, event.event) ??
    lookUp(POD_FORMATTERS, event.event);
  const formatted = formatter?.(context, event) ?? null;
  if (formatted === null) return;
  const eventItem = createTimelineItem({ at: event.t, node: event.node, ...formatted });
  items.push(eventItem);
  if (event.event === '+selected-slave') items.push(selectedReplicaItem(eventItem, event));
}

/** An extra item that marks the selected replica in the row of the selection. */
function selectedReplicaItem(choice: TimelineItem, event: RunEvent): TimelineItem {
  return { ...choice, node: parseInstance(event.message).host, cell: 'chosen', text: '', rank: -1 };
}

/** The lines of the timeline, preceded by a legend of the abbreviated node names. */
export function timelineText(context: EventContext, paint: Paint): string[] {
  const rows = timelineRows(context);
  if (rows.length === 0) return [];
  const nodes = [...context.nodeLabels.sentinels, ...context.nodeLabels.redis];
  const timeWidth = Math.max(MIN_TIME_WIDTH, ...rows.map((row) => formatTime(row.at).length));
  const columnsWidth = timeWidth + GAP + nodes.length * (CELL_WIDTH + 1);
  const lines =
    columnsWidth + MIN_TEXT_WIDTH <= PAGE_WIDTH
      ? columnLayout(context, rows, nodes, paint, timeWidth, columnsWidth)
      : columnsWidth <= PAGE_WIDTH
        ? columnLayout(context, rows, nodes, paint, timeWidth, null)
        : listLayout(context, rows, paint, timeWidth);
  return [...legendLines(context, nodes), ...lines];
}

function legendLines(context: EventContext, nodes: readonly string[]): string[] {
  const renamed = nodes.filter((node) => shortLabel(context, node) !== node);
  if (renamed.length === 0) return [];
  const pieces = renamed.map((node) => `${shortLabel(context, node)} ${node}`);
  return [...withLabelColumn('Nodes', wrapItems(pieces, PAGE_WIDTH - 10), 10), ''];
}

/**
 * Layout with one column per node. Descriptions start at column `textAt`, or go below the row if it is null.
 */
function columnLayout(
  context: EventContext,
  rows: readonly TimelineRow[],
  nodes: readonly string[],
  paint: Paint,
  timeWidth: number,
  textAt: number | null,
): string[] {
  const head = nodes.map((node) => shortLabel(context, node).padEnd(CELL_WIDTH)).join(' ');
  const lines = [paint.dim(`${'time'.padStart(timeWidth)}${' '.repeat(GAP)}${head}`.trimEnd())];
  const downNodes = new Set<string>();
  for (const row of rows) {
    updateDownNodes(row, downNodes, 'begins');
    const cells = nodes.map((node) => paintCell(cellOf(row, node, downNodes), paint)).join(' ');
    const line = `${formatTime(row.at).padStart(timeWidth)}${' '.repeat(GAP)}${cells}`;
    const textWidth = PAGE_WIDTH - (textAt ?? timeWidth + GAP);
    const text = descriptionLines(row, textWidth, paint);
    const indent = ' '.repeat(textAt ?? timeWidth + GAP);
    if (textAt === null || text.length === 0)
      lines.push(line.trimEnd(), ...text.map((part) => indent + part));
    else lines.push(`${line} ${text[0]}`, ...text.slice(1).map((part) => indent + part));
    updateDownNodes(row, downNodes, 'ends');
  }
  return lines;
}

function updateDownNodes(row: TimelineRow, downNodes: Set<string>, life: TimelineCell['life']): void {
  for (const [node, cell] of row.cells) {
    if (cell.life !== life) continue;
    if (life === 'ends') downNodes.add(node);
    else downNodes.delete(node);
  }
}

function cellOf(row: TimelineRow, node: string, downNodes: ReadonlySet<string>): TimelineCell {
  return row.cells.get(node) ?? { text: downNodes.has(node) ? '' : '·', tone: 'plain', life: 'same' };
}

function paintCell(cell: TimelineCell, paint: Paint): string {
  const text = cell.text === '·' ? paint.dim('·') : paintTone(cell.text, cell.tone, paint);
  return text + ' '.repeat(Math.max(0, CELL_WIDTH - cell.text.length));
}

function paintTone(text: string, tone: Tone, paint: Paint): string {
  switch (tone) {
    case 'bad':
      return paint.red(text);
    case 'warn':
      return paint.yellow(text);
    case 'good':
      return paint.green(text);
    case 'plain':
      return text;
  }
}

/** The row's description, wrapped to the width and followed by the dimmed rule id. */
function descriptionLines(row: TimelineRow, width: number, paint: Paint): string[] {
  if (row.text === '') return [];
  const lines = wrap(row.rule === '' ? row.text : `${row.text} ${row.rule}`, width);
  const last = lines[lines.length - 1]!;
  if (row.rule !== '') {
    lines[lines.length - 1] = last.slice(0, last.length - row.rule.length) + paint.dim(row.rule);
  }
  return lines;
}

const NODES_WIDTH = 24;
const EVENT_WIDTH = 8;

/** Layout for more nodes than fit as columns: each row lists the nodes, the event and the description. */
function listLayout(
  context: EventContext,
  rows: readonly TimelineRow[],
  paint: Paint,
  timeWidth: number,
): string[] {
  const indent = timeWidth + GAP + NODES_WIDTH + EVENT_WIDTH + 2;
  const gap = ' '.repeat(GAP);
  const head = `${'time'.padStart(timeWidth)}${gap}${'nodes'.padEnd(NODES_WIDTH)} event`;
  const lines = [paint.dim(head)];
  for (const row of rows) {
    const text = descriptionLines(row, PAGE_WIDTH - indent, paint);
    let first = true;
    for (const [cell, nodes] of groupCells(context, row)) {
      const time = first ? formatTime(row.at) : '';
      const label = paintTone(cell.text, cell.tone, paint) + ' '.repeat(EVENT_WIDTH - cell.text.length);
      const names = wrapItems(nodes, NODES_WIDTH).map((line) => line.replaceAll(' · ', ' '));
      for (const [index, line] of names.entries()) {
        const left = `${(index === 0 ? time : '').padStart(timeWidth)}${gap}${line.padEnd(NODES_WIDTH)}`;
        const description = text.shift() ?? '';
        lines.push(`${left} ${index === 0 ? label : ' '.repeat(EVENT_WIDTH)} ${description}`.trimEnd());
      }
      first = false;
    }
    for (const rest of text) lines.push(' '.repeat(indent) + rest);
  }
  return lines;
}

function groupCells(context: EventContext, row: TimelineRow): [TimelineCell, string[]][] {
  const groups = new Map<string, [TimelineCell, string[]]>();
  for (const node of [...context.nodeLabels.sentinels, ...context.nodeLabels.redis, '']) {
    const cell = row.cells.get(node);
    if (cell === undefined) continue;
    const group = groups.get(cell.text);
    if (group === undefined) groups.set(cell.text, [cell, [shortLabel(context, node)]]);
    else group[1].push(shortLabel(context, node));
  }
  return [...groups.values()];
}
