/** The operators, tests, filters and Python methods that templates of config files use. Any other gives an unknown value. */

import { assume } from './assumptions.ts';
import { countLength } from './limits.ts';
import type { Mapping } from './values.ts';
import {
  areEqual,
  attempt,
  BLANK,
  compare,
  contains,
  type Dict,
  dictOf,
  expandMatch,
  Float,
  isDefined,
  isNumber,
  isTrue,
  isYes,
  type JinjaValue,
  joinTexts,
  keyIn,
  known,
  LazyDict,
  memberOf,
  OMITTED,
  onlyText,
  replaceMatches,
  toDict,
  toList,
  toNumber,
  toText,
  Undefined,
  unsupported,
  withRegex,
} from './values.ts';

type JinjaBuiltin = (value: JinjaValue, ...args: JinjaValue[]) => JinjaValue;

/** A key has the names of one function, and then in brackets its parameters, if any is named or optional. `*` is any number. */
function table(
  kind: string,
  functions: Record<string, JinjaBuiltin>,
): (name: string, value: JinjaValue, args: JinjaValue[], named?: Dict) => JinjaValue {
  const byName = new Map(
    Object.entries(functions).flatMap(([key, run]) => {
      const [names, parameters = ''] = key.split(/[()]/);
      return names!
        .split(' ')
        .map((name) => [name, { run, parameters: parameters.split(' ').filter(Boolean) }] as const);
    }),
  );
  return (name, value, args, named = new Map()) => {
    const { run, parameters } = byName.get(name) ?? unsupported(`a ${kind}, ${name},`);
    if (parameters[0] !== '*' && args.length > Math.max(parameters.length, run.length - 1))
      unsupported(`an argument of ${name}`);
    const all = [...args];
    for (const [key, each] of named) {
      if (!parameters.includes(key)) unsupported(`an argument of ${name}`);
      all[parameters.indexOf(key)] = each;
    }
    return known(run(value, ...all));
  };
}

function calculate(
  left: JinjaValue,
  right: JinjaValue,
  operation: (a: number, b: number) => number,
): JinjaValue {
  const result = operation(toNumber(left), toNumber(right));
  if (!(Math.abs(result) <= Number.MAX_SAFE_INTEGER)) unsupported('a calculation');
  return left instanceof Float || right instanceof Float || !Number.isInteger(result)
    ? new Float(result)
    : result;
}

function multiply(left: JinjaValue, right: JinjaValue): JinjaValue {
  if (isNumber(left))
    return isNumber(right) ? calculate(left, right, (a, b) => a * b) : multiply(right, left);
  const count = Math.max(0, toNumber(right));
  if (right instanceof Float || left instanceof Map) assume(count);
  countLength(count * Math.max(1, lengthOf(left)));
  return typeof left === 'string' ? left.repeat(count) : Array(count).fill(toList(left)).flat();
}

function format(text: JinjaValue, ...args: JinjaValue[]): string {
  const result = toText(text).replace(/%(?:0(\d))?(.)/g, (_, width = 0, kind) => {
    if (kind === '%') return '%';
    if (kind === 's') return toText(args.shift());
    return kind === 'd'
      ? String(Math.trunc(toNumber(args.shift()))).padStart(width, '0')
      : unsupported('a format');
  });
  return args.length === 0 ? result : unsupported('a format');
}

const COMPARISONS: Record<string, JinjaBuiltin> = {
  '== = eq equalto': areEqual,
  '!= ne': (left, right) => !areEqual(left, right),
  '< lt': (left, right) => compare(left, right) < 0,
  '<= le': (left, right) => compare(left, right) <= 0,
  '> gt': (left, right) => compare(left, right) > 0,
  '>= ge': (left, right) => compare(left, right) >= 0,
  in: (item, container) => contains(container, item),
};

export const applyOperator = table('sign', {
  ...COMPARISONS,
  '+': (left, right) => {
    const areScalars = [left, right].every((each) => typeof each === 'string' || typeof each === 'number');
    if (areScalars && !(isNumber(left) && isNumber(right))) return onlyText(left) + onlyText(right);
    return Array.isArray(left)
      ? [...toList(left), ...toList(right)]
      : calculate(left, right, (a, b) => a + b);
  },
  '-': (left, right) => calculate(left, right, (a, b) => a - b),
  '*': multiply,
  '/': (left, right) => calculate(new Float(toNumber(left)), right, (a, b) => a / b),
  '//': (left, right) => calculate(left, right, (a, b) => Math.floor(a / b)),
  '**': (left, right) => calculate(left, right, (a, b) => a ** b),
  '%': (left, right) =>
    typeof left === 'string'
      ? format(left, ...[right].flat())
      : calculate(left, right, (a, b) => ((a % b) + b) % b),
});

