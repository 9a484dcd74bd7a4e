/** Parses `.env` and `env_file` files as Compose does. */

import { basename, dirname, join, resolve } from 'node:path';
import { type Position, positionAt } from '../../../util/parsing/diagnostic.ts';
import {
  addError,
  addWarning,
  fileStart,
  LOOKALIKE_RULE,
  type Problems,
  SUBSTITUTE_FILE_RULE,
  UNSUPPORTED_RULE,
  warnOfLookalike,
} from '../../../util/parsing/problems.ts';
import { listFolder, pathKind, readVerbatim } from '../../../util/parsing/readFiles.ts';
import { formatList } from '../../../util/text/format.ts';
import { replaceVariables, type Variables } from './variableSubstitution.ts';

/**
 * Matches the start of a statement: `export NAME = value`, `NAME: value`, or a bare name whose value is
 * inherited.
 */
const NAME =
  /(?:export[ \t]+)?([\p{L}\p{N}_.[\]-](?:[\p{L}\p{N}_.[\]\t\v\f\r\x85\xa0-]*[\p{L}\p{N}_.[\]-])?)[ \t\v\f\r\x85\xa0]*(?:([=:])[ \t\v\f\r\x85\xa0]*|(?=\n|$))/uy;
/** Go's white space, which unlike `\s` does not include the byte order mark. */
const BLANK = /\p{White_Space}*/uy;
const COMMENT = /#[^\n]*/y;
const QUOTED = { '"': /"([^"\\]*(?:\\.[^"\\]*)*)"/sy, "'": /'([^'\\]*(?:\\.[^'\\]*)*)'/sy } as const;
const PLAIN = /[^\n]*/y;

const ESCAPES: Readonly<Record<string, string>> = {
  n: '\n',
  r: '\r',
  t: '\t',
  '\\': '\\',
  '"': '"',
  $: '$$',
};

interface DotEnvParserState {
  readonly file: string;
  readonly text: string;
  at: number;
  readonly known: Variables;
  readonly result: Map<string, string>;
  readonly problems: Problems;
}

function take(parser: DotEnvParserState, pattern: RegExp): RegExpExecArray | null {
  pattern.lastIndex = parser.at;
  const match = pattern.exec(parser.text);
  if (match !== null) parser.at += match[0].length;
  return match;
}

function positionOf({ file, text }: DotEnvParserState, offset: number): Position {
  return positionAt(file, text, offset);
}

function withVariables(parser: DotEnvParserState, start: number, text: string): string {
  const { known, result, problems } = parser;
  const replaced = replaceVariables(text, { get: (name) => known.get(name) ?? result.get(name) });
  if ('text' in replaced) return replaced.text;
  const hint = replaced.missing === null ? '' : `set ${replaced.missing}=... above this line`;
  const code = replaced.missing === null ? undefined : 'refused-by-docker';
  addError(problems, positionOf(parser, start), replaced.refusal, { found: text, hint, code });
  return '';
}

function restOfLine({ text }: DotEnvParserState, start: number): string {
  const end = text.indexOf('\n', start);
  return text.slice(start, end === -1 ? text.length : end).replace(/\r$/, '');
}

/** Skips white space and comments. */
function skipBlank(parser: DotEnvParserState): void {
  for (take(parser, BLANK); parser.text[parser.at] === '#'; take(parser, BLANK)) {
    const start = parser.at;
    if (!/\r[ \t]*[^\s#]/.test(take(parser, COMMENT)![0])) continue;
    addWarning(
      parser.problems,
      positionOf(parser, start),
      'a carriage return (CR) alone does not end a line for Docker Compose, so the lines after it are part of this comment',
      { hint: 'save the file with LF line endings', rule: LOOKALIKE_RULE },
    );
  }
}

/** Values that Compose reads differently from how they look. Dashes and quotes inside a text are ordinary. */
const MISREAD_VALUE = /^[\u2018-\u201f]|\r(?!\n)|[\0\xa0\u200b\u2060\uFEFF\udc80-\udcff]|^\p{Z}(?<! )/u;

function warnOfMisreading(parser: DotEnvParserState, start: number, name: string, value: string): void {
  const odd = MISREAD_VALUE.exec(value)?.[0];
  const isNameOdd = /[^\S\t]/.test(name);
  if (odd === undefined && !isNameOdd) return;
  const [text, subject] = isNameOdd ? [name, 'this name'] : [odd!, `the value of ${name}`];
  warnOfLookalike(parser.problems, positionOf(parser, start), text, subject, 'Docker Compose');
}

function trimEnd(text: string): string {
  let end = text.length;
  while (/\p{White_Space}/u.test(text[end - 1] ?? '')) end--;
  return text.slice(0, end);
}

function readValue(parser: DotEnvParserState, isRaw: boolean): string | null {
  const start = parser.at;
  const quote = parser.text[start];
  if (isRaw || (quote !== '"' && quote !== "'")) {
    const line = take(parser, PLAIN)![0];
    const value = trimEnd(line.split(' #', 1)[0]!);
    return isRaw ? line.replace(/\r$/, '') : withVariables(parser, start, value);
  }
  const inside = take(parser, QUOTED[quote])?.[1];
  if (inside === undefined) return null;
  if (quote === "'") return inside.replaceAll("\\'", "'");
  return withVariables(
    parser,
    start,
    inside.replace(/\\(.)/gs, (all, letter: string) => ESCAPES[letter] ?? all),
  );
}

/** Reads one statement. Returns false on a syntax error, which ends parsing. */
function readStatement(parser: DotEnvParserState, isRaw: boolean): boolean {
  const start = parser.at;
  const match = take(parser, NAME);
  if (match === null) {
    const line = restOfLine(parser, start);
    addError(parser.problems, positionOf(parser, start), 'this line is not a variable assignment', {
      found: line,
      expected: 'NAME=value',
    });
    return false;
  }
  const name = match[1]!;
  if (match[2] === undefined) {
    const value = parser.known.get(name);
    if (value !== undefined) parser.result.set(name, value);
    return true;
  }
  const value = readValue(parser, isRaw);
  if (value !== null) {
    parser.result.set(name, value);
    // The text as written, so that an escape such as \r or another variable's value does not count.
    warnOfMisreading(
      parser,
      start,
      name,
      trimEnd(parser.text.slice(start + match[0].length, parser.at).split(' #', 1)[0]!),
    );
  } else {
    addError(parser.problems, positionOf(parser, start), 'the closing quote is missing', {
      found: restOfLine(parser, start),
      hint: 'end the value with the quote that starts it',
    });
  }
  return value !== null;
}

/**
 * Parses the text of an env file. `known` holds variables that are already set; `isRaw` takes values
 * literally.
 */
export function parseDotEnv(
  text: string,
  file: string,
  known: Variables,
  problems: Problems,
  isRaw = false,
): ReadonlyMap<string, string> {
  const result = new Map<string, string>();
  const parser: DotEnvParserState = {
    file,
    text: text.replace(/^\uFEFF/, ''),
    at: 0,
    known,
    result,
    problems,
  };
  for (skipBlank(parser); parser.at < parser.text.length; skipBlank(parser)) {
    if (!readStatement(parser, isRaw)) break;
  }
  return result;
}

const EXAMPLE_FILE =
  /^(?:(?:example|sample|template)[._-])?\.?env(?:[._-](?:example|sample|template|tpl|dist|defaults?))?$/i;

/**
 * Finds a template such as `.env.example` next to a missing env file. Null if the file exists or has no
 * template.
 */
function findExample(file: string): string | null {
  if (pathKind(file) !== 'missing') return null;
  const name = listFolder(dirname(file)).find((each) => EXAMPLE_FILE.test(each));
  return name === undefined ? null : join(dirname(file), name);
}

/** Finds the template to use in place of a missing `.env`. Null for files with any other name. */
export function findDotEnvExample(file: string): string | null {
  return basename(file) === '.env' ? findExample(file) : null;
}

function copyHint(from: string, file: string): string {
  return `copy ${basename(from)} to ${basename(file)}`;
}

/**
 * Hint to create a missing env file by copying a template or the only `.env.*` file. Empty if there is
 * neither.
 */
export function copyEnvFileHint(file: string): string {
  const example = findExample(file);
  if (example !== null) return copyHint(example, file);
  const [other, ...more] = listFolder(dirname(file)).filter((name) => /^\.env\.[\w-]+$/.test(name));
  return other === undefined || more.length > 0 ? '' : copyHint(other, file);
}

/** Hint that explains where to set a variable for the project in `folder`. */
export function setVariableHint(names: string | readonly string[], folder: string): string {
  const set = `set ${formatList([names].flat().map((name) => `${name}=...`))}`;
  const file = join(folder, '.env');
  const example = findExample(file);
  // The template was read in place of the missing `.env` and has no value for this variable either.
  if (example !== null) return `${copyHint(example, file)}, and ${set} in it`;
  // Users expect the `.env` in the current directory to apply, but Compose reads the one next to the compose
  // file.
  const isElsewhere = resolve(folder) !== resolve('') && pathKind('.env') === 'file';
  return isElsewhere
    ? `${set} in ${file} (Docker Compose reads the .env next to the first Compose file)`
    : `${set} in .env`;
}

/**
 * Warns that a template is used in place of `.env`. `isRequired` is true if Compose would not start without
 * the file.
 */
export function warnOfExample(file: string, example: string, isRequired: boolean, problems: Problems): void {
  const missing = isRequired ? 'Docker Compose does not start without .env' : 'there is no .env';
  // One warning is enough for a file that is both `.env` and an `env_file`, and the stronger one wins.
  const earlier = problems.findIndex(({ rule, at }) => rule === SUBSTITUTE_FILE_RULE && at.file === example);
  if (earlier >= 0 && !isRequired) return;
  if (earlier >= 0) problems.splice(earlier, 1);
  addWarning(problems, fileStart(example), `${missing}. The simulation uses ${basename(example)} instead`, {
    hint: `${copyHint(example, file)}, and enter your own values`,
    rule: SUBSTITUTE_FILE_RULE,
  });
}

/** Reads the variables of a `.env` file, falling back to its template. Empty if neither exists. */
export function readDotEnv(file: string, known: Variables, problems: Problems): Variables {
  const example = findDotEnvExample(file);
  const opened = readVerbatim(example ?? file);
  if ('error' in opened) {
    // Compose skips a folder named .env, such as a Python environment.
    if (pathKind(file) === 'file' || pathKind(file) === 'other') {
      addError(problems, fileStart(file), opened.error, { hint: opened.hint, rule: UNSUPPORTED_RULE });
    }
    return { get: () => undefined };
  }
  const parsed = parseDotEnv(opened.text, example ?? file, known, problems);
  if (example === null) return parsed;
  let hasWarned = false;
  const get = (name: string) => {
    const value = parsed.get(name);
    if (value !== undefined && !hasWarned) warnOfExample(file, example, false, problems);
    hasWarned ||= value !== undefined;
    return value;
  };
  return { get };
}
