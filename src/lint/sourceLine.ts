import type { Position } from '../util/parsing/diagnostic.ts';
import { readText } from '../util/parsing/readFiles.ts';

/** Returns the trimmed source line at a position, or an empty string if it cannot be read. */
export function readLineAt({ file, line }: Position): string {
  const opened = readText(file);
  return 'text' in opened ? (opened.text.split(/\r?\n/)[line - 1]?.trim() ?? '') : '';
}