function compareVersions(left: JinjaValue, right: JinjaValue, operator: JinjaValue = '=='): JinjaValue {
  if (![left, right].every((each) => /\d/.test(toText(each)))) unsupported('a version');
  return applyOperator(
    toText(operator),
    toText(left).localeCompare(toText(right), 'en', { numeric: true }),
    [0],
  );
}

export const applyTest = table('test', {
  ...COMPARISONS,
  defined: isDefined,
  undefined: (value) => !isDefined(value),
  none: (value) => (value instanceof Undefined ? assume(false) : known(value) === null),
  string: (value) => (value instanceof Undefined ? assume(false) : typeof known(value) === 'string'),
  boolean: (value) => typeof known(value) === 'boolean',
  integer: (value) => typeof known(value) === 'number',
  number: (value) => isNumber(known(value)),
  mapping: (value) => known(value) instanceof Map || value instanceof LazyDict,
  'iterable sequence': (value) => known(value) !== null && value !== OMITTED && !isNumber(value),
  sameas: (value, other) => known(value) === known(other),
  true: (value) => known(value) === true,
  false: (value) => known(value) === false,
  truthy: (value) => isTrue(value),
  falsy: (value) => !isTrue(value),
  even: (value) => toNumber(value) % 2 === 0,
  odd: (value) => toNumber(value) % 2 !== 0,
  contains,
  match: (value, pattern) => withRegex(pattern, 'y', (regex) => regex.test(toText(value))),
  'search regex': (value, pattern) => withRegex(pattern, '', (regex) => regex.test(toText(value))),
  'version version_compare(version operator)': compareVersions,
  changed: (result) => memberOf(result, 'changed'),
});

const lengthOf = (value: JinjaValue): number =>
  (typeof value === 'string' || value === BLANK ? toText(value) : toList(value)).length;
const withoutCase = (item: JinjaValue): JinjaValue => (typeof item === 'string' ? item.toLowerCase() : item);

function unique(items: JinjaValue[], keyOf = (item: JinjaValue): JinjaValue => item): JinjaValue[] {
  const keys = items.map(keyOf);
  return items.filter((_, index) => !contains(keys.slice(0, index), keys[index]!));
}

const pairsOf = (value: JinjaValue): JinjaValue[] => [...toDict(value)];

export const flatten = (value: JinjaValue, levels: JinjaValue = Infinity): JinjaValue[] =>
  toList(value).flatMap((item) =>
    Array.isArray(item) && toNumber(levels) > 0 ? flatten(item, toNumber(levels) - 1) : [item],
  );

function attributeOf(item: JinjaValue, path: JinjaValue): JinjaValue {
  if (toText(path).includes(',')) unsupported('a list of attributes');
  const keys = path === null ? [] : toText(path).split('.');
  return attempt(() =>
    keys.map((key): JinjaValue => (/^\d+$/.test(key) ? Number(key) : key)).reduce(memberOf, item),
  );
}

function select(
  keeps: boolean,
  items: JinjaValue,
  path: JinjaValue,
  [test = 'truthy', ...args]: JinjaValue[],
): JinjaValue {
  return toList(items).filter((item) => applyTest(toText(test), attributeOf(item, path), args) === keeps);
}

function sort(
  items: JinjaValue,
  reverse: JinjaValue = false,
  keepsCase: JinjaValue = false,
  path: JinjaValue = null,
): JinjaValue[] {
  const keyOf = (item: JinjaValue): JinjaValue =>
    keepsCase ? attributeOf(item, path) : withoutCase(attributeOf(item, path));
  return toList(items).toSorted((a, b) => compare(keyOf(a), keyOf(b)) * (isTrue(reverse) ? -1 : 1));
}

function parseNumber(value: JinjaValue, fallback: JinjaValue = 0): number {
  if (isNumber(value)) return toNumber(value);
  if (value === BLANK) return assume(toNumber(fallback));
  const text = toText(value).replace(/(?<=\d)_(?=\d)/g, '');
  return /^\s*[-+]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?\s*$/i.test(text) ? Number(text) : toNumber(fallback);
}

