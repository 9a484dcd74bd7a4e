/**
 * Parses YAML into a tree in which every value has its source position, with aliases and merge keys resolved.
 * The node count is limited, so that a few lines of nested aliases cannot expand without bound.
 */

import {
  type Alias,
  type Document,
  isAlias,
  isMap,
  isNode,
  isScalar,
  isSeq,
  LineCounter,
  type Pair,
  type YAMLMap,
} from 'yaml';
import { LIMITS } from '../limits.ts';
import { shownKey } from '../text/shownWords.ts';
import { type Position, positionAt } from './diagnostic.ts';
import { addError, hasErrors, type Problems } from './problems.ts';
import { parseYamlDocuments, tooDeepError, tooLargeError, YamlLimitError } from './yamlDocuments.ts';
import { describeYamlError } from './yamlErrors.ts';
import { type ReindentedYaml, reindentContinuationLines } from './yamlReindent.ts';

export interface YamlScalar {
  readonly kind: 'scalar';
  readonly at: Position;
  readonly value: string | number | boolean | null;
  /** The source text, without quotes. */
  readonly text: string;
  /** Column at which the text starts, after any opening quote. */
  readonly textColumn: number;
  /** Set for a folded block scalar (`>`), whose lines are joined with spaces. */
  readonly folded?: true;
  /** Such as `tag:yaml.org,2002:str` for `!!str`. */
  readonly tag?: string;
  /** Names of interpolated variables in the text that are not set. */
  readonly unset?: readonly string[];
}

export interface YamlList {
  readonly kind: 'list';
  readonly at: Position;
  readonly items: readonly YamlNode[];
}

export interface YamlEntry {
  readonly keyAt: Position;
  readonly value: YamlNode;
  readonly isKeyQuoted?: true;
  /** A local tag on the value, such as `!reset`. */
  readonly tag?: string;
  /** The value that a merge key after this entry has for it. Helm takes that one. */
  readonly mergedLater?: YamlNode;
}

export interface YamlMapping {
  readonly kind: 'mapping';
  readonly at: Position;
  readonly entries: ReadonlyMap<string, YamlEntry>;
}

export type YamlNode = YamlScalar | YamlList | YamlMapping;

/** An anchored value and its size, so that an alias is counted in full without being read again. */
interface Anchored {
  readonly node: YamlNode;
  readonly values: number;
  readonly characters: number;
  readonly height: number;
}

/** Aliases may repeat text up to this many times the largest file. */
const MAX_TEXT_EXPANSION = 4;

interface YamlParseContext {
  readonly file: string;
  readonly text: string;
  readonly lines: LineCounter;
  /** Columns of indentation added before parsing, by line number. */
  readonly moved: ReindentedYaml['columns'];
  /** The anchors seen so far, by name. */
  readonly anchors: Map<string, Anchored>;
  readonly problems: Problems;
  /** Totals so far, with aliases expanded. */
  values: number;
  characters: number;
  /** The greatest depth within the value that is being read. */
  deepest: number;
}

function positionOf(context: YamlParseContext, offset: number | undefined): Position {
  const { line, col } = context.lines.linePos(offset ?? 0);
  const column = col - (context.moved.get(line) ?? 0);
  return { file: context.file, line: Math.max(1, line), column: Math.max(1, column) };
}

function rangeStart(node: unknown): number | undefined {
  return (node as { range?: readonly number[] | null } | null)?.range?.[0];
}

function readScalar(node: unknown, at: Position): YamlScalar {
  if (!isScalar(node)) return { kind: 'scalar', at, value: null, text: '', textColumn: at.column };
  const { value } = node;
  const known = typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean';
  const quoted = node.type === 'QUOTE_DOUBLE' || node.type === 'QUOTE_SINGLE';
  const text = typeof value === 'string' ? value : (node.source ?? (value == null ? '' : String(value)));
  const column = quoted ? at.column + 1 : at.column;
  return {
    kind: 'scalar',
    at,
    value: known ? value : value == null ? null : String(value),
    text,
    textColumn: column,
    ...(node.tag !== undefined && { tag: node.tag }),
    ...(node.type === 'BLOCK_FOLDED' && { folded: true }),
  };
}

function isMerge(pair: Pair): boolean {
  return isScalar(pair.key) && pair.key.value === '<<';
}

function localTag(node: unknown): { readonly tag?: string } {
  const tag = (node as { tag?: unknown } | null)?.tag;
  return typeof tag === 'string' && /^!\w/.test(tag) ? { tag } : {};
}

