/** Reads variables, and renders the templates in them when they are used. */
import { entriesOf, itemsOf, type YamlNode, type YamlScalar } from '../../util/parsing/yamlTree.ts';
import { rememberPasswords } from '../../util/text/knownPasswords.ts';
import { assume } from './jinja/assumptions.ts';
import { countSteps, nested } from './jinja/limits.ts';
import { renderValue } from './jinja/render.ts';
import {
  attempt,
  type Dict,
  Float,
  type Lookup,
  placeholderFor,
  RECURSIVE_SOURCE,
  storedValue,
  toText,
  Undefined,
  Unknown,
  unknownIn,
  type Value,
} from './jinja/values.ts';

export interface Layer {
  readonly get: Lookup;
}

export const SECRET_NAME = /(?:pass(?:word|wd)?|pwd?|secret|token|masterauth)$/i;
export const isEncrypted = (text: string): boolean => text.startsWith('$ANSIBLE_VAULT');

function booleanOf(text: string): boolean | undefined {
  if (/^(?:[Yy]es|YES|[Oo]n|ON|[Tt]rue|TRUE)$/.test(text)) return true;
  return /^(?:[Nn]o|NO|[Oo]ff|OFF|[Ff]alse|FALSE)$/.test(text) ? false : undefined;
}

/** Ansible reads YAML 1.1, in which `yes` is a boolean and `0640` is octal. */
function scalarValue({ value, text, at, textColumn, folded, tag }: YamlScalar): Value {
  if (isEncrypted(text)) return storedValue('an encrypted value', text);
  if (tag === '!unsafe') return `{% raw %}${text}{% endraw %}`;
  if (tag?.endsWith(':str')) return text;
  if (tag?.endsWith(':float')) return new Float(Number(text));
  if (tag?.endsWith(':null')) return null;
  if (tag !== undefined && !/:(?:int|bool)$/.test(tag)) return assume(text);
  if (tag === undefined && (textColumn !== at.column || folded)) return text;
  if (booleanOf(text) !== undefined) return booleanOf(text)!;
  if (/^[-+]?0[0-7]+$/.test(text)) return Number.parseInt(text, 8);
  if (/^[-+]?(?:0|[1-9][\d_]{0,14})$/.test(text)) return Number(text.replaceAll('_', ''));
  if (/^(?:[-+]?\d+\.\d*|\.\d+)(?:e[-+]\d+)?$/i.test(text)) return new Float(Number(text));
  if (/^0(?:x[\da-fA-F]{1,13}|b[01]+)$/.test(text)) return Number(text);
  if (/^[1-9]\d*(?::[0-5]?\d)+$/.test(text))
    return text.split(':').reduce((sum, part) => sum * 60 + Number(part), 0);
  return typeof value === 'number' ? text : value;
}

export function fromYaml(node: YamlNode | undefined): Value {
  countSteps();
  if (node === undefined) return null;
  if (node.kind === 'scalar') return scalarValue(node);
  return node.kind === 'list' ? node.items.map(fromYaml) : dictFromYaml(node);
}

/** A list of mappings is merged. */
export function dictFromYaml(node: YamlNode | undefined): Dict {
  return new Map(
    itemsOf(node)
      .flatMap(entriesOf)
      .map(([key, { value, isKeyQuoted }]) => [
        isKeyQuoted ? key : toText(booleanOf(key) ?? key),
        fromYaml(value),
      ]),
  );
}

/** Types a value of an INI inventory, which is a Python literal or else text. */
export function fromLiteral(text: string): Value {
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
export function withoutPasswordPart(name: string, value: Value, written: Value): Value {
  if (!SECRET_NAME.test(name) || !(value instanceof Unknown)) return value;
  if (typeof written !== 'string' || /^\{[{%].*[%}]\}$/s.test(written.trim())) return value;
  if (value instanceof Undefined) return new Undefined(`an undefined variable in ${name}`, name);
  return new Unknown(`a template in ${name}`, name, value.sourceId);
}

/** An unknown secret is taken to be set, so that `{% if password %}` can be decided. */
function withSecretHandled(name: string, value: Value, written: Value): Value {
  if (!SECRET_NAME.test(name)) return value;
  if (value instanceof Undefined) return withoutPasswordPart(name, value, written);
  if (value instanceof Unknown)
    return placeholderFor((withoutPasswordPart(name, value, written) as Unknown).assignedTo(name));
  if (typeof value === 'string' && !/^(?:yes|no|)$/.test(value) && !unknownIn(value))
    rememberPasswords([value]);
  return value;
}

/** Renders all texts in a value. */
export function resolve(value: Value, lookup: Lookup): Value {
  countSteps();
  if (typeof value === 'string') return attempt(() => nested(() => renderValue(value, lookup)));
  if (Array.isArray(value)) return value.map((each) => resolve(each, lookup));
  if (!(value instanceof Map)) return value;
  return new Map([...value].map(([key, each]) => [key, withSecretHandled(key, resolve(each, lookup), each)]));
}

/** A later layer overrides an earlier one. */
export function lookupOf(layers: readonly Layer[]): Lookup {
  const resolved: Dict = new Map();
  const lookup: Lookup = (name) => {
    if (resolved.has(name)) return resolved.get(name);
    const written = layers.findLast((layer) => layer.get(name) !== undefined)?.get(name);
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
