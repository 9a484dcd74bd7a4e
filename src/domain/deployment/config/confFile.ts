/**
 * Parses the syntax of redis.conf and sentinel.conf: lines, words, quotes and includes, with source positions
 * (R-CONF-1, R-CONF-2, R-CONF-5).
 */

import type { AclFile } from '../../../../models/acl/user.ts';
import { LIMITS } from '../../../util/limits.ts';
import type { Position } from '../../../util/parsing/diagnostic.ts';
import {
  addError,
  addLimit,
  addNote,
  addRefusal,
  MAX_ERRORS,
  type Problems,
  UNSUPPORTED_RULE,
} from '../../../util/parsing/problems.ts';
import { type FileReadResult, readVerbatim } from '../../../util/parsing/readFiles.ts';
import { formatNumber } from '../../../util/text/format.ts';
import { decodeVerbatim, encodeVerbatim, RAW_BYTE } from '../../../util/text/rawBytes.ts';
import { OMITTED } from '../../../util/text/shownWords.ts';
import { isFileName } from '../../shown/shownPrograms.ts';
import { INCLUDE_ITEM } from '../coverage.ts';
import { linesAsRedisReads, warnOfHiddenText } from './confLines.ts';

export interface ConfWord {
  readonly text: string;
  readonly column: number;
}

/** A configuration line that is neither empty nor a comment. */
export interface ConfLine {
  readonly at: Position;
  /** The trimmed line, as Redis quotes it in error messages. */
  readonly text: string;
  /** Never empty. */
  readonly words: readonly ConfWord[];
  /** The file system in which to open the file that an `aclfile` line names. Unset for other lines. */
  readonly files?: FileView;
}

/** The file system as a server process sees it. */
export interface FileView {
  /** Opens a file by the path that the process uses. The result's `file` is the path on the local machine. */
  open(path: string): FileReadResult;
  /** Whether the process can replace a file. Default: it can. */
  mountOf?(path: string): AclFile;
  /** Returns the paths that match a glob pattern (`*`, `?`, `[`), in byte order. */
  expand(pattern: string): readonly string[];
}

export const TRAILING_COMMENT_HINT =
  'move the comment to its own line (Redis does not allow trailing comments)';

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', b: '\b', a: '\x07' };

/** C's `isspace`. No other character separates words, not even a non-breaking space. */
function isBlank(character: string | undefined): boolean {
  return character === undefined || ' \t\n\v\f\r'.includes(character);
}

/** Redis trims only these from a line, and only these end an unquoted word. */
const WORD_ENDS = ' \t\n\r';

/** A `\xHH` escape is one byte, and several may form a UTF-8 character. See `decodeVerbatim`. */
const byteAsCharacter = (byte: number) => decodeVerbatim(Uint8Array.of(byte));
const withBytesJoined = (word: string) => (RAW_BYTE.test(word) ? decodeVerbatim(encodeVerbatim(word)) : word);

/** Reads the quoted word that begins at `start`. Null if the quotes are unbalanced. */
function readQuotedWord(text: string, start: number): { word: string; end: number } | null {
  const quote = text[start]!;
  let word = '';
  for (let i = start + 1; i < text.length; i++) {
    const character = text[i]!;
    if (character === quote) return isBlank(text[i + 1]) ? { word: withBytesJoined(word), end: i + 1 } : null;
    if (quote === '"' && character === '\\' && i + 1 < text.length) {
      const hex = /^x[0-9a-fA-F]{2}/.exec(text.slice(i + 1, i + 4));
      word += hex ? byteAsCharacter(Number.parseInt(hex[0].slice(1), 16)) : unescapeCharacter(text[i + 1]!);
      i += hex ? 3 : 1;
    } else if (quote === "'" && character === '\\' && text[i + 1] === "'") {
      word += "'";
      i++;
    } else {
      word += character;
    }
  }
  return null;
}

function unescapeCharacter(character: string): string {
  return ESCAPES[character] ?? character;
}