function reportDuplicateKey(context: YamlParseContext, at: Position, key: string): void {
  addError(context.problems, at, `invalid YAML: duplicate key ${shownKey(key)}`, {
    code: 'duplicate-key',
    expected: 'unique keys',
    hint: 'remove one of the entries, or merge them',
  });
}

/** Reads a mapping. Its own entries override those from a merge key. */
function readMapping(context: YamlParseContext, map: YAMLMap, at: Position, depth: number): YamlMapping {
  const merged = new Map<string, YamlEntry>();
  const own = new Map<string, YamlEntry>();
  let merges = 0;
  for (const pair of map.items) {
    const key = readNode(context, pair.key, depth + 1, rangeStart(map));
    const value = readNode(context, pair.value, depth + 1, rangeStart(pair.key));
    if (isMerge(pair)) {
      if (++merges > 1) reportDuplicateKey(context, key.at, '<<');
      mergeInto(merged, value);
      for (const [name, entry] of own)
        if (merged.has(name)) own.set(name, { ...entry, mergedLater: merged.get(name)!.value });
    } else {
      if (key.kind === 'scalar' && own.has(key.text)) reportDuplicateKey(context, key.at, key.text);
      const isQuoted = key.kind === 'scalar' && key.textColumn !== key.at.column;
      own.set(key.kind === 'scalar' ? key.text : '?', {
        keyAt: key.at,
        value,
        ...localTag(pair.value),
        ...(isQuoted && { isKeyQuoted: true }),
      });
    }
  }
  return { kind: 'mapping', at, entries: merged.size === 0 ? own : new Map([...merged, ...own]) };
}

function mergeInto(merged: Map<string, YamlEntry>, value: YamlNode): void {
  const sources = value.kind === 'list' ? value.items : [value];
  for (const source of sources) {
    if (source.kind !== 'mapping') continue;
    for (const [key, entry] of source.entries) if (!merged.has(key)) merged.set(key, entry);
  }
}

function count(context: YamlParseContext, size: Omit<Anchored, 'node'>, depth: number, offset = 0): void {
  context.values += size.values;
  context.characters += size.characters;
  context.deepest = Math.max(context.deepest, depth + size.height);
  if (context.deepest > LIMITS.nestingDepth) throw tooDeepError(offset);
  if (
    context.values > LIMITS.yamlValues ||
    context.characters > MAX_TEXT_EXPANSION * LIMITS.configFileBytes
  ) {
    throw tooLargeError(offset, context.anchors.size > 0);
  }
}

function readAlias(context: YamlParseContext, alias: Alias, at: Position, depth: number): YamlNode {
  const target = context.anchors.get(alias.source);
  if (target !== undefined) {
    count(context, target, depth, rangeStart(alias));
    return target.node;
  }
  addError(context.problems, at, 'there is no anchor of this name before this alias', {
    found: alias.source,
    expected: 'an anchor whose value ends earlier in the file',
    hint: 'define the anchor first, or put the value in quotes if it is text that starts with *',
  });
  return readScalar(null, at);
}

function readNode(context: YamlParseContext, node: unknown, depth: number, parentStart?: number): YamlNode {
  const offset = rangeStart(node) ?? parentStart;
  const at = positionOf(context, offset);
  if (isAlias(node)) return readAlias(context, node, at, depth);
  const { values, characters, deepest } = context;
  const length = isScalar(node) ? (node.source?.length ?? 0) : 0;
  context.deepest = 0;
  count(context, { values: 1, characters: length, height: 0 }, depth, offset);
  const result = readValue(context, node, at, depth);
  if (isNode(node) && node.anchor !== undefined) {
    context.anchors.set(node.anchor, {
      node: result,
      values: context.values - values,
      characters: context.characters - characters,
      height: context.deepest - depth,
    });
  }
  context.deepest = Math.max(context.deepest, deepest);
  return result;
}

function readValue(context: YamlParseContext, node: unknown, at: Position, depth: number): YamlNode {
  if (isMap(node)) return readMapping(context, node, at, depth);
  if (isSeq(node)) {
    return {
      kind: 'list',
      at,
      items: node.items.map((item) => readNode(context, item, depth + 1, rangeStart(node))),
    };
  }
  return readScalar(node, at);
}

