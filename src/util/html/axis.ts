/** Axes for times and counts: linear, or stretched near zero where hours and seconds share one. */

import { thousands } from '../text/numbers.ts';
import { SECOND_MS } from '../time.ts';

export type Unit = 'ms' | 'count';

interface Tick {
  readonly value: number;
  readonly text: string;
}

export interface Axis {
  /** From 0 at the beginning to 1 at the end. */
  at(value: number): number;
  readonly ticks: readonly Tick[];
}

const MINUTE = 60 * SECOND_MS;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;

const UNITS = [
  ['d', DAY],
  ['h', HOUR],
  ['min', MINUTE],
  ['s', SECOND_MS],
  ['ms', 1],
] as const;

/** The rounder, the earlier. */
const ROUND: Readonly<Record<Unit, readonly number[]>> = {
  ms: [
    ...[SECOND_MS, MINUTE, HOUR, DAY, 10 * SECOND_MS, 10 * MINUTE, 10 * HOUR, 10 * DAY, 10, 100, 1],
    ...[
      30 * SECOND_MS,
      30 * MINUTE,
      5 * SECOND_MS,
      5 * MINUTE,
      5 * HOUR,
      2 * SECOND_MS,
      2 * MINUTE,
      2 * HOUR,
    ],
    ...[20 * SECOND_MS, 20 * MINUTE, 20, 50, 200, 500, 2, 5, 100 * DAY],
  ],
  count: [1, 2, 5].flatMap((digit) =>
    [0, 1, 2, 3, 4, 5, 6, 7, -1, -2, -3].map((power) => digit * 10 ** power),
  ),
};

const number = (value: number) => thousands(Number(value.toPrecision(6)));

function textOf(value: number, unit: Unit): string {
  if (unit === 'count' || value === 0) return number(value);
  const [name, length] = UNITS.find(([, each]) => value >= each) ?? UNITS[4];
  return `${number(value / length)} ${name}`;
}

/** All ticks have the unit of the last, which alone tells it. */
function linearAxis(greatest: number, unit: Unit, most: number): Axis {
  const steps = [...ROUND[unit]].sort((a, b) => a - b);
  const step = steps.find((each) => greatest / each <= most) ?? greatest;
  const count = Math.max(1, Math.ceil(greatest / step - 1e-9));
  const end = count * step;
  const [name, length] = unit === 'count' ? ['', 1] : (UNITS.find(([, each]) => end >= 2 * each) ?? UNITS[4]);
  const ticks = Array.from({ length: count + 1 }, (_, place) => {
    const text = number((place * step) / length);
    return { value: place * step, text: place === count ? `${text} ${name}`.trim() : text };
  });
  return { at: (value) => value / end, ticks };
}

function stretchedAxis(least: number, greatest: number, unit: Unit, most: number): Axis {
  const at = (value: number) => Math.log1p(value / least) / Math.log1p(greatest / least);
  const chosen = [0];
  for (const value of ROUND[unit]) {
    const isFree = chosen.every((other) => Math.abs(at(other) - at(value)) >= 1 / most);
    if (value <= greatest && isFree) chosen.push(value);
  }
  const ticks = chosen.sort((a, b) => a - b).map((value) => ({ value, text: textOf(value, unit) }));
  return { at, ticks };
}

/** Half of the values would share a twelfth of a linear axis. */
const MOST_LINEAR = 12;

/** From zero to the greatest value, with at most about `most` ticks. */
export function axisOf(values: readonly number[], unit: Unit, most: number): Axis {
  const positive = values.filter((value) => value > 0).sort((a, b) => a - b);
  const greatest = positive.at(-1) ?? 1;
  const middle = positive[Math.floor(positive.length / 2)] ?? 1;
  if (greatest <= MOST_LINEAR * middle) return linearAxis(greatest, unit, most);
  return stretchedAxis(positive[0]!, greatest, unit, most);
}
