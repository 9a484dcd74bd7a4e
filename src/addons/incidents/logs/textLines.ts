/** Splits the text of a log into numbered lines, without holding all of them at once. */
import { parseJsonOrNull } from '../../../util/parsing/jsonOrNull.ts';

export interface LogFile {
  readonly path: string;
  /** The whole text, or its pieces, which may end anywhere. */
  readonly text: string | Iterable<string>;
}

/** A line, or a JSON document that begins on that line and takes several. */
export type TextLine = { readonly number: number } & ({ readonly raw: string } | { readonly json: unknown });

export function* rawLines({ text }: LogFile): Generator<string> {
  let carry = '';
  for (const piece of typeof text === 'string' ? [text] : text) {
    let start = 0;
    for (let end = piece.indexOf('\n'); end >= 0; end = piece.indexOf('\n', start)) {
      yield carry + piece.slice(start, end);
      carry = '';
      start = end + 1;
    }
    carry += piece.slice(start);
  }
  yield carry;
}

export function* textLines(file: LogFile): Generator<TextLine> {
  let number = 0;
  /** The lines of an indented JSON document so far. */
  let held: string[] = [];
  function* release(last: number, json: unknown): Generator<TextLine> {
    const first = last - held.length + 1;
    if (json !== null) yield { number: first, json };
    else for (const [index, raw] of held.entries()) yield { number: first + index, raw };
    held = [];
  }
  for (const line of rawLines(file)) {
    const raw = line.endsWith('\r') ? line.slice(0, -1) : line;
    number++;
    if (held.length > 0 && /^[^\s"{}\]]/.test(raw)) yield* release(number - 1, null);
    if (held.length === 0 && (raw.length > 3 || !/^(?:\[|\{|\[ ?\{)$/.test(raw))) {
      yield { number, raw };
      continue;
    }
    held.push(raw);
    const isEnd = held[0] === '{' ? raw === '}' : /^(?:\} ?)?\]$/.test(raw);
    if (isEnd) yield* release(number, parseJsonOrNull(held.join('\n')));
  }
  yield* release(number, null);
}
