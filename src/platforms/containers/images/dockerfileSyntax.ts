/** Parses Dockerfile syntax: instructions with their positions, words, variables and here-documents. */
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { parseJsonOrNull } from '../../../util/parsing/jsonOrNull.ts';
import { addError, type Problems } from '../../../util/parsing/problems.ts';
import { intendedWord, typoSuggestion } from '../../../util/parsing/typoSuggestion.ts';

export interface DockerfileInstruction {
  /** The instruction name in upper case. */
  readonly name: string;
  /** The flags: `--from=build` maps `from` to `build`. */
  readonly flags: ReadonlyMap<string, string>;
  /** The arguments without the flags, with continuation lines joined. */
  readonly text: string;
  readonly at: Position;
  /** Maps a here-document's delimiter to its text. */
  readonly documents: ReadonlyMap<string, string>;
}

interface DockerfileLine {
  readonly text: string;
  readonly number: number;
}

const HERE_DOCUMENT = /(?<!<)<<(-?)[ \t]*(["']?)([A-Za-z_][\w.-]*)\2/g;

/** Removes a here-document from the start of `lines` and returns its text. */
function takeHereDocument(lines: DockerfileLine[], name: string, withoutTabs: boolean): string {
  const body: string[] = [];
  while (lines.length > 0) {
    const line = lines.shift()!;
    const text = withoutTabs ? line.text.replace(/^\t+/, '') : line.text;
    if (text === name) break;
    body.push(`${text}\n`);
  }
  return body.join('');
}

/**
 * Removes a line and its continuation lines from `lines` and joins them, skipping comments and empty lines.
 */
function takeLogicalLine(lines: DockerfileLine[], continuation: RegExp): string {
  const parts: string[] = [];
  while (lines.length > 0) {
    const { text } = lines.shift()!;
    if (parts.length > 0 && (text.trim() === '' || text.trim().startsWith('#'))) continue;
    if (!continuation.test(text)) return [...parts, text].join('');
    parts.push(text.replace(continuation, ''));
  }
  return parts.join('');
}

function takeFlags(text: string): { readonly flags: Map<string, string>; readonly rest: string } {
  const flags = new Map<string, string>();
  let rest = text.trim();
  for (let flag = /^--([\w-]+)(?:=(\S*))?\s*/.exec(rest); flag !== null; ) {
    flags.set(flag[1]!, flag[2] ?? '');
    rest = rest.slice(flag[0].length);
    flag = /^--([\w-]+)(?:=(\S*))?\s*/.exec(rest);
  }
  return { flags, rest };
}

export const INSTRUCTIONS =
  'ADD ARG CMD COPY ENTRYPOINT ENV EXPOSE FROM HEALTHCHECK LABEL MAINTAINER ONBUILD RUN SHELL STOPSIGNAL USER VOLUME WORKDIR'.split(
    ' ',
  );

export function reportUnknownInstruction({ name, at }: DockerfileInstruction, problems: Problems): void {
  const isTypo = intendedWord(name, INSTRUCTIONS) !== null;
  addError(problems, at, 'the image cannot be built: unknown instruction', {
    keywords: INSTRUCTIONS,
    found: name,
    expected: 'an instruction such as FROM, COPY or RUN',
    hint: isTypo
      ? typoSuggestion(name, INSTRUCTIONS)
      : 'if this line continues the one above, end that one with \\',
  });
}

/** Go's white space, which Docker trims from a line. Unlike `trim`, it does not include the byte order mark. */
const trimStart = (text: string) => text.replace(/^\p{White_Space}+/u, '');

const WITH_FLAGS = ['FROM', 'COPY', 'ADD', 'RUN', 'HEALTHCHECK'];

export function parseDockerfile(text: string, at: Position): readonly DockerfileInstruction[] {
  const continuation = /^#\s*escape\s*=\s*`/im.test(text) ? /`[ \t]*$/ : /\\[ \t]*$/;
  const lines = text
    .replace(/^\uFEFF/, '')
    .split(/\r*\n/)
    .map((line, index) => ({ text: line, number: at.line + index }));
  const instructions: DockerfileInstruction[] = [];
  while (lines.length > 0) {
    const { text: first, number } = lines[0]!;
    if (/^(?:#|$)/.test(trimStart(first))) {
      lines.shift();
      continue;
    }
    const whole = trimStart(takeLogicalLine(lines, continuation));
    const [word] = /^[^ \t\v\f\r]*/.exec(whole)!;
    if (word === '') continue;
    const name = word.toUpperCase();
    const args = whole.slice(word.length);
    const { flags, rest } = WITH_FLAGS.includes(name)
      ? takeFlags(args)
      : { flags: new Map<string, string>(), rest: args.trim() };
    const documents = new Map<string, string>();
    if (['COPY', 'ADD', 'RUN', 'ONBUILD'].includes(name)) {
      for (const [, dash, , document] of rest.matchAll(HERE_DOCUMENT)) {
        // Without its closing line it is something else, such as a shift in shell arithmetic.
        if (!lines.some((line) => line.text.trim() === document)) continue;
        documents.set(document!, takeHereDocument(lines, document!, dash === '-'));
      }
    }
    const column = first.length - first.trimStart().length + 1;
    instructions.push({ name, flags, text: rest, at: { file: at.file, line: number, column }, documents });
  }
  return instructions;
}

/** Parses the exec form, `["a", "b"]`. Null if the text is in shell form. */
export function parseExecForm(text: string): readonly string[] | null {
  if (!text.startsWith('[')) return null;
  const words = parseJsonOrNull(text);
  return Array.isArray(words) && words.every((word) => typeof word === 'string') ? words : null;
}

type BuildVariables = ReadonlyMap<string, string>;

/** Evaluates `$X`, `${X}`, `${X:-y}`, `${X:+y}` and the forms without the colon. */
function evaluateVariable(source: string, variables: BuildVariables): string {
  const [, name = '', colon, operator, other = ''] = /^(\w+)(?:(:?)([-+?])(.*))?$/s.exec(source) ?? [];
  const value = variables.get(name);
  const isSet = value !== undefined && !(colon === ':' && value === '');
  if (operator === '+') return isSet ? expandVariables(other, variables) : '';
  if (operator === '-' && !isSet) return expandVariables(other, variables);
  return value ?? '';
}

const TOKEN = /\\([\s\S])|'([^']*)'|"((?:\\[\s\S]|[^"\\])*)"|\$\{((?:[^{}]|\{[^}]*\})*)\}|\$(\w+)/g;

/** Substitutes variables and removes quotes. */
export function expandVariables(text: string, variables: BuildVariables): string {
  return text.replace(TOKEN, (whole, escaped, single, double, braced, bare) => {
    if (escaped !== undefined) return escaped;
    if (single !== undefined) return single;
    if (double !== undefined) return expandQuoted(double, variables);
    const source = braced ?? bare;
    return source === undefined ? whole : evaluateVariable(source, variables);
  });
}

function expandQuoted(text: string, variables: BuildVariables): string {
  return text.replace(
    /\\(["\\$])|\$\{((?:[^{}]|\{[^}]*\})*)\}|\$(\w+)/g,
    (_, escaped, braced, bare) => escaped ?? evaluateVariable(braced ?? bare, variables),
  );
}

/** Splits text into words, keeping their quotes. */
export function splitArguments(text: string): readonly string[] {
  return text.match(/(?:\\[\s\S]|'[^']*'|"(?:\\[\s\S]|[^"\\])*"|\$\{[^}]*\}|[^\s'"\\]|['"])+/g) ?? [];
}
