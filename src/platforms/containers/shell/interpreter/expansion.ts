/** Expands parameters, substitutions and arithmetic in words. */

import { textAsBytes } from '../../../../util/text/rawBytes.ts';
import { LimitedRegex } from '../common/limitedRegex.ts';
import { escapeGlob, globRegex } from '../common/patterns.ts';
import {
  BadArithmetic,
  BadExpression,
  NotSimulated,
  refuse,
  requireKnown,
  ShellError,
} from '../common/shellErrors.ts';
import { checkLength } from '../common/streams.ts';
import { unknownText } from '../common/unknownText.ts';
import { hasPattern, joinPieces, matchFiles, type Piece, separatorsOf, splitFields } from './fields.ts';
import type { Shell } from './shell.ts';
import { elementsOf, hasAttribute, targetOf } from './shellState.ts';
import type { ParameterOperation, ShellWord, WordPart } from './syntax.ts';
import { calculate, getVariable, setVariable, splitReference, unsetValue } from './variables.ts';

const NO_OPERATION: ParameterOperation = { prefix: '', index: null, operator: '', word: [], second: null };
const isList = (name?: string) => name === '@' || name === '*';
const pieceOf = (text: string, kind: Piece['kind']): Piece => ({
  text,
  kind: kind === 'quoted' ? kind : 'expanded',
});

/** Expands text and plain variables, which most words consist of, without a promise. Null for anything else. */
function plainPieces(
  shell: Shell,
  word: ShellWord,
  kind: Piece['kind'],
  pieces: Piece[] = [],
): Piece[] | null {
  if (word.length === 0 && kind === 'quoted') pieces.push({ kind, text: '' });
  for (const part of word) {
    if ('value' in part) pieces.push({ kind: part.type === 'Quoted' ? 'quoted' : kind, text: part.value });
    else if (part.type === 'ParameterExpansion' && part.operation === null && !isList(part.parameter))
      pieces.push(pieceOf(getVariable(shell, part.parameter) ?? unsetValue(shell, part.parameter), kind));
    else if (part.type !== 'DoubleQuoted' || plainPieces(shell, part.parts, 'quoted', pieces) === null)
      return null;
  }
  return pieces;
}

/** `kind` is what the word's unquoted text becomes. */
async function piecesOf(shell: Shell, word: ShellWord, kind: Piece['kind']): Promise<Piece[]> {
  let pieces = word.length === 0 ? [pieceOf('', kind)] : [];
  const skip = (error: unknown): Piece[] => {
    if (!(error instanceof NotSimulated && shell.process.host.skipsCommands)) throw error;
    return [pieceOf(unknownText(error.message), kind)];
  };
  for (const part of word)
    pieces = pieces.concat(
      plainPieces(shell, [part], kind) ?? (await expandPart(shell, part, kind).catch(skip)),
    );
  checkLength(pieces.reduce((sum, { text }) => sum + text.length + 1, 0));
  return pieces;
}

async function expandPart(shell: Shell, part: WordPart, kind: Piece['kind']): Promise<Piece[]> {
  switch (part.type) {
    case 'DoubleQuoted': {
      const pieces = await piecesOf(shell, part.parts, 'quoted');
      // In bash, an empty list takes the empty texts beside it along.
      return shell.isBash && pieces.length < part.parts.length && pieces.every(({ text }) => text === '')
        ? []
        : pieces;
    }
    case 'ParameterExpansion':
      return expandParameter(shell, part.parameter, part.operation ?? NO_OPERATION, kind);
    case 'ArithmeticExpansion':
      if (!shell.isBash && part.parts.some(({ type }) => type === 'DoubleQuoted')) {
        if (shell.dialect === 'dash') throw new BadArithmetic('arithmetic expression: expecting primary');
        refuse('quotes in the arithmetic of sh');
      }
      return [pieceOf(String(await expandNumber(shell, part.parts)), kind)];
    case 'CommandSubstitution':
      return [pieceOf((await shell.ctx.executeScript(part.body)).stdout.replace(/\0|\n+$/g, ''), kind)];
    case 'InputProcess':
    case 'OutputProcess':
      return [pieceOf(await shell.substituteProcess(part.body, part.type === 'InputProcess'), 'quoted')];
    default:
      throw new ShellError('Bad substitution');
  }
}

/** Expands a word that is not split. */
export async function expandText(
  shell: Shell,
  word: ShellWord,
  escapeQuoted?: (text: string) => string,
): Promise<string> {
  return joinPieces(
    plainPieces(shell, word, 'literal') ?? (await piecesOf(shell, word, 'literal')),
    escapeQuoted,
  );
}

export async function expandPattern(shell: Shell, word: ShellWord): Promise<string> {
  const pattern = await expandText(shell, word, escapeGlob);
  return shell.dialect === 'dash' && pattern.includes('[^') ? refuse('the pattern [^…] in dash') : pattern;
}

