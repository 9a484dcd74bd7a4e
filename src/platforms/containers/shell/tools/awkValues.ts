/** The values of awk and their conversions. */
import { withoutEscapes } from '../common/escapes.ts';
import { CONVERSION, fixed, padded } from '../common/formats.ts';
import { posixRegex } from '../common/patterns.ts';
import type { Choose } from '../common/readings.ts';
import { refuse } from '../common/shellErrors.ts';

/** Text from the input is compared as a number if it looks like one. Undefined is a variable that is not set. */
export type AwkValue = number | string | { readonly input: string } | undefined;

export interface AwkDialect {
  /** `mawk` is that of Debian 12. `unknown` is another mawk, or gawk. */
  readonly name: 'busybox' | 'mawk' | 'unknown';
  /** Whether a carriage return counts as a blank between fields. */
  readonly splitsAtReturn: boolean;
  readonly choose: Choose;
}

const NUMBER = /^[ \t]*[-+]?(?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?[ \t]*/i;
const small = (value: number) =>
  Math.abs(value) < 2 ** 31 ? value : refuse('a number beyond 32 bits in awk');

export function textOf(value: AwkValue = ''): string {
  if (typeof value !== 'number') return typeof value === 'string' ? value : value.input;
  if (Number.isInteger(value) || !Number.isFinite(value)) return String(small(value));
  const [digits, power = ''] = value.toExponential(5).split('e');
  const exponent = Number(power);
  if (exponent >= -4 && exponent <= 5) return String(Number(fixed(value, 5 - exponent)));
  return `${Number(digits)}e${power.replace(/\b\d$/, '0$&')}`;
}

export function numberOf(value: AwkValue): number {
  if (typeof value === 'number') return value;
  if (/^\s*0(?:x|0*[1-7][0-7]+$)/i.test(textOf(value))) refuse('a number with a leading zero in awk');
  return Number(NUMBER.exec(textOf(value))?.[0] ?? 0);
}

export const isNumeric = (value: AwkValue): boolean =>
  typeof value === 'object' ? NUMBER.exec(value.input)?.[0] === value.input : typeof value !== 'string';

export const isTrue = (value: AwkValue): boolean =>
  isNumeric(value) ? numberOf(value) !== 0 : textOf(value) !== '';

export function unescaped(text: string, { name, choose }: AwkDialect): string {
  const known = text.replace(/\\(.)/gs, (found, letter: string) => {
    if (/[abfnrtv0-7"\\]/.test(letter)) return found;
    if (/[xue\n]/.test(letter)) refuse('an unknown escape in awk');
    const keepsBackslash = name === 'mawk' || choose('an unknown escape in awk', [true, false]);
    return keepsBackslash ? `\\${found}` : letter;
  });
  return withoutEscapes(known, /\\(?:[0-7]{1,3}|.)/g);
}

const PATTERN_DOUBT = 'a pattern that the versions of awk read differently';

/** Rewrites a bracket with escapes as POSIX has it, where the place of a sign makes it literal. */
function plainBracket(token: string): string {
  const [, start, inner = ''] = /^(\[\^?)(.*)\]$/s.exec(token)!;
  if (/\\[\w^]|[^\\]-\\|\\.-./.test(inner)) refuse(PATTERN_DOUBT);
  const items: string[] = inner.replace(/^-|(?<!\\)-$|^\]/g, '\\$&').match(/\\?./gs) ?? [];
  const moved = (sign: string): string => (items.includes(`\\${sign}`) ? sign : '');
  const rest = items.map((item) => (/^\\[-[\]]/.test(item) ? '' : item.at(-1))).join('');
  if (rest.startsWith('^')) refuse(PATTERN_DOUBT);
  return `${start}${moved(']')}${rest}${moved('[')}${moved('-')}]`;
}

export function regexOf(value: AwkValue, { name, choose }: AwkDialect): RegExp {
  const pattern = textOf(value).replace(/\\./g, (found) => withoutEscapes(found, /\\[nrt"]/));
  if (/\\(?![sSwW])[\w<>]/.test(pattern.replaceAll('\\\\', ''))) refuse(PATTERN_DOUBT);
  // In BusyBox, `[a\-z]` has a range from the backslash, which may be invalid.
  if (name === 'busybox' && /\[[^\]]*\\-[^\]]/.test(pattern)) refuse(PATTERN_DOUBT);
  if (name === 'busybox') return posixRegex([pattern], 'extended');
  const lacks = (feature: string): boolean => name === 'mawk' || choose(`${feature} in awk`, [true, false]);
  const posix = pattern.replace(/\\.|\{\d[\d,]*\}|\[\^?\]?(?:\[:\w+:\]|\\.|[^\]\\])*\]/gs, (token) => {
    if (token[0] === '[') return token.includes('\\') ? plainBracket(token) : token;
    if (token[0] === '{') return lacks('a repetition count') ? token.replace(/[{}]/g, '[$&]') : token;
    return /\w/.test(token) && lacks('a class such as \\s') ? token[1]! : token;
  });
  return posixRegex([posix], 'extended');
}

export function format([template, ...values]: AwkValue[]): string {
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
