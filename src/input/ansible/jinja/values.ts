/** The values of templates, which behave like Python's. None gives access to a JavaScript object. */
import { createHash } from 'node:crypto';
import { assume } from './assumptions.ts';
import { countLength, countSteps, withRegexLimit } from './limits.ts';

/** A value that the files do not tell. It can be stored, and is thrown when it is used. */
export class Unknown {
  readonly subject: string;
  /** The variable with which the user can give the value. */
  readonly variable: string | undefined;
  /** Identifies a stored value, such as one in a vault. Any other may differ from host to host. */
  readonly sourceId: string | undefined;

  constructor(subject: string, variable?: string, sourceId?: string) {
    this.subject = subject;
    this.variable = variable;
    this.sourceId = sourceId;
  }

  /** The user can give it as `name`, unless it has a variable already. */
  assignedTo(name: string): Unknown {
    return new Unknown(this.subject, this.variable ?? name, this.sourceId);
  }
}

/** The source of a variable that is defined by itself, which stops Ansible. */
export const RECURSIVE_SOURCE = 'recursive';

/** `source` tells it from other stored values. */
export const storedValue = (subject: string, source: string): Unknown =>
  new Unknown(subject, undefined, createHash('sha256').update(source).digest('hex'));

/** What a template makes of a stored value is another value. */
export function derived(value: JinjaValue): JinjaValue {
  if (!(value instanceof Unknown) || [undefined, RECURSIVE_SOURCE].includes(value.sourceId)) return value;
  return new Unknown(value.subject, value.variable);
}

export class Undefined extends Unknown {}

/** A value that equals only itself. */
export class Marker {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

/** The value of an `if` without `else`. */
export const BLANK = new Marker('');
/** The value of `omit`, which removes an argument or an item. */
export const OMITTED = new Marker('<<Omit>>');

/** Python prints 2.0 and 2 differently. */
export class Float {
  readonly value: number;

  constructor(value: number) {
    this.value = value;
  }
}

export type VariableLookup = (name: string) => JinjaValue | undefined;

/** A mapping whose values are computed on access, such as the variables of a host. */
export class LazyDict {
  readonly get: VariableLookup;