function round(value: JinjaValue, precision: JinjaValue = 0, method: JinjaValue = 'common'): JinjaValue {
  const scale = 10 ** toNumber(precision);
  const scaled = toNumber(value) * scale;
  if (method === 'ceil' || method === 'floor') return new Float(Math[method](scaled) / scale);
  if (scale > 1 && Math.abs(scaled % 1) === 0.5) unsupported('a calculation');
  // Python rounds a half to the even neighbour.
  const rounded = Math.abs(scaled % 1) === 0.5 ? 2 * Math.round(scaled / 2) : Math.round(scaled);
  return value instanceof Float ? new Float(rounded / scale) : rounded / scale;
}

function combine(base: JinjaValue, added: JinjaValue, isRecursive: boolean): Mapping {
  const result = new Map(toDict(base));
  for (const [written, value] of toDict(added)) {
    const key = keyIn(result, written);
    const old = result.get(key);
    result.set(
      key,
      isRecursive && old instanceof Map && value instanceof Map ? combine(old, value, true) : value,
    );
  }
  return result;
}

function split(text: JinjaValue, separator: JinjaValue = null, limit: JinjaValue = null): string[] {
  if (separator === null) return limit === null ? (toText(text).match(/\S+/g) ?? []) : unsupported('a split');
  if (separator === '') unsupported('a split');
  const parts = toText(text).split(toText(separator));
  const rest = limit === null ? [] : parts.splice(toNumber(limit));
  return rest.length === 0 ? parts : [...parts, rest.join(toText(separator))];
}

const TEXT_FUNCTIONS: Record<string, JinjaBuiltin> = {
  lower: (text) => toText(text).toLowerCase(),
  upper: (text) => toText(text).toUpperCase(),
  'trim strip': (text) => toText(text).trim(),
  replace: (text, old, added, count) => joinTexts(split(text, old, count), toText(added)),
  'split(sep maxsplit)': (text, separator, limit) => split(onlyText(text), separator, limit),
};

