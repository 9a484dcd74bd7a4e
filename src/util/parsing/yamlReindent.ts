/**
 * Go's YAML parser, which Docker Compose uses, accepts under-indented continuation lines in quoted strings,
 * `[...]` and `{...}`. This module indents such lines so that a strict parser accepts them; their meaning
 * does not change.
 */

export interface ReindentedYaml {
  readonly text: string;
  /** Number of columns added, by 1-based line number. */
  readonly columns: ReadonlyMap<number, number>;
}

interface ScanState {
  /** The quote character of the string being scanned. Empty outside quoted strings. */
  quote: string;
  /** Number of open brackets. */
  depth: number;
  /** Whether a value may start here, in which case a quote character opens a string. */
  isStart: boolean;
  /** Column of the line's last key or dash. */
  keyColumn: number;
  /** Lines indented beyond this column belong to a block scalar (`|` or `>`). Null outside block scalars. */
  blockColumn: number | null;
}

/** Maximum indentation to add; enough for hand-written files. */
const MAX_INDENT = 100;

const BLOCK_SCALAR_HEADER = /^[|>][-+\d]*\s*(?:#.*)?$/;

/** Advances by one character or escape sequence within a quoted string. Returns the next index. */
function scanQuoted(scan: ScanState, line: string, i: number): number {
  if (line[i] === '\\' && scan.quote === '"') return i + 2;
  if (line[i] !== scan.quote) return i + 1;
  if (scan.quote === "'" && line[i + 1] === "'") return i + 2;
  scan.quote = '';
  return i + 1;
}

/** Scans the token at `i`, where a value may start. Returns the next index. */
function scanValueStart(scan: ScanState, line: string, i: number): number {
  const char = line[i]!;
  if (char === '&' || char === '!') return i + /^\S+/.exec(line.slice(i))![0].length;
  if (scan.depth === 0 && BLOCK_SCALAR_HEADER.test(line.slice(i))) {
    scan.blockColumn = scan.keyColumn;
    return line.length;
  }
  if (scan.depth === 0) scan.keyColumn = i;
  if (/^[-?](?:\s|$)/.test(line.slice(i, i + 2))) return i + 1;
  scan.isStart = false;
  if (char === '"' || char === "'") scan.quote = char;
  else if (char === '[' || char === '{') openBracket(scan);
  else return scanPlain(scan, line, i);
  return i + 1;
}

function openBracket(scan: ScanState): void {
  scan.depth++;
  scan.isStart = true;
}

function scanPlain(scan: ScanState, line: string, i: number): number {
  const char = line[i]!;
  if (char === ':' && /^(?:\s|$)/.test(line.slice(i + 1, i + 2))) scan.isStart = true;
  else if (scan.depth > 0) {
    if (char === ',') scan.isStart = true;
    else if (char === '[' || char === '{') openBracket(scan);
    else if (char === ']' || char === '}') {
      scan.depth--;
      scan.isStart = false;
    }
  }
  return i + 1;
}

function scanLine(scan: ScanState, line: string): void {
  for (let i = 0; i < line.length; ) {
    if (scan.quote !== '') i = scanQuoted(scan, line, i);
    else if (/\s/.test(line[i]!)) i++;
    else if (line[i] === '#' && (i === 0 || /\s/.test(line[i - 1]!))) return;
    else i = scan.isStart ? scanValueStart(scan, line, i) : scanPlain(scan, line, i);
  }
}

/** Whether the line belongs to a block scalar (`|` or `>`). */
function isInBlockScalar(scan: ScanState, line: string): boolean {
  if (scan.blockColumn === null) return false;
  if (line.trim() === '' || line.search(/\S/) > scan.blockColumn) return true;
  scan.blockColumn = null;
  return false;
}

export function reindentContinuationLines(text: string): ReindentedYaml {
  const scan: ScanState = { quote: '', depth: 0, isStart: true, keyColumn: 0, blockColumn: null };
  const columns = new Map<number, number>();
  let width = 0;
  const lines = text.split('\n').map((line, index) => {
    if (isInBlockScalar(scan, line)) return line;
    const isInside = scan.quote !== '' || scan.depth > 0;
    if (!isInside) {
      scan.isStart = true;
      width = Math.min(line.length, MAX_INDENT);
    }
    scanLine(scan, line);
    if (!isInside || line.trim() === '') return line;
    columns.set(index + 1, width);
    return ' '.repeat(width) + line;
  });
  return { text: lines.join('\n'), columns };
}
