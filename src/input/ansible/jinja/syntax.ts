/** Parses templates with @huggingface/jinja, and adds the line numbers and the syntax that it lacks. */

import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import type * as Jinja from '@huggingface/jinja';
import { distFile } from '../../../util/distFile.ts';
import { memoizeText } from '../../../util/memoize.ts';
import { countLength } from './limits.ts';
import { unsupported } from './values.ts';

interface SourceText {
  readonly text: string;
  /** Counted from 0. */
  readonly line: number;
}

interface JinjaToken {
  readonly type: string;
  readonly value: string | SourceText;
}

type Name = { type: 'Identifier'; value: string };
export type JinjaCall = { type: 'CallExpression'; callee: JinjaNode; args: JinjaNode[] };

/** The nodes of the library's syntax tree that are evaluated. It does not export their types. */
export type JinjaNode =
  | Name
  | JinjaCall
  | { type: 'StringLiteral'; value: string | SourceText }
  | { type: 'IntegerLiteral' | 'FloatLiteral'; value: number }
  | { type: 'ArrayLiteral' | 'TupleLiteral'; value: JinjaNode[] }
  | { type: 'ObjectLiteral'; value: Map<JinjaNode, JinjaNode> }
  | { type: 'MemberExpression'; object: JinjaNode; property: JinjaNode; computed: boolean }
  | { type: 'SliceExpression'; start?: JinjaNode; stop?: JinjaNode; step?: JinjaNode }
  | { type: 'KeywordArgumentExpression'; key: Name; value: JinjaNode }
  | { type: 'BinaryExpression'; operator: { value: string }; left: JinjaNode; right: JinjaNode }
  | { type: 'UnaryExpression'; operator: { value: string }; argument: JinjaNode }
  | { type: 'FilterExpression'; operand: JinjaNode; filter: JinjaNode }
  | { type: 'SelectExpression'; lhs: JinjaNode; test: JinjaNode }
  | { type: 'Ternary'; condition: JinjaNode; trueExpr: JinjaNode; falseExpr: JinjaNode }
  | { type: 'If'; test: JinjaNode; body: JinjaNode[]; alternate: JinjaNode[] }
  | { type: 'For'; loopvar: JinjaNode; iterable: JinjaNode; body: JinjaNode[]; defaultBlock: JinjaNode[] }
  | { type: 'Set'; assignee: JinjaNode; value: JinjaNode | null; body: JinjaNode[] }
  | { type: 'Macro'; name: Name; args: JinjaNode[]; body: JinjaNode[] };

export interface SyntaxOptions {
  readonly trimsBlocks?: boolean;
  readonly stripsBlocks?: boolean;
  /** In the `{{ }}` of a YAML value, Ansible takes backslashes literally. */
  readonly keepsBackslashes?: boolean;
}

let library: typeof Jinja | undefined;

function loadLibrary(): typeof Jinja {
  library ??= createRequire(import.meta.url)(fileURLToPath(distFile('jinja.cjs'))) as typeof Jinja;
  return library;
}

const STRING = String.raw`'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"`;
const codeWithBraces = (depth: number): string =>
  `(?:${STRING}|[^'"{}]${depth === 0 ? '' : `|\\{${codeWithBraces(depth - 1)}\\}`})*?`;
const CODE = codeWithBraces(6);
/** The last alternative is a tag that is not closed. */
const TAGS = new RegExp(
  String.raw`\{%-?\s*raw\s*(?:-%\}\s*|%\})(?<raw>.*?)(?:(?:(?<!\s)\s+\{%-|\{%-?)\s*endraw\s*-?%\}|(?<unended>$))|\{#.*?#\}|\{\{${CODE}\}\}|\{%${CODE}%\}|(?<unclosed>\{[{%#]).*`,
  'gs',
);

/** The library's tests take no arguments, so `x is not in y` becomes a call of the filter "is not in". */
function withTestsAsFilters(tokens: JinjaToken[]): JinjaToken[] {
  const isWord = (index: number, word: string): boolean =>
    tokens[index]?.type === 'Identifier' && tokens[index].value === word;
  for (let index = 0; index < tokens.length; index++) {
    if (!isWord(index, 'is')) continue;
    const words = tokens.splice(index, isWord(index + 1, 'not') ? 3 : 2).map(({ value }) => value);
    tokens.splice(index, 0, { type: 'Pipe', value: '|' }, { type: 'Identifier', value: words.join(' ') });
    const start = index + 2;
    if (!/Literal|Identifier|OpenSquare/.test(tokens[start]!.type)) continue;
    if (['and', 'or', 'if', 'else'].some((word) => isWord(start, word))) continue;
    let end = tokens[start]!.type === 'OpenSquareBracket' ? start : start + 1;
    while (/Dot|OpenSquare/.test(tokens[end]!.type)) {
      if (tokens[end]!.type === 'Dot') end += 2;
      else end = tokens.findIndex(({ type }, at) => at > end && type === 'CloseSquareBracket') + 1;
    }
    tokens.splice(end, 0, { type: 'CloseParen', value: ')' });
    tokens.splice(start, 0, { type: 'OpenParen', value: '(' });
  }
  return tokens;
}

