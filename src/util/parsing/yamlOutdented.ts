/**
 * Go's YAML reader, which Docker Compose has, takes quoted text, `[...]` and `{...}` whose further lines stand too far left.
 * This moves such lines to the right, which changes nothing in what they say.
 */

export interface Moved {
  readonly text: string;
  /** Line, from 1 → by how many columns it was moved. */
  readonly columns: ReadonlyMap<number, number>;
}

interface Scan {
  /** The quotation mark that the text is inside of; empty: none. */
  quote: string;
  /** Open brackets. */
  depth: number;
  /** A value may begin here, so that a quotation mark opens one. */
  isStart: boolean;
  /** Where the last key or dash of the line stands. */
  keyColumn: number;
  /** Lines further right than this belong to a text after `|` or `>`; null: there is none. */
  blockColumn: number | null;
}

/** Far enough for all that people write. */
const WIDTH_MAX = 100;

const BLOCK_TEXT = /^[|>][-+\d]*\s*(?:#.*)?$/;

/** The index after the quoted text that goes on at `i`. */
function passQuoted(scan: Scan, line: string, i: number): number {
  if (line[i] === '\\' && scan.quote === '"') return i + 2;
  if (line[i] !== scan.quote) return i + 1;
  if (scan.quote === "'" && line[i + 1] === "'") return i + 2;
  scan.quote = '';
  return i + 1;
}

/** The index after what begins at `i`. */
function passStart(scan: Scan, line: string, i: number): number {
  const letter = line[i]!;
  if (letter === '&' || letter === '!') return i + /^\S+/.exec(line.slice(i))![0].length;
  if (scan.depth === 0 && BLOCK_TEXT.test(line.slice(i))) {
    scan.blockColumn = scan.keyColumn;
    return line.length;
  }
  if (scan.depth === 0) scan.keyColumn = i;
  if (/^[-?](?:\s|$)/.test(line.slice(i, i + 2))) return i + 1;
  scan.isStart = false;
  if (letter === '"' || letter === "'") scan.quote = letter;
  else if (letter === '[' || letter === '{') openBracket(scan);
  else return passPlain(scan, line, i);
  return i + 1;
}

function openBracket(scan: Scan): void {
  scan.depth++;
  scan.isStart = true;
}

function passPlain(scan: Scan, line: string, i: number): number {
  const letter = line[i]!;
  if (letter === ':' && /^(?:\s|$)/.test(line.slice(i + 1, i + 2))) scan.isStart = true;
  else if (scan.depth > 0) {
    if (letter === ',') scan.isStart = true;
    else if (letter === '[' || letter === '{') openBracket(scan);
    else if (letter === ']' || letter === '}') {
      scan.depth--;
      scan.isStart = false;
    }
  }
  return i + 1;
}

function passLine(scan: Scan, line: string): void {
  for (let i = 0; i < line.length; ) {
    if (scan.quote !== '') i = passQuoted(scan, line, i);
    else if (/\s/.test(line[i]!)) i++;
    else if (line[i] === '#' && (i === 0 || /\s/.test(line[i - 1]!))) return;
    else i = scan.isStart ? passStart(scan, line, i) : passPlain(scan, line, i);
  }
}

/** Whether the line belongs to a text after `|` or `>`. */
function isBlockText(scan: Scan, line: string): boolean {
  if (scan.blockColumn === null) return false;
  if (line.trim() === '' || line.search(/\S/) > scan.blockColumn) return true;
  scan.blockColumn = null;
  return false;
}

export function moveOutdented(text: string): Moved {
  const scan: Scan = { quote: '', depth: 0, isStart: true, keyColumn: 0, blockColumn: null };
  const columns = new Map<number, number>();
  let width = 0;
  const lines = text.split('\n').map((line, index) => {
    if (isBlockText(scan, line)) return line;
    const isInside = scan.quote !== '' || scan.depth > 0;
    if (!isInside) {
      scan.isStart = true;
      width = Math.min(line.length, WIDTH_MAX);
    }
    passLine(scan, line);
    if (!isInside || line.trim() === '') return line;
    columns.set(index + 1, width);
    return ' '.repeat(width) + line;
  });
  return { text: lines.join('\n'), columns };
}
