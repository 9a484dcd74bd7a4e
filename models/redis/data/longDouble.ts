/** INCRBYFLOAT computes in C's `long double`, which has 64 significant bits on x86-64: there 0.1 + 0.2 prints as 0.3. */
import { fail } from './errors.ts';
import { DECIMAL, doubleIn, INFINITY } from './numbers.ts';

interface Fraction {
  readonly numerator: bigint;
  readonly denominator: bigint;
}

export type LongDouble = Fraction | 'infinite';

const SIGNIFICANT_BITS = 64;
const MAX_EXPONENT = 16_384;
const MIN_EXPONENT = -16_445;
const MAX_CHARACTERS = 5120;
const PRINTED_DECIMALS = 17;

const abs = (value: bigint) => (value < 0n ? -value : value);
const bitLength = (value: bigint) => abs(value).toString(2).length;

/** Rounds a half to the even neighbour. */
function nearestInteger({ numerator, denominator }: Fraction): bigint {
  const quotient = abs(numerator) / denominator;
  const excess = 2n * (abs(numerator) % denominator) - denominator;
  const size = excess > 0n || (excess === 0n && quotient % 2n === 1n) ? quotient + 1n : quotient;
  return numerator < 0n ? -size : size;
}

function scaled({ numerator, denominator }: Fraction, base: bigint, exponent: number): Fraction {
  const factor = base ** BigInt(Math.abs(exponent));
  return exponent < 0
    ? { numerator, denominator: denominator * factor }
    : { numerator: numerator * factor, denominator };
}

/** Rounds to the precision of a `long double`. Returns null if the value is too large or too small. */
function rounded(value: Fraction): Fraction | null {
  if (value.numerator === 0n) return value;
  let exponent = bitLength(value.numerator) - bitLength(value.denominator);
  const unit = scaled(value, 2n, -exponent);
  if (abs(unit.numerator) >= unit.denominator) exponent++;
  if (exponent > MAX_EXPONENT || exponent < MIN_EXPONENT) return null;
  const shift = SIGNIFICANT_BITS - exponent;
  return scaled({ numerator: nearestInteger(scaled(value, 2n, shift)), denominator: 1n }, 2n, -shift);
}

/** Parses a `long double`. Null if the text is not a number. */
export function longDoubleIn(text: string): LongDouble | null {
  if (text.length >= MAX_CHARACTERS) return null;
  if (INFINITY.test(text)) return 'infinite';
  const [, sign, whole, fraction = '', exponent = '0'] = DECIMAL.exec(text) ?? [];
  if (whole === undefined) {
    const hexadecimal = doubleIn(text);
    return hexadecimal === null ? null : longDoubleIn(hexadecimal.toExponential(40));
  }
  const digits = { numerator: BigInt(`${sign}${whole}${fraction}`), denominator: 1n };
  if (digits.numerator === 0n) return digits;
  if (Math.abs(Number(exponent)) > 2 * MAX_CHARACTERS) return null;
  return rounded(scaled(digits, 10n, Number(exponent) - fraction.length));
}

/** The sum as Redis stores it: at most 17 decimals, and no exponent. */
export function sumText(one: LongDouble, other: LongDouble): string {
  const sum =
    one === 'infinite' || other === 'infinite'
      ? null
      : rounded({
          numerator: one.numerator * other.denominator + other.numerator * one.denominator,
          denominator: one.denominator * other.denominator,
        });
  if (sum === null) return fail('ERR increment would produce NaN or Infinity');
  const units = nearestInteger(scaled(sum, 10n, PRINTED_DECIMALS));
  const digits = String(abs(units)).padStart(PRINTED_DECIMALS + 1, '0');
  const text = `${digits.slice(0, -PRINTED_DECIMALS)}.${digits.slice(-PRINTED_DECIMALS)}`;
  return (units < 0n ? '-' : '') + text.replace(/\.?0*$/, '');
}
