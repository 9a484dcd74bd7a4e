/**
 * Splits a file of run results into records. Accepts one JSON document, an array, `{ "runs": [...] }` or JSON
 * Lines.
 */
import { LIMITS } from '../../util/limits.ts';
import { type Position, positionAt } from '../../util/parsing/diagnostic.ts';
import {
  findJsonSyntaxError,
  findTooDeepJson,
  type JsonPath,
  jsonElementOffsets,
  jsonValueOffset,
} from '../../util/parsing/jsonOffsets.ts';
import { addError, fileStart, type Problems } from '../../util/parsing/problems.ts';
import { readText, reportInvalidByte } from '../../util/parsing/readFiles.ts';

const SYNTAX_ERRORS_MAX = 5;

export const EXPECTED_RUN_FILE =
  'run results ("schema": "sentinelsim/run/1"): one object, an array, or one per line';
export const RUN_FILE_HINT =
  'create one with sentinelsim run TARGET --out FILE or sentinelsim import LOGS --out FILE';

/** One JSON value of a file, expected to be a run result. */
export interface JsonRecord {
  readonly file: string;
  readonly value: unknown;
  /** The position of the value at `path`, or of its nearest existing ancestor. */
  readonly at: (path: JsonPath) => Position;
}

/** A section of a file's text and the line on which it starts. */
interface TextChunk {
  readonly file: string;
  readonly text: string;
  readonly line: number;
}

/**
 * Reads the records of a file. If it is unreadable or not JSON, adds errors to `problems`
 * and returns none.
 */
export function readJsonRecords(file: string, problems: Problems): JsonRecord[] {
  const opened = readText(file, LIMITS.resultFileBytes);
  if ('error' in opened) {
    addError(problems, fileStart(file), opened.error, { expected: EXPECTED_RUN_FILE, hint: opened.hint });
    return [];
  }
  const errors: Problems = [];
  reportInvalidByte(file, opened.text, errors);
  const records = recordsOf({ file, text: opened.text, line: 1 }, errors);
  problems.push(...errors.slice(0, SYNTAX_ERRORS_MAX));
  if (errors.length > 0) return [];
  if (records.length === 0) {
    addError(problems, fileStart(file), 'this file contains no run result', {
      expected: EXPECTED_RUN_FILE,
      hint: RUN_FILE_HINT,
    });
  }
  return records;
}

function recordsOf(whole: TextChunk, problems: Problems): JsonRecord[] {
  const tooDeep = findTooDeepJson(whole.text, LIMITS.nestingDepth);
  if (tooDeep !== null) {
    addError(problems, positionOf(whole, tooDeep), 'the JSON is nested too deeply', {
      expected: `values nested at most ${LIMITS.nestingDepth} levels deep`,
      hint: RUN_FILE_HINT,
    });
    return [];
  }
  const parsed = parse(whole.text);
  if (parsed !== null) return split(whole, parsed.value);
  const lines = linesOf(whole);
  if (!isJsonLines(lines)) {
    addSyntaxError(whole, problems);
    return [];
  }
  return lines.flatMap((line) => {
    if (problems.length >= SYNTAX_ERRORS_MAX) return [];
    const each = parse(line.text);
    if (each === null) addSyntaxError(line, problems);
    return each === null ? [] : split(line, each.value);
  });
}

/** Parses JSON. Null if the text is invalid. */
function parse(text: string): { readonly value: unknown } | null {
  try {
    return { value: JSON.parse(text) };
  } catch {
    return null;
  }
}

/** The non-blank lines of a text. */
function linesOf({ file, text }: TextChunk): TextChunk[] {
  const lines = text.split('\n').map((line, index) => ({ file, text: line, line: index + 1 }));
  return lines.filter((line) => line.text.trim() !== '');
}

/** Whether the text looks like JSON Lines: the first of several lines is a complete document. */
function isJsonLines(lines: readonly TextChunk[]): boolean {
  const [first] = lines;
  return first !== undefined && lines.length > 1 && /^\s*[{[]/.test(first.text) && parse(first.text) !== null;
}

function addSyntaxError(chunk: TextChunk, problems: Problems): void {
  const { offset, expected } = findJsonSyntaxError(chunk.text)!;
  addError(problems, positionOf(chunk, offset), 'the file is not JSON', {
    shown: offset === chunk.text.length ? 'end of file' : '',
    found: chunk.text.charAt(offset),
    expected: chunk.text.trim() === '' ? EXPECTED_RUN_FILE : expected,
    hint: RUN_FILE_HINT,
  });
}

/**
 * Splits a list of runs into records. Their offsets are computed lazily, when a position is first requested.
 */
function split(chunk: TextChunk, value: unknown): JsonRecord[] {
  const { file, text } = chunk;
  const runs = (value as { readonly runs?: unknown } | null)?.runs;
  const [members, path]: [unknown, JsonPath] = Array.isArray(value) ? [value, []] : [runs, ['runs']];
  if (!Array.isArray(members)) {
    return [{ file, value, at: (inner) => positionOf(chunk, jsonValueOffset(text, 0, inner)) }];
  }
  let starts: readonly number[] | null = null;
  return members.map((member: unknown, index) => ({
    file,
    value: member,
    at: (inner) => {
      starts ??= jsonElementOffsets(text, path);
      return positionOf(chunk, jsonValueOffset(text, starts[index]!, inner));
    },
  }));
}

function positionOf({ file, text, line }: TextChunk, offset: number): Position {
  const at = positionAt(file, text, offset);
  return { ...at, line: at.line + line - 1 };
}