function readDocument(context: YamlParseContext, document: Document.Parsed): YamlNode | null {
  // Errors after the first are mostly its consequences.
  const [error] = [...document.errors].sort((a, b) => a.pos[0] - b.pos[0]);
  context.anchors.clear();
  if (error === undefined) return readNode(context, document.contents, 0);
  const { offset, message, ...details } = describeYamlError(error, context.text);
  addError(context.problems, positionOf(context, offset), message, {
    code: 'malformed-yaml',
    expected: 'well-formed YAML',
    ...details,
  });
  return null;
}

/** Reads all documents. Empty, with an error in `problems`, if one of them is malformed or past a limit. */
function readAll({ text, columns }: ReindentedYaml, file: string, problems: Problems): readonly YamlNode[] {
  const lines = new LineCounter();
  const totals = { values: 0, characters: 0, deepest: 0 };
  const context: YamlParseContext = {
    file,
    text,
    lines,
    moved: columns,
    anchors: new Map(),
    problems,
    ...totals,
  };
  try {
    const nodes: YamlNode[] = [];
    const documents = parseYamlDocuments(text, lines);
    for (const document of documents) {
      const node = readDocument(context, document);
      if (node === null) return [];
      nodes.push(node);
    }
    return nodes;
  } catch (error) {
    if (!(error instanceof YamlLimitError)) throw error;
    const { message, expected, hint, offset } = error;
    addError(problems, positionAt(file, text, offset), message, {
      code: 'no-deployment',
      expected,
      hint,
    });
    return [];
  }
}

const isEmpty = (node: YamlNode) => node.kind === 'scalar' && node.text === '';

/** Parses the documents of a text that are not empty. On failure, adds diagnostics to `problems` and returns none. */
export function readYamlDocuments(text: string, file: string, problems: Problems): readonly YamlNode[] {
  const nodes = readAll({ text, columns: new Map() }, file, problems);
  return nodes.every(isEmpty) ? nodes.slice(0, 1) : nodes.filter((node) => !isEmpty(node));
}

/** Parses a text that holds one YAML document. On failure, adds diagnostics to `problems` and returns null. */
export function readYaml(text: string, file: string, problems: Problems): YamlNode | null {
  const [first = null, second] = readYamlDocuments(text, file, problems);
  if (second !== undefined) {
    addError(problems, second.at, 'a second YAML document starts here, and it would be ignored', {
      expected: 'one document',
      hint: 'remove the --- line above, or move this part to its own file',
    });
  }
  return first;
}

/**
 * Parses all documents in a text like Go's YAML parser, which also accepts under-indented continuation lines.
 */
export function readGoYaml(text: string, file: string, problems: Problems): readonly YamlNode[] {
  const strictProblems: Problems = [];
  const nodes = readAll({ text, columns: new Map() }, file, strictProblems);
  const isMalformed = strictProblems.some(
    ({ code }) => code === 'malformed-yaml' || code === 'duplicate-key',
  );
  const reindented = isMalformed ? reindentContinuationLines(text) : null;
  if (reindented !== null && reindented.columns.size > 0) {
    const remainingProblems: Problems = [];
    const reindentedNodes = readAll(reindented, file, remainingProblems);
    if (!hasErrors(remainingProblems)) return reindentedNodes;
  }
  for (const problem of strictProblems) problems.push(problem);
  return nodes;
}

/** Converts a node to plain JavaScript data. */
export function toPlain(node: YamlNode): unknown {
  if (node.kind === 'scalar') return node.value;
  if (node.kind === 'list') return node.items.map(toPlain);
  return Object.fromEntries([...node.entries].map(([key, entry]) => [key, toPlain(entry.value)]));
}

/** Returns the value under a key, or undefined if there is none. */
export function child(node: YamlNode | undefined, key: string): YamlNode | undefined {
  return node?.kind === 'mapping' ? node.entries.get(key)?.value : undefined;
}

/** Returns the text of the scalar under a key, or undefined if the value is missing, null or not a scalar. */
export function childText(node: YamlNode | undefined, key: string): string | undefined {
  const value = child(node, key);
  return value?.kind === 'scalar' && value.value !== null ? value.text : undefined;
}

export function entriesOf(node: YamlNode | undefined): readonly (readonly [string, YamlEntry])[] {
  return node?.kind === 'mapping' ? [...node.entries] : [];
}

/** Returns the items of a list. Any other node becomes a list of one, and undefined an empty list. */
export function itemsOf(node: YamlNode | undefined): readonly YamlNode[] {
  if (node === undefined) return [];
  return node.kind === 'list' ? node.items : [node];
}
