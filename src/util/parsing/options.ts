/** Checks the arguments of the library's functions, which JavaScript callers can get wrong in any way. */
import { describeInvalidDuration, parseDuration } from '../text/durations.ts';
import { escapeLine } from '../text/escapes.ts';
import { typoSuggestion } from './typoSuggestion.ts';

/** Text such as `250ms`, `30s`, `1m30s` or `8 seconds`, or a number of milliseconds. */
export type Duration =
  | number
  | `${number}${'us' | 'ms' | 's' | 'm' | 'h' | 'd'}`
  | `${number} ${'min' | `${'millisecond' | 'second' | 'minute' | 'hour'}${'' | 's'}`}`
  | `${number}m${number}s`
  | `${number}h${number}m`;

export function durationUs(duration: string | number, what: string): number {
  const us = typeof duration === 'number' ? Math.round(duration * 1000) : parseDuration(String(duration));
  if (us !== null && Number.isSafeInteger(us) && us >= 0) return us;
  const reason =
    typeof duration === 'string' ? describeInvalidDuration(duration) : `${duration} is not a duration`;
  throw new TypeError(`${what}: ${reason}.`);
}

export function unknownName(what: string, name: string, known: readonly string[]): TypeError {
  const hint =
    typoSuggestion(String(name), known) || (known.length > 30 ? '' : `expected one of ${known.join(', ')}`);
  return new TypeError(`Unknown ${what} ${name}${hint === '' ? '.' : `: ${hint}`}`);
}

/** Throws a TypeError that names `what` if the value is invalid. */
export type ValueCheck = (value: unknown, what: string) => void;
export type OptionChecks<Options> = Readonly<Record<keyof Options, ValueCheck>>;

export const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Text is not quoted, because it may be a password. */
function kindOf(value: unknown): string {
  if (Array.isArray(value)) return value.length === 0 ? 'an empty array' : 'an array';
  if (isRecord(value)) return 'this object';
  return typeof value === 'string' || typeof value === 'function' ? `this ${typeof value}` : String(value);
}

export function expecting(expected: string, accepts: (value: unknown) => boolean): ValueCheck {
  return (value, what) => {
    if (!accepts(value)) throw new TypeError(`${what} must be ${expected}, not ${kindOf(value)}.`);
  };
}

export const aString: ValueCheck = expecting('a string', (value) => typeof value === 'string');
export const aBoolean: ValueCheck = expecting('true or false', (value) => typeof value === 'boolean');
export const aFunction: ValueCheck = expecting('a function', (value) => typeof value === 'function');
export const anObject: ValueCheck = expecting('an object', isRecord);
export const aScalar: ValueCheck = expecting('a string or a number', (value) =>
  ['string', 'number', 'boolean'].includes(typeof value),
);
export const aDuration: ValueCheck = (value, what) => durationUs(value as Duration, what);

export function aWholeNumber(min = 0): ValueCheck {
  return expecting(
    `a whole number of at least ${min}`,
    (value) => Number.isSafeInteger(value) && (value as number) >= min,
  );
}

export function oneOf(noun: string, known: readonly string[]): ValueCheck {
  return (value) => {
    if (!known.includes(value as string)) throw unknownName(noun, String(value), known);
  };
}

export function listOf(check: ValueCheck, mayBeEmpty = true): ValueCheck {
  return (value, what) => {
    expecting('an array', Array.isArray)(value, what);
    if (!mayBeEmpty && (value as unknown[]).length === 0) throw new TypeError(`${what} is empty.`);
    for (const [index, item] of (value as unknown[]).entries()) check(item, `${what}[${index}]`);
  };
}

export function recordOf(check: ValueCheck): ValueCheck {
  return (value, what) => {
    anObject(value, what);
    for (const [key, item] of Object.entries(value as object)) check(item, `${what}.${key}`);
  };
}

/** An option that is undefined or null counts as left out, unless it is `required`. */
export function checkOptions(
  caller: string,
  options: unknown,
  checks: Readonly<Record<string, ValueCheck>>,
  required: readonly string[] = [],
): void {
  anObject(options, `The options of ${caller}`);
  for (const key of [...Object.keys(options as object), ...required]) {
    const value = (options as Record<string, unknown>)[key];
    if (!Object.hasOwn(checks, key)) throw unknownName(`option of ${caller}:`, key, Object.keys(checks));
    if (value != null || required.includes(key)) checks[key]!(value, `${caller}: ${key}`);
  }
}

const warnings = new Set<string>();

/** A property test repeats each call many times. */
export function warnOnce(text: string): void {
  if (warnings.has(text)) return;
  warnings.add(text);
  process.emitWarning(escapeLine(text), 'SimulationWarning');
}

/** A bare number is milliseconds. Below `minMs`, it was surely meant as seconds. */
export function warnIfMeantAsSeconds(duration: unknown, what: string, minMs = 100): void {
  if (typeof duration === 'number' && Number.isInteger(duration) && duration > 0 && duration < minMs)
    warnOnce(
      `${what}: a bare number is milliseconds. Write '${duration}s' for seconds, or '${duration}ms' if you mean that.`,
    );
}