/**
 * Reads an unquoted word. A quote inside the word opens a quoted part, which must end the word (R-CONF-2).
 */
function readUnquotedWord(text: string, start: number): { word: string; end: number } | null {
  let word = '';
  for (let i = start; i < text.length && !WORD_ENDS.includes(text[i]!); i++) {
    if (text[i] === '"' || text[i] === "'") {
      const rest = readQuotedWord(text, i);
      return rest === null ? null : { word: word + rest.word, end: rest.end };
    }
    word += text[i];
  }
  return { word, end: start + word.length };
}

/** Splits a line into words with their columns. Null if the quotes are unbalanced (R-CONF-2). */
export function splitWords(text: string, firstColumn = 1): readonly ConfWord[] | null {
  const words: ConfWord[] = [];
  let i = 0;
  while (true) {
    while (i < text.length && isBlank(text[i])) i++;
    if (i >= text.length) return words;
    const next = text[i] === '"' || text[i] === "'" ? readQuotedWord(text, i) : readUnquotedWord(text, i);
    if (next === null) return null;
    words.push({ text: next.word, column: firstColumn + i });
    i = next.end;
  }
}

/** Parses one line that begins at `at`. Null if the line is empty, a comment, or invalid. */
export function parseLine(text: string, at: Position, problems: Problems): ConfLine | null {
  let end = text.length;
  while (end > 0 && WORD_ENDS.includes(text[end - 1]!)) end--;
  const trimmed = text.slice(0, end).replace(/^[ \t\r\n]+/, '');
  if (trimmed === '' || trimmed.startsWith('#')) return null;
  const column = at.column + text.indexOf(trimmed);
  const position: Position = { file: at.file, line: at.line, column };
  const words = splitWords(trimmed, column);
  if (words === null) {
    addRefusal(problems, position, 'Redis refuses the line:', 'Unbalanced quotes in configuration line', {
      found: trimmed,
      expected: 'a closing quote, followed by a space or the end of the line',
    });
    return null;
  }
  return words.length === 0 ? null : { at: position, text: trimmed, words };
}

/** Parses a file's text into lines without expanding includes (R-CONF-1). */
export function parseLines(
  text: string,
  file: string,
  problems: Problems,
  positionOf?: (line: string) => Position,
): readonly ConfLine[] {
  const lines: ConfLine[] = [];
  const known = problems.length;
  let hasWarned = false;
  for (const { line, number, written } of linesAsRedisReads(text)) {
    const at = positionOf?.(line) ?? { file, line: number, column: 1 };
    if (!hasWarned) hasWarned = warnOfHiddenText(written, at, problems);
    const parsed = parseLine(line, at, problems);
    if (parsed !== null) lines.push(parsed);
    if (problems.length - known > MAX_ERRORS) break;
    if (lines.length > LIMITS.confLines) {
      addError(problems, at, 'cannot read the configuration: it has too many lines', {
        code: 'no-deployment',
        expected: `at most ${formatNumber(LIMITS.confLines)} directives`,
        rule: UNSUPPORTED_RULE,
      });
      return [];
    }
  }
  return lines;
}

function reportCannotOpen(path: string, opened: FileReadResult, at: Position, problems: Problems): void {
  if (!('error' in opened)) return;
  const { error, reason = error, hint, isFolder, isRefused, isSpecialFile } = opened;
  if (opened.isUnknown) {
    addLimit(problems, at, 'the configuration', error, { shown: path, hint });
    return;
  }
  if (isRefused || isSpecialFile) {
    addError(problems, at, `cannot read ${path}: ${reason}`, {
      code: isRefused && 'no-deployment',
      hint,
      rule: UNSUPPORTED_RULE,
    });
    return;
  }
  // The first argument of a server may be a password whose option is missing.
  const shown = isFileName(path) ? path : OMITTED;
  const details = { found: path, shown, expected: 'a config file', hint };
  const fatal = `Fatal error, can't open config file '${shown}': ${reason}`;
  // Redis opens a directory without an error and reads no settings from it.
  if (isFolder) addError(problems, at, `Redis finds no settings at ${path}: ${reason}`, details);
  else addRefusal(problems, at, 'Redis does not start:', fatal, details);
}

