/** Reads variables, and renders the templates in them when they are used. */

import { entriesOf, itemsOf, type YamlNode, type YamlScalar } from '../../util/parsing/yamlTree.ts';
import { noteMistake } from './jinja/assumptions.ts';
import { countSteps, nested } from './jinja/limits.ts';
import { renderValue } from './jinja/render.ts';
import type { Mapping } from './jinja/values.ts';
import {
  attempt,
  type Dict,
  Float,
  fromPlainText,
  type JinjaValue,
  keyIn,
  placeholderFor,
  RECURSIVE_SOURCE,
  storedValue,
  Undefined,
  Unknown,
  type VariableLookup,
} from './jinja/values.ts';

export interface VariableLayer {
  readonly get: VariableLookup;
}

export const SECRET_NAME = /(?:pass(?:word|wd)?|pwd?|secret|token|masterauth)$/i;
export const isEncrypted = (text: string): boolean => text.startsWith('$ANSIBLE_VAULT');

function scalarValue({ value, text, at, textColumn, folded, tag }: YamlScalar): JinjaValue {
  if (isEncrypted(text)) return storedValue('an encrypted value', text);
  if (tag === '!unsafe') return `{% raw %}${text}{% endraw %}`;
  if (tag?.endsWith(':str')) return text;
  if (tag?.endsWith(':float')) return new Float(Number(text));
  if (tag?.endsWith(':null')) return null;
  if (tag === undefined && (textColumn !== at.column || folded)) return text;
  if (tag === undefined || /:(?:int|bool)$/.test(tag)) return value === null ? null : fromPlainText(text);
  noteMistake(at, 'this YAML tag is not simulated, and Ansible may reject it');
  return text;
}

export function fromYaml(node: YamlNode | undefined): JinjaValue {
  countSteps();
  if (node === undefined) return null;
  if (node.kind === 'scalar') return scalarValue(node);
  if (node.kind === 'list') return node.items.map(fromYaml);
  const mapping: Mapping = new Map();
  for (const [key, { value, isKeyQuoted }] of node.entries)
    mapping.set(isKeyQuoted ? key : keyIn(mapping, fromPlainText(key)), fromYaml(value));
  return mapping;
}

/** For variables and arguments. A list of mappings is merged. */
export function dictFromYaml(node: YamlNode | undefined): Dict {
  if (node?.kind === 'list' && node.items.length > 0)
    noteMistake(node.at, 'this is a list, where Ansible expects `name: value`. Its mappings are merged');
  const entries = itemsOf(node).flatMap(entriesOf);
  for (const [key, { keyAt, isKeyQuoted }] of entries)
    if (!isKeyQuoted && typeof fromPlainText(key) === 'boolean')
      noteMistake(keyAt, 'this name is a boolean for Ansible, unless it has quotes. It is read as a name');
  return new Map(entries.map(([key, { value }]) => [key, fromYaml(value)]));
}

/** Types a value of an INI inventory, which is a Python literal or else text. */
export function fromLiteral(text: string): JinjaValue {
  const tokens =
    text.match(/"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|#.*|[-+\w.]+|\S/g)?.filter((each) => each[0] !== '#') ??
    [];
  const isLiteral = /^(?:[-+]?(?:0|[1-9][\d_]{0,14})(?:\.\d+)?|True|False|None|["'].+|[[\](){},:])$/;
  if (!tokens.every((each) => isLiteral.test(each)) || (tokens.length > 1 && !/^[[({]/.test(text)))
    return text;
  const value = attempt(() =>
    renderValue(`{% set literal = ${tokens.join(' ')} %}{{ literal }}`, () => undefined),
  );
  return value instanceof Unknown ? text : value;
}

export const splitWords = (text: string): string[] =>
  text.match(/(?:\{\{.*?\}\}|\{%.*?%\}|"(?:\\.|[^"\\])*"|'[^']*'|\S)+/gs) ?? [];
export const unquote = (text: string): string => text.replace(/^(["'])(.*)\1$/s, '$2');

/** Reads the words of the form `key=value`. */
export function pairsIn(words: readonly string[]): [string, string][] {
  return words.flatMap((word): [string, string][] => {
    const [, key, value] = /^(\w+)=(.*)$/s.exec(word) ?? [];
    return key === undefined ? [] : [[key, unquote(value!)]];
  });
}

/** Braces within a password make a part of it look like a variable. */
export function withoutPasswordPart(name: string, value: JinjaValue, written: JinjaValue): JinjaValue {
  if (!SECRET_NAME.test(name) || !(value instanceof Unknown)) return value;
  if (typeof written !== 'string' || /^\{[{%].*[%}]\}$/s.test(written.trim())) return value;
  if (value instanceof Undefined) return new Undefined(`an undefined variable in ${name}`, name);
  return new Unknown(`a template in ${name}`, name, value.sourceId);
}

/** An unknown secret is taken to be set, so that `{% if password %}` can be decided. */
function withSecretHandled(name: string, value: JinjaValue, written: JinjaValue): JinjaValue {
  if (!SECRET_NAME.test(name)) return value;
  if (value instanceof Undefined) return withoutPasswordPart(name, value, written);
  if (value instanceof Unknown)
    return placeholderFor((withoutPasswordPart(name, value, written) as Unknown).assignedTo(name));
  return value;
}

/** Renders all texts in a value. */
export function resolve(value: JinjaValue, lookup: VariableLookup): JinjaValue {
  countSteps();
  if (typeof value === 'string') return attempt(() => nested(() => renderValue(value, lookup)));
  if (Array.isArray(value)) return value.map((each) => resolve(each, lookup));
  if (!(value instanceof Map)) return value;
  return new Map(
    [...value].map(([key, each]) => [key, withSecretHandled(String(key), resolve(each, lookup), each)]),
  );
}

/** A later layer overrides an earlier one. */
export const merged = (layers: readonly VariableLayer[]): VariableLayer => ({
  get: (name) => layers.findLast((layer) => layer.get(name) !== undefined)?.get(name),
});

export function lookupOf(layers: readonly VariableLayer[]): VariableLookup {
  const resolved: Dict = new Map();
  const lookup: VariableLookup = (name) => {
    if (resolved.has(name)) return resolved.get(name);
    const written = merged(layers).get(name);
    if (written === undefined) return undefined;
    resolved.set(name, new Unknown(`the recursive variable ${name}`, name, RECURSIVE_SOURCE));
    let value = resolve(written, lookup);
    if (
      value instanceof Unknown &&
      value.variable === undefined &&
      !(value instanceof TaskResult && value === written)
    ) {
      value = value instanceof Undefined ? new Undefined(value.subject, name) : value.assignedTo(name);
    }
    resolved.set(name, withSecretHandled(value instanceof TaskResult ? '' : name, value, written));
    return resolved.get(name);
  };
  return lookup;
}

/** What `register` stores. It is a mapping, so the user is asked for a variable that is made from it. */
export class TaskResult extends Unknown {}
