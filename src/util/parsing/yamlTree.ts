/**
 * YAML as a tree in which every value knows its position; anchors and merge keys are already followed. The number of
 * values is limited, so that a few lines of nested aliases cannot grow without bound.
 */
import {
  type Document,
  isAlias,
  isMap,
  isNode,
  isScalar,
  isSeq,
  LineCounter,
  type Node,
  type Pair,
  parseAllDocuments,
  type YAMLMap,
} from 'yaml';
import type { Position } from './diagnostic.ts';
import { addError, hasErrors, type Problems, startOf } from './problems.ts';
import { type Moved, moveOutdented } from './yamlOutdented.ts';

interface YamlScalar {
  readonly kind: 'scalar';
  readonly at: Position;
  readonly value: string | number | boolean | null;
  /** As written, without quotes. */
  readonly text: string;
  /** Column of the first character of the text itself: after an opening quote. */
  readonly textColumn: number;
  /** Written as folded text (`>`), whose lines are joined with blanks. */
  readonly folded?: true;
  /** Variables in it that have no value. */
  readonly unset?: readonly string[];
}

interface YamlList {
  readonly kind: 'list';
  readonly at: Position;
  readonly items: readonly YamlNode[];
}

export interface YamlEntry {
  readonly keyAt: Position;
  readonly value: YamlNode;
  /** A tag of the file's own before the value, such as `!reset`. */
  readonly tag?: string;
}

export interface YamlMapping {
  readonly kind: 'mapping';
  readonly at: Position;
  readonly entries: ReadonlyMap<string, YamlEntry>;
}

export type YamlNode = YamlScalar | YamlList | YamlMapping;

const NODES_MAX = 50_000;
const DEPTH_MAX = 64;

class TooLarge extends Error {}

interface Reading {
  readonly file: string;
  readonly lines: LineCounter;
  /** Line → columns by which it was moved to the right before it was parsed. */
  readonly moved: Moved['columns'];
  /** Anchor → the value that has it, so far. */
  readonly anchors: Map<string, unknown>;
  readonly problems: Problems;
  nodes: number;
}

function positionOf(reading: Reading, offset: number | undefined): Position {
  const { line, col } = reading.lines.linePos(offset ?? 0);
  const column = col - (reading.moved.get(line) ?? 0);
  return { file: reading.file, line: Math.max(1, line), column: Math.max(1, column) };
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
    ...(node.type === 'BLOCK_FOLDED' && { folded: true }),
  };
}

function isMerge(pair: Pair): boolean {
  return isScalar(pair.key) && pair.key.value === '<<';
}

function ownTag(node: unknown): { readonly tag?: string } {
  const tag = (node as { tag?: unknown } | null)?.tag;
  return typeof tag === 'string' && /^!\w/.test(tag) ? { tag } : {};
}

function reportTwice(reading: Reading, at: Position, key: string): void {
  addError(reading.problems, at, `the YAML cannot be read: ${key} is there twice`, {
    expected: 'each key once',
    hint: 'remove one, or put what both have under the first',
  });
}

/** Merge keys first, so that the mapping's own entries win. */
function readMapping(reading: Reading, map: YAMLMap, at: Position, depth: number): YamlMapping {
  const merged = new Map<string, YamlEntry>();
  const own = new Map<string, YamlEntry>();
  let merges = 0;
  for (const pair of map.items) {
    const value = readNode(reading, pair.value, depth + 1, rangeStart(pair.key));
    if (isMerge(pair)) {
      if (++merges > 1) reportTwice(reading, positionOf(reading, rangeStart(pair.key)), '<<');
      mergeInto(merged, value);
    } else {
      const key = readNode(reading, pair.key, depth + 1);
      if (key.kind === 'scalar' && own.has(key.text)) reportTwice(reading, key.at, key.text);
      own.set(key.kind === 'scalar' ? key.text : '?', { keyAt: key.at, value, ...ownTag(pair.value) });
    }
  }
  return { kind: 'mapping', at, entries: new Map([...merged, ...own]) };
}

function mergeInto(merged: Map<string, YamlEntry>, value: YamlNode): void {
  const sources = value.kind === 'list' ? value.items : [value];
  for (const source of sources) {
    if (source.kind !== 'mapping') continue;
    for (const [key, entry] of source.entries) if (!merged.has(key)) merged.set(key, entry);
  }
}

/** A value is read again for each alias: then its anchors may have been given to others further down. */
function noteAnchor({ anchors }: Reading, node: Node): void {
  const { anchor } = node as { anchor?: string };
  if (anchor === undefined) return;
  const before = rangeStart(anchors.get(anchor)) ?? -1;
  if (before < (rangeStart(node) ?? 0)) anchors.set(anchor, node);
}

function readNode(reading: Reading, node: unknown, depth: number, parentStart?: number): YamlNode {
  if (++reading.nodes > NODES_MAX || depth > DEPTH_MAX) throw new TooLarge();
  const at = positionOf(reading, rangeStart(node) ?? parentStart);
  if (isAlias(node)) {
    const target = reading.anchors.get(node.source);
    if (target === undefined) {
      addError(reading.problems, at, `there is no anchor &${node.source} before this alias`, {
        found: `*${node.source}`,
        expected: 'the name of an anchor further up',
      });
    }
    return readNode(reading, target, depth + 1, rangeStart(node));
  }
  if (isNode(node)) noteAnchor(reading, node);
  if (isMap(node)) return readMapping(reading, node, at, depth);
  if (isSeq(node)) {
    return {
      kind: 'list',
      at,
      items: node.items.map((item) => readNode(reading, item, depth + 1, rangeStart(node))),
    };
  }
  return readScalar(node, at);
}

