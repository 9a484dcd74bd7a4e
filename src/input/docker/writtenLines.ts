/** Where the lines of a configuration come from that a container has written itself: its scripts, templates, or the command. */
import type { Position } from '../../util/parsing/diagnostic.ts';
import { readText } from '../../util/parsing/source.ts';

/** Finds a line in the files that it may have come from. */
export class Origins {
  readonly #lines: readonly { readonly text: string; readonly file: string; readonly line: number }[];
  readonly #otherwise: Position;

  /** `files`: paths on this machine, the likeliest first. */
  constructor(files: readonly string[], otherwise: Position) {
    this.#otherwise = otherwise;
    this.#lines = files.flatMap((file) => {
      const opened = readText(file);
      if ('error' in opened) return [];
      return opened.text.split('\n').map((text, index) => ({ text, file, line: index + 1 }));
    });
  }

  /** The line itself, else the most similar one of those with the same two words at its beginning: its variables are replaced. */
  placeOf(line: string): Position {
    const text = line.trim();
    const words = text.split(/\s+/);
    const start = words.slice(0, 2).join(' ');
    const shared = (known: string) => words.filter((word) => known.split(/[\s'"\\]+/).includes(word)).length;
    // `port` without a value is not in `ports:`.
    const isAlike = ({ text: known }: { readonly text: string }, part: string) =>
      known.includes(part) && (words.length > 1 || shared(known) > 0);
    for (const part of start.includes(' ') ? [text, start] : [text]) {
      const all = this.#lines.filter((known) => isAlike(known, part));
      // A comment that explains a directive is as similar; one that a script makes a line of is alone.
      const lines = all.filter(({ text: known }) => !/^\s*#/.test(known));
      const alike = lines.length > 0 ? lines : all;
      const most = Math.max(...alike.map((known) => shared(known.text)));
      const found = alike.find((known) => shared(known.text) === most);
      if (found !== undefined)
        return { file: found.file, line: found.line, column: found.text.indexOf(part) + 1 };
    }
    return this.#otherwise;
  }
}
