/** Edits YAML as text, so that comments, quotes and layout stay. */

import {
  type Document,
  isAlias,
  isMap,
  isNode,
  isPair,
  isScalar,
  isSeq,
  type Node,
  parseAllDocuments,
  Scalar,
  stringify,
  visit,
  type YAMLMap,
  type YAMLSeq,
} from 'yaml';

/** The index of a document, and the keys and indexes within it. */
export type YamlPath = readonly [document: number, ...keys: (string | number)[]];
export type TextRange = readonly [start: number, end: number];

export const replaceRange = (text: string, [start, end]: TextRange, part: string): string =>
  text.slice(0, start) + part + text.slice(end);

/** An edit reads the original text and the latest one several times. */
let recent: readonly (readonly [string, Document[]])[] = [];

function documentsOf(text: string): Document[] {
  const entry = recent.find(([each]) => each === text) ?? [
    text,
    [...parseAllDocuments(text, { merge: true, logLevel: 'error' })],
  ];
  recent = [entry, ...recent.filter((each) => each !== entry).slice(0, 3)];
  return entry[1];
}

const columnOf = (text: string, offset: number): number => offset - text.lastIndexOf('\n', offset - 1) - 1;
const lineEndOf = (text: string, offset: number): number => offset + text.slice(offset).search(/$/m);

/** Without the comments and empty lines that follow the node. */
function rangeOf(text: string, node: Node): TextRange {
  const last = (isMap(node) || isSeq(node)) && !node.flow ? node.items.at(-1) : undefined;
  const inner = isPair(last) ? (last.value ?? last.key) : last;
  return [
    node.range![0],
    isNode(inner) ? rangeOf(text, inner)[1] : text.slice(0, node.range![1]).trimEnd().length,
  ];
}

/** By how much the file indents a nested mapping. */
const indentStepOf = (text: string): number => /^[\w-]+:\s*\n( {2,8})\w/m.exec(text)?.[1]?.length ?? 2;

/** Version 1.1 quotes `yes` and `no`, which Helm would read as booleans. */
function render(value: unknown, isFlow: boolean, indent = 0, step = 2): string {
  const options = {
    version: '1.1',
    indent: step,
    lineWidth: 0,
    nullStr: isFlow ? 'null' : '',
    aliasDuplicateObjects: false,
    flowCollectionPadding: false,
  } as const;
  return stringify(value, { ...options, ...(isFlow && { collectionStyle: 'flow', blockQuote: false }) })
    .trimEnd()
    .replaceAll('\n', `\n${' '.repeat(indent)}`);
}

function nodeAt(text: string, [index, ...keys]: YamlPath): Node | undefined {
  const node = documentsOf(text)[index]?.getIn(keys, true);
  return isNode(node) ? node : undefined;
}

/** Our loader tolerates some YAML that the library does not, such as a merge key with an empty anchor. */
export class UneditableYamlError extends Error {}

/** The value with aliases and merge keys resolved, and variables as written. */
export function yamlValueAt(text: string, [index, ...keys]: YamlPath): unknown {
  try {
    return keys.reduce((value, key) => value?.[key], documentsOf(text)[index]?.toJS({ maxAliasCount: -1 }));
  } catch (cause) {
    throw new UneditableYamlError('an alias cannot be resolved', { cause });
  }
}

export function yamlRangeAt(text: string, path: YamlPath): TextRange | null {
  const node = nodeAt(text, path);
  return node === undefined ? null : rangeOf(text, node);
}

/** The innermost entry of a mapping whose key or value has this offset. */
export function yamlPathAt(text: string, offset: number): YamlPath | null {
  let found: YamlPath | null = null;
  for (const [index, document] of documentsOf(text).entries())
    visit(document, {
      Pair(_, pair, ancestors) {
        const { key, value } = pair;
        if (!isNode(key) || !isNode(value) || offset < key.range![0] || offset >= value.range![1])
          return visit.SKIP;
        const keys = [...ancestors, pair].flatMap((each, depth): (string | number)[] =>
          isPair(each) ? [String(each.key)] : isSeq(each) ? [each.items.indexOf(ancestors[depth + 1])] : [],
        );
        found = [index, ...keys];
        return undefined;
      },
    });
  return found;
}

