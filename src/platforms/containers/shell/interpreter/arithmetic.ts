/** Evaluates the expanded text of `$((…))`, with 64-bit integers. */

import { BadArithmetic, refuse } from '../common/shellErrors.ts';
import type { Dialect } from './dialects.ts';

/** A reference is a name with an optional subscript. */
export interface Operands {
  readonly dialect: Dialect;
  get(reference: string): string;
  set(reference: string, value: string): void;
}

type Lazy = () => bigint;

const TOKEN =
  /\d[\w#]*|\w+(?:\[(?:[^[\]]|\[[^\]]*\])*\])?|(?<=(?:\b[a-z_]\w*|\])\s*)(?:\+\+|--)|(?:\+\+|--)(?=\s*[a-z_])|\*\*|&&|\|\||(?:<<|>>|[-+*/%&|^<>=!])=?|[^ \t\n]/gi;
const DASH_TOKEN = /\w+|&&|\|\||(?:<<|>>|[-+*/%&|^<>=!])=?|[^ \t\n]/g;
const MAX_DEPTH = 64;

function fail(message = 'invalid expression'): never {
  throw new BadArithmetic(`arithmetic: ${message}`);
}

/** Each operator with its precedence. */
const BINARY = new Map(
  Object.entries<readonly [number, (left: bigint, right: Lazy) => bigint | boolean]>({
    ',': [0, (_, b) => b()],
    '||': [2, (a, b) => a !== 0n || b() !== 0n],
    '&&': [3, (a, b) => a !== 0n && b() !== 0n],
    '|': [4, (a, b) => a | b()],
    '^': [5, (a, b) => a ^ b()],
    '&': [6, (a, b) => a & b()],
    '==': [7, (a, b) => a === b()],
    '!=': [7, (a, b) => a !== b()],
    '<': [8, (a, b) => a < b()],
    '>': [8, (a, b) => a > b()],
    '<=': [8, (a, b) => a <= b()],
    '>=': [8, (a, b) => a >= b()],
    '<<': [9, (a, b) => a << (b() & 63n)],
    '>>': [9, (a, b) => a >> (b() & 63n)],
    '+': [10, (a, b) => a + b()],
    '-': [10, (a, b) => a - b()],
    '*': [11, (a, b) => a * b()],
    '/': [11, (a, b) => a / (b() || fail('division by 0'))],
    '%': [11, (a, b) => a % (b() || fail('division by 0'))],
    '**': [12, (a, b) => a ** exponent(b())],
  }),
);

const exponent = (value: bigint) =>
  value < 0n || value > 64n ? refuse('an exponent outside 0 to 64') : value;
const apply = (operator: string, left: bigint, right: Lazy) =>
  BigInt.asIntN(64, BigInt(BINARY.get(operator)![1](left, right)));

/** Reads a decimal, octal or hexadecimal integer as C does. Null if the text is none. */
export function parseInteger(text: string): bigint | null {
  const [, sign, digits] = /^\s*([-+]?)(0x[\da-f]+|0[0-7]*|[1-9]\d*)$/i.exec(text) ?? [];
  return digits === undefined ? null : BigInt(digits.replace(/^0(?=\d)/, '0o')) * (sign === '-' ? -1n : 1n);
}

function numberOf(token: string): bigint {
  const [, base, digits = ''] = /^(\d+)#(\w+)$/.exec(token) ?? [];
  if (base === undefined) return parseInteger(token) ?? fail();
  const values = [...digits].map((digit) => Number.parseInt(digit, Number(base)));
  return values.some(Number.isNaN)
    ? fail()
    : values.reduce((sum, value) => sum * BigInt(base) + BigInt(value), 0n);
}

export function evaluateArithmetic(text: string, operands: Operands, depth = 0): bigint {
  const isDash = operands.dialect === 'dash';
  const tokens: string[] =
    (operands.dialect === 'ash' ? text.replaceAll('\r', ' ') : text).match(isDash ? DASH_TOKEN : TOKEN) ?? [];
  if (tokens.length === 0 && !isDash) return 0n;
  if (depth > MAX_DEPTH || (isDash && tokens.includes(','))) fail();
  const written = tokens.filter(
    (token, index) => /^[a-z_]/i.test(token) && /\+\+|--/.test(`${tokens[index - 1]} ${tokens[index + 1]}`),
  );
  if (
    operands.dialect === 'ash' &&
    written.some((name) => /&&|\|\||\?/.test(text) || tokens.indexOf(name) < tokens.lastIndexOf(name))
  )
    refuse("arithmetic whose order depends on BusyBox's version");
  const take = (token: string) => tokens[0] === token && tokens.shift();
  const get = (name: string) =>
    isDash
      ? (parseInteger(operands.get(name).trim() || '0') ?? fail('Illegal number'))
      : evaluateArithmetic(operands.get(name), operands, depth + 1);
  const set = (name: string, value: bigint) => {
    operands.set(name, String(value));
    return value;
  };

  function variable(name: string): Lazy {
    const step = (take('++') && 1n) || (take('--') && -1n);
    if (step) return () => set(name, get(name) + step) - step;
    if (!/^(?:<<|>>|[-+*/%&|^])?=$/.test(tokens[0] ?? '')) return () => get(name);
    const [operator, right] = [tokens.shift()!.slice(0, -1), expression(1)];
    return () => set(name, operator === '' ? right() : apply(operator, get(name), right));
  }

  function operand(): Lazy {
    const token = tokens.shift() ?? fail();
    if (/^[a-z_]/i.test(token)) return variable(token);
    if (token === '(') {
      const inner = expression(0);
      return take(')') ? inner : fail();
    }
    if (token === '++' || token === '--') {
      const name = tokens.shift() ?? fail();
      return () =>
        set(
          name,
          apply(token[0]!, get(name), () => 1n),
        );
    }
    if (/^[-+!~]$/.test(token)) {
      const inner = operand();
      return () => (token === '~' ? ~inner() : apply(token.replace('!', '=='), 0n, inner));
    }
    const value = BigInt.asIntN(64, numberOf(token));
    return () => value;
  }

  function expression(lowest: number, left = operand()): Lazy {
    if (lowest <= 1 && take('?')) {
      const [yes, no] = [expression(0), take(':') ? expression(1) : fail()];
      return expression(lowest, () => (left() === 0n ? no() : yes()));
    }
    const [precedence = -1] = BINARY.get(tokens[0] ?? '') ?? [];
    if (precedence < lowest) return left;
    const operator = tokens.shift()!;
    const right = expression(precedence + Number(operator !== '**'));
    return expression(lowest, () => apply(operator, left(), right));
  }

  const whole = expression(0);
  // bash computes as it reads, so an unset variable is reported before what follows it.
  const value = whole();
  return tokens.length === 0 ? value : fail();
}
