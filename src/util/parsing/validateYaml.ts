/**
 * Validates a YAML tree against a Zod schema. Each mismatch becomes a diagnostic at the offending key or
 * value.
 */

import * as z from 'zod';
import { pluralize } from '../text/format.ts';
import { shownValue } from '../text/shownWords.ts';
import type { Position } from './diagnostic.ts';
import { addError, type DiagnosticDetails, MAX_ERRORS, type Problems } from './problems.ts';
import { rangeHint } from './rangeHint.ts';
import { typoSuggestion } from './typoSuggestion.ts';
import { toPlain, type YamlNode } from './yamlTree.ts';

type Issue = z.core.$ZodIssue;
type KeyPath = readonly PropertyKey[];

function childAt(node: YamlNode, key: PropertyKey): YamlNode | undefined {
  if (node.kind === 'mapping') return node.entries.get(String(key))?.value;
  return node.kind === 'list' ? node.items[Number(key)] : undefined;
}

/** Returns the deepest node along the path that exists. */
function locate(root: YamlNode, path: KeyPath): YamlNode {
  let node = root;
  for (const key of path) {
    const next = childAt(node, key);
    if (next === undefined) return node;
    node = next;
  }
  return node;
}

function foundIn(node: YamlNode): DiagnosticDetails {
  if (node.kind === 'scalar') return { found: node.text };
  return { shown: node.kind === 'list' ? 'a list' : 'a mapping' };
}

/** Follows wrappers, lists, records and unions to the schemas that a path may lead to. */
function schemasAt(schema: z.core.$ZodType, path: KeyPath): readonly z.core.$ZodType[] {
  if (schema instanceof z.ZodOptional || schema instanceof z.ZodNullable) {
    return schemasAt(schema.unwrap(), path);
  }
  if (schema instanceof z.ZodUnion) return schema.options.flatMap((option) => schemasAt(option, path));
  if (path.length === 0) return [schema];
  const [key, ...rest] = path;
  if (schema instanceof z.ZodObject) {
    const field = schema.shape[String(key)];
    return field === undefined ? [] : schemasAt(field, rest);
  }
  if (schema instanceof z.ZodArray) return schemasAt(schema.element, rest);
  return schema instanceof z.ZodRecord ? schemasAt(schema.valueType, rest) : [];
}

function knownKeys(schema: z.core.$ZodType, path: KeyPath): readonly string[] {
  const keys = schemasAt(schema, path).flatMap((known) =>
    known instanceof z.ZodObject ? Object.keys(known.shape) : [],
  );
  return [...new Set(keys)];
}

/** At any depth, because a key is often only in the wrong place. */
function allKeys(schema: z.core.$ZodType, seen = new Set<z.core.$ZodType>()): string[] {
  return schemasAt(schema, []).flatMap((each) => {
    if (seen.has(each)) return [];
    seen.add(each);
    if (each instanceof z.ZodArray) return allKeys(each.element, seen);
    if (each instanceof z.ZodRecord) return allKeys(each.valueType, seen);
    if (!(each instanceof z.ZodObject)) return [];
    return Object.entries(each.shape).flatMap(([key, field]) => [key, ...allKeys(field, seen)]);
  });
}

/**
 * Finds an object schema at `path` that knows every key of the mapping. If there is one, the real error is
 * not an unknown key.
 */
function intendedSchema(schema: z.core.$ZodType, node: YamlNode, path: KeyPath): z.ZodObject | undefined {
  const keys = node.kind === 'mapping' ? [...node.entries.keys()] : [];
  return schemasAt(schema, path)
    .filter((known) => known instanceof z.ZodObject)
    .find(({ shape }) => keys.every((key) => Object.hasOwn(shape, key)));
}

function keyPosition(node: YamlNode, key: string): Position {
  return (node.kind === 'mapping' ? node.entries.get(key)?.keyAt : undefined) ?? node.at;
}

const TYPE_DESCRIPTIONS: Readonly<Record<string, string>> = {
  string: 'a string',
  number: 'a number',
  int: 'a whole number',
  boolean: 'true or false',
  array: 'a list',
  tuple: 'a list',
  object: 'a mapping',
  record: 'a mapping',
};

/** Formats a bound on a number, or on the length of a list or string. */
function sizeText(bound: number | bigint, origin: string): string {
  if (origin === 'array') return pluralize(Number(bound), 'item');
  return origin === 'string' ? pluralize(Number(bound), 'character') : String(bound);
}

