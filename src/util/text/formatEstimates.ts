/** Formats a study's per-year estimates, showing only the significant digits. */
import { formatNumber } from './format.ts';

/** Formats a count: `0.03`, `1.7`, `13`, `2,418`. */
export function formatYearlyCount(value: number): string {
  if (value >= 9.95) return formatNumber(Math.round(value));
  if (value === 0) return '0';
  return value >= 0.095 ? value.toFixed(1) : value.toPrecision(1);
}

const UNITS = [
  ['days', 86_400_000],
  ['h', 3_600_000],
  ['min', 60_000],
  ['s', 1000],
] as const;

function unitOf(ms: number): (typeof UNITS)[number] {
  return UNITS.find(([, length]) => ms >= 1.95 * length) ?? UNITS[3];
}

/** Formats a duration: `42 s`, `8.3 min`, `3.1 h`, `12 days`. */
export function formatYearlyDuration(ms: number): string {
  const [unit, length] = unitOf(ms);
  return `${formatYearlyCount(ms / length)} ${unit}`;
}

export function formatYearlyValue(value: number, unit: 'ms' | 'count'): string {
  return unit === 'ms' ? formatYearlyDuration(value) : formatYearlyCount(value);
}

/** Formats a value with its margin of error: `8.3 ±0.2 min`. */
export function formatWithMargin(value: number, margin: number, unit: 'ms' | 'count'): string {
  if (unit === 'count') return `${formatYearlyCount(value)} ±${formatYearlyCount(margin)}`;
  const [name, length] = unitOf(value);
  return `${formatYearlyCount(value / length)} ±${formatYearlyCount(margin / length)} ${name}`;
}
