/** `rate`, `increase`, `delta` and their like: how a series has changed within a span. */
import type { Samples } from './store.ts';

/** A counter that goes down has begun anew at zero. */
function totalChange(values: readonly number[], isCounter: boolean): number {
  let change = values.at(-1)! - values[0]!;
  if (!isCounter) return change;
  for (let place = 1; place < values.length; place++) {
    if (values[place]! < values[place - 1]!) change += values[place - 1]!;
  }
  return change;
}

/** Where the samples end near the ends of the span, the change is continued up to them; else by half a step. */
export function extrapolatedChange(
  { atMs, values }: Samples,
  untilMs: number,
  rangeMs: number,
  isCounter: boolean,
): number | null {
  if (values.length < 2) return null;
  const change = totalChange(values, isCounter);
  const sampledSec = (atMs.at(-1)! - atMs[0]!) / 1000;
  const stepSec = sampledSec / (values.length - 1);
  let beforeSec = (atMs[0]! - (untilMs - rangeMs)) / 1000;
  const afterSec = (untilMs - atMs.at(-1)!) / 1000;
  if (isCounter && change > 0 && values[0]! >= 0) {
    beforeSec = Math.min(beforeSec, sampledSec * (values[0]! / change));
  }
  const near = stepSec * 1.1;
  const coveredSec =
    sampledSec + (beforeSec < near ? beforeSec : stepSec / 2) + (afterSec < near ? afterSec : stepSec / 2);
  return change * (coveredSec / sampledSec);
}

/** Between the last two samples. */
export function lastChange({ atMs, values }: Samples, isRate: boolean): number | null {
  if (values.length < 2) return null;
  const [before, last] = values.slice(-2) as [number, number];
  const spanSec = (atMs.at(-1)! - atMs.at(-2)!) / 1000;
  if (!isRate) return last - before;
  return (last < before ? last : last - before) / spanSec;
}

/** By least squares: the slope a second, and the value at `atMs`. */
export function trend(
  { atMs: times, values }: Samples,
  atMs: number,
): { slope: number; value: number } | null {
  if (values.length < 2) return null;
  const n = values.length;
  const xs = times.map((time) => (time - atMs) / 1000);
  const sum = (numbers: readonly number[]) => numbers.reduce((total, each) => total + each, 0);
  const [x, y] = [sum(xs), sum(values)];
  const covariance = sum(xs.map((each, place) => each * values[place]!)) - (x * y) / n;
  const variance = sum(xs.map((each) => each * each)) - (x * x) / n;
  const slope = covariance / variance;
  return { slope, value: y / n - (slope * x) / n };
}
