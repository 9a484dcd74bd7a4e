/** Reads the rows of CSV files and of tables copied from Grafana, Kibana or Markdown. */
import { type ParsedLogEntry, parseCollectorTime } from './entry.ts';
import { entryOfFields, isMessageKey } from './records.ts';

export interface TableHeader {
  readonly delimiter: string;
  /** In lower case. */
  readonly columns: readonly string[];
}

const DELIMITERS = ['\t', '|', ',', ';'];

/** Splits a row as RFC 4180 does. A quote that is never closed takes the rest of the row. */
function cellsOf(row: string, delimiter: string): string[] {
  const cells: string[] = [];
  for (let start = 0; start <= row.length; ) {
    let end = start;
    const isQuoted = row[start] === '"';
    if (isQuoted) {
      end = row.indexOf('"', start + 1);
      while (end >= 0 && row[end + 1] === '"') end = row.indexOf('"', end + 2);
    }
    const next = end < 0 ? -1 : row.indexOf(delimiter, end);
    const cell = row.slice(start, next < 0 ? undefined : next).trim();
    cells.push(isQuoted ? cell.slice(1, end < 0 ? undefined : -1).replaceAll('""', '"') : cell);
    if (next < 0) break;
    start = next + 1;
  }
  return cells;
}

const MAX_HEADER_LENGTH = 4000;

/** Null unless the line names the columns of a table, one of which holds the messages. */
export function parseHeader(line: string): TableHeader | null {
  if (line.length > MAX_HEADER_LENGTH || /\d\d:\d\d/.test(line)) return null;
  for (const delimiter of DELIMITERS) {
    if (!line.includes(delimiter)) continue;
    const columns = cellsOf(line.toLowerCase(), delimiter);
    const isHeader = columns.every((name) => /^[\w@./-]*( [\w()]+){0,2}$/.test(name));
    if (isHeader && columns.some(isMessageKey)) return { delimiter, columns };
  }
  return null;
}

/** Null if the row does not fit the header. */
export function entryOfRow(row: string, { delimiter, columns }: TableHeader): ParsedLogEntry | null {
  const cells = cellsOf(row, delimiter);
  const extra = cells.length - columns.length;
  // A quoted message that ends with a line break cuts its row short.
  if (extra < 0 && !row.includes('"')) return null;
  if (extra > 0) {
    const index = columns.findIndex(isMessageKey);
    const message = cells.slice(index, index + extra + 1).join(delimiter === '\t' ? ' ' : `${delimiter} `);
    cells.splice(index, extra + 1, message);
  }
  return entryOfFields(new Map(columns.map((name, index) => [name, cells[index] ?? ''])));
}

function delimiterOf(row: string, stampAt: number): string | null {
  const before = row.slice(0, stampAt).trimStart();
  if (before.startsWith('|') || row.includes(' |', stampAt) || row.trimEnd().endsWith('|')) return '|';
  if (row.trim().includes('\t')) return '\t';
  const [, delimiter] = /([,;])"?$/.exec(before.slice(-2)) ?? [];
  return delimiter ?? (before === '"' ? ',' : null);
}

/** Reads a row without a header, in which Redis's own line begins at `stampAt`. Null if it is no row. */
export function entryOfBareRow(row: string, stampAt: number): ParsedLogEntry | null {
  const delimiter = delimiterOf(row, stampAt);
  if (delimiter === null) return null;
  const cells = cellsOf(row.trim(), delimiter);
  const stamp = row.slice(stampAt, stampAt + 12);
  const text = cells.find((cell) => cell.includes(stamp));
  if (text === undefined) return null;
  return {
    text,
    origin: '',
    prefix: cells.filter((cell) => cell !== text).join(' '),
    time: cells.map(parseCollectorTime).find((time) => time !== null) ?? null,
  };
}
