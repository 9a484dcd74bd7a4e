/**
 * Items and rows of the report's timeline. Related items that occur at about the same time are merged into
 * one row.
 */

export type Tone = 'bad' | 'warn' | 'good' | 'plain';

/** One event or action on one node, before it is merged into a row. */
export interface TimelineItem {
  /** Time in ms after time zero. */
  readonly at: number;
  readonly node: string;
  /** Text for the node's column, at most 7 characters. */
  readonly cell: string;
  readonly tone: Tone;
  /** Items with the same key are merged if they occur within `windowMs` of the row's first item. */
  readonly key: string;
  readonly windowMs: number;
  /** Description of the item. A row shows the text of its item with the highest `rank`. */
  readonly text: string;
  /** Id of the protocol rule (in docs/reference/protocol-rules.md) that explains the item. Empty if there is none. */
  readonly rule: string;
  readonly rank: number;
  /**
   * Effect on the node's column: `ends` blanks it because the process is down, and `begins` shows it again.
   */
  readonly life: 'ends' | 'begins' | 'same';
}

export interface TimelineCell {
  readonly text: string;
  readonly tone: Tone;
  readonly life: TimelineItem['life'];
}

export interface TimelineRow {
  readonly at: number;
  /** Time of the row's last item, in ms. */
  until: number;
  readonly key: string;
  readonly cells: Map<string, TimelineCell>;
  text: string;
  rule: string;
  rank: number;
}

const DEFAULTS = { tone: 'plain', windowMs: 0, text: '', rule: '', rank: 0, life: 'same' } as const;

/** What a formatter returns: an item without time and node, which are taken from the event. */
export type FormattedEvent = Pick<TimelineItem, 'cell' | 'key'> & Partial<Omit<TimelineItem, 'at' | 'node'>>;

/** Creates an item, with defaults for the omitted fields. */
export function createTimelineItem(fields: Pick<TimelineItem, 'at' | 'node'> & FormattedEvent): TimelineItem {
  return { ...DEFAULTS, ...fields };
}

/** Merges items into rows. The items must be sorted by time. */
export function mergeItems(items: readonly TimelineItem[]): TimelineRow[] {
  const rows: TimelineRow[] = [];
  const latestRowByKey = new Map<string, TimelineRow>();
  for (const next of items) {
    const row = latestRowByKey.get(next.key);
    if (row !== undefined && next.at - row.at <= next.windowMs) addToRow(row, next);
    else {
      const newRow = startRow(next);
      latestRowByKey.set(next.key, newRow);
      rows.push(newRow);
    }
  }
  return rows;
}

function startRow(first: TimelineItem): TimelineRow {
  return {
    at: first.at,
    until: first.at,
    key: first.key,
    cells: new Map([[first.node, { text: first.cell, tone: first.tone, life: first.life }]]),
    text: first.text,
    rule: first.rule,
    rank: first.text === '' ? -1 : first.rank,
  };
}

function addToRow(row: TimelineRow, next: TimelineItem): void {
  const existing = row.cells.get(next.node);
  if (existing === undefined || next.rank > row.rank) {
    row.cells.set(next.node, { text: next.cell, tone: next.tone, life: next.life });
  }
  row.until = Math.max(row.until, next.at);
  if (next.text === '' || next.rank <= row.rank) return;
  row.text = next.text;
  row.rule = next.rule;
  row.rank = next.rank;
}
