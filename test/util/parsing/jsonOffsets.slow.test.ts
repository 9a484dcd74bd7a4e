import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  findJsonSyntaxError,
  jsonElementOffsets,
  jsonValueOffset,
} from '../../../src/util/parsing/jsonOffsets.ts';

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** Generates valid JSON, and JSON with a few characters removed or inserted. */
const almostJson = fc
  .tuple(
    fc.jsonValue(),
    fc.nat(3),
    fc.nat(),
    fc.nat(3),
    fc.constantFrom('', ',', '"', '}', '[', '1', ':', '\t'),
  )
  .map(([value, indent, position, length, inserted]) => {
    const text = JSON.stringify(value, null, indent);
    const at = position % (text.length + 1);
    return text.slice(0, at) + inserted + text.slice(at + length);
  });

/** Yields every nested value with its path. */
function* valuesOf(
  value: unknown,
  path: readonly (string | number)[] = [],
): Generator<[typeof path, unknown]> {
  yield [path, value];
  if (typeof value !== 'object' || value === null) return;
  const isList = Array.isArray(value);
  for (const [key, each] of Object.entries(value))
    yield* valuesOf(each, [...path, isList ? Number(key) : key]);
}

describe('offsets in JSON text', () => {
  it('finds a syntax error exactly when JSON.parse fails', () => {
    fc.assert(
      fc.property(almostJson, (text) => {
        expect(findJsonSyntaxError(text) === null).toBe(isJson(text));
      }),
    );
  });

  it.each([
    ['{"a": 1,}', 8, 'a name in double quotes'],
    ['{"a" 1}', 5, ':'],
    ['[1 2]', 3, 'a comma'],
    ['{} {}', 3, 'nothing after the value'],
    ['', 0, 'a JSON value'],
  ])('%j: syntax error at offset %i, expected %s', (text, offset, expected) => {
    expect(findJsonSyntaxError(text)).toEqual({ offset, expected });
  });

  it('returns the start offset of the value at every path', () => {
    fc.assert(
      fc.property(fc.jsonValue({ maxDepth: 4 }), fc.nat(3), (value, indent) => {
        const text = JSON.stringify(value, null, indent);
        for (const [path, each] of valuesOf(JSON.parse(text))) {
          const offset = jsonValueOffset(text, 0, path);
          const shown = JSON.stringify(each, null, indent);
          const unindented = (part: string) => part.replace(/\s+/g, '');
          expect(unindented(text.slice(offset)).startsWith(unindented(shown))).toBe(true);
        }
      }),
    );
  });

  it('returns the closest existing ancestor for a missing path', () => {
    const text = ' {"a": [1, {"b": 2}]}';
    expect(jsonValueOffset(text, 0, ['c'])).toBe(1);
    expect(jsonValueOffset(text, 0, ['a', 1, 'c', 'd'])).toBe(text.indexOf('{"b"'));
  });

  it('returns the offset of each array element, from which a lookup can start', () => {
    const text = '{"x": [0], "runs": [{"t": 1}, {"t": [7, 8]}]}';
    const [, second] = jsonElementOffsets(text, ['runs']);
    expect(second).toBe(30);
    expect(jsonValueOffset(text, second!, ['t', 1])).toBe(text.indexOf('8'));
  });
});
