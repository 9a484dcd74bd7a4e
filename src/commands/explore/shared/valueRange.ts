/** Reads a range such as `--vary repl-backlog-size=1mb..1gb`, and writes its values. */

import { lookUp } from '../../../../models/lookUp.ts';
import { canonicalDirective } from '../../../../models/redis/config/directives.ts';
import { MODELLED } from '../../../../models/redis/config/directiveTable.ts';
import { UNMODELLED } from '../../../../models/redis/config/directiveTableUnmodelled.ts';
import { withoutScope } from '../../../domain/deployment/changeScope.ts';
import { TIMING_NAMES } from '../../../domain/deployment/changes/kubernetesTiming.ts';
import { SETTINGS } from '../../../domain/deployment/changes/settingTable.ts';
import { parseRate, parseSize } from '../../../domain/scenario/byteRates.ts';
import { shownFault } from '../../../domain/scenario/shownOptions.ts';
import { isSecretName } from '../../../domain/shown/redactCommands.ts';
import { withShortTimes } from '../../../load/faultText/faultWords.ts';
import { addError, type Problems } from '../../../util/parsing/problems.ts';
import { parseDuration } from '../../../util/text/durations.ts';
import { type RequestedSetting, standardName } from './dimensions.ts';

export type RangeUnit = 'ms' | 's' | 'bytes' | 'bytes/s' | '%' | 'number';

interface Scale {
  readonly unit: RangeUnit;
  /** The smallest difference between two values. */
  readonly step: number;
  readonly example: string;
  /** The units in which values are written, from the smallest: the factor, as an argument, and for people. */
  readonly multiples: readonly (readonly [number, string, string])[];
  parse(text: string): number | null;
}

export interface ValueRange extends Scale {
  readonly name: string;
  readonly min: number;
  readonly max: number;
  readonly setting: RequestedSetting;
  /** Set if `setting.value` is the text of a fault. */
  readonly isOfFault?: true;
}

const OUTPUT_LIMIT = 'client-output-buffer-limit';
const RANGE_WORD = /\S*\.\.\S*/g;

const parseNumber = (text: string): number | null => (/^\d*\.?\d+$/.test(text) ? Number(text) : null);
const durationIn = (unitUs: number, text: string): number | null =>
  parseDuration(text) === null ? null : parseDuration(text)! / unitUs;
const sizes = (suffix: string): Scale['multiples'] =>
  ['B', 'kB', 'MB', 'GB'].map((unit, power) => [
    1024 ** power,
    unit.toLowerCase() + suffix,
    ` ${unit}${suffix}`,
  ]);

const COUNT: Scale = {
  unit: 'number',
  step: 1,
  example: '1..5',
  multiples: [[1, '', '']],
  parse: parseNumber,
};
const DECIMAL: Scale = { ...COUNT, step: 0.0001 };
const MILLISECONDS: Scale = {
  unit: 'ms',
  step: 1,
  example: '1s..30s',
  multiples: [
    [1, 'ms', ' ms'],
    [1000, 's', ' s'],
  ],
  parse: (text) => parseNumber(text) ?? durationIn(1000, text),
};
const DELAY: Scale = {
  ...MILLISECONDS,
  step: 0.001,
  example: '1ms..200ms',
  parse: (text) => (text === '0' ? 0 : durationIn(1000, text)),
};
const SECONDS: Scale = {
  ...MILLISECONDS,
  unit: 's',
  multiples: [[1, '', ' s']],
  parse: (text) => parseNumber(text) ?? durationIn(1_000_000, text),
};
const BYTES: Scale = { unit: 'bytes', step: 1, example: '1mb..1gb', multiples: sizes(''), parse: parseSize };
const RATE: Scale = {
  unit: 'bytes/s',
  step: 1,
  example: '1mb/s..50mb/s',
  multiples: sizes('/s'),
  parse: parseRate,
};
const PERCENT: Scale = {
  unit: '%',
  step: 0.01,
  example: '0%..20%',
  multiples: [[1, '%', ' %']],
  parse: (text) => (text === '0' || text.endsWith('%') ? parseNumber(text.replace(/%$/, '')) : null),
};

/** Null for a setting that is no number. */
export function scaleOf({ name: fullName, value }: RequestedSetting): Scale | null {
  const name = withoutScope(fullName);
  if (name === OUTPUT_LIMIT) return BYTES;
  const directive = [...MODELLED, ...UNMODELLED].find((each) => each.name === canonicalDirective(name));
  if (directive?.value.type === 'integer') return directive.field?.endsWith('Sec') ? SECONDS : COUNT;
  if (directive !== undefined) return directive.value.type.startsWith('memory') ? BYTES : null;
  const row = lookUp(SETTINGS, standardName(name));
  if (row?.unit === 'milliseconds') return MILLISECONDS;
  if ((name === 'loss' || name === 'keys-expire') && value.includes('%')) return PERCENT;
  if (name === 'loss' || name === 'compression') return DECIMAL;
  if (row !== undefined)
    return (
      [COUNT, DELAY, RATE, BYTES].find(({ parse }) => parse(row.example.split(' ')[0]!) !== null) ?? null
    );
  // An option of a client library has the unit in which it is written. Those of Python take fractions of a second.
  return /[a-z]/.test(value) ? DELAY : /\d\.\d|_timeout=/.test(`${name}=${value}`) ? DECIMAL : COUNT;
}

