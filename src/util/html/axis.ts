/**
 * Chart axes for durations and counts: linear, or logarithmic when values such as seconds and hours share one
 * axis.
 */

import { formatNumber } from '../text/format.ts';
import { SECOND_MS } from '../time.ts';

export type AxisUnit = 'ms' | 'count';

interface Tick {
  readonly value: number;
  readonly text: string;
}

export interface Axis {
  /** Returns the position of a value, from 0 at the start of the axis to 1 at its end. */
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

/** Candidate tick values, roundest first. */
const TICK_CANDIDATES: Readonly<Record<AxisUnit, readonly number[]>> = {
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

const formatTickNumber = (value: number) => formatNumber(Number(value.toPrecision(6)));

function tickLabel(value: number, unit: AxisUnit): string {
  if (unit === 'count' || value === 0) return formatTickNumber(value);
  const [name, length] = UNITS.find(([, each]) => value >= each) ?? UNITS[4];
  return `${formatTickNumber(value / length)} ${name}`;
}

/** All ticks use the same unit, which only the last label shows. */
function linearAxis(max: number, unit: AxisUnit, maxTicks: number): Axis {
  const steps = [...TICK_CANDIDATES[unit]].sort((a, b) => a - b);
  const step = steps.find((each) => max / each <= maxTicks) ?? max;
  const count = Math.max(1, Math.ceil(max / step - 1e-9));
  const end = count * step;
  const [name, length] = unit === 'count' ? ['', 1] : (UNITS.find(([, each]) => end >= 2 * each) ?? UNITS[4]);
  const ticks = Array.from({ length: count + 1 }, (_, index) => {
    const text = formatTickNumber((index * step) / length);
    return { value: index * step, text: index === count ? `${text} ${name}`.trim() : text };
  });
  return { at: (value) => value / end, ticks };
}

function logAxis(min: number, max: number, unit: AxisUnit, maxTicks: number): Axis {
  const at = (value: number) => Math.log1p(value / min) / Math.log1p(max / min);
  const chosen = [0];
  for (const value of TICK_CANDIDATES[unit]) {
    const isFree = chosen.every((other) => Math.abs(at(other) - at(value)) >= 1 / maxTicks);
    if (value <= max && isFree) chosen.push(value);
  }
  const ticks = chosen.sort((a, b) => a - b).map((value) => ({ value, text: tickLabel(value, unit) }));
  return { at, ticks };
}

/** A logarithmic axis is used if the maximum exceeds the median by more than this factor. */
const MAX_LINEAR_RATIO = 12;

/** Builds an axis from zero to the largest value, with roughly `maxTicks` ticks at most. */
export function axisOf(values: readonly number[], unit: AxisUnit, maxTicks: number): Axis {
  const positive = values.filter((value) => value > 0).sort((a, b) => a - b);
  const max = positive.at(-1) ?? 1;
  const median = positive[Math.floor(positive.length / 2)] ?? 1;
  if (max <= MAX_LINEAR_RATIO * median) return linearAxis(max, unit, maxTicks);
  return logAxis(positive[0]!, max, unit, maxTicks);
}
