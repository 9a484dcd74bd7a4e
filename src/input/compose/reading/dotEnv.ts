/** `.env` files and those under `env_file`, as Compose reads them. */
import { basename, dirname, join, resolve } from 'node:path';
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { addError, addWarning, type Problems, STAND_IN, startOf } from '../../../util/parsing/problems.ts';
import { listFolder, pathKind, readText } from '../../../util/parsing/source.ts';
import { replaceVariables, type Variables } from './template.ts';

/** One statement: `export NAME = value`, `NAME: value`, or the bare name of a variable that is set elsewhere. */
const NAME = /(?:export[ \t]+)?([\p{L}\p{N}_.[\]-]+)[ \t]*(?:[=:][ \t]*|(?=\r?\n|$))/uy;
const BLANK = /(?:\s+|#[^\n]*)*/y;
const QUOTED = { '"': /"((?:[^"\\]|\\.)*)"/sy, "'": /'((?:[^'\\]|\\.)*)'/sy } as const;
const PLAIN = /[^\n]*/y;

const ESCAPES: Readonly<Record<string, string>> = {
  n: '\n',
  r: '\r',
  t: '\t',
  '\\': '\\',
  '"': '"',
  $: '$$',
};

interface Reading {
  readonly file: string;
  readonly text: string;
  at: number;
  readonly known: Variables;
  readonly result: Map<string, string>;
  readonly problems: Problems;
}

function take(reading: Reading, pattern: RegExp): RegExpExecArray | null {
  pattern.lastIndex = reading.at;
  const match = pattern.exec(reading.text);
  if (match !== null) reading.at += match[0].length;
  return match;
}

function positionOf({ file, text }: Reading, offset: number): Position {
  const before = text.slice(0, offset).split('\n');
  return { file, line: before.length, column: before.at(-1)!.length + 1 };
}

function withVariables(reading: Reading, start: number, text: string): string {
  const { known, result, problems } = reading;
  const replaced = replaceVariables(text, { get: (name) => known.get(name) ?? result.get(name) });
  if ('text' in replaced) return replaced.text;
  const hint = replaced.missing === null ? '' : `write ${replaced.missing}=... above this line`;
  addError(problems, positionOf(reading, start), replaced.refusal, { found: text, hint });
  return '';
}

function restOfLine({ text }: Reading, start: number): string {
  const end = text.indexOf('\n', start);
  return end === -1 ? text.slice(start) : text.slice(start, end);
}

function readValue(reading: Reading, isRaw: boolean): string | null {
  const start = reading.at;
  const quote = reading.text[start];
  if (isRaw || (quote !== '"' && quote !== "'")) {
    const line = take(reading, PLAIN)![0];
    const value = line.replace(/ #.*$/, '').trim();
    return isRaw ? line.replace(/\r$/, '') : withVariables(reading, start, value);
  }
  const inside = take(reading, QUOTED[quote])?.[1];
  if (inside === undefined) return null;
  if (quote === "'") return inside.replaceAll("\\'", "'");
  return withVariables(
    reading,
    start,
    inside.replace(/\\(.)/gs, (all, letter: string) => ESCAPES[letter] ?? all),
  );
}

/** False: the rest of the file cannot be read. */
function readStatement(reading: Reading, isRaw: boolean): boolean {
  const start = reading.at;
  const match = take(reading, NAME);
  if (match === null) {
    addError(reading.problems, positionOf(reading, start), 'this is no variable', {
      found: restOfLine(reading, start),
      expected: 'NAME=value',
    });
    return false;
  }
  const name = match[1]!;
  if (!/[=:][ \t]*$/.test(match[0])) {
    const value = reading.known.get(name);
    if (value !== undefined) reading.result.set(name, value);
    return true;
  }
  const value = readValue(reading, isRaw);
  if (value !== null) reading.result.set(name, value);
  else {
    addError(reading.problems, positionOf(reading, start), 'a quotation mark is not closed', {
      found: restOfLine(reading, start),
    });
  }
  return value !== null;
}

/** The variables of the text of such a file. `known` are set already; `isRaw`: nothing in the values is replaced. */
export function parseDotEnv(
  text: string,
  file: string,
  known: Variables,
  problems: Problems,
  isRaw = false,
): ReadonlyMap<string, string> {
  const result = new Map<string, string>();
  const reading: Reading = { file, text: text.replace(/^\uFEFF/, ''), at: 0, known, result, problems };
  for (take(reading, BLANK); reading.at < reading.text.length; take(reading, BLANK)) {
    if (!readStatement(reading, isRaw)) break;
  }
  return result;
}

const EXAMPLE =
  /^(?:(?:example|sample|template)[._-])?\.?env(?:[._-](?:example|sample|template|tpl|dist|defaults?))?$/i;

/** Many projects have an example that is to be copied; null: the file is there, or no example beside it. */
function exampleFor(file: string): string | null {
  if (pathKind(file) !== 'missing') return null;
  const name = listFolder(dirname(file)).find((each) => EXAMPLE.test(each));
  return name === undefined ? null : join(dirname(file), name);
}

/** `.env.example`: what people are to copy to `.env` before they start. */
export function exampleOf(file: string): string | null {
  return basename(file) === '.env' ? exampleFor(file) : null;
}

function copyHint(from: string, file: string): string {
  return `copy ${basename(from)} to ${basename(file)}`;
}

/** Empty: there is no example beside the missing file, and no single other file of variables. */
export function hintToCopy(file: string): string {
  const example = exampleFor(file);
  if (example !== null) return copyHint(example, file);
  const [other, ...more] = listFolder(dirname(file)).filter((name) => /^\.env\.[\w-]+$/.test(name));
  return other === undefined || more.length > 0 ? '' : copyHint(other, file);
}

/** How a variable of the project in this folder is set. */
export function hintToSet(name: string, folder: string): string {
  const file = join(folder, '.env');
  const example = exampleFor(file);
  // It is read in place of the missing file, and has no value for it.
  if (example !== null) return `${copyHint(example, file)}, and write ${name}=... into it`;
  // People look for it where they type the command.
  const isElsewhere = resolve(folder) !== resolve('') && pathKind('.env') === 'file';
  return isElsewhere
    ? `write ${name}=... into ${file}: Docker Compose reads that one, as the first compose file is there`
    : `write ${name}=... into .env`;
}

/** `isNeeded`: Compose refuses to start without the file. */
export function warnOfExample(file: string, example: string, isNeeded: boolean, problems: Problems): void {
  const missing = isNeeded ? 'Docker Compose starts nothing without .env' : 'there is no .env';
  addWarning(problems, startOf(example), `${missing}: ${basename(example)} is taken in its place`, {
    hint: `cp ${example} ${file}`,
    rule: STAND_IN,
  });
}

/** The variables of the `.env` file, or of its example; none when there is neither. */
export function readDotEnv(file: string, known: Variables, problems: Problems): Variables {
  const example = exampleOf(file);
  const opened = readText(example ?? file);
  if ('error' in opened) return { get: () => undefined };
  const found = parseDotEnv(opened.text, example ?? file, known, problems);
  if (example === null) return found;
  let isTold = false;
  const get = (name: string) => {
    const value = found.get(name);
    if (value !== undefined && !isTold) warnOfExample(file, example, false, problems);
    isTold ||= value !== undefined;
    return value;
  };
  return { get };
}
