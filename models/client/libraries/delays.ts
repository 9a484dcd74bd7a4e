/**
 * Delays between attempts, as people write them in JavaScript: `(times) => Math.min(times * 50, 2000)`, or just a number.
 * What such a function computes with the number of the attempt is worked out here; nothing is executed.
 */
import type { Option } from './options.ts';

/** The text of a function; null: no further attempt. */
export type Delay = string | null;

/** A number of milliseconds; null or false: no further attempt. */
type Value = number | null | boolean;

type Random = () => number;

const TOKEN =
  /\s*(=>|\*\*|[<>]=?|[!=]==?|&&|\|\||\d+(?:\.\d+)?(?:e\d+)?|[A-Za-z_$][\w$]*|[-+*/%(){},;?:.=])/y;

/** Returned, it ends the attempts of node-redis. */
const NEW_ERROR = /\bnew Error\(\s*(?:'[^']*'|"[^"]*"|`[^`]*`)?\s*\)/g;

class SyntaxProblem extends Error {}

function tokensOf(text: string): string[] {
  const tokens: string[] = [];
  const clean = text.replaceAll(/(?<=\d)_(?=\d)/g, '').replaceAll(NEW_ERROR, 'false');
  TOKEN.lastIndex = 0;
  while (TOKEN.lastIndex < clean.trimEnd().length) {
    const found = TOKEN.exec(clean);
    if (found === null) throw new SyntaxProblem();
    tokens.push(found[1]!);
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

const CONSTANTS: Readonly<Record<string, Value>> = { null: null, undefined: null, false: false, true: true };

/** Where the head of a function ends; 0: it has none. */
function bodyOf(tokens: readonly string[]): number {
  return tokens[0] === 'function' ? tokens.indexOf('{') : tokens.indexOf('=>') + 1;
}

/** Reads and reckons in one go. */
class Reckoner {
  readonly #tokens: readonly string[];
  readonly #random: Random;
  readonly #names = new Map<string, Value>();
  #at = 0;

  constructor(text: string, times: number, random: Random) {
    this.#tokens = tokensOf(text);
    this.#random = random;
    this.#at = bodyOf(this.#tokens);
    const parameter = this.#tokens
      .slice(0, this.#at)
      .find((token) => /^\w/.test(token) && token !== 'function');
    if (parameter !== undefined) this.#names.set(parameter, times);
  }

  result(): Value {
    const value = this.#takes('{') ? (this.#body() ?? null) : this.#choice();
    this.#takes(';');
    if (this.#at < this.#tokens.length) throw new SyntaxProblem();
    return value;
  }

  /** Statements up to the brace that ends them: constants, ifs and returns. Undefined: none has returned. */
  #body(): Value | undefined {
    let returned: Value | undefined;
    while (!this.#takes('}')) {
      const value = this.#statement();
      returned ??= value;
    }
    return returned;
  }

  #statement(): Value | undefined {
    if (this.#takes('{')) return this.#body();
    if (this.#takes('if')) {
      const holds = this.#group();
      const yes = this.#statement();
      const no = this.#takes('else') ? this.#statement() : undefined;
      return holds ? yes : no;
    }
    if (this.#takes('const') || this.#takes('let')) {
      const name = this.#next();
      this.#expect('=');
      this.#names.set(name, this.#choice());
      this.#takes(';');
      return undefined;
    }
    this.#expect('return');
    const value = [';', '}'].includes(this.#peek()) ? null : this.#choice();
    this.#takes(';');
    return value ?? false;
  }

  #choice(): Value {
    const value = this.#operation(0);
    if (!this.#takes('?')) return value;
    const yes = this.#choice();
    this.#expect(':');
    const no = this.#choice();
    return value ? yes : no;
  }

  #operation(level: number): Value {
    const operators = OPERATORS[level];
    if (operators === undefined) return this.#power();
    let value = this.#operation(level + 1);
    for (let act = operators[this.#peek()]; act !== undefined; act = operators[this.#peek()]) {
      this.#at++;
      value = act(Number(value), Number(this.#operation(level + 1)));
    }
    return value;
  }

  #power(): Value {
    if (this.#takes('-')) return -Number(this.#power());
    const base = this.#operand();
    return this.#takes('**') ? Number(base) ** Number(this.#power()) : base;
  }

  #operand(): Value {
    if (this.#peek() === '(') return this.#group();
    const token = this.#next();
    if (/^\d/.test(token)) return Number(token);
    if (token === 'Math') return this.#math();
    const known = this.#names.get(token) ?? CONSTANTS[token];
    if (known === undefined) throw new SyntaxProblem();
    return known;
  }

  #group(): Value {
    this.#expect('(');
    const value = this.#choice();
    this.#expect(')');
    return value;
  }

  #math(): number {
    this.#expect('.');
    const name = this.#next();
    this.#expect('(');
    const values: number[] = [];
    while (!this.#takes(')')) {
      values.push(Number(this.#choice()));
      this.#takes(',');
    }
    if (name === 'random') return this.#random();
    const act = MATH[name];
    if (act === undefined) throw new SyntaxProblem();
    return act(...values);
  }

  #peek(): string {
    return this.#tokens[this.#at] ?? '';
  }

  #next(): string {
    const token = this.#tokens[this.#at++];
    if (token === undefined) throw new SyntaxProblem();
    return token;
  }

  #takes(token: string): boolean {
    if (this.#peek() !== token) return false;
    this.#at++;
    return true;
  }

  #expect(token: string): void {
    if (!this.#takes(token)) throw new SyntaxProblem();
  }
}

/** Microseconds until the next attempt; null: there is none. */
export function delayUs(delay: Delay, times: number, random: Random): number | null {
  if (delay === null) return null;
  const value = new Reckoner(delay, times, random).result();
  return typeof value === 'number' && value >= 0 ? Math.round(value * 1000) : null;
}

function isReadable(text: string): boolean {
  try {
    delayUs(text, 1, () => 0);
    return true;
  } catch (problem) {
    if (problem instanceof SyntaxProblem) return false;
    throw problem;
  }
}

export function delay(fallback: string): Option<Delay> {
  return {
    fallback,
    expected: 'a number of milliseconds, false, or a function such as (times) => Math.min(times * 50, 2000)',
    read(written) {
      if (written === null || written === false) return { value: null };
      const text = String(written);
      return isReadable(text) ? { value: text } : null;
    },
  };
}
