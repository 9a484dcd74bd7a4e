/**
 * Retry delays written as JavaScript functions, such as `(times) => Math.min(times * 50, 2000)`, or as plain
 * numbers. A small interpreter evaluates the function for an attempt number; the text is never executed.
 */
import type { Option } from './options.ts';

/** The source text of a delay function. Null means no further attempt. */
export type Delay = string | null;

/**
 * A value in a delay function. As a result, a number is a delay in milliseconds, and null or false means no
 * further attempt.
 */
type DelayValue = number | null | boolean;

type Random = () => number;

const TOKEN =
  /\s*(=>|\*\*|[<>]=?|[!=]==?|&&|\|\||\d+(?:\.\d+)?(?:e\d+)?|[A-Za-z_$][\w$]*|[-+*/%(){},;?:.=])/y;

/**
 * Matches `new Error(...)`. Returning an error stops the retries of node-redis, so it is treated as `false`.
 */
const NEW_ERROR = /\bnew Error\(\s*(?:'[^']*'|"[^"]*"|`[^`]*`)?\s*\)/g;

class DelaySyntaxError extends Error {}

function tokenize(text: string): string[] {
  const tokens: string[] = [];
  const clean = text.replaceAll(/(?<=\d)_(?=\d)/g, '').replaceAll(NEW_ERROR, 'false');
  TOKEN.lastIndex = 0;
  while (TOKEN.lastIndex < clean.trimEnd().length) {
    const match = TOKEN.exec(clean);
    if (match === null) throw new DelaySyntaxError();
    tokens.push(match[1]!);
  }
  return tokens;
}

const MATH: Readonly<Record<string, (...values: number[]) => number>> = {
  min: Math.min,
  max: Math.max,
  floor: Math.floor,
  ceil: Math.ceil,
  round: Math.round,
  pow: Math.pow,
};

const OPERATORS: readonly Readonly<Record<string, (left: number, right: number) => number | boolean>>[] = [
  { '||': (a, b) => a || b },
  { '&&': (a, b) => a && b },
  { '===': (a, b) => a === b, '==': (a, b) => a === b, '!==': (a, b) => a !== b, '!=': (a, b) => a !== b },
  { '<': (a, b) => a < b, '>': (a, b) => a > b, '<=': (a, b) => a <= b, '>=': (a, b) => a >= b },
  { '+': (a, b) => a + b, '-': (a, b) => a - b },
  { '*': (a, b) => a * b, '/': (a, b) => a / b, '%': (a, b) => a % b },
];

const CONSTANTS: Readonly<Record<string, DelayValue>> = {
  null: null,
  undefined: null,
  false: false,
  true: true,
};

/** Returns the index of the token at which the function body starts; 0 for a bare expression. */
function findBodyStart(tokens: readonly string[]): number {
  return tokens[0] === 'function' ? tokens.indexOf('{') : tokens.indexOf('=>') + 1;
}

/** A recursive-descent parser that evaluates a delay function as it parses. */
class DelayEvaluator {
  readonly #tokens: readonly string[];
  readonly #random: Random;
  readonly #variables = new Map<string, DelayValue>();
  #position = 0;

  constructor(text: string, times: number, random: Random) {
    this.#tokens = tokenize(text);
    this.#random = random;
    this.#position = findBodyStart(this.#tokens);
    const parameter = this.#tokens
      .slice(0, this.#position)
      .find((token) => /^\w/.test(token) && token !== 'function');
    if (parameter !== undefined) this.#variables.set(parameter, times);
  }

  result(): DelayValue {
    const value = this.#accept('{') ? (this.#body() ?? null) : this.#conditional();
    this.#accept(';');
    if (this.#position < this.#tokens.length) throw new DelaySyntaxError();
    return value;
  }

  /**
   * Evaluates statements (`const`, `let`, `if`, `return`) up to the closing brace. Returns undefined if none
   * of them returned.
   */
  #body(): DelayValue | undefined {
    let returned: DelayValue | undefined;
    while (!this.#accept('}')) {
      const value = this.#statement();
      returned ??= value;
    }
    return returned;
  }

  #statement(): DelayValue | undefined {
    if (this.#accept('{')) return this.#body();
    if (this.#accept('if')) {
      const condition = this.#group();
      const whenTrue = this.#statement();
      const whenFalse = this.#accept('else') ? this.#statement() : undefined;
      return condition ? whenTrue : whenFalse;
    }
    if (this.#accept('const') || this.#accept('let')) {
      const name = this.#next();
      this.#expect('=');
      this.#variables.set(name, this.#conditional());
      this.#accept(';');
      return undefined;
    }
    this.#expect('return');
    const value = [';', '}'].includes(this.#peek()) ? null : this.#conditional();
    this.#accept(';');
    return value ?? false;
  }

  #conditional(): DelayValue {
    const value = this.#binary(0);
    if (!this.#accept('?')) return value;
    const whenTrue = this.#conditional();
    this.#expect(':');
    const whenFalse = this.#conditional();
    return value ? whenTrue : whenFalse;
  }

  #binary(level: number): DelayValue {
    const operators = OPERATORS[level];
    if (operators === undefined) return this.#power();
    let value = this.#binary(level + 1);
    for (
      let operation = operators[this.#peek()];
      operation !== undefined;
      operation = operators[this.#peek()]
    ) {
      this.#position++;
      value = operation(Number(value), Number(this.#binary(level + 1)));
    }
    return value;
  }

  #power(): DelayValue {
    if (this.#accept('-')) return -Number(this.#power());
    const base = this.#operand();
    return this.#accept('**') ? Number(base) ** Number(this.#power()) : base;
  }

  #operand(): DelayValue {
    if (this.#peek() === '(') return this.#group();
    const token = this.#next();
    if (/^\d/.test(token)) return Number(token);
    if (token === 'Math') return this.#math();
    const known = this.#variables.get(token) ?? CONSTANTS[token];
    if (known === undefined) throw new DelaySyntaxError();
    return known;
  }

  #group(): DelayValue {
    this.#expect('(');
    const value = this.#conditional();
    this.#expect(')');
    return value;
  }

  #math(): number {
    this.#expect('.');
    const name = this.#next();
    this.#expect('(');
    const values: number[] = [];
    while (!this.#accept(')')) {
      values.push(Number(this.#conditional()));
      this.#accept(',');
    }
    if (name === 'random') return this.#random();
    const operation = MATH[name];
    if (operation === undefined) throw new DelaySyntaxError();
    return operation(...values);
  }

  #peek(): string {
    return this.#tokens[this.#position] ?? '';
  }

  #next(): string {
    const token = this.#tokens[this.#position++];
    if (token === undefined) throw new DelaySyntaxError();
    return token;
  }

  #accept(token: string): boolean {
    if (this.#peek() !== token) return false;
    this.#position++;
    return true;
  }

  #expect(token: string): void {
    if (!this.#accept(token)) throw new DelaySyntaxError();
  }
}

/** Returns the delay before attempt number `times`, in microseconds. Null if there is no further attempt. */
export function delayUs(delay: Delay, times: number, random: Random): number | null {
  if (delay === null) return null;
  const value = new DelayEvaluator(delay, times, random).result();
  return typeof value === 'number' && value >= 0 ? Math.round(value * 1000) : null;
}

function isValidDelay(text: string): boolean {
  try {
    delayUs(text, 1, () => 0);
    return true;
  } catch (error) {
    if (error instanceof DelaySyntaxError) return false;
    throw error;
  }
}

export function delay(fallback: string): Option<Delay> {
  return {
    fallback,
    expected: 'a number of milliseconds, false, or a function such as (times) => Math.min(times * 50, 2000)',
    read(input) {
      if (input === null || input === false) return { value: null };
      const text = String(input);
      return isValidDelay(text) ? { value: text } : null;
    },
  };
}