/** Adds the entries or items of `added` after the last one. */
function extend(text: string, node: YAMLMap | YAMLSeq, added: object): string {
  const [start, end] = rangeOf(text, node);
  const last = node.items.at(-1);
  const styled =
    Array.isArray(added) && isScalar(last) && last.type === 'QUOTE_DOUBLE'
      ? added.map((each) => Object.assign(new Scalar(each), { type: last.type }))
      : added;
  if (node.flow) {
    const at =
      last === undefined
        ? start + 1
        : rangeOf(text, (isPair(last) ? (last.value ?? last.key) : last) as Node)[1];
    return replaceRange(
      text,
      [at, at],
      `${last === undefined ? '' : ', '}${render(styled, true).slice(1, -1)}`,
    );
  }
  const [at, indent] = [lineEndOf(text, end), columnOf(text, start)];
  const isSpaced = isPair(last) && isMap(last.value) && isNode(last.key) && last.key.spaceBefore === true;
  const gap = (indent === 0 && isMap(node)) || isSpaced ? '\n' : '';
  return replaceRange(
    text,
    [at, at],
    `${gap}\n${' '.repeat(indent)}${render(styled, false, indent, indentStepOf(text))}`,
  );
}

function replaceValue(text: string, parent: YAMLMap | YAMLSeq, node: Node, value: unknown): string {
  const [start, end] = rangeOf(text, node);
  const isQuoted =
    isScalar(node) &&
    node.type?.startsWith('QUOTE') &&
    typeof value !== 'object' &&
    !String(value).includes('\n');
  const styled = isQuoted ? Object.assign(new Scalar(String(value)), { type: node.type }) : value;
  const indent = columnOf(text, parent.range![0]);
  if (parent.flow) return replaceRange(text, [start, end], render([styled], true).slice(1, -1));
  const lead = text.slice(0, start).trimEnd().length;
  const comments = isSeq(node) ? (text.slice(start, end).match(/(?<=\s)#.*/g) ?? []) : [];
  const rendered = render({ key: styled }, false, indent, indentStepOf(text)).slice('key:'.length);
  return replaceRange(text, [lead, end], [rendered, ...comments].join(`\n${' '.repeat(indent + 2)}`));
}

export const yamlParentOf = (path: YamlPath): YamlPath => path.slice(0, -1) as unknown as YamlPath;

/** A value that comes from an anchor is overridden, so that its other users keep theirs. */
export function setYaml(text: string, path: YamlPath, value: unknown): string {
  const [key, parentPath] = [path.at(-1)!, yamlParentOf(path)];
  const [node, parent] = [nodeAt(text, path), nodeAt(text, parentPath)];
  if (isMap(parent) || isSeq(parent))
    return node === undefined
      ? extend(text, parent, isSeq(parent) ? [value] : { [key]: value })
      : replaceValue(text, parent, node, value);
  const outer = nodeAt(text, yamlParentOf(parentPath));
  if (isAlias(parent) && typeof key === 'string' && isMap(outer) && !outer.flow) {
    const [start, end] = rangeOf(text, parent);
    const merge = `\n${' '.repeat(columnOf(text, outer.range![0]) + 2)}<<: *${parent.source}`;
    return setYaml(replaceRange(text, [text.slice(0, start).trimEnd().length, end], merge), path, value);
  }
  if (parentPath.length < 2) return text;
  const inherited = yamlValueAt(text, parentPath) ?? (typeof key === 'number' ? [] : {});
  return setYaml(text, parentPath, Object.assign(inherited, { [key]: value }));
}

export function appendYaml(text: string, path: YamlPath, items: readonly string[]): string {
  const list = yamlValueAt(text, path);
  const length = Array.isArray(list) ? list.length : 0;
  return items.reduce((current, item, index) => setYaml(current, [...path, length + index], item), text);
}