/** The times of pods take a range as one value, and a path or password may have two dots. */
export function isRange(setting: RequestedSetting): boolean {
  const { name, value } = setting;
  if (!value.includes('..') || TIMING_NAMES.includes(name) || isSecretName(name)) return false;
  return (
    withoutScope(name) === OUTPUT_LIMIT ||
    /^\w+\.\.\w+$/.test(value) ||
    (scaleOf(setting) !== null && /^[-\d.]/.test(value))
  );
}

/** Returns null and adds an error to `problems` if the range is invalid. */
export function parseRange(
  setting: RequestedSetting,
  problems: Problems,
  scale = scaleOf(setting),
): ValueRange | null {
  const { name, valueAt } = setting;
  const value =
    withoutScope(name) === OUTPUT_LIMIT
      ? [...new Set(setting.value.match(RANGE_WORD))].join(' ')
      : setting.value;
  const reject = (message: string, expected = `MIN..MAX, such as ${scale?.example}`) => {
    addError(problems, valueAt, message, { found: value, expected });
    return null;
  };
  if (scale === null)
    return reject(`${name} is not a number, so it has no range`, 'values with commas between them');
  const ends = value.split('..').map((text) => text.trim());
  const [min = null, max = null] = ends.map(scale.parse);
  if (min === null || max === null || min < 0 || ends.length > 2 || value.includes('...'))
    return reject(`invalid range of ${name}`);
  // In 1..30s, the first number would be milliseconds.
  if (
    scale.multiples.length > 1 &&
    min > 0 &&
    min < 100 &&
    parseNumber(ends[0]!) !== null &&
    parseNumber(ends[1]!) === null
  )
    return reject('both ends of the range need a unit');
  if (min >= max) return reject('the range must go from a lower to a higher value');
  if (scale.step === 1 && !(Number.isSafeInteger(min) && Number.isSafeInteger(max)))
    return reject(`${name} takes only whole numbers`);
  return { ...scale, name: standardName(name), min, max, setting };
}

/** The ranges in a fault such as `crash @master for 1s..60s`. Adds an error to `problems` for each invalid one. */
export function parseFaultRanges(text: string, problems: Problems): ValueRange[] {
  const fault = withShortTimes(text);
  return [...fault.matchAll(/(?<=\s(at|for)\s+)\S*\.\.\S*/g)].flatMap(({ 0: value, 1: keyword, index }) => {
    const at = { file: `--fault "${shownFault(fault)}"`, line: 1, column: index + 1 };
    const setting = {
      name: keyword === 'at' ? 'fault start' : 'fault length',
      value,
      nameAt: at,
      valueAt: at,
    };
    const range = parseRange(setting, problems, { ...DELAY, step: 1, example: '1s..60s' });
    return range === null ? [] : { ...range, setting: { ...setting, value: text }, isOfFault: true as const };
  });
}

/** The text of the setting or fault, with one value in place of the range. */
export function textWithValue(range: ValueRange, value: number): string {
  const argument = argumentOf(range, value);
  return range.isOfFault || withoutScope(range.name) === OUTPUT_LIMIT
    ? withShortTimes(range.setting.value).replace(RANGE_WORD, argument)
    : argument;
}

const withoutNoise = (value: number): number => Number(value.toPrecision(13));
const multipleOf = ({ multiples }: Scale, value: number) =>
  multiples.findLast(([factor]) => value >= factor) ?? multiples[0]!;

/** The largest unit that gives a whole number, as redis.conf needs. */
const wholeMultipleOf = ({ multiples }: Scale, value: number) =>
  multiples.findLast(([factor]) => value >= factor && value % factor === 0) ?? multiples[0]!;

/** The value for `--change`. */
export function argumentOf(scale: Scale, value: number): string {
  const [factor, suffix] = wholeMultipleOf(scale, value);
  return `${value / factor}${suffix}`;
}

/** Exact, so that a limit is never rounded to the side that fails. */
export function valueTextOf(scale: Scale, value: number): string {
  const [factor, , suffix] = (scale.unit === 'ms' ? multipleOf : wholeMultipleOf)(scale, value);
  return `${withoutNoise(value / factor)}${suffix}`;
}

/** The roundest valid value that is at most `tolerance` away. */
export function roundValue({ multiples, step }: Scale, value: number, tolerance: number): number {
  const grains = multiples
    .toReversed()
    .flatMap(([factor]) => [100, 50, 10, 5, 1].map((count) => count * factor));
  const rounded = [...grains, 0.1, 0.01, 0.001, step]
    .filter((grain) => grain >= step)
    .map((grain) => withoutNoise(grain * Math.round(value / grain)));
  return rounded.find((each) => Math.abs(each - value) <= tolerance) ?? rounded.at(-1)!;
}
