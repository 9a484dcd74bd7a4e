import { relative } from 'node:path';
import type { Position } from '../util/parsing/diagnostic.ts';
import { escapeLine } from '../util/text/escapes.ts';
import { exampleNameOf } from '../util/text/exampleNames.ts';

/** Returns a path that an editor or terminal can open from the working directory. */
export function fileText(file: string): string {
  const relativePath = exampleNameOf(file) ?? relative('', file);
  return escapeLine(relativePath === '' || relativePath.startsWith('..') ? file : relativePath);
}

export function positionText({ file, line, column }: Position): string {
  return file.startsWith('--') ? file : `${fileText(file)}:${line}:${column}`;
}

/** The first of the lines that have one edit, and the number of the others. */
export function linesText([first, ...others]: readonly Position[]): string {
  if (first === undefined) return '';
  const line = first.file.startsWith('--') ? first.file : `${fileText(first.file)}:${first.line}`;
  return others.length === 0 ? line : `${line} and ${others.length} more`;
}

/** In parentheses, after a space. Empty if there is no file. */
export function placeText({ file, line }: Position, lead = ''): string {
  if (file === '') return '';
  return file.startsWith('--') ? ` (${lead}${file})` : ` (${fileText(file)}:${line})`;
}
