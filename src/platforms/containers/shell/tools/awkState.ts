/** The records, fields and variables of a running awk, and its functions. */
import { allMatches, longestMatch } from '../common/patterns.ts';
import { refuse } from '../common/shellErrors.ts';
import { checkLength } from '../common/streams.ts';
import { type AwkDialect, type AwkValue, format, numberOf, regexOf, textOf } from './awkValues.ts';
import type { Input } from './toolCalls.ts';

export interface AwkExpression {
  (): AwkValue;
  readonly set?: (value: AwkValue) => void;
  /** For `/…/`, which is a test of the record unless a pattern is expected. */
  readonly pattern?: string;
  readonly variable?: string;
}

export const patternOf = (expression: AwkExpression, dialect: AwkDialect): RegExp =>
  regexOf(expression.pattern ?? expression(), dialect);

function splitAt(text: string, separator: string | RegExp, dialect: AwkDialect): string[] {
  if (typeof separator === 'string' && separator.length === 1)
    return text === '' ? [] : text.split(separator);
  const parts: string[] = [];
  let end = 0;
  for (const { 0: found, index } of allMatches(
    typeof separator === 'string' ? regexOf(separator, dialect) : separator,
    text,
  )) {
    parts.push(text.slice(end, index));
    end = index + (found.length || refuse('an empty separator in awk'));
  }
  return text === '' ? [] : [...parts, text.slice(end)];
}

export class AwkState {
  readonly variables = new Map<string, AwkValue>(
    Object.entries({ FS: ' ', OFS: ' ', RS: '\n', ORS: '\n', NR: 0, NF: 0 }),
  );
  readonly arrays = new Map<string, Map<string, AwkValue>>();
  readonly output = { stdout: '', stderr: '', exitCode: 0 };
  readonly isBusybox: boolean;
  readonly dialect: AwkDialect;
  inputs: Input[] = [];
  #records: string[] = [];
  #fields: AwkValue[] = [''];

  constructor(dialect: AwkDialect) {
    this.dialect = dialect;
    this.isBusybox = dialect.name === 'busybox';
  }

  text(name: string): string {
    return textOf(this.variables.get(name));
  }

  array(name: string): Map<string, AwkValue> {
    return this.arrays.get(name) ?? this.arrays.set(name, new Map()).get(name)!;
  }

  variable(variable: string): AwkExpression {
    const set = (value: AwkValue) =>
      variable === 'NF' ? this.#resize(numberOf(value)) : this.variables.set(variable, value);
    const get = () => this.variables.get(variable);
    return Object.assign(get, { variable, set });
  }

  #fieldsOf(text: string, separator: string | RegExp): AwkValue[] {
    const word = this.dialect.splitsAtReturn ? /[^ \t\n\r]+/g : /[^ \t\n]+/g;
    const fields = separator === ' ' ? (text.match(word) ?? []) : splitAt(text, separator, this.dialect);
    return fields.map((input) => ({ input }));
  }

  #resize(count: number): void {
    checkLength(count);
    const fields = Array.from({ length: count }, (_, index) => this.#fields[index + 1]);
    this.#fields = [{ input: fields.map(textOf).join(this.text('OFS')) }, ...fields];
    this.variables.set('NF', count);
  }

  field(position: AwkExpression = () => 0): AwkExpression {
    const indexOf = (index = numberOf(position())) =>
      index < 0 ? refuse('a negative field in awk') : Math.trunc(index);
    const set = (value: AwkValue) => {
      const index = indexOf();
      if (index === 0) this.#fields = [value, ...this.#fieldsOf(textOf(value), this.text('FS'))];
      else this.#fields[index] = value;
      if (index === 0) this.variables.set('NF', this.#fields.length - 1);
      else this.#resize(this.#fields.length - 1);
    };
    const get = () => {
      const index = indexOf();

      return this.#fields[index] ?? (this.isBusybox ? undefined : '');
    };
    return Object.assign(get, { set });
  }

  /** False at the end of the input. */
  readRecord(target = this.field()): boolean {
    while (this.#records.length === 0) {
      const { path, text } = this.inputs.shift() ?? {};
      if (text === undefined) return false;
      this.#records = splitAt(text, this.text('RS'), this.dialect);
      if (this.#records.at(-1) === '') this.#records.pop();
      this.variables.set('FILENAME', path).set('FNR', 0);
    }
    for (const name of ['NR', 'FNR']) this.variables.set(name, numberOf(this.variables.get(name)) + 1);
    target.set!({ input: this.#records.shift()! });
    return true;
  }

  #replace(limit: number, pattern: AwkExpression, replacement: AwkExpression, target = this.field()): number {
    const [text, template] = [textOf(target()), textOf(replacement())];
    const matches = allMatches(patternOf(pattern, this.dialect), text).slice(0, limit);
    if (
      /\\(?![&"])/.test(template) ||
      (this.isBusybox && matches.length > 1 && matches.some(([found]) => found === ''))
    )
      refuse('this replacement in awk');
    const edit = (rest: string, { 0: found, index }: RegExpExecArray) =>
      rest.slice(0, index) +
      template.replace(/\\?&/g, (sign) => (sign === '&' ? found : '&')) +
      rest.slice(index + found.length);
    if (matches.length > 0) target.set?.(matches.reduceRight(edit, text));
    return matches.length;
  }

  /** The length of a function is its number of required arguments. */
  readonly functions = new Map(
    Object.entries<(...args: AwkExpression[]) => AwkValue>({
      gsub: (pattern, replacement, ...target) => this.#replace(Infinity, pattern, replacement, ...target),
      sub: (pattern, replacement, ...target) => this.#replace(1, pattern, replacement, ...target),
      index: (text, part) =>
        textOf(text()).indexOf(textOf(part()) || refuse('index of an empty text in awk')) + 1,
      int: (value) => Math.trunc(numberOf(value())),
      length: (value = this.field()) => this.arrays.get(value.variable ?? '')?.size ?? textOf(value()).length,
      match: (text, pattern, ...rest) => {
        const found =
          rest.length > 0
            ? refuse("gawk's match")
            : longestMatch(patternOf(pattern, this.dialect), textOf(text()));
        return this.variables
          .set('RLENGTH', found?.[0].length ?? -1)
          .set('RSTART', (found?.index ?? -1) + 1)
          .get('RSTART');
      },
      split: (text, array, separator = this.variable('FS')) => {
        const parts = this.#fieldsOf(
          textOf(text()),
          separator.pattern ? patternOf(separator, this.dialect) : textOf(separator()),
        );
        this.arrays.set(array.variable ?? '', new Map(parts.map((part, index) => [`${index + 1}`, part])));
        return parts.length;
      },
      sprintf: (...args) => format(args.map((each) => each())),
      substr: (text, from, length = () => Infinity) => {
        const start = numberOf(from()) - 1;
        const doubt = 'substr before the start in awk';
        if (start < 0 && start !== -1) refuse(doubt);
        // mawk and BusyBox take position 0 for 1. In POSIX, it counts toward the length.
        const first = Math.max(0, start);
        const base =
          start < 0 && this.dialect.name === 'unknown' ? this.dialect.choose(doubt, [0, -1]) : first;
        return textOf(text()).slice(first, Math.max(first, base + numberOf(length())));
      },
      tolower: (text) => textOf(text()).toLowerCase(),
      toupper: (text) => textOf(text()).toUpperCase(),
    }),
  );
}
