/** Quotes the lines of logs, of which only the known parts are kept. */
import type { ImportedLine } from '../../../domain/runResult/importedLogs.ts';
import { OMITTED } from '../../../util/text/shownWords.ts';

const MAX_QUOTE_LENGTH = 150;

/** Keeps both ends of a long line, because the reason often comes last. */
export function shorten(text: string): string {
  if (text.length <= MAX_QUOTE_LENGTH) return text;
  const half: number = MAX_QUOTE_LENGTH / 2;
  return `${text.slice(0, half)}${OMITTED}${text.slice(-half)}`;
}

/** A line that is not shown whole has its place, so that the reader can look it up. */
export function loggedText({ text, file, line }: ImportedLine): string {
  if (text === OMITTED) return `logs an unknown message at ${file}:${line}`;
  return `logs "${shorten(text)}"${text.includes(OMITTED) ? ` at ${file}:${line}` : ''}`;
}