/** The tree has no brackets, so a ~ that follows a + or - within the same ones becomes `~+`. */
function withSumsMarked(tokens: JinjaToken[]): JinjaToken[] {
  const hasSum = [false];
  return tokens.map((token) => {
    if (token.type.startsWith('Open')) hasSum.push(false);
    if (token.type.startsWith('Close')) hasSum.pop();
    const isWord = token.type === 'Identifier' && /^(?:and|or|if|else|in)$/.test(String(token.value));
    if (isWord || /^(?:Comma|Colon|Comparison)/.test(token.type)) hasSum[hasSum.length - 1] = false;
    if (token.type !== 'AdditiveBinaryOperator') return token;
    if (token.value !== '~') hasSum[hasSum.length - 1] = true;
    return token.value === '~' && hasSum.at(-1) ? { ...token, value: '~+' } : token;
  });
}

const NUMBERS = new RegExp(String.raw`${STRING}|\b(\d+[_a-z]\w*)`, 'gis');

/** The library would read 10_000 or 1e3 as a number and a name. */
const decimalOf = (number: string): string =>
  /^[\d_]+$/.test(number) ? number.replaceAll('_', '') : unsupported('a number');

function tokensOfTag(tag: string, { keepsBackslashes }: SyntaxOptions): JinjaToken[] {
  const isOutput = tag.startsWith('{{');
  const escapes = isOutput && keepsBackslashes ? /\\/g : /\\./g;
  const code = tag
    .replace(/^..[-+]?|[-+]?..$/g, '')
    .trim()
    .replace(NUMBERS, (each, number) => (number === undefined ? each : decimalOf(number)))
    .replace(escapes, (each) => (/\\[bfnrtuvx0-7'"\\]/.test(each) ? each.replace(/\d/, 'x0$&') : `\\${each}`))
    .replace(/(\|\s*|\bis (?:not )?)ansible\.\w+\./g, '$1');
  let source = isOutput ? `{{ ${code} }}` : `{% ${code.replace(/^do\b/, 'set _ =').replace(/:$/, '')} %}`;
  if (!isOutput && /^include\b/.test(code))
    source = `{{ include(${code.replace(/^include|with context$/g, '')}) }}`;
  return withSumsMarked(withTestsAsFilters(loadLibrary().tokenize(source)));
}

function* tokensOf(source: string, options: SyntaxOptions): Generator<JinjaToken> {
  let end = 0;
  let line = 0;
  let previous = '';
  const take = (length: number): string => {
    const text = source.slice(end, end + length);
    end += length;
    line += text.split('\n').length - 1;
    return text;
  };
  for (const match of [...source.matchAll(TAGS), null]) {
    const tag = match?.[0] ?? '';
    const start = match?.index ?? source.length;
    if (previous.at(-3) === '-') take(source.slice(end, start).search(/\S|$/));
    else if (options.trimsBlocks !== false && /[^+][%#]\}$/.test(previous) && source[end] === '\n') take(1);
    const value = { line, text: take(start - end) };
    if ((match?.groups?.unclosed ?? match?.groups?.unended) !== undefined)
      throw new SyntaxError('unclosed tag');
    if (tag[2] === '-') value.text = value.text.trimEnd();
    else if (options.stripsBlocks && /^\{[%#][^+]/.test(tag)) {
      const indent = source.slice(source.lastIndexOf('\n', start) + 1, start);
      if (/^[ \t]+$/.test(indent)) value.text = value.text.slice(0, -indent.length);
    }
    yield { type: 'Text', value };
    // An empty text carries the line of the tag.
    const raw = match?.groups?.raw;
    yield { type: 'Text', value: { line, text: raw ?? '' } };
    if (raw === undefined && /^\{[{%]/.test(tag)) yield* tokensOfTag(tag, options);
    previous = take(tag.length);
  }
}

/** Each host renders the same templates. */
const parseOnce = memoizeText((json): JinjaNode[] => {
  const [source, options] = JSON.parse(json) as [string, SyntaxOptions];
  const { parse } = loadLibrary();
  try {
    return parse([...tokensOf(source, options)] as Parameters<typeof parse>[0]).body as JinjaNode[];
  } catch {
    return unsupported('Jinja syntax');
  }
});

export function parseTemplate(source: string, options: SyntaxOptions): JinjaNode[] {
  countLength(source.length);
  return parseOnce(JSON.stringify([source, options]));
}
