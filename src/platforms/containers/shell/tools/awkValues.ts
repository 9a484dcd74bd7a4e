/** The values of awk and their conversions. What differs between the versions of awk is refused. */
import { withoutEscapes } from '../common/escapes.ts';
import { CONVERSION, fixed, padded } from '../common/formats.ts';
import { posixRegex } from '../common/patterns.ts';
import { refuse } from '../common/shellErrors.ts';

/** Text from the input is compared as a number if it looks like one. Undefined is a variable that is not set. */
export type Value = number | string | { readonly input: string } | undefined;

const NUMBER = /^[ \t]*[-+]?(?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?[ \t]*/i;
const small = (value: number) =>
  Math.abs(value) < 2 ** 31 ? value : refuse('a number beyond 32 bits in awk');

export function textOf(value: Value = ''): string {
  if (typeof value !== 'number') return typeof value === 'string' ? value : value.input;
  if (Number.isInteger(small(value))) return String(value);
  const exponent = Math.floor(Math.log10(Math.abs(value)));
  return exponent < -4 || exponent > 5
    ? refuse('an exponent in the output of awk')
    : String(Number(fixed(value, 5 - exponent)));
}

export function numberOf(value: Value): number {
  if (typeof value === 'number') return value;
  if (/^\s*0(?:x|0*[1-7][0-7]+$)/i.test(textOf(value))) refuse('a number with a leading zero in awk');
  return Number(NUMBER.exec(textOf(value))?.[0] ?? 0);
}

export const isNumeric = (value: Value): boolean =>
  typeof value === 'object' ? NUMBER.exec(value.input)?.[0] === value.input : typeof value !== 'string';

export const isTrue = (value: Value): boolean =>
  isNumeric(value) ? numberOf(value) !== 0 : textOf(value) !== '';

export function unescaped(text: string): string {
  if (/\\[^abfnrtv0-7"]/.test(text.replaceAll('\\\\', ''))) refuse('an unknown escape in awk');
  return withoutEscapes(text, /\\(?:[0-7]{1,3}|.)/g);
}

export function regexOf(value: Value): RegExp {
  const pattern = textOf(value).replace(/\\./g, (found) => withoutEscapes(found, /\\[nrt/"]/));
  if (/\\[\w<>]|\{\d|\[[^\]]*\\/.test(pattern.replace(/\\\[/g, '')))
    refuse('a pattern that the versions of awk read differently');
  return posixRegex([pattern], 'extended');
}

export function format([template, ...values]: Value[]): string {
  return textOf(template).replace(CONVERSION, (text, flags, width = '0', precision, kind) => {
    if (kind === undefined || kind === '%') return kind ?? text;
    if (values.length === 0 || !/^%[^*]*[sf]$|^%[^*.]*[di]$/.test(text)) refuse('this format in awk');
    const value = values.shift();
    if (kind === 's') return padded(textOf(value).slice(0, precision), flags, Number(width), false);
    const digits =
      kind === 'f' ? fixed(numberOf(value), Number(precision ?? 6)) : textOf(Math.trunc(numberOf(value)));
    return padded(digits, flags, Number(width), true);
  });
}
