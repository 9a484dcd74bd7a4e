/** Numbers as Redis reads and writes them. A function named `…Arg` fails the command on bad input. */
import type { Reply } from '../../commands.ts';
import { integer, NOT_INTEGER } from '../../replies.ts';
import { fail } from './errors.ts';

export const INT64_MAX = 2n ** 63n - 1n;
export const INT64_MIN = -(2n ** 63n);
export const NOT_FLOAT = 'ERR value is not a valid float';

/** Null unless the text is a 64-bit integer in its shortest form. */
export function int64In(text: string | undefined): bigint | null {
  if (text === undefined || !/^(0|-?[1-9]\d{0,18})$/.test(text)) return null;
  const value = BigInt(text);
  return value < INT64_MIN || value > INT64_MAX ? null : value;
}

/** As `int64In`, but as a number. For indexes and counts, where rounding beyond 2^53 does not matter. */
export function integerIn(text: string | undefined): number | null {
  const value = int64In(text);
  return value === null ? null : Number(value);
}

export function int64Arg(text: string | undefined, error: Reply | string = NOT_INTEGER): bigint {
  return int64In(text) ?? fail(error);
}

export function integerArg(text: string | undefined, error?: Reply | string): number {
  return Number(int64Arg(text, error));
}

export function rangeArg(text: string | undefined, min: bigint, max: bigint, error?: string): number {
  const value = int64Arg(text, error);
  if (value < min || value > max)
    fail(error ?? `ERR value is out of range, value must between ${min} and ${max}`);
  return Number(value);
}

export function nonNegativeArg(
  text: string | undefined,
  error = 'ERR value is out of range, must be positive',
): number {
  return rangeArg(text, 0n, INT64_MAX, error);
}

/** @param name of the argument, for the error */
export function positiveArg(text: string | undefined, name: string): number {
  return rangeArg(text, 1n, INT64_MAX, `ERR ${name} should be greater than 0`);
}

export function int32Arg(text: string | undefined, error?: string): number {
  return rangeArg(text, -(2n ** 31n), 2n ** 31n - 1n, error);
}

export function int64Reply(value: bigint): Reply {
  return Number.isSafeInteger(Number(value))
    ? integer(Number(value))
    : { kind: 'int64', text: String(value) };
}

export function checkedSum(one: bigint, other: bigint): bigint {
  const sum = one + other;
  return sum < INT64_MIN || sum > INT64_MAX ? fail('ERR increment or decrement would overflow') : sum;
}

// The lookahead after the integer digits prevents quadratic backtracking.
export const DECIMAL = /^([+-]?)(?=\.?\d)(\d*)(?!\d)\.?(\d*)(?:e([+-]?\d+))?$/i;
const HEXADECIMAL = /^([+-]?)0x(?=\.?[\da-f])([\da-f]*)(?![\da-f])\.?([\da-f]*)(?:p([+-]?\d+))?$/i;
export const INFINITY = /^[+-]?inf(inity)?$/i;

/** C's `strtod` on the whole text; NaN if that is no number. */
function parseDouble(text: string): number {
  if (DECIMAL.test(text)) return Number(text);
  if (INFINITY.test(text)) return text.startsWith('-') ? Number.NEGATIVE_INFINITY : Number.POSITIVE_INFINITY;
  const [, sign, whole, fraction = '', exponent = '0'] = HEXADECIMAL.exec(text) ?? [];
  if (whole === undefined) return Number.NaN;
  const size = Number(BigInt(`0x${whole}${fraction}`)) * 2 ** (Number(exponent) - 4 * fraction.length);
  return sign === '-' ? -size : size;
}

/** As Redis reads the ends of a score range: leading blanks are allowed, and no text at all is 0. */
export function lenientDouble(text: string): number {
  const [start = ''] = text.split('\0');
  return start === '' ? 0 : parseDouble(start.replace(/^[ \t-\r]+/, ''));
}

/** Parses a double. Null if the text is not a number, or the number overflows or underflows. */
export function doubleIn(text: string): number | null {
  const value = parseDouble(text);
  const overflows = !Number.isFinite(value) && !INFINITY.test(text);
  const underflows = value === 0 && /^[^e]*[1-9]/i.test(text);
  return overflows || underflows ? null : value;
}

export function doubleArg(text: string, error = NOT_FLOAT): number {
  return doubleIn(text) ?? fail(error);
}

/** The first 17 digits, and the decimal exponent. C rounds an exact half to the even digit, JavaScript upwards. */
function significantDigits(size: number): readonly [digits: string, exponent: string] {
  const [exact = '', exponent = ''] = size.toExponential(40).split('e');
  if (/^.{17}[02468]50*$/.test(exact)) return [exact.slice(0, 18), exponent];
  return size.toExponential(16).split('e') as [string, string];
}

/** C's `%.17g`. */
export function doubleText(value: number): string {
  if (Object.is(value, -0)) return '-0';
  if (Number.isSafeInteger(value)) return String(value);
  const sign = value < 0 ? '-' : '';
  if (!Number.isFinite(value)) return `${sign}inf`;
  const [mantissa, exponentText] = significantDigits(Math.abs(value));
  const exponent = Number(exponentText);
  const digits = mantissa.replace('.', '').replace(/0+$/, '');
  const withPoint = (whole: string, fraction: string) =>
    sign + whole + (fraction === '' ? '' : `.${fraction}`);
  if (exponent < -4 || exponent >= 17) {
    return `${withPoint(digits[0]!, digits.slice(1))}e${exponentText[0]}${exponentText.slice(1).padStart(2, '0')}`;
  }
  if (exponent < 0) return withPoint('0', '0'.repeat(-exponent - 1) + digits);
  return withPoint(digits.slice(0, exponent + 1).padEnd(exponent + 1, '0'), digits.slice(exponent + 1));
}

/** Whether Redis can hold the number as an integer, and then prints all of its digits. */
export const isIntegerScore = (value: number) => Number.isInteger(value) && Math.abs(value) <= 2 ** 62;

/** The shortest text that reads back as the same number, laid out as Redis 7.2 and later do. */
export function shortestDoubleText(value: number): string {
  if (value === 0 || !Number.isFinite(value)) return doubleText(value);
  if (isIntegerScore(value)) return String(BigInt(value));
  const scientific = value.toExponential();
  const [mantissa = '', exponentText] = scientific.split('e');
  const [digits, exponent] = [mantissa.replace(/\D/g, ''), Number(exponentText)];
  const trailingZeros = exponent + 1 - digits.length;
  if (trailingZeros >= 0)
    return trailingZeros < 8 ? `${mantissa.replace('.', '')}${'0'.repeat(trailingZeros)}` : scientific;
  return trailingZeros > -7 || Math.abs(exponent) < 4 ? String(value) : scientific;
}

/** The half-open range of two inclusive indexes, of which negative ones count from the end. */
export function indexRange(first: number, last: number, length: number): readonly [from: number, to: number] {
  const from = Math.max(0, first < 0 ? length + first : first);
  const to = Math.min(length, (last < 0 ? length + last : last) + 1);
  return from < to ? [from, to] : [0, 0];
}

/** The first index below `length` from which on `holds` is true, or `length`. */
export function firstIndexWhere(length: number, holds: (index: number) => boolean): number {
  let [low, high] = [0, length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (holds(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}