function reportSyntax(reading: Reading, document: Document.Parsed): void {
  for (const error of document.errors) {
    addError(
      reading.problems,
      positionOf(reading, error.pos[0]),
      `the YAML cannot be read: ${firstLine(error)}`,
      { expected: 'well-formed YAML' },
    );
  }
}

function firstLine(error: Error): string {
  const line = error.message.split('\n')[0]!.replace(/ at line \d+, column \d+:?$/, '');
  return line.includes('call stack') ? 'it is nested too deep' : line;
}

/** readMapping looks for keys that are there twice: the parser would compare all with all. */
const OPTIONS = { merge: false, prettyErrors: false, logLevel: 'silent', uniqueKeys: false } as const;

const BRACKETS_MAX = 1_000;

/** The parser is slow with thousands of open brackets. Those in texts count too: there they are few. */
function hasTooManyBrackets(text: string): boolean {
  let open = 0;
  for (const [bracket] of text.matchAll(/[[\]{}]/g)) {
    open += bracket === '[' || bracket === '{' ? 1 : -1;
    if (open > BRACKETS_MAX) return true;
  }
  return false;
}

function reportTooLarge(file: string, problems: Problems): void {
  addError(problems, startOf(file), 'the YAML grows too large when its aliases are followed', {
    expected: `at most ${NODES_MAX} values, nested at most ${DEPTH_MAX} deep`,
  });
}

/** All documents of a text; null: it cannot be parsed at all. */
function parse(text: string, lines: LineCounter, file: string, problems: Problems): Document.Parsed[] | null {
  if (hasTooManyBrackets(text)) {
    addError(problems, startOf(file), 'the YAML is nested too deep', {
      expected: `values nested at most ${DEPTH_MAX} deep`,
    });
    return null;
  }
  try {
    return [...parseAllDocuments(text, { ...OPTIONS, lineCounter: lines })] as Document.Parsed[];
  } catch (error) {
    addError(problems, startOf(file), `the YAML cannot be read: ${firstLine(error as Error)}`, {
      expected: 'well-formed YAML',
    });
    return null;
  }
}

function readDocument(reading: Reading, document: Document.Parsed | undefined): YamlNode | null {
  if (document !== undefined && document.errors.length > 0) {
    reportSyntax(reading, document);
    return null;
  }
  try {
    return readNode(reading, document?.contents ?? null, 0);
  } catch (error) {
    if (!(error instanceof TooLarge) && !(error instanceof RangeError)) throw error;
    reportTooLarge(reading.file, reading.problems);
    return null;
  }
}

/** Reads one YAML document; null when it cannot be read, with the reasons in `problems`. */
export function readYaml(text: string, file: string, problems: Problems): YamlNode | null {
  const lines = new LineCounter();
  const documents = parse(text, lines, file, problems);
  const reading: Reading = { file, lines, moved: new Map(), anchors: new Map(), problems, nodes: 0 };
  return documents === null ? null : readDocument(reading, documents[0]);
}

function readAll({ text, columns }: Moved, file: string, problems: Problems): readonly YamlNode[] {
  const lines = new LineCounter();
  const documents = parse(text, lines, file, problems) ?? [];
  const reading: Reading = { file, lines, moved: columns, anchors: new Map(), problems, nodes: 0 };
  return documents.flatMap((document) => {
    reading.anchors.clear();
    return readDocument(reading, document) ?? [];
  });
}

/** Reads all documents of a text as Go's reader does, which takes more than YAML allows. */
export function readYamlOfGo(text: string, file: string, problems: Problems): readonly YamlNode[] {
  const found: Problems = [];
  const nodes = readAll({ text, columns: new Map() }, file, found);
  const moved = hasErrors(found) ? moveOutdented(text) : null;
  if (moved !== null && moved.columns.size > 0) {
    const left: Problems = [];
    const others = readAll(moved, file, left);
    if (!hasErrors(left)) return others;
  }
  problems.push(...found);
  return nodes;
}

/** The same value as plain JavaScript data. */
export function toPlain(node: YamlNode): unknown {
  if (node.kind === 'scalar') return node.value;
  if (node.kind === 'list') return node.items.map(toPlain);
  return Object.fromEntries([...node.entries].map(([key, entry]) => [key, toPlain(entry.value)]));
}

/** The value under a key; undefined when there is none. */
export function child(node: YamlNode | undefined, key: string): YamlNode | undefined {
  return node?.kind === 'mapping' ? node.entries.get(key)?.value : undefined;
}

/** The text of a scalar under a key; undefined when there is none or it is no scalar. */
export function childText(node: YamlNode | undefined, key: string): string | undefined {
  const value = child(node, key);
  return value?.kind === 'scalar' && value.value !== null ? value.text : undefined;
}

export function entriesOf(node: YamlNode | undefined): readonly (readonly [string, YamlEntry])[] {
  return node?.kind === 'mapping' ? [...node.entries] : [];
}

/** The items of a list, a single scalar as a list of one, or nothing. */
export function itemsOf(node: YamlNode | undefined): readonly YamlNode[] {
  if (node === undefined) return [];
  return node.kind === 'list' ? node.items : [node];
}