function expectedBy(issue: Issue): string {
  if (issue.code === 'invalid_type') return TYPE_DESCRIPTIONS[issue.expected] ?? issue.expected;
  if (issue.code === 'invalid_value') return `one of ${issue.values.map(String).join(', ')}`;
  if (issue.code === 'too_big') return `at most ${sizeText(issue.maximum, issue.origin)}`;
  if (issue.code === 'too_small') return `at least ${sizeText(issue.minimum, issue.origin)}`;
  return '';
}

/**
 * Returns the issues of the union branch that was most likely intended: its outer type fits and, if possible,
 * it knows all keys.
 */
function closestUnionBranch(issue: Issue): readonly Issue[] | undefined {
  if (issue.code !== 'invalid_union') return undefined;
  const fitting = issue.errors.filter(
    (branch) =>
      branch.length > 0 &&
      !branch.some((inner) => inner.path.length === 0 && inner.code !== 'unrecognized_keys'),
  );
  return fitting.find((branch) => branch.every(({ code }) => code !== 'unrecognized_keys')) ?? fitting[0];
}

function reportUnknownKeys(
  schema: z.core.$ZodType,
  root: YamlNode,
  path: KeyPath,
  keys: readonly string[],
  problems: Problems,
): void {
  const known = knownKeys(schema, path);
  const keywords = [...allKeys(schema), 'at', 'for'];
  const expected = known.length > 0 ? `one of ${known.join(', ')}` : '';
  for (const key of keys.slice(0, MAX_ERRORS)) {
    const hint = /^[\w-]+:\S/.test(key)
      ? 'put a space after the colon'
      : typoSuggestion(key, known, 'these keys, or remove this one');
    addError(problems, keyPosition(locate(root, path), key), `unknown key ${shownValue(key, keywords)}`, {
      found: key,
      keywords,
      expected,
      hint,
    });
  }
}

/** Names the slips that leave the YAML well-formed, but turn a mapping or a list into text. */
function hintFor(node: YamlNode, issue: Issue): string {
  if (node.kind !== 'scalar') return '';
  if (issue.code !== 'invalid_type') return rangeHint(node.text);
  if (issue.expected === 'array' && /^-[^\s\d]/.test(node.text)) return 'put a space after the dash';
  const needsMapping = issue.expected === 'object' || issue.expected === 'record';
  return needsMapping && /^[\w-]+ ?(?::\S|=)/.test(node.text)
    ? 'write key: value, with a space after the colon'
    : '';
}

function reportIssue(
  schema: z.core.$ZodType,
  root: YamlNode,
  issue: Issue,
  path: KeyPath,
  problems: Problems,
): void {
  const branch = closestUnionBranch(issue);
  if (branch !== undefined) {
    for (const inner of branch) reportIssue(schema, root, inner, [...path, ...inner.path], problems);
    return;
  }
  if (issue.code === 'unrecognized_keys') {
    const intended = intendedSchema(schema, locate(root, path), path);
    if (intended === undefined) reportUnknownKeys(schema, root, path, issue.keys, problems);
    else validateYaml(intended, locate(root, path), problems);
    return;
  }
  if (issue.code === 'invalid_key') {
    const key = String(path.at(-1));
    const at = keyPosition(locate(root, path.slice(0, -1)), key);
    addError(problems, at, issue.issues[0]?.message ?? issue.message, { found: key });
    return;
  }
  const node = locate(root, path);
  const missing = path.length > 0 && childAt(locate(root, path.slice(0, -1)), path.at(-1)!) === undefined;
  if (missing) {
    addError(problems, node.at, `${String(path.at(-1))} is missing`, { expected: expectedBy(issue) });
    return;
  }
  const key = path.filter((part) => typeof part === 'string').at(-1);
  const custom = !/^Invalid |^Too |^Unrecognized/.test(issue.message);
  const message = custom ? issue.message : `invalid value${key === undefined ? '' : ` for ${String(key)}`}`;
  addError(problems, node.at, message, {
    ...foundIn(node),
    keywords: issue.code === 'invalid_value' ? issue.values.map(String) : ['true', 'false'],
    expected: expectedBy(issue),
    hint: hintFor(node, issue),
  });
}

/**
 * Returns the parsed value if it matches the schema. Otherwise adds diagnostics to `problems` and returns
 * null.
 */
export function validateYaml<T extends z.ZodType>(
  schema: T,
  node: YamlNode,
  problems: Problems,
): z.infer<T> | null {
  const result = schema.safeParse(toPlain(node), { reportInput: true });
  if (result.success) return result.data;
  for (const issue of result.error.issues.slice(0, MAX_ERRORS))
    reportIssue(schema, node, issue, issue.path, problems);
  return null;
}