  constructor(get: VariableLookup) {
    this.get = get;
  }
}

export type Dict = Map<string, JinjaValue>;
/** In a value, a key may also be a number or a boolean. */
export type Mapping = Map<JinjaValue, JinjaValue>;
export type Callable = (args: JinjaValue[], named: Dict) => JinjaValue;
export type JinjaValue =
  | null
  | boolean
  | number
  | string
  | Float
  | JinjaValue[]
  | Mapping
  | LazyDict
  | Callable
  | Marker
  | Unknown;

export const dictOf = (fields: Record<string, JinjaValue>): Dict => new Map(Object.entries(fields));

/** Marks an unknown part of a text, with characters of the private use area. */
export const placeholderFor = ({ subject, variable = '', sourceId = '' }: Unknown): string =>
  `\uE000${subject}\uE001${variable}\uE001${sourceId}\uE002`;
export const PLACEHOLDERS = /\uE000([^\uE000\uE001]*)\uE001([^\uE000\uE001]*)\uE001(\w*)\uE002/g;

export function unknownIn(text: string): Unknown | undefined {
  const [match] = text.matchAll(PLACEHOLDERS);
  return match && new Unknown(match[1]!, match[2] || undefined, match[3] || undefined);
}

export function attempt<Result>(work: () => Result): Result | Unknown {
  try {
    return work();
  } catch (error) {
    if (error instanceof Unknown) return error;
    throw error;
  }
}

/** The lists and mappings after a change that is uncertain or not evaluated. */
export const unknownContents = new WeakMap<object, Unknown>();

export function known(value: JinjaValue | undefined): JinjaValue {
  if (value === undefined) throw new Undefined('an item that is not defined');
  if (value instanceof Unknown) throw value;
  if (unknownContents.has(value as object)) throw unknownContents.get(value as object);
  return value;
}

export function unsupported(subject: string): never {
  throw new Unknown(`${subject} that sentinelsim does not evaluate`);
}

/** `variable` is the one that has the value. */
export function isTrue(value: JinjaValue | undefined, variable?: string): boolean {
  if (typeof value === 'string' && /^false$/i.test(value))
    throw new Unknown('the text False, which older versions of Ansible may make a boolean', variable);
  if (value === BLANK) return false;
  if (Array.isArray(value)) return value.length > 0;
  if (value instanceof Map) return value.size > 0;
  return Boolean(value instanceof Float ? value.value : known(value ?? null));
}

/** Ansible's reading of a boolean option. */
export const isYes = (value: JinjaValue | undefined): boolean =>
  /^(?:yes|on|true|1)$/i.test(toText(value ?? ''));

export const isNumber = (value: JinjaValue | undefined): boolean =>
  typeof value === 'number' || typeof value === 'boolean' || value instanceof Float;

export function toNumber(value: JinjaValue | undefined): number {
  if (!isNumber(known(value))) unsupported('a calculation');
  return value instanceof Float ? value.value : Number(value);
}

export function toList(value: JinjaValue | undefined): JinjaValue[] {
  const items = value instanceof Map ? [...value.keys()] : known(value);
  if (!Array.isArray(items)) unsupported('a list');
  countSteps(items.length);
  return items;
}

export function toDict(value: JinjaValue | undefined): Mapping {
  const dict = known(value);
  return dict instanceof Map ? dict : unsupported('a mapping');
}

export function joinTexts(texts: readonly string[], separator: string): string {
  countLength(texts.reduce((sum, text) => sum + text.length + separator.length, 0));
  return texts.join(separator);
}

/** Python would escape some characters, and Ansible drop an omitted item. */
function quoted(value: JinjaValue): string {
  if (value instanceof Marker) return assume(value.text);
  if (typeof value !== 'string') return toText(value);
  return /['\\\n\t]/.test(value) ? assume(`'${value}'`) : `'${value}'`;
}

export function toText(given: JinjaValue | undefined): string {
  if (given instanceof Marker) return given.text;
  const value = known(given);
  countSteps();
  if (value === null) return 'None';
  if (typeof value === 'boolean') return value ? 'True' : 'False';
  if (typeof value === 'string' || typeof value === 'number') return String(value);
  if (value instanceof Float) return Number.isInteger(value.value) ? `${value.value}.0` : `${value.value}`;
  if (Array.isArray(value)) return `[${joinTexts(value.map(quoted), ', ')}]`;
  const entries = [...toDict(value)].map(([key, each]) => `${quoted(key)}: ${quoted(each)}`);
  return `{${joinTexts(entries, ', ')}}`;
}

/** For a place where Ansible takes nothing but a text. */
export const onlyText = (value: JinjaValue): string =>
  typeof value === 'string' ? value : assume(toText(value));

export function areEqual(left: JinjaValue | undefined, right: JinjaValue | undefined): boolean {
  countSteps();
  if (isNumber(left) && isNumber(right)) return toNumber(left) === toNumber(right);
  if (Array.isArray(left) && Array.isArray(right))
    return left.length === right.length && left.every((each, index) => areEqual(each, right[index]));
  if (left instanceof Map && right instanceof Map)
    return (
      left.size === right.size &&
      [...left].every(([key, each]) => contains(right, key) && areEqual(each, itemOf(right, key)))
    );
  // Older versions of Ansible make some numbers texts, and some texts booleans.
  const [text, other] = typeof left === 'string' ? [left, right] : [right, left];
  if (typeof other === 'number' && text === String(other)) return assume(true);
  if (typeof other === 'boolean' && typeof text === 'string' && text.toLowerCase() === String(other))
    unsupported('a comparison of a text with a boolean');
  return known(left) === known(right);
}

export function compare(left: JinjaValue, right: JinjaValue): number {
  if (typeof left === 'string' && typeof right === 'string')
    return Number(left > right) - Number(left < right);
  return toNumber(left) - toNumber(right);
}

/** The value of a text without quotes. Ansible reads YAML 1.1, in which `yes` is a boolean and `0640` is octal. */
export function fromPlainText(text: string): JinjaValue {
  if (/^(?:[Yy]es|YES|[Oo]n|ON|[Tt]rue|TRUE)$/.test(text)) return true;
  if (/^(?:[Nn]o|NO|[Oo]ff|OFF|[Ff]alse|FALSE)$/.test(text)) return false;
  if (/^(?:~|[Nn]ull|NULL)$/.test(text)) return null;
  if (/^[-+]?0[0-7]+$/.test(text)) return Number.parseInt(text, 8);
  if (/^[-+]?(?:0|[1-9][\d_]{0,14})$/.test(text)) return Number(text.replaceAll('_', ''));
  if (/^(?:[-+]?\d+\.\d*|\.\d+)(?:e[-+]\d+)?$/i.test(text)) return new Float(Number(text));
  if (/^0(?:x[\da-fA-F]{1,13}|b[01]+)$/.test(text)) return Number(text);
  if (/^[1-9]\d*(?::[0-5]?\d)+$/.test(text))
    return text.split(':').reduce((sum, part) => sum * 60 + Number(part), 0);
  return text;
}

/** `key`, or the one of the mapping that equals it. In Python, 1, 1.0 and True are one key. */
export function keyIn(mapping: Mapping, key: JinjaValue): JinjaValue {
  if (!isNumber(known(key)) || mapping.has(key)) return key;
  return [...mapping.keys()].find((each) => isNumber(each) && toNumber(each) === toNumber(key)) ?? key;
}

/** Ansible finds no item with a key of another type, such as `x.off` for `off: 1`. It is assumed to be meant. */
function itemOf(mapping: Mapping, key: JinjaValue): JinjaValue | undefined {
  const item = mapping.get(keyIn(mapping, key));
  if (item !== undefined) return item;
  const meant = keyIn(mapping, typeof key === 'string' ? fromPlainText(key) : toText(key));
  return mapping.has(meant) ? assume(mapping.get(meant)) : undefined;
}

export function contains(container: JinjaValue | undefined, item: JinjaValue): boolean {
  if (typeof container === 'string') return container.includes(onlyText(item));
  if (container instanceof Map) return itemOf(container, item) !== undefined;
  if (container instanceof LazyDict) return isDefined(container.get(toText(item)));
  const items = toList(container);
  if (typeof item !== 'object' && items.includes(item)) return true;
  return items.some((each) => areEqual(each, item));
}

export function memberOf(object: JinjaValue, key: JinjaValue): JinjaValue {
  let member: JinjaValue | undefined;
  known(object);
  if (object instanceof Map) member = itemOf(object, key);
  else if (object instanceof LazyDict) member = object.get(toText(key));
  else if ((Array.isArray(object) || typeof object === 'string') && typeof key === 'number')
    member = object.at(key);
  if (member === undefined) throw new Undefined('an undefined item');
  return known(member);
}

/** Calls `use` with a regular expression in Python's syntax. */
export function withRegex<Result>(
  pattern: JinjaValue | undefined,
  flags: string,
  use: (regex: RegExp) => Result,
): Result {
  const [, inline = '', source] = /^(?:\(\?([ims]+)\))?(.*)$/s.exec(toText(pattern))!;
  if (/\\[AZ]|\{,|(?<!\\)\[\^?\]/.test(source!)) unsupported('a regular expression');
  let regex: RegExp;
  try {
    // Python's $ also matches before a final newline.
    const translated = source!.replace(/\\.|\[(?:\\.|[^\]\\])*\]|\$/g, (each) =>
      each === '$' && !(flags + inline).includes('m') ? '(?=\\n?$)' : each,
    );
    regex = new RegExp(translated.replaceAll('(?P<', '(?<'), [...new Set(flags + inline)].join(''));
  } catch {
    unsupported('a regular expression');
  }
  return withRegexLimit(() => use(regex));
}

/** Fills the references to groups in a replacement, such as `\1`. */
export function expandMatch(replacement: string, match: RegExpMatchArray): string {
  return replacement.replace(/\\(?:(\d)|g<(\w+)>|([nt\\]))/g, (_, digit, name, escaped) => {
    if (escaped !== undefined) return JSON.parse(`"\\${escaped}"`);
    const group = match[Number(digit ?? name)] ?? match.groups?.[name] ?? '';
    countLength(group.length);
    return group;
  });
}

export function replaceMatches(text: string, regex: RegExp, replacement: string): string {
  let result = '';
  let end = 0;
  for (const match of text.matchAll(regex)) {
    countLength(replacement.length);
    result += text.slice(end, match.index) + expandMatch(replacement, match);
    end = match.index + match[0].length;
  }
  return result + text.slice(end);
}

export function isDefined(value: JinjaValue | undefined): boolean {
  if (value === undefined || value === BLANK || value instanceof Undefined) return false;
  known(value);
  return true;
}