export async function expandNumber(shell: Shell, word: ShellWord): Promise<bigint> {
  return calculate(shell, await expandText(shell, word));
}

export async function expandWords(shell: Shell, words: readonly ShellWord[]): Promise<string[]> {
  let texts: string[] = [];
  for (const word of words) {
    const pieces = plainPieces(shell, word, 'literal') ?? (await piecesOf(shell, word, 'literal'));
    if (
      shell.dialect === 'dash' &&
      word.length > 1 &&
      pieces.some(({ kind }) => kind === 'break') &&
      pieces.some(({ kind, text }) => kind === 'expanded' && /^\s|\s$/.test(text))
    )
      refuse('blanks that touch $@ in dash');
    for (const field of splitFields(pieces, separatorsOf(shell))) {
      if (hasPattern(field) && !shell.state.options.has('noglob'))
        texts = texts.concat(await matchFiles(shell, field));
      else texts.push(joinPieces(field));
    }
  }
  return texts;
}

/** bash lists an associative array by its hash table: 1024 buckets by FNV-1, the newest key of each first. */
function entriesOf({ state }: Shell, given: string): [string, string][] {
  const name = isList(given) ? '@' : targetOf(state, given);
  const entries = [...elementsOf(state, name)];
  const bucketOf = (key: string) =>
    [...key].reduce((hash, letter) => Math.imul(hash, 16777619) ^ letter.charCodeAt(0), 2166136261) & 1023;
  return hasAttribute(state, name, 'A')
    ? entries.reverse().sort(([a], [b]) => bucketOf(a) - bucketOf(b))
    : entries;
}

/** Returns a function that makes one field of each value, or one of all for a quoted `*`. */
function listerOf(shell: Shell, kind: Piece['kind']) {
  return (values: readonly string[], sign?: string): Piece[] => {
    const text = sign === '*' || !shell.isBash ? separatorsOf(shell).slice(0, 1) : ' ';
    if (sign === '*' && kind === 'quoted') return [pieceOf(values.join(text), kind)];
    return values.flatMap((value): Piece[] => [{ kind: 'break', text }, pieceOf(value, kind)]).slice(1);
  };
}

