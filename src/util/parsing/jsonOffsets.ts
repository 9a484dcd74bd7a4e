/**
 * Finds offsets in JSON text. JSON.parse reports neither where a value is nor, on all platforms, where
 * parsing failed.
 */
import { type JSONVisitor, printParseErrorCode, visit } from 'jsonc-parser';

/** Keys and indices that lead to a value. */
export type JsonPath = readonly PropertyKey[];

const EXPECTED: Partial<Record<ReturnType<typeof printParseErrorCode>, string>> = {
  PropertyNameExpected: 'a name in double quotes',
  ColonExpected: ':',
  CommaExpected: 'a comma',
  CloseBraceExpected: '}',
  CloseBracketExpected: ']',
  EndOfFileExpected: 'nothing after the value',
  InvalidSymbol: 'a JSON value or a name in double quotes',
};

/** The offset of a syntax error, and what was expected there. */
export interface JsonSyntaxError {
  readonly offset: number;
  readonly expected: string;
}

/** Returns the first syntax error. Null if the text is exactly one valid JSON value. */
export function findJsonSyntaxError(text: string): JsonSyntaxError | null {
  let first: JsonSyntaxError | null = null;
  const onError: JSONVisitor['onError'] = (code, offset) => {
    first ??= { offset, expected: EXPECTED[printParseErrorCode(code)] ?? 'a JSON value' };
  };
  visit(text, { onError }, { disallowComments: true });
  return first;
}

/** Returns the offset of the first bracket that is nested deeper than `maxDepth`, or null. */
export function findTooDeepJson(text: string, maxDepth: number): number | null {
  let depth = 0;
  let isInString = false;
  for (let at = 0; at < text.length; at++) {
    const character = text[at];
    // A damaged line of JSON Lines can end inside a string.
    if (character === '"' || (isInString && character === '\n')) isInString = !isInString;
    else if (isInString) at += character === '\\' ? 1 : 0;
    else if (character === ']' || character === '}') depth--;
    else if ((character === '[' || character === '{') && ++depth > maxDepth) return at;
  }
  return null;
}

/**
 * Returns the offset of the value at `path`, or of its closest existing ancestor, within the JSON value that
 * starts at `from`.
 */
export function jsonValueOffset(text: string, from: number, path: JsonPath): number {
  let offset = from;
  forEachValue(text.slice(from), (at, currentPath) => {
    if (currentPath.every((key, depth) => key === path[depth])) offset = from + at;
  });
  return offset;
}

/** Returns the offset of each element of the array at `path`. */
export function jsonElementOffsets(text: string, path: JsonPath): number[] {
  const offsets: number[] = [];
  forEachValue(text, (at, currentPath) => {
    const isElement =
      currentPath.length === path.length + 1 && path.every((key, depth) => key === currentPath[depth]);
    if (isElement) offsets.push(at);
  });
  return offsets;
}

/** Visits every value in document order. `text` must be valid JSON. */
function forEachValue(text: string, onValue: (offset: number, path: JsonPath) => void): void {
  const onBegin: JSONVisitor['onArrayBegin'] = (offset, _length, _line, _column, pathOf) =>
    onValue(offset, pathOf());
  visit(text, {
    onObjectBegin: onBegin,
    onArrayBegin: onBegin,
    onLiteralValue: (_, ...place) => void onBegin(...place),
  });
}
