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