async function expandParameter(
  shell: Shell,
  parameter: string,
  operation: ParameterOperation,
  kind: Piece['kind'],
): Promise<Piece[]> {
  const { prefix, operator } = operation;
  let [name, index] = [
    parameter,
    operation.index ? await expandText(shell, operation.index.word) : undefined,
  ];
  const listed = listerOf(shell, kind);
  if (prefix === '!') {
    const { env, arrays } = shell.state;
    if (isList(index))
      return listed(
        entriesOf(shell, name).map(([key]) => key),
        index,
      );
    if (isList(operator))
      return listed(
        [...env.keys(), ...arrays.keys()].filter((each) => each.startsWith(name)).sort(),
        operator,
      );
    if (hasAttribute(shell.state, name, 'n')) return listed([targetOf(shell.state, name)]);
    [name, index] = splitReference(getVariable(shell, name, index) ?? '');
    if (!/^(?:\w+|[@*#?])$/.test(name)) throw new ShellError(`${parameter}: invalid indirect expansion`);
  }
  const sign = [name, index].find(isList);
  const entries = sign ? entriesOf(shell, name) : [];
  const value = sign ? undefined : getVariable(shell, name, index);
  const values = value === undefined ? entries.map(([, each]) => each) : [value];
  if (!sign || operator !== '' || prefix !== '') values.forEach(requireKnown);
  const read = { name, index, sign, entries, value, values };
  return (/[-=?+]/.test(operator) ? expandDefault : expandValue)(shell, read, operation, kind);
}

/** A parameter with its values. `sign` is the `@` or `*` of a list, which has `entries` instead of a `value`. */
interface ReadParameter {
  readonly name: string;
  readonly index: string | undefined;
  readonly sign: string | undefined;
  readonly entries: readonly [string, string][];
  readonly value: string | undefined;
  readonly values: string[];
}

/** Applies the operators `-`, `=`, `?` and `+`, which depend on whether the parameter is set. */
async function expandDefault(
  shell: Shell,
  { name, index, sign, values }: ReadParameter,
  { operator, word }: ParameterOperation,
  kind: Piece['kind'],
): Promise<Piece[]> {
  const listed = listerOf(shell, kind);
  const isMissing = operator[0] === ':' ? values.join(' ') === '' : values.length === 0;
  if (operator.endsWith(isMissing ? '-' : '+'))
    return piecesOf(shell, word, kind === 'quoted' ? kind : 'expanded');
  if (!isMissing || operator.endsWith('+'))
    return listed(values.length > 0 || (sign && shell.isBash) ? values : [''], sign);
  const text = await expandText(shell, word);
  if (operator.endsWith('?')) throw new ShellError(`${name}: ${text || 'parameter null or not set'}`, true);
  if (!/^[a-z_]/i.test(name)) throw new ShellError(`$${name}: cannot assign in this way`);
  setVariable(shell, [name, index], text);
  return listed([text]);
}

/** Returns the value, its length, a slice of it, or an edited copy. */
async function expandValue(
  shell: Shell,
  { name, index, sign, entries, value, values }: ReadParameter,
  operation: ParameterOperation,
  kind: Piece['kind'],
): Promise<Piece[]> {
  const { prefix, operator } = operation;
  const listed = listerOf(shell, kind);
  if (isList(index) && !shell.state.arrays.has(targetOf(shell.state, name))) {
    if (operator === ':' && values.length > 0) refuse('a slice of a variable that is no array');
    if (prefix === '#' && shell.state.options.has('nounset'))
      refuse('the size of an unset array under set -u');
  }
  if (prefix === '#' && sign) return listed([String(shell.isBash ? values.length : values.join(' ').length)]);
  if (prefix === '#') return listed([String(lengthOf(value ?? (index ? '' : unsetValue(shell, name))))]);
  if (!sign && value === undefined) return listed([unsetValue(shell, name)]);
  if (operator === '') return listed(values, sign);
  if (sign && !shell.isBash) refuse(`an operator on $${sign} in sh`);
  if (operator !== ':') return listed(values.map(await editorOf(shell, operation)), sign);
  if (value !== undefined) return listed([(await slice(shell, operation, [...value])).join('')]);
  if (isList(name)) return listed(await slice(shell, operation, [getVariable(shell, '0')!, ...values]), sign);
  return listed(
    await slice(
      shell,
      operation,
      values,
      entries.map(([key]) => Number(key)),
    ),
    sign,
  );
}

/** Beyond ASCII, the locale decides between bytes and characters. */
const lengthOf = (text: string) =>
  textAsBytes(text) === text ? text.length : refuse('the length of a text beyond ASCII');

async function slice(
  shell: Shell,
  { word, second }: ParameterOperation,
  items: string[],
  indices = [...items.keys()],
): Promise<string[]> {
  const offset = Number(await expandNumber(shell, word));
  const length = second === null ? Infinity : Number(await expandNumber(shell, second));
  const size = (indices.at(-1) ?? -1) + 1;
  const start = offset < 0 ? size + offset : offset;
  if (start < 0 || start > size) return [];
  if (start > size + length && shell.isBash) throw new BadExpression(`${length}: substring expression < 0`);
  return items.filter((_, at) => indices[at]! >= start).slice(0, length);
}

/** The length of the shortest or longest start or end of a text that matches. -1 if none does. */
function matchedLength(regex: RegExp, text: string, isEnd: boolean, isLongest: boolean): number {
  for (let step = 0; step <= text.length; step++) {
    const length = isLongest ? text.length - step : step;
    if (regex.test(isEnd ? text.slice(text.length - length) : text.slice(0, length))) return length;
  }
  return -1;
}

async function editorOf(
  shell: Shell,
  { operator, word, second }: ParameterOperation,
): Promise<(text: string) => string> {
  if (operator === '@Q')
    return (text) =>
      /[^ -~]/.test(text) ? refuse('@Q on control characters') : `'${text.replaceAll("'", "'\\''")}'`;
  if (/^[@*]/.test(operator)) refuse(`the expansion ${operator}`);
  const { options } = shell.state;
  const pattern = await expandPattern(shell, word);
  const regex = globRegex(
    pattern,
    options.has('extglob'),
    operator[0] === '/' && options.has('nocasematch') ? 'i' : '',
  );
  if (/^[,^]/.test(operator)) {
    const change = (letter: string) => (operator[0] === '^' ? letter.toUpperCase() : letter.toLowerCase());
    return (text) =>
      text.replace(operator.length === 2 ? /\w/g : /^\w/, (letter) =>
        pattern === '' || regex.test(letter) ? change(letter) : letter,
      );
  }
  const replacement = second === null ? [] : await piecesOf(shell, second, 'literal');
  // Since bash 5.2, an unquoted `&` stands for the match.
  const replace = (found: string) =>
    replacement
      .map(({ kind, text }) =>
        kind === 'quoted' || !shell.isBash
          ? text
          : text.replace(/\\([\\&])|&/g, (_, escaped) => escaped ?? found),
      )
      .join('');
  if (operator.endsWith('/')) {
    const inner = new LimitedRegex(regex.source.slice(1, -1), regex.flags + (operator === '//' ? 'g' : ''));
    return (text) =>
      pattern === ''
        ? text
        : text.replace(inner, (found) => (found === '' && text !== '' ? '' : replace(found)));
  }
  return (text) => {
    const isEnd = operator.endsWith('%');
    const length = matchedLength(regex, text, isEnd, operator.length === 2);
    if (length === -1) return text;
    const at = isEnd ? text.length - length : length;
    return isEnd ? text.slice(0, at) + replace(text.slice(at)) : replace(text.slice(0, at)) + text.slice(at);
  };
}
