/** Wraps text to a width. Widths are measured before colour codes are added. */
import wordWrap from 'word-wrap';
import { escapeLine } from './escapes.ts';

export const PAGE_WIDTH = 100;

/**
 * Breaks a paragraph at spaces into lines of at most `width` characters. A longer word gets its own line. The
 * text is escaped first, because that changes its width, and a password could not be found once it is split.
 */
export function wrap(text: string, width: number): string[] {
  return breakLines(escapeLine(text), width);
}

function breakLines(text: string, width: number): string[] {
  const wrapped = wordWrap(text.trimStart(), { width: Math.max(1, width), indent: '', trim: true });
  return wrapped === '' ? [] : wrapped.split('\n');
}

/** Wraps text without separating a number from its unit. */
export function wrapKeepingUnits(text: string, width: number): string[] {
  const joined = escapeLine(text).replaceAll(/(?<=\d) (?=(?:ms|s|min|h|MB)\b)/g, '\0');
  return breakLines(joined, width).map((line) => line.replaceAll('\0', ' '));
}

/** Joins items with ` · `, breaking lines between items where possible. */
export function wrapItems(items: readonly string[], width: number): string[] {
  const lines: string[] = [];
  let line = '';
  for (const item of items.map(escapeLine)) {
    if (line === '') line = item;
    else if (line.length + 3 + item.length <= width) line += ` · ${item}`;
    else {
      lines.push(...wrap(line, width));
      line = item;
    }
  }
  if (line !== '') lines.push(...wrap(line, width));
  return lines;
}

/** Indents the lines by `labelWidth` and puts the label in front of the first. */
export function withLabelColumn(label: string, lines: readonly string[], labelWidth: number): string[] {
  return lines.map((line, index) => `${(index === 0 ? label : '').padEnd(labelWidth)}${line}`);
}
