/**
 * Traces the lines of a configuration that a container generated back to their source: a script, a template
 * or the command.
 */
import type { Position } from '../../util/parsing/diagnostic.ts';
import { readText } from '../../util/parsing/readFiles.ts';

/** A line of a script, template or command. */
export interface SourceLine {
  readonly text: string;
  readonly file: string;
  readonly line: number;
  /** Set if the file does not have the text as it is, but encoded in a value that starts at this column. */
  readonly column?: number;
}

export function sourceLinesOf(file: string): readonly SourceLine[] {
  const opened = readText(file);
  if ('error' in opened) return [];
  return opened.text.split('\n').map((text, index) => ({ text, file, line: index + 1 }));
}

/** Searches candidate source lines for a generated line. */
export class LineOrigins {
  readonly #lines: readonly SourceLine[];
  readonly #fallback: Position;

  /** The most likely `lines` come first. `fallback` is the position used if nothing matches. */
  constructor(lines: readonly SourceLine[], fallback: Position) {
    this.#fallback = fallback;
    this.#lines = lines;
  }

  /**
   * The position of the exact line or, since variables may have been substituted, of the most similar line
   * with the same first two words, or with the same directive before a variable or a field of `printf`.
   */
  placeOf(line: string): Position {
    const text = line.trim();
    const words = text.split(/\s+/);
    const start = words.slice(0, 2).join(' ');
    const countSharedWords = (candidate: string) => {
      const own = candidate.split(/[\s'"\\]+/);
      return words.filter((word) => own.includes(word)).length;
    };
    // A word must match a whole word: `port` does not match `ports:` or `tls-port $PORT`.
    const matches = ({ text: candidate }: { readonly text: string }, part: string) =>
      candidate.includes(part) && countSharedWords(candidate) > 0;
    const templates = ['$', '"$', '%', '`'].map((sign) => `${words[0]} ${sign}`);
    for (const part of start.includes(' ') ? [text, start, ...templates] : [text]) {
      const all = this.#lines.filter((candidate) => matches(candidate, part));
      // Prefer lines that are not comments. Use a comment only if nothing else matches, since a script may
      // have uncommented it.
      const lines = all.filter(({ text: candidate }) => !/^\s*#/.test(candidate));
      const candidates = lines.length > 0 ? lines : all;
      const maxShared = Math.max(...candidates.map((candidate) => countSharedWords(candidate.text)));
      const found = candidates.find((candidate) => countSharedWords(candidate.text) === maxShared);
      if (found !== undefined)
        return { file: found.file, line: found.line, column: found.column ?? found.text.indexOf(part) + 1 };
    }
    return this.#fallback;
  }
}