const applyPlainFilter = table('filter', {
  ...TEXT_FUNCTIONS,
  'default d(default_value boolean)': (value, fallback = '', ifFalse = false) => {
    if (typeof value === 'string' && value !== '') return value;
    if (value === BLANK && !isTrue(ifFalse)) return value;
    return !isDefined(value) || (isTrue(ifFalse) && !isTrue(value)) ? fallback : value;
  },
  'mandatory safe(msg)': known,
  bool: (value) => (value instanceof Float ? value.value === 1 : isYes(value)),
  string: toText,
  'int(default)': (value, fallback) => Math.trunc(parseNumber(value, fallback)),
  'float(default)': (value, fallback) => new Float(parseNumber(value, fallback)),
  'round(precision method)': round,
  'ternary(true_val false_val none_val)': (value, yes, no, none = null) => {
    if (value === null) return none ?? no;
    return isTrue(value) ? yes : no;
  },
  'length count': lengthOf,
  list: (items) => [...toList(items)],
  first: (items) => memberOf(typeof items === 'string' ? items : toList(items), 0),
  last: (items) => memberOf(typeof items === 'string' ? items : toList(items), -1),
  min: (items) => memberOf(sort(items), 0),
  max: (items) => memberOf(sort(items, true), 0),
  'sort(reverse case_sensitive attribute)': sort,
  reverse: (items) => toList(items).toReversed(),
  'flatten(levels)': (items, levels) =>
    flatten(items, levels).filter((item) => !contains([null, 'None', 'null'], item)),
  unique: (items) => unique(toList(items), withoutCase),
  union: (items, others) => unique([...toList(items), ...toList(others)]),
  difference: (items, others) => unique(toList(items).filter((item) => !contains(others, item))),
  intersect: (items, others) => unique(toList(items).filter((item) => contains(others, item))),
  'join(d attribute)': (items, separator = '', path = null) =>
    joinTexts(
      toList(items).map((item) => toText(attributeOf(item, path))),
      toText(separator),
    ),
  'select(*)': (items, ...test) => select(true, items, null, test),
  'reject(*)': (items, ...test) => select(false, items, null, test),
  'selectattr(*)': (items, path, ...test) => select(true, items, path, test),
  'rejectattr(*)': (items, path, ...test) => select(false, items, path, test),
  'extract(container morekeys)': (key, container, keys = []) =>
    [key, keys].flat().reduce(memberOf, container),
  items: pairsOf,
  dictsort: (dict) => sort(pairsOf(dict), false, false, 0),
  dict2items: (dict) => [...toDict(dict)].map(([key, value]) => dictOf({ key, value })),
  'format(*)': format,
  quote: (text) =>
    /^[\w@%+=:,./-]+$/.test(toText(text ?? ''))
      ? toText(text)
      : `'${toText(text ?? '').replaceAll("'", `'"'"'`)}'`,
  'to_json tojson': (value) =>
    typeof value === 'object' || /[^ -~]/.test(toText(value))
      ? unsupported('a conversion to JSON')
      : JSON.stringify(value),
  'comment(style)': (text, style = 'plain') =>
    style === 'plain' ? `#\n${toText(text).replace(/^/gm, '# ')}\n#` : unsupported('a comment'),
  basename: (path) => split(onlyText(path), '/').at(-1)!,
  dirname: (path) => onlyText(path).replace(/(?<=[^/])\/+[^/]*$|[^/]*$/, ''),
  'version_compare(version operator)': compareVersions,
  regex_escape: (text) => toText(text).replace(/[-()[\]{}?*+|^$\\.&~#\s]/g, '\\$&'),
  'regex_replace(pattern replacement)': (text, pattern, replacement = '') =>
    withRegex(pattern, 'g', (regex) => replaceMatches(toText(text), regex, toText(replacement))),
  'regex_search(*)': (text, pattern, ...groups) => {
    const match = withRegex(pattern, '', (regex) => regex.exec(toText(text)));
    if (match === null) return null;
    return groups.length === 0 ? match[0] : groups.map((group) => expandMatch(toText(group), match));
  },
});

export function applyFilter(
  name: string,
  value: JinjaValue,
  args: JinjaValue[],
  named: Dict = new Map(),
): JinjaValue {
  if (name.startsWith('is not ')) return !applyTest(name.slice('is not '.length), value, args, named);
  if (name.startsWith('is ')) return applyTest(name.slice('is '.length), value, args, named);
  if (name !== 'default' && name !== 'd') known(value);
  if (name === 'combine' && !named.has('list_merge'))
    return [value, ...args]
      .flat()
      .reduce((all, each) => combine(all, each, isTrue(named.get('recursive'))), new Map());
  if (name !== 'map') return applyPlainFilter(name, value, args, named);
  return toList(value).map((item) => {
    if (args.length > 0) return attempt(() => applyFilter(toText(args[0]), item, args.slice(1), named));
    const attribute = attributeOf(item, known(named.get('attribute')));
    return named.has('default') && !isDefined(attribute) ? named.get('default')! : attribute;
  });
}

export const applyMethod = table('method', {
  ...TEXT_FUNCTIONS,
  startswith: (text, start) => [start].flat().some((each) => toText(text).startsWith(toText(each))),
  endswith: (text, end) => [end].flat().some((each) => toText(text).endsWith(toText(each))),
  find: (text, part) => toText(text).indexOf(toText(part)),
  join: (separator, items) => joinTexts(toList(items).map(toText), toText(separator)),
  'format(*)': (text, ...args) =>
    toText(text).replace(/\{(\d*)\}|[{}]/g, (_, index = unsupported('a format')) =>
      toText(index === '' ? args.shift() : args[Number(index)]),
    ),
  'items iteritems': pairsOf,
  keys: toList,
  splitlines: (text) => toText(text).match(/^(?=[\s\S]).*/gm) ?? [],
  values: (dict) => [...toDict(dict).values()],
  'get(key default)': (dict, key, fallback = null) => (contains(dict, key) ? memberOf(dict, key) : fallback),
  index: (items, item) =>
    contains(items, item) ? toList(items).findIndex((each) => areEqual(each, item)) : unsupported('an index'),
  append: (items, item) => {
    toList(items).push(item);
    return null;
  },
  update: (dict, added) => {
    for (const [key, value] of combine(dict, added, false)) toDict(dict).set(key, value);
    return null;
  },
});

function range(args: JinjaValue[]): JinjaValue {
  const [start = 0, end = 0, step = 1] = (args.length === 1 ? [0, ...args] : args).map(toNumber);
  const length = Math.ceil((end - start) / step);
  countLength(length);
  return Array.from({ length }, (_, index) => start + index * step);
}

const newDict = (args: JinjaValue[], named: Dict): JinjaValue => combine(args[0] ?? new Map(), named, false);

export const GLOBALS: Dict = dictOf({
  true: true,
  True: true,
  false: false,
  False: false,
  none: null,
  None: null,
  range,
  namespace: newDict,
  dict: newDict,
});