/** The state of reading one server's configuration. */
interface Inclusion {
  readonly files: FileView;
  readonly problems: Problems;
  /** The paths that are being read, outermost first. */
  readonly stack: string[];
  readonly total: { files: number; characters: number };
  /** Set after a cycle or a limit, so that no further file is read. */
  isStopped: boolean;
}

function startInclusion(files: FileView, problems: Problems): Inclusion {
  return { files, problems, stack: [], total: { files: 0, characters: 0 }, isStopped: false };
}

function expand(lines: readonly ConfLine[], inclusion: Inclusion): readonly ConfLine[] {
  const { files } = inclusion;
  return lines.flatMap((line) => {
    const [directive, word, extra] = line.words;
    const name = directive!.text.toLowerCase();
    if (name === 'aclfile') return { ...line, files };
    if (name !== 'include' || word === undefined || extra !== undefined) return line;
    const at = { ...line.at, column: word.column };
    const paths = /[*?[]/.test(word.text) ? files.expand(word.text) : [word.text];
    return paths.flatMap((path) => (mayInclude(path, at, inclusion) ? read(path, at, inclusion) : []));
  });
}

function mayInclude(path: string, at: Position, inclusion: Inclusion): boolean {
  const { stack, total, problems, isStopped } = inclusion;
  if (isStopped) return false;
  if (stack.includes(path)) {
    addError(problems, at, 'Redis does not start: the include lines form a cycle', {
      shown: [...stack, path].join(' -> '),
      expected: 'includes without a cycle',
      hint: 'remove one of these include lines',
    });
  } else if (
    stack.length >= LIMITS.includeDepth ||
    total.files > LIMITS.includedFiles ||
    total.characters > LIMITS.configFileBytes
  ) {
    addError(problems, at, 'cannot read the configuration: it includes too much', {
      code: 'no-deployment',
      expected: `at most ${LIMITS.includedFiles} files and ${LIMITS.configFileBytes / 2 ** 20} MiB, nested at most ${LIMITS.includeDepth} deep`,
      hint: 'include each file once, or join the files',
      rule: UNSUPPORTED_RULE,
    });
  } else return true;
  inclusion.isStopped = true;
  return false;
}

function read(path: string, at: Position, inclusion: Inclusion): readonly ConfLine[] {
  const { files, problems, stack, total } = inclusion;
  let opened = files.open(path);
  // Redis also starts if a pattern matches nothing.
  if ('error' in opened && opened.isUnknown && /[*?[]/.test(path)) {
    addNote(problems, at, `the files that match ${path} are unknown`, {
      notChecked: INCLUDE_ITEM,
      hint: opened.hint,
    });
    return [];
  }
  if ('error' in opened) {
    reportCannotOpen(path, opened, at, problems);
    if (opened.meant !== undefined) opened = readVerbatim(opened.meant);
    if ('error' in opened) return [];
  }
  total.files++;
  total.characters += opened.text.length;
  stack.push(path);
  const lines = expand(parseLines(opened.text, opened.file, problems, opened.placeOf), inclusion);
  stack.pop();
  return lines;
}

/** Replaces each `include` line with the lines of the included files (R-CONF-5). */
export function expandIncludes(
  lines: readonly ConfLine[],
  files: FileView,
  problems: Problems,
): readonly ConfLine[] {
  return expand(lines, startInclusion(files, problems));
}

/** Reads a configuration file through the process's view of the file system and expands all includes. */
export function readConfLines(
  path: string,
  at: Position,
  files: FileView,
  problems: Problems,
): readonly ConfLine[] {
  return read(path, at, startInclusion(files, problems));
}
